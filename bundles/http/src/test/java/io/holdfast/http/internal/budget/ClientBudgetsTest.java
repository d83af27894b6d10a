package io.holdfast.http.internal.budget;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.api.Api;
import io.holdfast.testkit.api.RawHttp;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ClientBudgetsTest {
    private static final int HEAP = 4 << 20;

    private final Server server = new Server();
    private final BlockingQueue<CompletableFuture<Void>> running = new LinkedBlockingQueue<>();
    private final List<RawHttp> clients = new ArrayList<>();
    private ClientBudgets budgets;
    private String address;

    /** Answers {@code /health} at once. Any other request reserves the bytes in its query, and waits for its body. */
    private final class WaitingApi extends HttpServlet implements Api {
        private static final long serialVersionUID = 1L;

        @Override
        protected void service(HttpServletRequest request, HttpServletResponse response) {
            Reservation reservation = Reservation.begin("rest", request, response);
            try (reservation) {
                reservation.admit(request, response, api -> api.handle(request, response)).apply(this);
            }
        }

        @Override
        public boolean isOpen(HttpServletRequest request) {
            return request.getRequestURI().equals("/health");
        }

        @Override
        public CompletionStage<Void> handle(HttpServletRequest request, HttpServletResponse response) {
            CompletableFuture<Void> ended = new CompletableFuture<>();
            if (request.getQueryString() != null) {
                ((LongConsumer) request.getAttribute(RESERVE_MEMORY)).accept(Long.parseLong(request.getQueryString()));
            }
            running.add(ended);
            try {
                request.getInputStream().readAllBytes();
                ended.complete(null);
            } catch (IOException e) {
                ended.completeExceptionally(e);
            }
            return ended;
        }
    }

    private void start(long fileDescriptors) throws Exception {
        budgets = new ClientBudgets(HEAP, fileDescriptors);
        ServerConnector port = new ServerConnector(server, budgets.connectionFactory(new HttpConfiguration()));
        port.setHost("127.0.0.1");
        port.setIdleTimeout(0);
        server.addConnector(port);
        ServletContextHandler context = new ServletContextHandler();
        context.addServlet(new ServletHolder(new WaitingApi()), "/*");
        server.setHandler(context);
        server.start();
        address = "http://127.0.0.1:" + port.getLocalPort();
    }

    @AfterEach
    void stop() throws Exception {
        for (RawHttp client : clients) {
            client.close();
        }
        server.stop();
    }

    private CompletableFuture<Void> stall(String target) throws Exception {
        clients.add(RawHttp.to(address).send("POST " + target + " HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\n\r\n"));
        return running.take();
    }

    private void sweepUntilDone(CompletableFuture<Void> request, Runnable before) throws InterruptedException {
        for (long minutes = 0; !request.isDone(); minutes++) {
            before.run();
            budgets.sweep(TimeUnit.MINUTES.toNanos(minutes));
            Thread.sleep(1);
        }
    }

    @Test
    void tooManyHeadersGet431() throws Exception {
        start(100_000);
        assertThat(RawHttp.ask(address, "GET", "/", "a:b,".repeat(254).split(",")).status()).isEqualTo(200);
        assertThat(RawHttp.ask(address, "GET", "/", "a:b,".repeat(255).split(",")).status()).isEqualTo(431);
    }

    @Test
    void theOldestIdleConnectionClosesBeforeFileDescriptorsRunOut() throws Exception {
        start(40);
        CompletableFuture<Void> busy = stall("/");
        for (int i = 0; i < 60; i++) {
            RawHttp client = RawHttp.to(address).send("GET /health HTTP/1.1\r\nHost: x\r\n\r\n");
            clients.add(client);
            assertThat(client.answer().status()).isEqualTo(200);
        }
        assertThat(clients.get(1).read()).isEqualTo(-1);
        assertThat(busy).isNotDone();
    }

    @Test
    void tooManyRequestsGet503UntilTheStalledOnesAreClosed() throws Exception {
        start(100_000);
        CompletableFuture<Void> first = stall("/");
        long each = budgets.requests.used();
        while (budgets.requests.used() + each <= budgets.requests.capacity()) {
            stall("/");
        }
        RawHttp.Answer refused = RawHttp.ask(address, "GET", "/");
        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.header("Retry-After")).isEqualTo("2");
        assertThat(RawHttp.ask(address, "GET", "/health").status()).isEqualTo(200);
        sweepUntilDone(first, () -> {});
        assertThat(first).isCompletedExceptionally();
    }

    @Test
    void aStalledTransferIsClosedOnlyIfAnotherIsRefused() throws Exception {
        start(100_000);
        CompletableFuture<Void> spared = stall("/?1000");
        for (int hours = 0; hours < 100; hours++) {
            budgets.sweep(TimeUnit.HOURS.toNanos(hours));
        }
        assertThat(clients.get(0).send("x").answer().status()).isEqualTo(200);
        assertThat(spared).isCompleted();

        CompletableFuture<Void> cut = stall("/?1000");
        sweepUntilDone(cut, () -> assertRefused(budgets.transfers, "rest", HEAP));
        assertThat(cut).isCompletedExceptionally();
    }

    @Test
    void largeTransfersLeaveRoomForSmallOnesBegunOnesAndOtherListeners() {
        TransferBudget budget = new TransferBudget(16 << 20);
        budget.grow("gateway", 0, 11 << 20, false);
        assertRefused(budget, "gateway", 300 << 10);
        budget.grow("rest", 0, 3 << 20, false);
        assertRefused(budget, "proxy", 300 << 10);
        budget.grow("gateway", 0, 100 << 10, false);
        budget.grow("gateway", 100 << 10, 2 << 20, true);
        assertThat(budget.total.used()).isEqualTo(16 << 20);
    }

    private static void assertRefused(TransferBudget budget, String slot, long bytes) {
        assertThatThrownBy(() -> budget.grow(slot, 0, bytes, false)).isInstanceOf(ClusterException.NotReady.class);
    }
}
