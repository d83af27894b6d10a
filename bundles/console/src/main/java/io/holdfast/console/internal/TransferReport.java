package io.holdfast.console.internal;

import io.holdfast.model.Pin;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.spi.transfer.TransferListener;
import java.io.PrintStream;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Prints the progress and the result of a backup or restore of content. The command fails if the content of any pin is incomplete. */
@NullMarked
final class TransferReport implements TransferListener {
    private final String command;
    private final PrintStream out;
    private final Progress progress;
    private long shownMegabytes = -1;
    private String shownText = "";

    TransferReport(String command, PrintStream out, Progress progress) {
        this.command = command;
        this.out = out;
        this.progress = progress;
    }

    @Override
    public synchronized void progress(Transfer transfer) {
        long megabytes = transfer.bytes() / 1_000_000;
        if (megabytes != shownMegabytes) {
            shownMegabytes = megabytes;
            shownText = String.format(Locale.ROOT, ", %,d MB", megabytes);
        }
        progress.at(transfer.visited(), (double) transfer.visited() / Math.max(1, transfer.total()), shownText);
    }

    @Override
    public synchronized void failed(Pin pin, String reason) {
        out.println("incomplete: " + pin.cid() + " '" + Texts.printable(pin.options().name(), 255) + "': " + Texts.printable(reason, 1000));
    }

    @Override
    public synchronized void damaged(String problem) {
        out.println("warning: " + problem);
    }

    void backedUp(Transfer result) {
        end(result, result.total() + " pins, " + result.bytes() + " new bytes of content: " + result.name());
    }

    void restored(Transfer result) {
        end(result, "restored the content of " + result.copied() + " pins, " + result.bytes() + " bytes");
    }

    private synchronized void end(Transfer result, String summary) {
        progress.end(result.visited(), 1);
        out.println(summary);
        if (result.failed() > 0) {
            throw new CommandException(command + ": the content of " + result.failed() + " of " + result.total()
                    + " pins is incomplete; they are listed above");
        }
    }
}
