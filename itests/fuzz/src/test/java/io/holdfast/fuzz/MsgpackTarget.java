package io.holdfast.fuzz;

import static io.holdfast.fuzz.Checks.requireEqual;
import static io.holdfast.fuzz.Checks.requireSameForAnySplit;
import static io.holdfast.fuzz.Checks.unlessRefused;

import io.holdfast.model.Cid;
import io.holdfast.model.ConnectGraph;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.Id;
import io.holdfast.model.IpfsId;
import io.holdfast.model.IpfsPin;
import io.holdfast.model.IpfsPinStatus;
import io.holdfast.model.Metric;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.model.PeerRepoGc;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.model.PinInfo;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.PinPath;
import io.holdfast.model.RepoGc;
import io.holdfast.model.RepoStat;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.StatusQuery;
import io.holdfast.model.TrackerStatus;
import io.holdfast.model.msgpack.Msgpack;
import io.holdfast.model.msgpack.MsgpackCodec;
import io.holdfast.model.msgpack.MsgpackReader;
import io.holdfast.model.msgpack.ValueEnd;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** A msgpack value survives a round trip, and ends where the framing says for any split. The input's first byte selects the codec. */
final class MsgpackTarget implements FuzzTarget {
    private static final int MAX_DEPTH = 64;

    private final List<Sample<?>> samples = samples(SeedValues.PEER, SeedValues.V1, List.of(SeedValues.ADDRESS));

    private record Sample<T>(MsgpackCodec<T> codec, T value) {
        byte[] bytes() {
            return codec.encode(value);
        }
    }

    private static List<Sample<?>> samples(PeerId peer, Cid cid, List<Multiaddr> addresses) {
        List<PeerId> peers = List.of(peer);
        PinInfo info = new PinInfo(cid, "n", peer, peers, addresses, SeedValues.TIME, Map.of("k", "v"),
                new PinInfoShort("p", peer, addresses, TrackerStatus.PIN_ERROR, SeedValues.TIME, "e", 70_000, true));
        return List.of(
                new Sample<>(Msgpack.PIN, SeedValues.PIN),
                new Sample<>(Msgpack.PIN_PATH, new PinPath("/ipfs/" + cid, SeedValues.PIN.options())),
                new Sample<>(Msgpack.PIN_INFO, info),
                new Sample<>(Msgpack.GLOBAL_PIN_INFO, GlobalPinInfo.of(info)),
                new Sample<>(Msgpack.ID,
                        new Id(peer, addresses, peers, addresses, "1", "c", "r", "e", new IpfsId(peer, addresses, ""), "p")),
                new Sample<>(Msgpack.CONNECT_GRAPH, new ConnectGraph(peer, Map.of(peer, "p"), Map.of(peer, peers), Map.of(peer, peers),
                        Map.of(peer, true), Map.of(peer, peer))),
                new Sample<>(Msgpack.METRICS, List.of(new Metric("n", peer, "v", Long.MAX_VALUE, true, -2, true, 3))),
                new Sample<>(Msgpack.STATUS_QUERY,
                        new StatusQuery(new StatusFilter(4), new PinFilter("n", "", Map.of("k", "v"), peer), cid)),
                new Sample<>(Msgpack.GLOBAL_REPO_GC, Map.of(peer, new PeerRepoGc(peer, "p", List.of(new RepoGc(cid, "e")), "e"))),
                new Sample<>(Msgpack.REPO_STAT, new RepoStat(1000, -1)),
                new Sample<>(Msgpack.IPFS_PIN, new IpfsPin(cid, IpfsPinStatus.INDIRECT)),
                new Sample<>(Msgpack.map(Msgpack.REAL), Map.of("k", 0.5)),
                new Sample<>(Msgpack.BYTES, new byte[40]));
    }

    @Override
    public List<byte[]> seeds() {
        return IntStream.range(0, samples.size()).mapToObj(i -> SeedValues.concat(new byte[] {(byte) i}, samples.get(i).bytes())).toList();
    }

    @Override
    public boolean check(byte[] input) {
        return input.length > 0
                && check(samples.get(Math.floorMod(input[0], samples.size())).codec(), Arrays.copyOfRange(input, 1, input.length));
    }

    private static <T> boolean check(MsgpackCodec<T> codec, byte[] bytes) {
        Optional<Integer> end = requireSameForAnySplit(bytes, MsgpackTarget::endOfValue);
        MsgpackReader in = new MsgpackReader(bytes);
        Optional<T> decoded = unlessRefused(IllegalArgumentException.class, () -> codec.read(in));
        decoded.ifPresent(value -> {
            requireEqual(end, Optional.of(bytes.length - in.remaining()));
            requireEqual(codec.decode(codec.encode(value)), value);
            if (value instanceof Pin pin) {
                PinListTarget.checkEncodings(pin);
            }
        });
        return decoded.isPresent();
    }

    /** Returns -1 if the value is cut off. */
    private static int endOfValue(List<byte[]> pieces) {
        ValueEnd end = new ValueEnd(MAX_DEPTH);
        int length = 0;
        for (byte[] piece : pieces) {
            length += end.find(piece, 0, piece.length);
        }
        return end.isFound() ? length : -1;
    }
}
