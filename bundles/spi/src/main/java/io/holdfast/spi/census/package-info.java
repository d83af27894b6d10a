/** Counts the copies that the members hold, and reports whether each pin is safe. */
@org.osgi.annotation.bundle.Export
@org.osgi.annotation.versioning.Version("1.0.0")
package io.holdfast.spi.census;
