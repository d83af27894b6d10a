package io.holdfast.console.internal;

import io.holdfast.model.PeerId;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.copy.KeeperStatus;
import io.holdfast.spi.copy.MemberKeepers.Answer;
import io.holdfast.spi.placement.PeerStanding;
import io.holdfast.spi.stream.Feed;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Prints the answers of the members' keepers, a line each. The command fails at the end if a member has not answered. */
@NullMarked
final class CopyPrinter {

    private final PrintStream out;
    private final Map<PeerId, String> names = new LinkedHashMap<>();
    private final @Nullable PeerId only;
    private final Waiting waiting;
    private int lines;
    private int failures;

    /** @param peer the name or ID of the one member to ask; null for all */
    CopyPrinter(PrintStream out, List<PeerStanding> members, @Nullable String peer, Waiting waiting) {
        this.out = out;
        this.waiting = waiting;
        members.forEach(member -> names.put(member.peer(), member.name()));
        List<PeerId> named = members.stream().filter(member -> member.name().equals(peer) || member.peer().toString().equals(peer))
                .map(PeerStanding::peer).toList();
        if (peer != null && named.size() != 1) {
            throw new CommandException("--peer: found " + peer + ", expected the ID or the unique name of one of " + names.values());
        }
        this.only = peer == null ? null : named.get(0);
    }

    @Nullable
    PeerId only() {
        return only;
    }

    <T> void each(List<Answer<T>> answers, Function<T, String> text) {
        answers.forEach(answer -> print(answer, text));
        end();
    }

    void list(Feed<Answer<CopyRecord>> copies, Function<CopyRecord, String> reason, String ifEmpty) {
        waiting.each(copies, answer -> print(answer, copy -> copy.cid() + " since " + time(copy.since()) + ": " + reason.apply(copy)));
        if (lines == 0) {
            out.println(ifEmpty);
        }
        end();
    }

    /** Also fails if a copy is damaged, so that a script can tell. */
    void verified(List<Answer<CopyRecord>> answers) {
        each(answers, copy -> {
            if (!copy.damage().isEmpty()) {
                return "damaged: " + copy.damage();
            }
            return copy.verifiedAt() == null ? "no verified copy" : "intact, " + copy.size() + " bytes";
        });
        if (answers.stream().map(Answer::value).anyMatch(copy -> copy != null && !copy.damage().isEmpty())) {
            throw new CommandException("a copy is damaged, and its repair has begun. holdfast:damaged lists it until that succeeds");
        }
    }

    static String released(long count) {
        return "released " + count + (count == 1 ? " copy" : " copies");
    }

    static String status(KeeperStatus status) {
        KeeperStatus.Scrub scrub = status.scrub();
        String pass = scrub.ended() == null ? "scrub began " + time(scrub.begun()) + ", at " + scrub.visited() + " of " + scrub.total()
                : "scrub ended " + time(scrub.ended()) + " after " + scrub.visited();
        String progress = scrub.begun() == null ? "no scrub yet"
                : pass + " pins, read " + scrub.bytes() + " bytes, found " + scrub.damaged() + " damaged";
        return progress + "; now " + status.damaged() + " damaged, " + status.kept() + " kept"
                + (status.leaving().isEmpty() ? "" : "; cannot leave yet: " + status.leaving());
    }

    private static String time(@Nullable Instant time) {
        return time == null ? "" : time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private <T> void print(Answer<T> answer, Function<T, String> text) {
        T value = answer.value();
        lines++;
        failures += value == null ? 1 : 0;
        out.println(names.getOrDefault(answer.peer(), answer.peer().toString()) + ": "
                + (value == null ? "error: " + answer.error() : text.apply(value)));
    }

    private void end() {
        if (failures > 0) {
            throw new CommandException(failures + (failures == 1 ? " member has" : " members have") + " not answered");
        }
    }
}
