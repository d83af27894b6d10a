package io.holdfast.bench;

import io.holdfast.model.Cid;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;

/** CIDs without end, made beforehand: their making must not cost the clients time. */
final class Cids {
    private final String seed;
    private int next;

    Cids(String seed) {
        this.seed = seed;
    }

    String[] take(int n) {
        return take(n, (cid, content) -> {});
    }

    /** @param blocks gets each CID with its content */
    String[] take(int n, BiConsumer<String, String> blocks) {
        String[] cids = new String[n];
        for (int i = 0; i < n; i++) {
            String content = seed + next++;
            cids[i] = Cid.ofRaw(content.getBytes(StandardCharsets.US_ASCII)).toString();
            blocks.accept(cids[i], content);
        }
        return cids;
    }
}
