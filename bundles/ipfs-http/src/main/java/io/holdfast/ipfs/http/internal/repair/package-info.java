/** Finds missing and altered blocks in kubo, and replaces them without unpinning. See docs/rationale/032-kubo-repair.md. */
package io.holdfast.ipfs.http.internal.repair;
