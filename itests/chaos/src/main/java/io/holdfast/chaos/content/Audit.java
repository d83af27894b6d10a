package io.holdfast.chaos.content;

import static io.holdfast.itest.Eventually.eventually;

import io.holdfast.chaos.content.Violation.Finding;
import io.holdfast.itest.Eventually;
import io.holdfast.itest.content.Block;
import io.holdfast.itest.content.ContentPeer;
import io.holdfast.itest.content.HttpCall;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Checks the cluster while no fault is active and the clients pause. Garbage collection continues. */
final class Audit {
    private static final int LOOK_PAUSE_MILLIS = 500;
    /** A block can move from a peer that a scan has not reached to one that it has passed. */
    private static final int SCANS = 3;
    private static final Duration ADD_PROTECTION = Duration.ofMinutes(10);
    private static final Duration SCRUB_PAUSE = Duration.ofSeconds(5);

    private final Site site;
    private final Items items;
    private final Random random;
    /** Items whose REST pin the pinset does not reveal. */
    private final Set<Item> ambiguous = new HashSet<>();
    private List<Finding> postponed = List.of();
    private Instant nextScrub = Instant.MIN;

    Audit(Site site, Items items, Random random) {
        this.site = site;
        this.items = items;
        this.random = random;
    }

    /** @param doubles whether to give each item at least two copies */
    void run(boolean doubles) throws IOException, InterruptedException {
        for (ContentPeer peer : site.peers()) {
            succeed("the drain of " + peer + " ends", () -> Api.rest(peer, "DELETE", "/peers/" + peer.id() + "/drain"));
        }
        eventually("the expiries pass", Site.BOUND, () -> items.all().stream().flatMap(item -> item.possible().stream())
                .noneMatch(claims -> claims.pin() != null && claims.pin().expiresSoon()));
        checkNothingIsLost();
        resolveDoubts();
        checkNothingIsLost();
        await(this::unreadable);
        for (Item item : items.all()) {
            complete(item, doubles);
        }
        await(this::checkCopies);
        items.all().forEach(item -> item.settle(item.claims().promising(Depth.ALL)));
        await(this::unreadable);
        items.dropUnclaimed(postponed.stream().map(Finding::item).toList());
    }

    /** Waits until the surplus blocks that {@link #run} has left to the next audit are gone. */
    void awaitPostponed() throws InterruptedException {
        if (!postponed.isEmpty()) {
            Journal.log("waiting for the protection of an interrupted add to end");
            await(() -> Stream.concat(checkCopies().stream(), postponed.stream()).toList(), ADD_PROTECTION.plus(Site.BOUND));
        }
    }

    private List<Finding> checkCopies() throws IOException {
        hasten();
        CopyCheck check = new CopyCheck(site.peers(), items.all());
        List<Finding> findings = check.findings();
        postponed = check.postponed();
        return findings;
    }

    private void resolveDoubts() throws InterruptedException {
        await(() -> {
            ClaimCheck check = ClaimCheck.of(site.any(random));
            List<Finding> findings = check.findings(items.all());
            if (findings.isEmpty()) {
                items.all().forEach(item -> resolve(item, check));
            }
            return findings;
        });
    }

    private void resolve(Item item, ClaimCheck check) {
        List<Claims> matching = check.matching(item);
        if (matching.stream().map(Claims::pin).distinct().count() > 1) {
            ambiguous.add(item);
        }
        item.requestIds.putAll(check.requests(item));
        item.settle(matching.get(0).promising(matching.stream().map(Claims::promised).reduce(Depth.ALL, Depth::atMost)));
    }

    /** Fails at once if a promised block is in no file, because no waiting brings it back. */
    private void checkNothingIsLost() throws IOException {
        Set<Block> missing = new HashSet<>();
        items.all().forEach(item -> missing.addAll(item.promised().of(item.sample)));
        for (int scan = 0; scan < SCANS && !missing.isEmpty(); scan++) {
            for (ContentPeer peer : site.peers()) {
                missing.removeAll(peer.files().intact(missing));
            }
        }
        List<Finding> findings = new ArrayList<>();
        for (Item item : items.all()) {
            List<Block> lost = item.promised().of(item.sample).stream().filter(missing::contains).toList();
            if (!lost.isEmpty()) {
                findings.add(new Finding(item, "LOST: no peer has a good copy of " + lost));
            }
        }
        if (!findings.isEmpty()) {
            throw new Violation(findings);
        }
    }

    /** Reads each promised item through the gateway of a random peer. */
    private List<Finding> unreadable() throws IOException {
        for (Item item : items.all()) {
            if (item.promised() != Depth.NOTHING) {
                ContentPeer peer = site.any(random);
                boolean isWhole = item.promised() == Depth.ALL;
                HttpCall.Answer answer = peer.read(item.cid() + (isWhole ? "" : "?format=raw"));
                if (!answer.isOk()) {
                    return List.of(new Finding(item, "the gateway of " + peer + " answers " + answer));
                }
                if (!Arrays.equals(answer.body(), isWhole ? item.sample.bytes() : item.sample.root().bytes())) {
                    throw new Violation(item, "the gateway of " + peer + " served wrong bytes");
                }
            }
        }
        return List.of();
    }

    /** Adds claimed content that was never acknowledged, and replaces a REST pin that is ambiguous or has too few copies. */
    private void complete(Item item, boolean doubles) {
        Claims claims = item.claims();
        item.endHolds();
        if (!claims.isClaimed()) {
            return;
        }
        ContentPeer peer = site.any(random);
        Pinset.Entry pin = eventually("the pinset", Site.BOUND, () -> Pinset.of(peer), pinset -> true).pins().get(item.cid());
        if (pin == null) {
            throw new Violation(item, "has left the pinset");
        }
        boolean isMissing = claims.promised() != pin.depth();
        if (isMissing || ambiguous.contains(item) || doubles && pin.min() == 1) {
            boolean adds = isMissing || pin.isShardedRoot() || claims.depth() == Depth.ROOT;
            String query = PinChoice.DEFAULT.query() + (pin.isShardedRoot() ? Turn.SHARDED : "");
            succeed(item + " is pinned again",
                    () -> adds ? Outcome.of(peer.add(item.sample, query)) : Api.rest(peer, "POST", "/pins/" + item.cid() + "?" + query));
            item.note("audit: " + (adds ? "added" : "pinned") + " again through " + peer);
            item.settle(claims.withPin(PinChoice.DEFAULT).promising(Depth.ALL));
        }
    }

    /** Starts the work that the peers would do only much later. A later pin may reuse a damaged block, so this is repeated. */
    private void hasten() throws IOException {
        if (Instant.now().isAfter(nextScrub)) {
            nextScrub = Instant.now().plus(SCRUB_PAUSE);
            Answers.body(site.any(random).rest("POST", "/scrub"));
        }
    }

    private static void succeed(String what, Outcome.Call call) {
        eventually(what, Site.BOUND, () -> Outcome.of(call), Outcome::isAcknowledged);
    }

    private static void await(Eventually.Source<List<Finding>> look) throws InterruptedException {
        await(look, Site.BOUND);
    }

    /** Looks until there are no findings, and reports the last ones if that takes too long. */
    private static void await(Eventually.Source<List<Finding>> look, Duration bound) throws InterruptedException {
        Instant end = Instant.now().plus(bound);
        while (true) {
            List<Finding> findings;
            try {
                findings = look.get();
            } catch (Exception e) {
                findings = List.of(new Finding(null, "the audit cannot look: " + e));
            }
            if (findings.isEmpty()) {
                return;
            }
            if (Instant.now().isAfter(end)) {
                throw new Violation(findings);
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_PAUSE_MILLIS);
        }
    }
}
