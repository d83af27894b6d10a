package io.holdfast.cluster.internal.census;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.spi.census.PinCopies;
import io.holdfast.spi.census.PinReport;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.request.CreationRange;
import io.holdfast.spi.request.PinRequests;
import io.holdfast.spi.state.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adds names, size and last verification to the copies of pins. Blocks; for one thread. */
@NullMarked
final class PinReporter {
    /** The maximum number of CIDs that the keeper takes in one call. */
    static final int MAX_PINS = 1000;
    /** The roots of one batch get no size if they have more than this many shards together. */
    private static final int MAX_SHARDS = 20_000;
    private static final int MAX_REQUESTS = 10;

    private final Survey survey;
    private final Part<State> state;
    private final DeclaredSizes declared;
    private final Function<Cid, Optional<Cid>> rootOfShard;
    private int shardsLeft = MAX_SHARDS;

    private record Measure(long size, @Nullable Instant verifiedAt) {
        static final Measure UNKNOWN = new Measure(-1, null);

        static Measure later(Measure a, Measure b) {
            return a.verifiedAt == null || (b.verifiedAt != null && b.verifiedAt.isAfter(a.verifiedAt)) ? b : a;
        }

        /** A root's last verification is the oldest among its parts. */
        Measure plus(Measure part) {
            Instant oldest = verifiedAt == null || part.verifiedAt == null ? null : Collections.min(List.of(verifiedAt, part.verifiedAt));
            return size < 0 || part.size < 0 ? UNKNOWN : new Measure(size + part.size, oldest);
        }
    }

    PinReporter(Survey survey, Part<State> state, DeclaredSizes declared, Function<Cid, Optional<Cid>> rootOfShard) {
        this.survey = survey;
        this.state = state;
        this.declared = declared;
        this.rootOfShard = rootOfShard;
    }

    /** @param pins at most {@value #MAX_PINS} */
    List<PinReport> report(List<PinCopies> pins) {
        Map<Cid, Measure> measures = verified(pins.stream().map(found -> found.pin().cid()).toList());
        addDeclared(pins, measures);
        return pins.stream().map(found -> {
            Pin pin = found.pin();
            Measure measure = pin.type() == PinType.META ? ofRoot(pin) : measures.getOrDefault(pin.cid(), declaredByShard(pin));
            return new PinReport(found, names(pin), measure.size, measure.verifiedAt);
        }).toList();
    }

    private Map<Cid, Measure> verified(List<Cid> cids) {
        Map<Cid, Measure> measures = new HashMap<>();
        List<CompletableFuture<List<CopyRecord>>> answers = cids.isEmpty() ? List.of()
                : survey.reachable().stream().map(peer -> survey.records().get(peer, cids).exceptionally(e -> List.of())).toList();
        answers.stream().flatMap(answer -> FeedCursor.await(answer).stream()).filter(copy -> copy.size() >= 0).forEach(
                copy -> measures.merge(copy.cid(), new Measure(copy.size(), copy.damage().isEmpty() ? copy.verifiedAt() : null),
                        Measure::later));
        return measures;
    }

    /** A direct pin holds only its root block, so the declared size is not its own. */
    private void addDeclared(List<PinCopies> pins, Map<Cid, Measure> measures) {
        Map<PeerId, List<Cid>> questions = new HashMap<>();
        pins.stream().filter(found -> found.pin().type() == PinType.DATA && found.pin().maxDepth() != 0)
                .filter(found -> !measures.containsKey(found.pin().cid()) && !found.holders().isEmpty()).limit(DeclaredSizes.MAX_CIDS)
                .forEach(found -> questions
                        .computeIfAbsent(found.holders().contains(survey.self()) ? survey.self() : found.holders().get(0),
                                peer -> new ArrayList<>())
                        .add(found.pin().cid()));
        questions.entrySet().stream().map(question -> declared.ask(question.getKey(), question.getValue())).toList()
                .forEach(answer -> FeedCursor.await(answer).forEach((cid, size) -> measures.put(Cid.parse(cid), new Measure(size, null))));
    }

    private static Measure declaredByShard(Pin pin) {
        return pin.type() == PinType.SHARD && pin.options().shardSize() > 0 ? new Measure(pin.options().shardSize(), null)
                : Measure.UNKNOWN;
    }

    private Measure ofRoot(Pin root) {
        List<Cid> shards = new ArrayList<>();
        survey.index().forEachPart(root, shardsLeft > 0 && survey.reachable().contains(survey.self()), shard -> {
            if (shardsLeft-- > 0) {
                shards.add(shard);
            }
        });
        Measure whole = shardsLeft < 0 || shards.isEmpty() ? Measure.UNKNOWN : new Measure(0, Instant.MAX);
        for (int from = 0; from < shards.size() && whole.size >= 0; from += MAX_PINS) {
            List<Cid> some = shards.subList(from, Math.min(shards.size(), from + MAX_PINS));
            Map<Cid, Measure> measures = verified(some);
            for (Cid shard : some) {
                whole = whole.plus(survey.index().pin(shard).filter(pin -> pin.type() == PinType.SHARD)
                        .map(pin -> measures.getOrDefault(shard, declaredByShard(pin))).orElse(Measure.UNKNOWN));
            }
        }
        return whole;
    }

    private List<String> names(Pin pin) {
        Optional<Cid> root = pin.type() == PinType.CLUSTER_DAG ? Optional.ofNullable(pin.reference()) : rootOfShard.apply(pin.cid());
        Pin named = root.flatMap(survey.index()::pin).orElse(pin);
        return Stream.concat(Stream.of(named.options().name()), state.get(serving -> requestNames(serving, named.cid())).stream())
                .filter(name -> !name.isEmpty()).distinct().toList();
    }

    private static List<String> requestNames(State state, Cid cid) {
        List<String> names = new ArrayList<>();
        PinRequests.of(state).ifPresent(all -> {
            try (all; PinRequests.Listing requests = all.list(cid, CreationRange.ALL)) {
                while (names.size() < MAX_REQUESTS && requests.next()) {
                    names.add(requests.request().name());
                }
            }
        });
        return names;
    }
}
