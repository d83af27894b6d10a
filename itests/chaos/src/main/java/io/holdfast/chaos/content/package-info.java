/** Checks that acknowledged content survives faults on packed peers with embedded nodes and kubos. See itests/chaos/README.md. */
package io.holdfast.chaos.content;
