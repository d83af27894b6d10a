/** The claims that keep a CID in the pinset, and the trash that keeps removed pins. */
@org.osgi.annotation.bundle.Export
@org.osgi.annotation.versioning.Version("1.0.0")
package io.holdfast.spi.claim;
