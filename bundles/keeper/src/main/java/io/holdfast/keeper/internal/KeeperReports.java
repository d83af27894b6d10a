package io.holdfast.keeper.internal;

import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.release.HandOver;
import io.holdfast.keeper.internal.rpc.KeeperMethods;
import io.holdfast.keeper.internal.store.CopyTable;
import io.holdfast.keeper.internal.store.ScrubPass;
import io.holdfast.keeper.internal.verify.Scrubber;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.copy.KeeperStatus;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.state.State;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Answers operators' questions about this peer's copies. For the keeper's loop only, except {@link #collect}. */
@NullMarked
final class KeeperReports {

    private static final int MAX_RECORDS = 1000;

    private final KeeperContext context;
    private final Scrubber scrubber;
    private final HandOver handOver;

    KeeperReports(KeeperContext context, Scrubber scrubber, HandOver handOver) {
        this.context = context;
        this.scrubber = scrubber;
        this.handOver = handOver;
    }

    List<CopyRecord> records(List<Cid> cids) {
        if (cids.size() > MAX_RECORDS) {
            throw new ClusterException.Invalid("found " + cids.size() + " CIDs, expected at most " + MAX_RECORDS);
        }
        return cids.stream().map(context.store()::state).toList();
    }

    List<CopyRecord> damaged(KeeperMethods.Page page) {
        return records(context.store().damaged().after(page.after(), size(page)).stream().map(CopyTable.Row::cid).toList());
    }

    List<CopyRecord> kept(KeeperMethods.Page page) {
        return records(context.store().kept().after(page.after(), size(page)).stream().map(CopyTable.Row::cid).toList());
    }

    private static int size(KeeperMethods.Page page) {
        return Math.max(1, Math.min(MAX_RECORDS, page.max()));
    }

    KeeperStatus status() {
        ScrubPass pass = scrubber.pass();
        long total = context.peer().state().get(State::count);
        KeeperStatus.Scrub scrub = pass == null ? new KeeperStatus.Scrub(null, null, false, 0, total, 0, 0)
                : new KeeperStatus.Scrub(Instant.ofEpochMilli(pass.begun()), pass.isRunning() ? null : Instant.ofEpochMilli(pass.ended()),
                        pass.isOnDemand(), pass.visited(), total, pass.bytes(), pass.damaged());
        return new KeeperStatus(context.store().damaged().count(), context.store().kept().count(), handOver.obstacle(), scrub);
    }

    void collect(MetricSink sink) {
        ScrubPass pass = scrubber.pass();
        sink.gauge("holdfast_copies_damaged", "Copies on this peer that wait for a repair.", (double) context.store().damaged().count());
        sink.gauge("holdfast_copies_kept", "Copies that the pinset no longer asks for, and that this peer may not release yet.",
                (double) context.store().kept().count());
        sink.gauge("holdfast_scrub_running", "1 while a pass of the scrub is unfinished.", pass != null && pass.isRunning() ? 1 : 0);
        sink.gauge("holdfast_scrub_visited_pins", "Pins that the current or last pass has visited.",
                pass == null ? 0 : (double) pass.visited());
        sink.gauge("holdfast_scrub_begun_timestamp_seconds", "When the current or last pass began; 0 before the first.",
                pass == null ? 0 : pass.begun() / 1000.0);
    }
}
