/** The copies that the IPFS daemons really hold, and the rules that protect them. */
@org.osgi.annotation.bundle.Export
@org.osgi.annotation.versioning.Version("1.0.0")
package io.holdfast.spi.copy;
