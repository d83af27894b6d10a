package io.holdfast.spi.event;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** What an event is about. */
public enum EventKind {
    /** A pin was added to the pinset, or replaced: {@code name}, when it has one. */
    PIN_ADDED,
    /** A pin was removed from the pinset. */
    PIN_REMOVED,
    /** The pinset is another one, that of a peer that was ahead: what changed in it is not told one by one. */
    PINSET_REPLACED,
    /** The status of a pin on this peer is another one: {@code status}, with {@code error} when it is one. */
    STATUS,
    /** Another service serves a part: {@code part}, its {@code variant} and {@code bundle}, and which variant did {@code before}, if one did. */
    PART,
    /** The IPFS daemon can be reached again: {@code daemon}. */
    IPFS_UP,
    /** The IPFS daemon cannot be reached: {@code daemon} and {@code error}. */
    IPFS_DOWN,
    /** Another peer leads, or nobody does: {@code peer}, empty for nobody. */
    LEADER,
    /** Another peer is connected: {@code peer}. */
    PEER_UP,
    /** No connection to another peer is left: {@code peer}. */
    PEER_DOWN,
    /**
     * Made for who resumes, never published: events between the one named and the next are not there any more; {@code reason} is
     * {@code restart} or {@code overwritten}, with {@code after} as it was given.
     */
    GAP,
    /** Made for who is too slow, never published: so many events ({@code count}) were missed. */
    LOST,
    /** This peer's copy of a pin has a missing or altered block: {@code error}. */
    DAMAGE,
    /** This peer's damaged copy of a pin is whole again. */
    REPAIR,
    /** The comparison of this peer's pinset with the other members' has a new {@code result}; {@code detail} explains it. */
    PINSET_COMPARED,
    /** A pin failed on this peer: {@code error}. Retries are left out. Without a CID, it stands for {@code count} more pins. */
    PIN_FAILED,
    /** The drain of a {@code peer} has reached a {@code phase}: {@code begun}, {@code done} or {@code stopped}. */
    DRAIN,
    /** A {@code peer} is no longer a member. */
    PEER_REMOVED;

    private final String text = name().toLowerCase(Locale.ROOT);

    /** The name that clients see: {@code pin_added}. */
    public String text() {
        return text;
    }

    /** @throws IllegalArgumentException names the text and what was expected */
    public static EventKind parse(String text) {
        for (EventKind kind : values()) {
            if (kind.text.equals(text)) {
                return kind;
            }
        }
        throw new IllegalArgumentException("no such kind of event: '" + text + "', expected one of "
                + Arrays.stream(values()).map(EventKind::text).collect(Collectors.joining(", ")));
    }
}
