/** Packed peers with their IPFS daemons, for tests that look at the stored bytes. It shares no code with the product. */
package io.holdfast.itest.content;
