package io.holdfast.ipfs.http.internal;

import static io.holdfast.ipfs.http.internal.Connectors.eventually;
import static io.holdfast.ipfs.http.internal.Connectors.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.spi.event.EventKind;
import io.holdfast.testkit.ipfs.FakeIpfsDaemon;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RestartTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final FakeIpfsDaemon daemon = FakeIpfsDaemon.start();
    private final HttpIpfsConnector connector = Connectors.to(daemon.multiaddress());
    private final List<EventKind> events = new CopyOnWriteArrayList<>();

    @BeforeEach
    void makeFirstContact() {
        connector.addListener(event -> events.add(event.kind()));
        get(connector.id());
        eventually(() -> events.equals(List.of(EventKind.IPFS_UP)));
        events.clear();
    }

    @AfterEach
    void close() {
        connector.stop();
        daemon.close();
    }

    @Test
    void tellsALateListenerThatTheDaemonIsUp() {
        List<EventKind> late = new ArrayList<>();
        connector.addListener(event -> late.add(event.kind()));
        assertThat(late).containsExactly(EventKind.IPFS_UP);
    }

    @Test
    void noticesARestartWithoutAGapWhileIdle() {
        daemon.dropConnections();
        eventually(() -> events.equals(List.of(EventKind.IPFS_UP)));
    }

    @Test
    void noticesThatTheDaemonLeavesAndReturnsWhileIdle() {
        daemon.stop();
        eventually(() -> events.contains(EventKind.IPFS_DOWN));
        daemon.restart();
        eventually(() -> events.equals(List.of(EventKind.IPFS_DOWN, EventKind.IPFS_UP)));
    }

    @Test
    void noticesARestartBehindAProxy() {
        daemon.next("version", call -> call.answer(502, "Bad Gateway"));
        connector.version();
        eventually(() -> events.contains(EventKind.IPFS_UP));
    }

    @Test
    void anAnswerOverAnOlderConnectionShowsTheSameProcess() {
        RestartWatch watch = new RestartWatch(0);
        watch.announced();
        watch.connectionLost(2 * SECOND);
        watch.answered(SECOND, SECOND);
        assertThat(watch.hasDoubt()).as("that answer may have been sent before").isTrue();
        watch.answered(SECOND, 3 * SECOND);
        assertThat(watch.hasDoubt()).isFalse();
        assertThat(watch.takeDue(4 * SECOND)).isFalse();
    }

    @Test
    void aProxyThatClosesIdleConnectionsCausesFewAnnouncements() {
        RestartWatch watch = new RestartWatch(0);
        int announcements = 0;
        for (long now = 0; now < TimeUnit.DAYS.toNanos(1); now += 5 * SECOND) {
            watch.connectionLost(now);
            watch.answered(now, now);
            announcements += watch.takeDue(now) ? 1 : 0;
        }
        assertThat(announcements).isBetween(24, 48);
    }
}
