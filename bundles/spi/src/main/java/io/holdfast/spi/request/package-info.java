/**
 * Requests of clients to keep content pinned: records of their own beside the pins.
 */
@org.osgi.annotation.bundle.Export
@org.osgi.annotation.versioning.Version("1.1.0")
package io.holdfast.spi.request;
