package io.holdfast.chaos.content;

import io.holdfast.chaos.content.Faults.Kind;
import io.holdfast.itest.content.ContentPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Injects faults into four peers under load, one after the other, and audits their content. The script {@code content} starts it. */
public final class ContentChaos {
    private static final int OPERATIONS_BEFORE = 40;
    private static final int OPERATIONS_BETWEEN = 20;

    private final Random random;
    private final Site site;
    private final Items items = new Items();
    private final Workload workload;
    private final Map<Kind, Integer> injected = new EnumMap<>(Kind.class);

    private ContentChaos(Path folder, long seed) {
        random = new Random(seed);
        site = new Site(folder);
        workload = new Workload(site, items);
    }

    /** The arguments are the number of faults and the seed. Exits with 1 if the cluster breaks a promise. */
    public static void main(String[] args) throws Exception {
        int faults = args.length > 0 ? Integer.parseInt(args[0]) : Kind.values().length;
        long seed = args.length > 1 ? Long.parseLong(args[1]) : new Random().nextInt(1_000_000);
        Path folder = Files.createTempDirectory("holdfast-content");
        Journal.log(faults + " faults, seed " + seed + ", in " + folder);
        ContentChaos chaos = new ContentChaos(folder, seed);
        boolean hasPassed = false;
        try {
            chaos.run(faults);
            hasPassed = true;
        } catch (Violation e) {
            Journal.log("FAILED with seed " + seed + ": " + e.getMessage());
        } catch (AssertionError | IOException | RuntimeException e) {
            Journal.log("FAILED with seed " + seed + ": " + e);
            e.printStackTrace();
        } finally {
            chaos.end(hasPassed);
        }
        System.exit(hasPassed ? 0 : 1);
    }

    private void run(int faults) throws IOException, InterruptedException {
        site.found();
        site.awaitMetrics();
        workload.start(random);
        workload.awaitProgress(OPERATIONS_BEFORE);
        List<Kind> order = new ArrayList<>();
        for (int number = 1; number <= faults; number++) {
            if (order.isEmpty()) {
                order.addAll(List.of(Kind.values()));
                Collections.shuffle(order, random);
            }
            inject(order.remove(0), number);
        }
        audit(false).awaitPostponed();
        workload.awaitProgress(0);
        workload.checkCoverage();
    }

    private void inject(Kind kind, int number) throws IOException, InterruptedException {
        if (kind == Kind.LOST_BLOCK_FILES || kind == Kind.REMOVE_AND_JOIN) {
            audit(kind == Kind.LOST_BLOCK_FILES);
        }
        site.peers().forEach(ContentPeer::awaitReady);
        ContentPeer victim = site.any(random);
        Journal.log("fault " + number + ": " + kind + ", " + victim);
        boolean hadEffect = new Faults(site, items, workload, new Random(random.nextLong())).inject(kind, victim);
        injected.merge(kind, hadEffect ? 1 : 0, Integer::sum);
        workload.resume();
        site.startAll();
        Journal.log("all peers are ready");
        workload.awaitProgress(OPERATIONS_BETWEEN);
    }

    /** Leaves the clients paused. */
    private Audit audit(boolean doubles) throws IOException, InterruptedException {
        workload.pause();
        Journal.log("audit of " + items.all().size() + " items");
        Audit audit = new Audit(site, items, new Random(random.nextLong()));
        audit.run(doubles);
        Journal.log("the audit has passed; " + items.all().size() + " items remain");
        return audit;
    }

    private void end(boolean hasPassed) throws IOException {
        if (!hasPassed) {
            site.saveReports();
        }
        site.stop();
        System.out.println(workload.table() + "\nFaults that had an effect: " + injected);
        if (hasPassed) {
            site.discard();
            Commands.run("rm", "-r", site.folder);
        } else {
            Path logs = Files.createDirectories(site.folder.resolve("logs"));
            Files.write(logs.resolve("faults.log"), Journal.lines());
            Files.write(logs.resolve("items.log"), items.all().stream().map(Item::describe).toList());
            System.err.println("chaos: the logs and the disk images stay in " + site.folder);
        }
    }
}
