package io.holdfast.console.internal;

import io.holdfast.spi.transfer.ContentTransfers;
import io.holdfast.spi.transfer.Transfer;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.jspecify.annotations.NullMarked;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Shows and ends the transfers of content that run in the background. */
@NullMarked
@Component(service = TransferCommands.class, property = {"osgi.command.scope=holdfast", "osgi.command.function=transfers"})
public final class TransferCommands {
    private static final Waiting WAITING = new Waiting(Duration.ofMinutes(1));

    private final ContentTransfers transfers;

    @Activate
    public TransferCommands(@Reference ContentTransfers transfers) {
        this.transfers = transfers;
    }

    @Descriptor("shows or ends the transfers of content from an old IPFS connector or a backup: transfers [end <name>]")
    public void transfers(CommandSession session, String[] words) {
        List<String> rest = new Args("transfers", words, Set.of(), Set.of()).rest();
        if (rest.size() == 2 && rest.get(0).equals("end")) {
            WAITING.of(transfers.end(rest.get(1)));
        } else if (!rest.isEmpty()) {
            throw new CommandException("transfers: found " + String.join(" ", rest) + ", expected nothing, or end and a name");
        }
        print(transfers.list(), HoldfastCommands.out(session));
    }

    private static void print(List<Transfer> all, PrintStream out) {
        if (all.isEmpty()) {
            out.println("no transfers");
            return;
        }
        Table table = new Table("NAME", "PHASE", "PINS", "COPIED", "BYTES", "FAILED", "PROBLEM");
        for (Transfer transfer : all) {
            table.row(transfer.name(), transfer.phase().name().toLowerCase(Locale.ROOT), transfer.visited() + "/" + transfer.total(),
                    Long.toString(transfer.copied()), Long.toString(transfer.bytes()), Long.toString(transfer.failed()),
                    Texts.printable(transfer.problem(), 1000));
        }
        out.print(table);
    }
}
