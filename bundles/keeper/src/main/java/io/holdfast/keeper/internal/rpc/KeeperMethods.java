package io.holdfast.keeper.internal.rpc;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.msgpack.Msgpack;
import io.holdfast.model.msgpack.MsgpackCodec;
import io.holdfast.model.msgpack.MsgpackReader;
import io.holdfast.model.msgpack.MsgpackWriter;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.copy.KeeperStatus;
import io.holdfast.spi.rpc.RpcMethod;
import io.holdfast.spi.rpc.RpcMethod.Unary;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The methods that keepers call on each other. Their values are msgpack lists; a later version may append fields. */
@NullMarked
public final class KeeperMethods {

    /** The argument of {@link #PROTECT}. */
    public record Protect(Pin pin, long add) {}

    /** The argument of {@link #SETTLE}. */
    public record Settle(Cid cid, long add, long position) {}

    /** Asks for up to {@code max} records after a CID. */
    public record Page(@Nullable Cid after, int max) {}

    /** Names one kept copy, or all of them. */
    public record Selection(@Nullable Cid cid) {}

    private static final MsgpackCodec<ConfirmRequest> QUESTION = tuple(4,
            (out, q) -> cid(out, q.cid()).signed(q.position()).signed(q.placement()).bool(q.verifies()),
            in -> new ConfirmRequest(cid(in), in.signed(), in.signed(), in.bool()));
    private static final MsgpackCodec<Protect> PROTECTION = tuple(2, (out, p) -> Msgpack.PIN.write(out.signed(p.add()), p.pin()), in -> {
        long add = in.signed();
        return new Protect(Msgpack.PIN.read(in), add);
    });
    private static final MsgpackCodec<Settle> SETTLEMENT = tuple(3, (out, s) -> cid(out, s.cid()).signed(s.add()).signed(s.position()),
            in -> new Settle(cid(in), in.signed(), in.signed()));
    private static final MsgpackCodec<Page> PAGE = tuple(2, (out, page) -> cid(out, page.after()).signed(page.max()),
            in -> new Page(Msgpack.CID.read(in), in.int32()));
    private static final MsgpackCodec<Selection> SELECTION = tuple(1, (out, selection) -> cid(out, selection.cid()),
            in -> new Selection(Msgpack.CID.read(in)));
    private static final MsgpackCodec<Cid> CID = tuple(1, KeeperMethods::cid, KeeperMethods::cid);
    private static final MsgpackCodec<Boolean> FLAG = tuple(1, MsgpackWriter::bool, MsgpackReader::bool);
    private static final MsgpackCodec<CopyRecord> STATE = tuple(6,
            (out, s) -> cid(out, s.cid()).signed(s.size()).signed(millis(s.verifiedAt())).text(s.damage()).text(s.keptFor())
                    .signed(millis(s.since())),
            in -> new CopyRecord(cid(in), in.signed(), time(in), in.text(), in.text(), time(in)));
    private static final MsgpackCodec<KeeperStatus> SUMMARY = tuple(10,
            (out, s) -> out.signed(s.damaged()).signed(s.kept()).text(s.leaving()).signed(millis(s.scrub().begun()))
                    .signed(millis(s.scrub().ended())).bool(s.scrub().isOnDemand()).signed(s.scrub().visited()).signed(s.scrub().total())
                    .signed(s.scrub().bytes()).signed(s.scrub().damaged()),
            in -> new KeeperStatus(in.signed(), in.signed(), in.text(),
                    new KeeperStatus.Scrub(time(in), time(in), in.bool(), in.signed(), in.signed(), in.signed(), in.signed())));

    /** The reply is the reason for a refusal; empty if the copy is confirmed. */
    public static final Unary<ConfirmRequest, String> CONFIRM = method("Confirm", QUESTION, Msgpack.TEXT);
    public static final Unary<Protect, Boolean> PROTECT = method("Protect", PROTECTION, FLAG);
    public static final Unary<Settle, Boolean> SETTLE = method("Settle", SETTLEMENT, FLAG);
    public static final Unary<List<Cid>, List<CopyRecord>> STATES = method("States", list(CID), list(STATE));
    public static final Unary<Page, List<CopyRecord>> DAMAGED = method("Damaged", PAGE, list(STATE));
    public static final Unary<Page, List<CopyRecord>> KEPT = method("Kept", PAGE, list(STATE));
    public static final Unary<Boolean, KeeperStatus> STATUS = method("Status", FLAG, SUMMARY);
    public static final Unary<Cid, CopyRecord> VERIFY = method("Verify", CID, STATE);
    public static final Unary<Boolean, Boolean> SCRUB = method("Scrub", FLAG, FLAG);
    public static final Unary<Selection, Long> RELEASE = method("Release", SELECTION, Msgpack.INT);
    public static final Unary<Boolean, Long> PURGE = method("Purge", FLAG, Msgpack.INT);

    private KeeperMethods() {}

    private static <A, R> Unary<A, R> method(String name, MsgpackCodec<A> argument, MsgpackCodec<R> reply) {
        return new Unary<>("Keeper", name, RpcMethod.Access.TRUSTED, argument, reply);
    }

    private static MsgpackWriter cid(MsgpackWriter out, @Nullable Cid cid) {
        Msgpack.CID.write(out, cid);
        return out;
    }

    private static Cid cid(MsgpackReader in) {
        Cid cid = Msgpack.CID.read(in);
        if (cid == null) {
            throw new IllegalArgumentException("found no CID, expected one");
        }
        return cid;
    }

    private static long millis(@Nullable Instant time) {
        return time == null ? 0 : time.toEpochMilli();
    }

    private static @Nullable Instant time(MsgpackReader in) {
        long millis = in.signed();
        return millis == 0 ? null : Instant.ofEpochMilli(millis);
    }

    private static <T> MsgpackCodec<T> tuple(int fields, BiConsumer<MsgpackWriter, T> writer, Function<MsgpackReader, T> reader) {
        return codec((out, value) -> writer.accept(out.list(fields), value), in -> {
            int found = in.list();
            if (found < fields) {
                throw new IllegalArgumentException("found " + found + " fields, expected " + fields);
            }
            T value = reader.apply(in);
            for (int i = fields; i < found; i++) {
                in.skip();
            }
            return value;
        });
    }

    private static <T> MsgpackCodec<List<T>> list(MsgpackCodec<T> element) {
        return codec((out, values) -> {
            out.list(values.size());
            values.forEach(value -> element.write(out, value));
        }, in -> {
            List<T> values = new ArrayList<>();
            for (int n = in.list(); n > 0; n--) {
                values.add(element.read(in));
            }
            return values;
        });
    }

    private static <T> MsgpackCodec<T> codec(BiConsumer<MsgpackWriter, T> writer, Function<MsgpackReader, T> reader) {
        return new MsgpackCodec<>() {
            @Override
            public void write(MsgpackWriter out, T value) {
                writer.accept(out, value);
            }

            @Override
            public T read(MsgpackReader in) {
                return reader.apply(in);
            }
        };
    }
}
