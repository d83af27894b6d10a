/**
 * What happens on this node, told to who wants to know: sources publish to whiteboard listeners, one of which keeps the latest for clients.
 */
@org.osgi.annotation.bundle.Export
@org.osgi.annotation.versioning.Version("1.1.0")
package io.holdfast.spi.event;
