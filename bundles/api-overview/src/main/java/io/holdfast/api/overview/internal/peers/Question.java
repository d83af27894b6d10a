package io.holdfast.api.overview.internal.peers;

import io.holdfast.model.msgpack.Msgpack;
import io.holdfast.spi.rpc.RpcMethod;
import java.time.Duration;

/** What one peer asks another for the overview. Argument and reply are {@link Fields} as text. */
public enum Question {
    REPORT("Report", 5), PIN("Pin", 10), EVENTS("Events", 5), PARTS("Parts", 5), COPIES("Copies", 5),
    /** A swap of the State copies the whole pinset. */
    SWAP("Swap", 24 * 60 * 60);

    private final String methodName;
    final Duration timeout;

    Question(String methodName, int seconds) {
        this.methodName = methodName;
        this.timeout = Duration.ofSeconds(seconds);
    }

    public RpcMethod.Unary<String, String> method() {
        return new RpcMethod.Unary<>("Overview", methodName, RpcMethod.Access.TRUSTED, Msgpack.TEXT, Msgpack.TEXT);
    }
}
