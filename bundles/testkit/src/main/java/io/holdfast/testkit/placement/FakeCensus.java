package io.holdfast.testkit.placement;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.spi.census.Census;
import io.holdfast.spi.census.CopyCount;
import io.holdfast.spi.census.CopyQuery;
import io.holdfast.spi.census.CopyStatus;
import io.holdfast.spi.census.MemberCopy;
import io.holdfast.spi.census.PinCopies;
import io.holdfast.spi.census.PinReport;
import io.holdfast.spi.census.ReportPage;
import io.holdfast.spi.census.Safety;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Answers from the reports that a test has put in. It ignores the filter by name and metadata. */
@NullMarked
public final class FakeCensus implements Census {
    /** The reports by CID. */
    public final NavigableMap<Cid, PinReport> reports = new ConcurrentSkipListMap<>();

    /** Adds a pin of 1,000 bytes that was never verified, and that wants these copies. */
    public FakeCensus with(Pin pin, Safety safety, MemberCopy... copies) {
        List<String> names = pin.options().name().isEmpty() ? List.of() : List.of(pin.options().name());
        reports.put(pin.cid(), new PinReport(new PinCopies(pin, safety, copies.length, List.of(copies), null), names, 1000, null));
        return this;
    }

    @Override
    public CompletionStage<Optional<CopyCount>> count() {
        List<PinCopies> all = reports.values().stream().map(PinReport::copies).toList();
        Map<Safety, Long> pins = all.stream().collect(Collectors.groupingBy(PinCopies::safety, Collectors.counting()));
        Map<CopyStatus, Long> reasons = all.stream().flatMap(found -> found.shortages().stream().map(MemberCopy::status).distinct())
                .collect(Collectors.groupingBy(reason -> reason, TreeMap::new, Collectors.counting()));
        return CompletableFuture.completedFuture(Optional.of(new CopyCount(Instant.EPOCH, true, pins, 0, 0,
                reasons.entrySet().stream().map(each -> new CopyCount.Shortage(each.getKey(), null, each.getValue())).toList(), Map.of())));
    }

    @Override
    public CompletionStage<Optional<PinReport>> report(Cid cid) {
        return CompletableFuture.completedFuture(Optional.ofNullable(reports.get(cid)));
    }

    private List<PinReport> matches(CopyQuery query) {
        return (query.after() == null ? reports : reports.tailMap(query.after(), false)).values().stream()
                .filter(report -> query.matches(report.copies())).toList();
    }

    @Override
    public CompletionStage<ReportPage> search(CopyQuery query, int limit) {
        List<PinReport> all = matches(query);
        return CompletableFuture.completedFuture(all.size() <= limit ? new ReportPage(all, null)
                : new ReportPage(all.subList(0, limit), all.get(limit - 1).copies().pin().cid()));
    }

    @Override
    public Feed<PinReport> list(CopyQuery query) {
        return Feeds.of(matches(query));
    }

    @Override
    public Feed<Pin> shortPins() {
        return Feeds.map(list(CopyQuery.of(Safety.UNSAFE)), report -> report.copies().pin());
    }
}
