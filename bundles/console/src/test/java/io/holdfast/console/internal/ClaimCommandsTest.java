package io.holdfast.console.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.claim.RemovedPin;
import io.holdfast.testkit.api.FakeCluster;
import io.holdfast.testkit.state.TestPins;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class ClaimCommandsTest {
    private static final Cid CID = TestPins.cid(1);

    private final FakeCluster cluster = new FakeCluster();
    private final ClaimCommands commands = new ClaimCommands(cluster, Clock.fixed(FakeCluster.NOW, ZoneOffset.UTC));

    private static String run(BiConsumer<PrintStream, String[]> command, String line) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        command.accept(new PrintStream(bytes, true, StandardCharsets.UTF_8), line.isEmpty() ? new String[0] : line.split(" "));
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void changeNamesOnlyItsOptions() {
        PinOptions options = PinOptions.DEFAULT.withName("photos").withReplication(1, 1);
        cluster.pins.put(CID, Pin.of(CID, options.withExpireAt(FakeCluster.NOW).withMetadata(Map.of("old", "v"))));
        assertThat(run(commands::change, CID + " -rmax 3 --no-expiry --metadata old= --metadata new=v")).contains("photos");
        assertThat(cluster.pins.get(CID).options()).isEqualTo(options.withReplication(1, 3).withMetadata(Map.of("new", "v")));
        assertThatThrownBy(() -> run(commands::change, CID.toString())).hasMessageContaining("found nothing to change");
    }

    @Test
    void trashListsAndRestores() {
        cluster.trash.removed.add(new RemovedPin(TestPins.pin(1), FakeCluster.NOW, TestPins.cid(9)));
        cluster.trash.removed.add(new RemovedPin(TestPins.pin(2), FakeCluster.NOW.minusSeconds(60), null));
        cluster.trash.removed.add(new RemovedPin(TestPins.pin(3), FakeCluster.NOW.minusSeconds(7200), null));
        assertThat(run(commands::trash, "").lines()).hasSize(3).first().asString().contains("replaced by " + TestPins.cid(9), "pin 1");
        assertThat(run(commands::trash, "restore " + CID)).contains("pin 1");
        assertThat(run(commands::trash, "restore --since 1h")).isEqualTo("restored 1 pins\n");
        assertThat(cluster.pins).containsOnlyKeys(CID, TestPins.cid(2));
        assertThatThrownBy(() -> run(commands::trash, "restore")).hasMessageContaining("expected restore <cid> or restore --since");
        assertThatThrownBy(() -> run(commands::trash, "--since monday")).hasMessageContaining("found 'monday', expected a time");
    }
}
