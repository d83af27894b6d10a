package io.holdfast.chaos.content;

import io.holdfast.itest.content.HttpCall.Answer;
import java.io.IOException;
import java.net.ConnectException;

/** What a client was told about a change. */
record Outcome(Kind kind, String text) {
    private static final int UNAVAILABLE = 503;
    private static final int SHOWN = 300;

    enum Kind {
        ACKNOWLEDGED, REFUSED, IN_DOUBT
    }

    /** Sends a change and reads the answer. */
    @FunctionalInterface
    interface Call {
        Outcome send() throws IOException;
    }

    /** Makes the call. A broken connection leaves the change in doubt. */
    static Outcome of(Call call) {
        try {
            return call.send();
        } catch (ConnectException e) {
            return new Outcome(Kind.REFUSED, e.toString());
        } catch (IOException e) {
            return new Outcome(Kind.IN_DOUBT, e.toString());
        }
    }

    static Outcome of(Answer answer) {
        return answer.isOk() ? new Outcome(Kind.ACKNOWLEDGED, answer.text()) : failed(answer.status(), answer.toString());
    }

    /** A 500 may hide a change, unless it names a rule that refuses the pin. */
    static Outcome failed(int status, String text) {
        boolean isRefused = status / 100 == 4 || status == UNAVAILABLE || text.contains("not enough peers")
                || text.contains("cannot repin");
        return new Outcome(isRefused ? Kind.REFUSED : Kind.IN_DOUBT, text);
    }

    boolean isAcknowledged() {
        return kind == Kind.ACKNOWLEDGED;
    }

    @Override
    public String toString() {
        return isAcknowledged() ? "acknowledged" : kind + " " + text.substring(0, Math.min(text.length(), SHOWN)).replace('\n', ' ');
    }
}
