package com.example.hello;

import io.holdfast.spi.api.Api;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.tracker.PinTracker;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;

/** Answers {@code GET /hello} on the REST listener, which has already checked the password. A new setting creates a new instance. */
@Component(configurationPid = HelloSettings.PID, configurationPolicy = ConfigurationPolicy.REQUIRE,
        property = {Parts.VARIANT + "=hello", Parts.SLOT + "=rest", Api.PATH + "=/hello", "service.ranking:Integer=100"})
public final class HelloApi implements Api {
    private final Part<PinTracker> tracker;
    private final String greeting;

    @Activate
    public HelloApi(@Reference Parts parts, HelloSettings settings) {
        this.tracker = parts.part(PinTracker.class);
        this.greeting = settings.greeting();
    }

    @Override
    public CompletionStage<Void> handle(HttpServletRequest request, HttpServletResponse response) {
        if (!request.getMethod().equals("GET")) {
            response.setStatus(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
            response.setHeader("Allow", "GET");
            return CompletableFuture.completedFuture(null);
        }
        return tracker.call(serving -> CompletableFuture.completedFuture(serving.queueSize()))
                .thenAccept(queued -> write(response, greeting + ", " + queued + " pins are queued\n"));
    }

    // A short text fits into the response buffer, so this does not block. A long answer needs a WriteListener.
    private static void write(HttpServletResponse response, String text) {
        response.setContentType("text/plain; charset=utf-8");
        try {
            response.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
