package io.holdfast.state.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.ClaimEdit;
import io.holdfast.spi.claim.Claims;
import io.holdfast.spi.claim.PinPatch;
import io.holdfast.spi.claim.RemovedPin;
import io.holdfast.spi.claim.Trash;
import io.holdfast.spi.consensus.PinsetWriter;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.PinRequests;
import io.holdfast.spi.request.RequestChange;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.store.OrderedStore.Cursor;
import io.holdfast.spi.store.OrderedStore.Snapshot;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.state.TestPins;
import io.holdfast.testkit.state.memory.MemoryState;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What changes of claims do to a pin. */
class ClaimRulesTest {
    private static final Instant NOW = Instant.parse("2026-01-10T00:00:00Z");
    private static final Instant SOON = NOW.plusSeconds(10);
    private static final Instant LATER = NOW.plusSeconds(20);
    private static final Cid X = TestPins.cid(1);
    private static final Cid Y = TestPins.cid(2);
    private static final PeerId A = TestNode.PEER;
    private static final PeerId B = TestNode.generate(null, null).id();

    private final MemoryState state = new MemoryState();

    @AfterEach
    void close() {
        state.close();
    }

    private void write(ObjLongConsumer<PinsetWriter> change) {
        try (PinsetWriter writer = new PinsetWriter(state, told -> {})) {
            change.accept(writer, state.position() + 1);
            writer.end(state.position() + 1, false);
        }
    }

    private void apply(ClaimChange... changes) {
        Stream.of(changes).forEach(change -> write((writer, at) -> writer.add(change, at)));
    }

    private static Pin own(Instant expiry) {
        return Pin.of(X, PinOptions.DEFAULT.withName("own").withReplication(1, 1).withExpireAt(expiry)).withAllocations(List.of(A));
    }

    private static RequestChange request(String replaced, String id, Cid cid) {
        return new RequestChange(replaced, new PinRequest(id, cid, id, List.of(), Map.of(), NOW),
                Pin.of(cid, PinOptions.DEFAULT.withName(id).withReplication(2, 2)).withAllocations(List.of(B, A)));
    }

    private static ClaimChange add(String id) {
        return new ClaimChange.Request(request(null, id, X), NOW);
    }

    private static ClaimChange remove(String id, Instant at) {
        return new ClaimChange.Request(RequestChange.remove(id), at);
    }

    private PinOptions options() {
        return state.get(X).orElseThrow().options();
    }

    private boolean hasRecords() throws IOException {
        try (Snapshot records = state.records().orElseThrow(); Cursor all = records.range(null, null)) {
            return all.next();
        }
    }

    @Test
    void aPinWithOneClaimHasNoRecord() throws IOException {
        apply(new ClaimChange.Put(own(SOON)), new ClaimChange.Put(own(LATER)), new ClaimChange.Expire(X, SOON.plusSeconds(1)));
        assertThat(options().expireAt()).isEqualTo(LATER);
        assertThat(hasRecords()).isFalse();
        apply(add("a"), remove("a", NOW));
        assertThat(options().expireAt()).isEqualTo(LATER);
        assertThat(hasRecords()).isFalse();
    }

    @Test
    void aRequestOutlivesAnExpiringPinInEitherOrder() {
        for (List<ClaimChange> order : List.of(List.of(new ClaimChange.Put(own(SOON)), add("a")),
                List.of(add("a"), new ClaimChange.Put(own(SOON))))) {
            order.forEach(this::apply);
            assertThat(options()).extracting(PinOptions::name, PinOptions::replicationMax, PinOptions::expireAt)
                    .containsExactly("own", 1, Times.ZERO);
            assertThat(Claims.expired(state, SOON, 10)).isEmpty();
            assertThat(Claims.expired(state, LATER, 10)).containsExactly(X);

            apply(new ClaimChange.Expire(X, LATER));
            assertThat(options()).extracting(PinOptions::name, PinOptions::replicationMax).containsExactly("a", 2);
            assertThat(state.get(X).orElseThrow().allocations()).as("the holder stays").containsExactly(A);
            assertThat(Claims.expired(state, LATER, 10)).isEmpty();
            apply(remove("a", LATER));
            assertThat(state.get(X)).isEmpty();
        }
    }

    @Test
    void aPinThatBecomesRecursiveStaysSo() {
        Pin direct = Pin.of(X, PinOptions.DEFAULT.withMode(PinMode.DIRECT));
        apply(new ClaimChange.Put(direct), add("a"));
        assertThat(state.get(X).orElseThrow().maxDepth()).isEqualTo(-1);
        apply(remove("a", NOW), new ClaimChange.Put(direct));
        assertThat(state.get(X).orElseThrow().maxDepth()).isEqualTo(-1);
    }

    @Test
    void aMoveSurvivesTheEndOfAClaim() {
        apply(new ClaimChange.Put(own(SOON)), add("a"));
        write((writer, at) -> writer.add(new Reallocation(X, List.of(A), List.of(A, B), Map.of(Reallocation.MARK, A.toString())), at));
        apply(remove("a", NOW));
        assertThat(state.get(X).orElseThrow().allocations()).containsExactly(A, B);
        assertThat(options().metadata()).containsOnlyKeys(Reallocation.MARK);
        assertThat(options().expireAt()).isEqualTo(SOON);
    }

    @Test
    void aRequestOfAnOlderVersionHoldsItsPinToo() {
        write((writer, at) -> writer.add(PinChange.put(own(SOON)), at));
        write((writer, at) -> writer.add(request(null, "old", X), at));
        assertThat(options().expireAt()).as("older kinds keep their meaning").isEqualTo(SOON);
        apply(new ClaimChange.Expire(X, LATER));
        assertThat(options()).extracting(PinOptions::name, PinOptions::expireAt).containsExactly("old", Times.ZERO);
        apply(remove("old", LATER));
        assertThat(state.get(X)).isEmpty();
    }

    @Test
    void anOlderKindOfPinOverridesTheRecordedClaims() {
        apply(new ClaimChange.Put(own(SOON)), add("a"));
        write((writer, at) -> writer.add(PinChange.put(TestPins.pin(1, "newer")), at));
        apply(new ClaimChange.Expire(X, LATER), remove("a", LATER));
        assertThat(options().name()).isEqualTo("newer");
        assertThat(Claims.expired(state, LATER, 10)).isEmpty();
    }

    @Test
    void anOwnClaimStillExpiresAfterAnOlderKindRemovedTheRequest() {
        apply(new ClaimChange.Put(own(SOON)), add("a"));
        write((writer, at) -> writer.add(RequestChange.remove("a"), at));
        apply(new ClaimChange.Expire(X, LATER));
        assertThat(state.get(X)).isEmpty();
    }

    @Test
    void aReplacedRequestNamesItsSuccessorAlsoIfThatWasPinned() {
        apply(new ClaimChange.Put(TestPins.pin(2)), add("a"), new ClaimChange.Request(request("a", "b", Y), SOON));
        assertThat(state.get(X)).isEmpty();
        assertThat(Trash.find(state, X).orElseThrow()).extracting(RemovedPin::removedAt, RemovedPin::replacedBy).containsExactly(SOON, Y);
    }

    @Test
    void anUpdateEndsOnlyTheOwnClaim() {
        apply(new ClaimChange.Put(own(Times.ZERO)), add("a"), new ClaimChange.Replace(X, Y, NOW));
        assertThat(options().name()).isEqualTo("a");
        apply(new ClaimChange.Put(own(Times.ZERO)), remove("a", NOW), new ClaimChange.Replace(X, Y, NOW));
        assertThat(Trash.find(state, X).orElseThrow().replacedBy()).isEqualTo(Y);
    }

    @Test
    void anUnpinTakesAllClaimsIntoTheTrash() {
        apply(new ClaimChange.Put(own(SOON)), add("a"), add("b"), new ClaimChange.Remove(X, NOW));
        assertThat(state.get(X)).isEmpty();
        try (PinRequests requests = PinRequests.of(state).orElseThrow()) {
            assertThat(requests.isEmpty()).isTrue();
        }
        assertThat(Trash.claims(state, X).orElseThrow().own().options().expireAt()).isEqualTo(SOON);
        assertThat(Trash.requests(state, X, null, 10)).extracting(PinRequest::id).containsExactly("a", "b");
        assertThat(Claims.expired(state, LATER, 10)).isEmpty();
    }

    @Test
    void anUnpinTakesOnlyTheNewestOfManyLargeRequestsIntoTheTrash() {
        Map<String, String> meta = Map.of("k", "v".repeat(250_000));
        for (int i = 0; i < 100; i++) {
            PinRequest request = new PinRequest("r" + i, X, "", List.of(), meta, NOW);
            apply(new ClaimChange.Request(RequestChange.add(request, Pin.of(X)), NOW));
        }
        try (ClaimEdit edit = new ClaimEdit(state, state::get, change -> {})) {
            edit.apply(new ClaimChange.Remove(X, NOW), state.position() + 1);
            assertThat(edit.pendingBytes()).as("bytes that one entry of the log holds in memory").isLessThan(10 << 20);
        }
        apply(new ClaimChange.Remove(X, NOW));
        try (PinRequests requests = PinRequests.of(state).orElseThrow()) {
            assertThat(requests.isEmpty()).isTrue();
        }
        assertThat(Trash.requests(state, X, null, 1)).extracting(PinRequest::id).containsExactly("r66");
    }

    @Test
    void patchesOfDifferentOptionsAddUp() {
        Reallocation stale = new Reallocation(X, List.of(B), List.of(A, B), Map.of());
        apply(new ClaimChange.Put(own(SOON)), add("a"),
                new ClaimChange.Patch(X, new PinPatch("new", 0, 0, null, null, Map.of("k", "v", "gone", "v"), null), null),
                new ClaimChange.Patch(X, new PinPatch(null, 2, 0, null, null, Map.of("gone", ""), null), stale), remove("a", NOW));
        assertThat(options()).extracting(PinOptions::name, PinOptions::replicationMin, PinOptions::replicationMax, PinOptions::metadata,
                PinOptions::expireAt).containsExactly("new", 2, 2, Map.of("k", "v"), SOON);
        assertThat(state.get(X).orElseThrow().allocations()).containsExactly(A);
    }

    @Test
    void aPatchNeitherRevivesAPinNorDetachesItFromItsRequests() {
        ClaimChange rename = new ClaimChange.Patch(X, new PinPatch("new", 0, 0, null, null, Map.of(), null), null);
        apply(add("a"), rename);
        assertThat(options().name()).isEqualTo("new");
        apply(remove("a", NOW), rename);
        assertThat(state.get(X)).isEmpty();
    }

    @Test
    void aRootDoesNotComeAfterItsUploadWasDiscarded() {
        apply(new ClaimChange.CompleteUpload(new Pin(X, PinOptions.DEFAULT, PinType.META, List.of(), 0, Y, NOW)));
        assertThat(state.count()).isZero();
    }
}
