package io.holdfast.launcher;

import java.util.List;
import java.util.regex.Pattern;

/** What a demo says. */
final class DemoTexts {
    private static final Pattern PINNED = Pattern.compile("\"status\":\"pinned\"");
    private static final Pattern SOUND = Pattern.compile("\"error\":\"\"");

    private DemoTexts() {
    }

    /** On how many peers it is pinned. */
    static long pinned(String status) {
        return PINNED.matcher(status).results().count();
    }

    /** How many peers and daemons answered, of a list of peers with a daemon each. */
    static long reached(String peers) {
        return SOUND.matcher(peers).results().count();
    }

    /** What to try, as commands for a shell. */
    static String next(Home home, List<DemoPeer> peers, String cid) {
        DemoPeer first = peers.get(0);
        DemoPeer last = peers.get(peers.size() - 1);
        String on = home.script() + " --config ";
        StringBuilder text = new StringBuilder("""

                Open the web console in a browser: %3$s/ui/

                Try next, in another terminal:
                  # who is connected to whom, and what is pinned where
                  %1$s%2$s exec holdfast:graph
                  %1$s%2$s exec holdfast:status
                  curl -s %3$s/pins/%4$s
                  # add a file of yours
                  curl -s -F file=@%5$s %3$s/add
                  # swap the pin tracker of one peer while it serves, and back
                  %1$s%2$s exec 'use tracker map'
                  %1$s%2$s exec 'use tracker'
                """.formatted(on, last.folder(), last.rest(), cid, home.root().resolve("README")));
        if (peers.size() > 2) {
            text.append("""
                      # kill one: the others go on; then press Enter here, and it comes back and catches up
                      kill -9 %d
                      curl -s -X POST '%s/pins/%s?name=still-here'
                      curl -s %s/peers
                    """.formatted(first.pid(), last.rest(), cid, last.rest()));
        }
        text.append("""
                  # IPFS Cluster's own client
                  ipfs-cluster-ctl --host /ip4/127.0.0.1/tcp/%d peers ls

                Each peer writes its log to <its folder>.log. Ctrl-C stops all and removes everything.
                """.formatted(last.restPort()));
        return text.toString();
    }
}
