package io.holdfast.api.overview.internal.peers;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.spi.claim.RemovedPin;
import io.holdfast.spi.claim.Trash;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.copy.KeeperStatus;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.State;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Tells what this peer's keeper has recorded. Never blocks. */
final class LocalCopies {
    private static final int MAX_NAME = 200;

    private final PeerId self;
    private final Part<CopyKeeper> keeper;
    private final Part<State> state;

    LocalCopies(PeerId self, Parts parts) {
        this.self = self;
        keeper = parts.part(CopyKeeper.class);
        state = parts.part(State.class);
    }

    /** The record of one copy. Does not fail, because the tracker's status is useful without it. */
    CompletionStage<Fields> of(Cid cid) {
        return keeper.call(serving -> serving.records(self, List.of(cid))).thenApply(found -> fields(found.get(0)))
                .exceptionally(e -> new Fields());
    }

    /** The scrub, and the first damaged and kept copies. */
    CompletionStage<Fields> summary(int limit) {
        return keeper.call(serving -> serving.status(self).thenApply(LocalCopies::fields)
                .thenCombine(named(serving.damaged(self, null, limit)), (to, copies) -> to.put("damaged_copies", copies))
                .thenCombine(named(serving.kept(self, null, limit)), (to, copies) -> to.put("kept_copies", copies)));
    }

    private CompletionStage<List<Fields>> named(CompletionStage<List<CopyRecord>> copies) {
        return copies.thenCompose(all -> state.call(pinset -> CompletableFuture.completedFuture(all.stream()
                .map(copy -> fields(copy).put("cid", copy.cid()).put("since", copy.since()).put("name", name(pinset, copy.cid())))
                .toList())));
    }

    private static String name(State pinset, Cid cid) {
        String name = pinset.get(cid).or(() -> Trash.find(pinset, cid).map(RemovedPin::pin)).map(pin -> pin.options().name()).orElse("");
        return name.codePoints().limit(MAX_NAME).collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static Fields fields(CopyRecord copy) {
        return new Fields().put("verified_at", copy.verifiedAt()).put("damage", copy.damage()).put("kept_for", copy.keptFor());
    }

    private static Fields fields(KeeperStatus status) {
        KeeperStatus.Scrub scrub = status.scrub();
        return new Fields().put("damaged", status.damaged()).put("kept", status.kept()).put("leaving", status.leaving()).put("scrub",
                new Fields().put("begun", scrub.begun()).put("ended", scrub.ended()).put("on_demand", scrub.isOnDemand())
                        .put("visited", scrub.visited()).put("total", scrub.total()).put("bytes", scrub.bytes())
                        .put("damaged", scrub.damaged()));
    }
}
