/** The stores of connectors that no longer serve. */
package io.holdfast.transfer.internal.switching;
