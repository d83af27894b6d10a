package io.holdfast.itest.interop.content;

import static io.holdfast.itest.Eventually.eventually;
import static io.holdfast.itest.interop.content.MixedCluster.BOUND;
import static io.holdfast.itest.interop.content.MixedCluster.assertHeld;
import static io.holdfast.itest.interop.content.MixedCluster.ok;

import io.holdfast.itest.content.ContentPeer;
import io.holdfast.itest.content.ContentPeer.Daemon;
import io.holdfast.itest.content.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The removal of a living peer waits until another peer has its content. */
class LeavingPeerIT {

    @Test
    void theFounderStaysWhileTheNewPeerFetches(@TempDir Path folder) throws IOException {
        try (MixedCluster cluster = new MixedCluster(folder)) {
            ContentPeer founder = cluster.prepare("eu-1", Daemon.EMBEDDED);
            // the fetch takes six seconds
            founder.set("HOLDFAST_BITSWAP_MAXRATE", "1MB");
            cluster.found();
            ContentPeer joiner = cluster.prepare("eu-2", Daemon.EMBEDDED);
            Sample film = Sample.random(new Random(2), 24, 1 << 18);
            ok(founder.add(film, "replication=-1"));
            joiner.launch("--bootstrap", founder.address());
            eventually("the new peer has the pin", BOUND, () -> joiner.rest("GET", "/allocations/" + film.cid()).isOk());
            ok(joiner.rest("DELETE", "/peers/" + founder.id()));
            founder.close();
            assertHeld(joiner, film);
        }
    }
}
