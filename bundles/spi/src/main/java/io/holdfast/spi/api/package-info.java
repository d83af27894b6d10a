/**
 * What clients talk to over HTTP.
 */
@org.osgi.annotation.bundle.Export
@org.osgi.annotation.versioning.Version("1.3.0")
package io.holdfast.spi.api;
