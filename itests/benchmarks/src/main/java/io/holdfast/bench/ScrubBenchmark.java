package io.holdfast.bench;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.RunningNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Verifies 1 GiB in the embedded node without a rate limit, beside {@code sha256sum} over its block files. Both read the page cache. */
final class ScrubBenchmark implements Benchmark {
    private static final int MEBIBYTES = 1024;
    private static final int ROUNDS = 5;
    private static final Pattern CID = Pattern.compile("\"cid\":\"(\\w+)\"");
    private static final Pattern SIZE = Pattern.compile("\"size\":(\\d+)");

    @Override
    public void run(Run run) throws Exception {
        Content content = new Content(1, run.scaled(MEBIBYTES));
        try (RunningNode node = Distribution.get().start(run.folder("scrub"))) {
            URI rest = URI.create(node.rest());
            AddBenchmark.add(rest, content);
            String cid = find(CID, node.get("/allocations").body());
            Path files = node.data().resolve("blocks/segments");
            Proc proc = new Proc(node.pid());
            // warms up the JIT compiler and the page cache
            verify(rest, cid, content);
            proc.awaitIdle();
            List<Double> ours = new ArrayList<>();
            List<Double> theirs = new ArrayList<>();
            double cpu = proc.cpu();
            for (int i = 0; i < ROUNDS; i++) {
                theirs.add(content.mebibytes() / Numbers.seconds(sha256sum(files)));
                ours.add(content.mebibytes() / Numbers.seconds(verify(rest, cid, content)));
            }
            String what = "verification of " + run.scaled(MEBIBYTES) + " MiB in the embedded node";
            run.table().row(what, Numbers.median(ours), "MiB/s", "`sha256sum` over its files", Numbers.median(theirs));
            run.table().row(what + ", processor time", (proc.cpu() - cpu) * 1024 / (ROUNDS * content.mebibytes()), "s/GiB");
        }
    }

    /** Returns the nanoseconds until the answer. */
    private static long verify(URI rest, String cid, Content content) throws IOException {
        long start = System.nanoTime();
        try (Connection connection = new Connection(rest)) {
            String answer = connection.request("POST", "/pins/" + cid + "/verify").good().start();
            if (!answer.contains("\"damage\":\"\"") || Long.parseLong(find(SIZE, answer)) < content.size()) {
                throw new IOException("found " + answer + ", expected an intact copy of " + content.size() + " bytes");
            }
        }
        return System.nanoTime() - start;
    }

    /** Returns the nanoseconds until its end. */
    private static long sha256sum(Path folder) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("sha256sum"));
        try (Stream<Path> files = Files.list(folder)) {
            files.forEach(file -> command.add(file.toString()));
        }
        long start = System.nanoTime();
        int status = new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor();
        if (status != 0) {
            throw new IOException("sha256sum ended with status " + status);
        }
        return System.nanoTime() - start;
    }

    private static String find(Pattern pattern, String answer) throws IOException {
        Matcher match = pattern.matcher(answer);
        if (!match.find()) {
            throw new IOException("found " + answer + ", expected " + pattern);
        }
        return match.group(1);
    }
}
