/** Keeps garbage collection away from the blocks of an add until they are pinned. */
package io.holdfast.ipfs.http.internal.hold;
