package io.holdfast.spi.node;

import io.holdfast.model.PeerId;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A private key, which does not leave its owner, and the peer ID that belongs to it. Thread-safe. {@link Node} is the one of this peer.
 * One that is a service of its own is the key of a further host, see {@link io.holdfast.spi.api.OwnHost}.
 */
@ProviderType
public interface PeerKey {
    /** The peer ID that is made of the public key. */
    PeerId id();

    /** The public key: libp2p's protobuf message. Not copied: must not be changed. */
    byte[] publicKey();

    /** The signature, raw for Ed25519, PKCS #1 v1.5 with SHA-256 for RSA. Takes well under a millisecond for Ed25519, some for RSA. */
    byte[] sign(byte[] message);
}
