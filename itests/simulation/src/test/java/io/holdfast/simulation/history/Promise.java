package io.holdfast.simulation.history;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * What the cluster has promised its clients about one content. It is derived from their calls and the answers alone, never from the pinset.
 *
 * <p>Calls overlap and fail, so it keeps two bounds. A claim is <em>certain</em> from its acknowledgement until a call begins that may end
 * it. A claim is <em>possible</em> from the call that may make it until a call has certainly ended it.
 */
final class Promise {
    static final long NEVER = Long.MAX_VALUE;

    final Content content;
    /** Until when a recursive pin by a client is certain; 0 if it is not. */
    long pinnedUntil;
    boolean mayBePinned;
    /** The {@code replication_min} of that pin; 0 if it is not certain. */
    int factor;
    final Set<String> requests = new LinkedHashSet<>();
    final Set<String> possibleRequests = new LinkedHashSet<>();
    /** The content that has replaced this one, and that has no copy yet; null if there is none. */
    Promise successor;

    // an update copies a pin's options and a restore brings them back, perhaps those that a lagging peer still has
    long earliestExpiry = NEVER;
    boolean wasDirect;
    final Set<String> formerRequests = new LinkedHashSet<>();

    /** Whether the cluster has had the bytes under the present claims, and must therefore keep them. */
    boolean isOwed;
    /** When a daemon last had a whole copy. */
    long wholeAt = Long.MIN_VALUE;

    private final Set<Call> running = new LinkedHashSet<>();

    /** A client's call that concerns this content, until it can have no further effect. */
    final class Call {
        private final boolean weakens;
        private boolean isAlone = true;
        private boolean isUnopposed = true;

        private Call(boolean weakens) {
            this.weakens = weakens;
        }

        /** Whether no other call has overlapped it. */
        boolean isAlone() {
            return isAlone;
        }

        /** Whether no call that may end or shorten a claim has overlapped it. */
        boolean isUnopposed() {
            return isUnopposed;
        }

        Promise promise() {
            return Promise.this;
        }

        void end() {
            running.remove(this);
        }

        private void meets(Call other) {
            isAlone = false;
            isUnopposed &= !other.weakens;
        }
    }

    Promise(Content content) {
        this.content = content;
    }

    /** @param weakens whether the call may end or shorten a claim */
    Call begin(boolean weakens) {
        Call call = new Call(weakens);
        for (Call other : running) {
            other.meets(call);
            call.meets(other);
        }
        running.add(call);
        successor = null;
        return call;
    }

    boolean isBusy() {
        return !running.isEmpty();
    }

    /** A call has begun that may give the pin this expiry. */
    void mayExpire(long at) {
        earliestExpiry = Math.min(earliestExpiry, at);
        pinnedUntil = Math.min(pinnedUntil, at);
    }

    void mayRequest(String id) {
        possibleRequests.add(id);
        formerRequests.add(id);
    }

    boolean isClaimed(long now) {
        return now < pinnedUntil || !requests.isEmpty();
    }

    boolean mayBeClaimed() {
        return mayBePinned || !possibleRequests.isEmpty();
    }

    @Override
    public String toString() {
        return content.name();
    }
}
