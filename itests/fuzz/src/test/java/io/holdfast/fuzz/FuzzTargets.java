package io.holdfast.fuzz;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Lists the targets, and is the class that Jazzer calls. */
public final class FuzzTargets {
    private static final Map<String, FuzzTarget> ALL = new TreeMap<>(Map.of(
            "bitswap", new BitswapTarget(),
            "car", new CarTarget(),
            "dag-cbor", IpldTarget.cbor(),
            "dag-json", IpldTarget.json(),
            "dag-pb", new DagPbTarget(),
            "msgpack", new MsgpackTarget(),
            "multiaddr", new MultiaddrTarget(),
            "multipart", new MultipartTarget(),
            "pin-list", new PinListTarget()));

    private FuzzTargets() {}

    /** The targets that {@code holdfast.fuzz.targets} names; all by default. */
    static List<String> selected() {
        return List.of(System.getProperty("holdfast.fuzz.targets", String.join(",", ALL.keySet())).split(","));
    }

    static FuzzTarget named(String name) {
        return Objects.requireNonNull(ALL.get(name), () -> "found the target " + name + ", expected one of " + ALL.keySet());
    }

    /** Gives one input to the target that {@code holdfast.fuzz.target} names. */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        named(System.getProperty("holdfast.fuzz.target")).check(input);
    }
}
