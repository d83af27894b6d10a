/** Counts the copies that the members really hold. */
package io.holdfast.cluster.internal.census;
