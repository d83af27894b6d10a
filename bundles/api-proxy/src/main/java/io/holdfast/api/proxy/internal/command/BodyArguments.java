package io.holdfast.api.proxy.internal.command;

import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Texts;
import io.holdfast.api.engine.Timer;
import io.holdfast.api.engine.add.AddAnswer;
import io.holdfast.api.engine.add.ContentType;
import io.holdfast.api.engine.add.Discard;
import io.holdfast.api.engine.add.MultipartParser;
import io.holdfast.model.ClusterException;
import io.holdfast.model.json.Json;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the arguments that kubo's client takes from its standard input: one per line, in the first part of a multipart body. The command
 * starts only after the whole body has arrived, so a list that is cut off changes nothing.
 */
@NullMarked
final class BodyArguments implements ReadListener {
    static final int MAX_ARGUMENTS = 100_000;
    private static final int MAX_LINE_BYTES = 4096;
    private static final int BUFFER_BYTES = 8192;
    /** The heap that an argument needs besides its characters, including its CID in the answer. */
    private static final int BYTES_PER_ARGUMENT = 200;
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final Exchange exchange;
    private final ServletInputStream in;
    private final MultipartParser parser;
    private final Discard discard;
    private final Consumer<List<String>> command;
    private final List<String> arguments;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private long heldBytes = BUFFER_BYTES + MAX_LINE_BYTES + MultipartParser.MAX_HEAD;
    private int parts;
    private boolean hasInput;
    private boolean isComplete;
    private boolean hasFailed;

    private BodyArguments(Exchange exchange, Timer timer, List<String> first, Consumer<List<String>> command) throws IOException {
        this.exchange = exchange;
        this.command = command;
        arguments = new ArrayList<>(first);
        parser = new MultipartParser(ContentType.boundary(exchange.request.getContentType()));
        in = exchange.request.getInputStream();
        discard = new Discard(in, buffer, timer);
    }

    /**
     * Runs the command with the given arguments and those of the body, without blank ones.
     *
     * @throws ClusterException if the request is refused before its body is read
     */
    static void read(Exchange exchange, Timer timer, List<String> first, Consumer<List<String>> command) {
        String type = exchange.request.getContentType();
        if (type == null || !type.toLowerCase(Locale.ROOT).startsWith("multipart/form-data") || !exchange.hasBody()) {
            run(exchange, first, command);
            return;
        }
        try {
            BodyArguments body = new BodyArguments(exchange, timer, first, command);
            exchange.reserve(body.heldBytes);
            body.in.setReadListener(body);
        } catch (IOException e) {
            exchange.done.completeExceptionally(e);
        }
    }

    private static void run(Exchange exchange, List<String> arguments, Consumer<List<String>> command) {
        try {
            // kubo's client sends the first line in the query, with the byte order mark of its file
            command.accept(arguments.stream().map(text -> text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text)
                    .filter(text -> !text.isBlank()).toList());
        } catch (RuntimeException e) {
            exchange.error(e);
        }
    }

    @Override
    public void onDataAvailable() throws IOException {
        try {
            while (!hasFailed && in.isReady() && !in.isFinished()) {
                int count = in.read(buffer);
                if (count > 0 && !isComplete) {
                    hasInput = true;
                    parser.feed(buffer, 0, count);
                    parse();
                    exchange.reserve(heldBytes);
                }
            }
        } catch (IllegalArgumentException | ClusterException e) {
            fail(e);
        }
        if (hasFailed) {
            discard.read();
        }
    }

    private void parse() {
        while (!isComplete) {
            switch (parser.next()) {
                case PART -> begin();
                case DATA -> split(parser.data());
                case PART_END -> endLine();
                case END -> isComplete = true;
                case MORE -> {
                    return;
                }
            }
        }
    }

    private void begin() {
        if (++parts > 1) {
            throw new IllegalArgumentException("found a second part in the body, expected one part with one argument per line");
        }
    }

    private void split(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            byte next = bytes.get();
            if (next == '\n' || next == '\r') {
                endLine();
            } else if (line.size() < MAX_LINE_BYTES) {
                line.write(next);
            } else {
                throw new IllegalArgumentException(
                        "argument " + (arguments.size() + 1) + " is longer than " + MAX_LINE_BYTES + " bytes, expected one path per line");
            }
        }
    }

    private void endLine() {
        if (line.size() == 0) {
            return;
        }
        if (arguments.size() >= MAX_ARGUMENTS) {
            throw new IllegalArgumentException(
                    "found more than " + MAX_ARGUMENTS + " arguments: split the list, or send it to the REST API");
        }
        arguments.add(Texts.utf8(line.toByteArray(), line.size()));
        heldBytes += BYTES_PER_ARGUMENT + 2L * line.size();
        line.reset();
    }

    private void fail(RuntimeException error) {
        hasFailed = true;
        RuntimeException shown = error instanceof ClusterException ? error : new ClusterException.Invalid(error.getMessage());
        discard.after(new AddAnswer(exchange, false, Json::write).fail(shown), exchange);
    }

    @Override
    public void onAllDataRead() {
        discard.ended();
        if (hasFailed) {
            return;
        }
        if (hasInput && !isComplete) {
            exchange.error(new ClusterException.Invalid("the list of arguments is cut off: expected the closing boundary of the body"));
        } else {
            run(exchange, arguments, command);
        }
    }

    @Override
    public void onError(Throwable error) {
        discard.ended();
        if (!hasFailed) {
            exchange.done.completeExceptionally(error);
        }
    }
}
