package io.holdfast.api.overview.internal.copies;

import static io.holdfast.model.TrackerStatus.PINNED;
import static io.holdfast.model.TrackerStatus.PIN_ERROR;
import static io.holdfast.model.TrackerStatus.PIN_QUEUED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.api.overview.internal.peers.Fields;
import io.holdfast.api.overview.internal.peers.PeerReport;
import io.holdfast.model.Cid;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.model.PinInfo;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.PinOptions;
import io.holdfast.model.StatusQuery;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.testkit.api.FakeCluster;
import io.holdfast.testkit.placement.FakePlacement;
import io.holdfast.testkit.state.TestPins;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CopiesTest {
    private static final PeerId A = FakePlacement.FIRST;
    private static final PeerId B = FakePlacement.SECOND;

    private final FakeCluster cluster = new FakeCluster();
    private final Map<PeerId, Map<Cid, TrackerStatus>> statuses = Map.of(A, new TreeMap<>(), B, new TreeMap<>());
    private final Fields daemonOfB = new Fields();
    private Instant awaySince;
    private boolean isListBroken;

    /** Adds a pin with its status on both peers; null where a peer has not heard of it. */
    private Pin pin(int copies, List<PeerId> allocations, TrackerStatus onA, TrackerStatus onB) {
        Pin pin =
                Pin.of(TestPins.cid(cluster.pins.size()), PinOptions.DEFAULT.withReplication(copies, copies)).withAllocations(allocations);
        cluster.pins.put(pin.cid(), pin);
        statuses.get(A).compute(pin.cid(), (cid, none) -> onA);
        statuses.get(B).compute(pin.cid(), (cid, none) -> onB);
        return pin;
    }

    private String everywhere(TrackerStatus onA, TrackerStatus onB) {
        return pin(-1, List.of(), onA, onB).cid().toString();
    }

    private Fields said(PeerId peer) {
        return new Fields().put("statuses", new Fields().put("pinned", Collections.frequency(statuses.get(peer).values(), PINNED)));
    }

    private List<PeerReport> members() {
        return List.of(new PeerReport(A, said(A), 0, null, ""), new PeerReport(B, said(B).put("daemon", daemonOfB), 0, awaySince, ""));
    }

    private Feed<GlobalPinInfo> list(PeerId peer, StatusQuery query) {
        return isListBroken && peer.equals(B) ? Feeds.failed(new IOException("reset"))
                : Feeds.of(statuses.get(peer).entrySet().stream()
                        .map(e -> PinInfo.of(Pin.of(e.getKey()), peer, PinInfoShort.of(e.getValue(), Instant.EPOCH, "")))
                        .filter(query::matches).map(GlobalPinInfo::of).toList());
    }

    private String census() {
        Fields census = Census.take(cluster, members(), this::list);
        return census.number("short") + " short, " + census.number("unavailable") + " unavailable "
                + census.objects("reasons").stream().map(reason -> reason.number("pins") + " " + reason.text("reason")).toList();
    }

    private List<String> search(String status, PeerId peer) {
        List<String> found = new ArrayList<>();
        Cid after = null;
        do {
            Fields page = new PinSearch(PinFilter.ALL, status, peer, after, 300).run(cluster, members(), this::list, () -> false);
            page.objects("pins").forEach(pin -> found.add(pin.text("cid")));
            after = page.has("next") ? Cid.parse(page.text("next")) : null;
        } while (after != null);
        return found;
    }

    @Test
    void aPinCountsOnceForEachOfItsReasons() {
        String safe = everywhere(PINNED, PINNED);
        String twice = everywhere(PIN_ERROR, PIN_ERROR);
        String mixed = everywhere(PIN_ERROR, PIN_QUEUED);
        assertThat(census()).isEqualTo("2 short, 2 unavailable [2 failed, 1 pinning]");
        assertThat(search("safe", null)).containsExactly(safe);
        assertThat(search("failed", B)).containsExactly(twice);
        daemonOfB.put("free", 0);
        assertThat(search("full", null)).containsExactly(mixed);
    }

    @Test
    void copiesThatCannotBeReachedDoNotCount() {
        everywhere(PINNED, PINNED);
        pin(1, List.of(A), PINNED, null);
        pin(1, List.of(B), null, PINNED);
        assertThat(census()).isEqualTo("0 short, 0 unavailable []");
        assertThat(search("", B)).hasSize(2);
        isListBroken = true;
        assertThat(census()).isEqualTo("2 short, 1 unavailable [2 away]");
        isListBroken = false;
        daemonOfB.put("error", "connection refused");
        assertThat(census()).isEqualTo("2 short, 1 unavailable [2 daemon]");
        awaySince = Instant.EPOCH;
        assertThat(census()).isEqualTo("2 short, 1 unavailable [2 away]");
    }

    @Test
    void aPeerThatHasNotHeardOfAPinHasNoCopy() {
        String unheard = everywhere(PINNED, null);
        assertThat(census()).isEqualTo("1 short, 0 unavailable [1 behind]");
        assertThat(search("behind", B)).containsExactly(unheard);
    }

    @Test
    void aMoveIsNoShortageButTooFewPeersAre() {
        Pin moving = pin(1, List.of(A, B), PINNED, PIN_QUEUED);
        cluster.pins.put(moving.cid(), moving.withOptions(moving.options().withMetadata(Map.of(Reallocation.MARK, A.toString()))));
        pin(3, List.of(A, B), PINNED, PINNED);
        assertThat(census()).isEqualTo("1 short, 0 unavailable [1 unallocated]");
        assertThat(Census.take(cluster, members(), this::list).object("peers").object(A.toString()))
                .hasToString("{\"allocated\":2,\"immovable\":1,\"only_here\":1}");
    }

    @Test
    void pagesGiveEachPinOnce() {
        for (int i = 0; i < 1400; i++) {
            everywhere(PINNED, i % 2 == 0 ? PINNED : PIN_ERROR);
        }
        assertThat(search("", null)).hasSize(1400).doesNotHaveDuplicates();
        assertThat(search("failed", null)).hasSize(700).isEqualTo(search("short", null));
    }

    @Test
    void namesAnUnknownStatus() {
        assertThatThrownBy(() -> search("lost", null)).hasMessageContaining("found 'lost', expected one of safe, short, failed");
    }
}
