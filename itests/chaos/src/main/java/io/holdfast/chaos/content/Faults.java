package io.holdfast.chaos.content;

import static io.holdfast.itest.Eventually.eventually;

import io.holdfast.itest.content.ContentPeer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Injects one fault at a time, and ends it. The caller starts the processes that a fault has ended. */
record Faults(Site site, Items items, Workload workload, Random random) {
    private static final int LONGEST_MILLIS = 4_000;
    private static final String SLOW_RATE = "1mbit";
    /** A removal can wait for ever, for example for a pin whose content never arrives. */
    private static final Duration REMOVAL = Duration.ofSeconds(40);
    /** The leader may still complete a removal until it hears of the cancellation. */
    private static final Duration CANCELLATION = Duration.ofSeconds(10);

    enum Kind {
        KILL, REBOOT, POWER_CUT, POWER_CUT_OF_ALL, FULL_DISK, SLOW_NETWORK, FREEZE, DAMAGED_BLOCKS,
        /** Needs paused clients, and two verified copies of everything. */
        LOST_BLOCK_FILES, REMOVE_AND_JOIN
    }

    /** Returns false if the fault had no effect. */
    boolean inject(Kind kind, ContentPeer victim) throws IOException, InterruptedException {
        switch (kind) {
            case KILL -> kill(victim);
            case REBOOT -> reboot(victim);
            case POWER_CUT -> cutPower(List.of(victim));
            case POWER_CUT_OF_ALL -> cutPower(site.peers());
            case FULL_DISK -> fillDisk(victim);
            case SLOW_NETWORK -> slowNetwork();
            case FREEZE -> freeze(victim);
            case LOST_BLOCK_FILES -> loseBlockFiles(victim);
            case DAMAGED_BLOCKS -> {
                return new BlockDamage(site, items, random).inflict(victim) > 0;
            }
            case REMOVE_AND_JOIN -> {
                return removeAndJoin(victim);
            }
        }
        return true;
    }

    private void kill(ContentPeer victim) throws InterruptedException {
        if (victim.hasKubo() && random.nextBoolean()) {
            victim.kubo().kill();
        } else {
            victim.node().kill9();
        }
        last();
    }

    private void reboot(ContentPeer victim) throws InterruptedException {
        victim.node().stop();
        if (victim.hasKubo()) {
            victim.kubo().stop();
        }
        last();
    }

    private void cutPower(List<ContentPeer> victims) throws IOException, InterruptedException {
        // first the processes stand still, so that none sees the failing disk
        victims.forEach(victim -> signal(victim, "STOP"));
        victims.forEach(victim -> site.disk(victim).cutPower());
        for (ContentPeer victim : victims) {
            victim.close();
        }
        victims.forEach(victim -> site.disk(victim).remount());
        if (victims.size() == 1) {
            last();
        }
    }

    private void fillDisk(ContentPeer victim) throws IOException, InterruptedException {
        site.disk(victim).fill();
        last();
        site.disk(victim).free();
        if (victim.hasKubo()) {
            // kubo's LevelDB refuses all writes after a failed one; the node must recover without a restart
            victim.kubo().kill();
        }
    }

    /** All traffic between the nodes and between the kubos shares one slow line. Clients are not slowed. */
    private void slowNetwork() throws InterruptedException {
        tc("qdisc add dev lo root handle 1: htb");
        tc("class add dev lo parent 1: classid 1:1 htb rate " + SLOW_RATE);
        for (int port : site.peers().stream().flatMap(peer -> peer.peerPorts().stream()).toList()) {
            for (String side : List.of("sport", "dport")) {
                tc("filter add dev lo parent 1: protocol ip prio 1 u32 match ip " + side + " " + port + " 0xffff flowid 1:1");
            }
        }
        last();
        last();
        tc("qdisc del dev lo root");
    }

    private void freeze(ContentPeer victim) throws InterruptedException {
        long pid = victim.hasKubo() ? victim.kubo().pid() : victim.node().pid();
        Commands.run("kill", "-STOP", pid);
        last();
        Commands.run("kill", "-CONT", pid);
    }

    private void loseBlockFiles(ContentPeer victim) throws IOException {
        if (victim.hasKubo()) {
            victim.kubo().kill();
        } else {
            victim.node().kill9();
        }
        boolean losesPins = victim.hasKubo() && random.nextBoolean();
        if (losesPins) {
            victim.kubo().wipe();
        } else {
            victim.files().deleteAll();
        }
        items.all().forEach(item -> item.note("DAMAGE: " + victim + " loses all block files" + (losesPins ? " and pins" : "")));
    }

    private boolean removeAndJoin(ContentPeer victim) throws IOException {
        site.awaitMetrics();
        site.leaving = victim;
        workload.resume();
        ContentPeer asked = site.other(victim);
        Outcome.Call call = random.nextBoolean() ? () -> Api.rest(asked, "DELETE", "/peers/" + victim.id())
                : () -> Api.console(asked, "rm " + victim.id());
        CompletableFuture<Outcome> removal = CompletableFuture.supplyAsync(() -> Outcome.of(call));
        if (within(REMOVAL, removal) == null) {
            Journal.log("the removal waits: " + Outcome.of(() -> Api.rest(victim, "GET", "/scrub?peer=" + victim.id())).text().strip());
            Journal.log("the removal is cancelled: " + Outcome.of(() -> Api.rest(asked, "DELETE", "/peers/" + victim.id() + "/drain")));
        }
        Journal.log("removal of " + victim + ": " + within(CANCELLATION, removal));
        site.leaving = null;
        boolean isRemoved = eventually("the members are known", Site.BOUND, () -> {
            Pinset.of(asked);
            return !Site.members(asked).contains(victim.id());
        }, known -> true);
        if (isRemoved) {
            items.all().forEach(item -> item.note(victim + " is removed, and its disk is destroyed"));
            site.replace(victim);
        }
        return isRemoved;
    }

    /** Returns null if there is no outcome in time. */
    private static Outcome within(Duration time, CompletableFuture<Outcome> outcome) {
        return outcome.copy().completeOnTimeout(null, time.toSeconds(), TimeUnit.SECONDS).join();
    }

    private void last() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(LONGEST_MILLIS / 4 + random.nextInt(LONGEST_MILLIS * 3 / 4));
    }

    private static void signal(ContentPeer peer, String name) {
        Commands.run("kill", "-" + name, peer.node().pid());
        if (peer.hasKubo()) {
            Commands.run("kill", "-" + name, peer.kubo().pid());
        }
    }

    private static void tc(String words) {
        Commands.run((Object[]) ("tc " + words).split(" "));
    }
}
