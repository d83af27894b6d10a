/** Data of any size in a fixed amount of heap. The rest goes to temporary files. */
package io.holdfast.unixfs.internal.scratch;
