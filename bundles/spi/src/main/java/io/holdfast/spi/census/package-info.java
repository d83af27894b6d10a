/** The one count of real copies: whether each pin is safe, and why not. */
@org.osgi.annotation.bundle.Export
@org.osgi.annotation.versioning.Version("1.0.0")
package io.holdfast.spi.census;
