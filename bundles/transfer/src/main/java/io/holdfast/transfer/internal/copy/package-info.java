/** Copies the content of pins from any source to the serving daemon. */
package io.holdfast.transfer.internal.copy;
