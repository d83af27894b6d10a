package io.holdfast.api.pinsvc.internal;

import io.holdfast.api.engine.ApiSettings;
import io.holdfast.http.internal.FrontApiContract;
import io.holdfast.http.internal.access.ListenerAccess;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.testkit.api.FakeCluster;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.state.TestPins;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;

class PinsvcApiContractTest extends FrontApiContract {
    private final FakeCluster cluster = new FakeCluster();
    private final ListenerAccess access = new ListenerAccess(Clock.systemUTC());

    PinsvcApiContractTest() {
        for (int i = 0; i < 1000; i++) {
            cluster.requests.add(PinRequest.create(TestPins.cid(i), "", List.of(), Map.of("note", "n".repeat(5000)), FakeCluster.NOW));
        }
    }

    @Override
    protected Api open() throws IOException {
        PinsvcApi api =
                new PinsvcApi(ApiSettings.DEFAULT, cluster, TestNode.in(Path.of("/none")), Clock.systemUTC(), new TestParts(), access);
        api.start();
        return api;
    }

    @Override
    protected void close(Api api) {
        ((PinsvcApi) api).stop();
    }

    @Override
    protected String slot() {
        return PinsvcApi.SLOT;
    }

    @Override
    protected String good() {
        return "/pins";
    }

    @Override
    protected String large() {
        return "/pins?status=queued&limit=1000";
    }
}
