package io.holdfast.api.overview.internal;

import io.holdfast.api.engine.ListQuery;
import io.holdfast.api.overview.internal.peers.Fields;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.census.Census;
import io.holdfast.spi.census.CopyCount;
import io.holdfast.spi.census.CopyQuery;
import io.holdfast.spi.census.CopyStatus;
import io.holdfast.spi.census.PinCopies;
import io.holdfast.spi.census.PinReport;
import io.holdfast.spi.census.ReportPage;
import io.holdfast.spi.census.Safety;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates between the routes and the {@link Census}. */
final class CopyFields {
    private static final Map<String, Set<Safety>> SAFETIES = new LinkedHashMap<>();
    private static final Map<String, CopyStatus> REASONS = new LinkedHashMap<>();

    static {
        SAFETIES.put("safe", Set.of(Safety.SAFE));
        SAFETIES.put("short", Safety.UNSAFE);
        SAFETIES.put("unavailable", Safety.WITHOUT_COPY);
        Safety.WITHOUT_COPY.forEach(safety -> SAFETIES.put(safety.text(), Set.of(safety)));
        Stream.of(CopyStatus.values()).filter(status -> !status.isWhole()).forEach(status -> REASONS.put(status.text(), status));
    }

    private CopyFields() {}

    /** @throws ClusterException.Invalid for an unknown status */
    static CopyQuery query(ListQuery list, String status, @Nullable PeerId peer) {
        CopyStatus reason = REASONS.get(status);
        Set<Safety> safety = status.isEmpty() ? EnumSet.allOf(Safety.class) : reason != null ? Safety.UNSAFE : SAFETIES.get(status);
        if (safety == null) {
            throw new ClusterException.Invalid("parameter status: found '" + status + "', expected one of "
                    + String.join(", ", SAFETIES.keySet()) + ", " + String.join(", ", REASONS.keySet()));
        }
        return new CopyQuery(list.pins(), safety, reason, peer, list.after());
    }

    static Fields of(CopyCount count) {
        Fields byPeer = new Fields();
        count.byPeer().forEach((peer, totals) -> byPeer.put(peer.toString(),
                new Fields().put("allocated", totals.allocated()).put("immovable", totals.immovable())
                        .put("only_here", totals.onlyHere())));
        Fields fields =
                new Fields().put("at", count.at()).put("current", count.isCurrent()).put("pins", count.pins(EnumSet.allOf(Safety.class)))
                        .put("short", count.pins(Safety.UNSAFE)).put("unavailable", count.pins(Safety.WITHOUT_COPY));
        Safety.WITHOUT_COPY.forEach(safety -> fields.put(safety.text(), count.pins(Set.of(safety))));
        return fields.put("everywhere", count.everywhere()).put("moving", count.moving()).put("peers", byPeer).put("reasons",
                count.shortages().stream().map(each -> shortage(each.reason(), each.peer()).put("pins", each.pins())).toList());
    }

    private static Fields shortage(CopyStatus reason, @Nullable PeerId peer) {
        return new Fields().put("reason", reason.text()).put("peer", peer);
    }

    static Fields of(ReportPage page) {
        return new Fields().put("pins", page.pins().stream().map(CopyFields::of).toList()).put("next", page.next());
    }

    static Fields of(PinReport report) {
        PinCopies found = report.copies();
        Pin pin = found.pin();
        return new Fields().put("cid", pin.cid()).put("name", pin.options().name()).put("names", report.names())
                .put("type", pin.type().text())
                .put("created", pin.timestamp()).put("safety", found.safety().text()).put("wanted", found.wanted())
                .put("holders", found.holders()).put("moving", PinCopies.isMoving(pin)).put("shard", found.shard())
                .put("shortages", found.shortages().stream().map(copy -> shortage(copy.status(), copy.peer())).toList())
                .put("size", report.size() < 0 ? null : report.size()).put("verified_at", report.verifiedAt());
    }
}
