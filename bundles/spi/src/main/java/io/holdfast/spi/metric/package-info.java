/**
 * Figures of this node for who watches it: their sources are asked when somebody looks, and counting costs nanoseconds.
 */
@org.osgi.annotation.bundle.Export
@org.osgi.annotation.versioning.Version("1.1.0")
package io.holdfast.spi.metric;
