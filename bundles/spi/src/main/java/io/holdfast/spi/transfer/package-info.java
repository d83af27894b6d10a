/** Copies content in bulk: into a backup, out of a backup, and from one IPFS connector to the next. */
@org.osgi.annotation.bundle.Export
@org.osgi.annotation.versioning.Version("1.0.0")
package io.holdfast.spi.transfer;
