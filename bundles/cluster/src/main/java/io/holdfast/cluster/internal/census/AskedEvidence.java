package io.holdfast.cluster.internal.census;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinInfoShort;
import io.holdfast.spi.copy.CopyRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The members' answers about a few pins. Sends all questions at once. */
@NullMarked
final class AskedEvidence implements CopyEvidence {
    private final Map<PeerId, CompletableFuture<List<CopyRecord>>> states = new HashMap<>();
    private final Map<Question, CompletableFuture<PinInfoShort>> statuses = new HashMap<>();

    private record Question(PeerId peer, Cid cid) {}

    AskedEvidence(MemberRecords records, List<CensusMember> members, List<Pin> pins) {
        List<Cid> cids = pins.stream().map(Pin::cid).toList();
        members.stream().filter(CensusMember::isReachable).map(CensusMember::peer).forEach(peer -> {
            states.put(peer, records.get(peer, cids));
            pins.stream().filter(pin -> !pin.remoteFor(peer))
                    .forEach(pin -> statuses.put(new Question(peer, pin.cid()), records.status(peer, pin.cid())));
        });
    }

    @Override
    public @Nullable PinInfoShort status(PeerId peer, Cid cid) {
        return answer(states.get(peer)) == null ? null : answer(statuses.get(new Question(peer, cid)));
    }

    @Override
    public @Nullable CopyRecord state(PeerId peer, Cid cid) {
        List<CopyRecord> found = answer(states.get(peer));
        return found == null ? null : found.stream().filter(state -> state.cid().equals(cid)).findFirst().orElse(null);
    }

    private static <T> @Nullable T answer(@Nullable CompletableFuture<T> call) {
        return call == null ? null : FeedCursor.await(call.handle((value, e) -> Optional.ofNullable(value))).orElse(null);
    }
}
