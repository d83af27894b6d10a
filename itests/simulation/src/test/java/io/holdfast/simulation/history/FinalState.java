package io.holdfast.simulation.history;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.simulation.world.Machine;
import io.holdfast.simulation.world.World;
import io.holdfast.spi.state.State;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks the second invariant: once faults stop, each pin has its number of whole copies, and no daemon pins anything else. */
final class FinalState {
    private final World world;
    private final List<Promise> promises;

    FinalState(World world, List<Promise> promises) {
        this.world = world;
        this.promises = promises;
    }

    /** What is not yet as it must be in the end. */
    Optional<String> flaw() {
        Map<Cid, Pin> pins = new LinkedHashMap<>();
        try (State.Pins all = world.log().pinset().list(null)) {
            while (all.next()) {
                pins.put(all.cid(), all.pin());
            }
        }
        return Stream.of(promises.stream().map(promise -> ofClaims(promise, pins.get(promise.content.root()))),
                pins.values().stream().map(pin -> ofRoot(pin, pins)), pins.values().stream().map(pin -> ofPart(pin, pins)),
                pins.values().stream().map(this::ofCopies), world.log().members().stream().map(member -> ofDaemon(member, pins)))
                .flatMap(Function.identity()).filter(flaw -> !flaw.isEmpty()).findFirst();
    }

    private String ofClaims(Promise promise, Pin pin) {
        long now = world.loop().now();
        if (promise.isBusy()) {
            return "a call about " + promise + " has not ended";
        }
        if (pin == null) {
            return promise.isClaimed(now) ? promise + " is claimed, but not in the pinset" : "";
        }
        if (!promise.mayBeClaimed() || pin.expiredAt(world.loop().instant())) {
            return promise + " is in the pinset, but nobody claims it";
        }
        if (promise.isClaimed(now) && pin.type() == PinType.DATA && pin.maxDepth() == 0) {
            return promise + " is claimed with all its blocks, but pinned directly";
        }
        boolean hasFactor = promise.factor == 0 || now >= promise.pinnedUntil || pin.options().replicationMin() == promise.factor;
        return hasFactor ? "" : promise + " was pinned with factor " + promise.factor + ", but is " + world.describe(pin);
    }

    /** All parts that a sharded root names. */
    private List<Cid> parts(Pin root) {
        return root.type() != PinType.META ? List.of()
                : Stream.concat(Stream.of(root.reference()), world.blocks().links(root.reference()).stream()).toList();
    }

    private String ofRoot(Pin root, Map<Cid, Pin> pins) {
        for (Cid cid : parts(root)) {
            Pin part = pins.get(cid);
            if (part == null) {
                return name(root.cid()) + " lacks its " + name(cid);
            }
            if (part.type() == PinType.SHARD && rank(part) < rank(root)) {
                return name(root.cid()) + " is " + world.describe(root) + ", but its " + name(cid) + " is " + world.describe(part);
            }
        }
        return "";
    }

    private static int rank(Pin pin) {
        return pin.everywhere() ? Integer.MAX_VALUE : pin.options().replicationMin();
    }

    /** The parts of an upload that never ended may stay until they expire. */
    private String ofPart(Pin part, Map<Cid, Pin> pins) {
        boolean isOrphan = (part.type() == PinType.SHARD || part.type() == PinType.CLUSTER_DAG) && Times.isUnset(part.options().expireAt())
                && pins.values().stream().noneMatch(root -> parts(root).contains(part.cid()));
        return isOrphan ? name(part.cid()) + " stays for ever, but no root needs it" : "";
    }

    /** A sharded root has no copies of its own. A plain copy whose unpin a sharded add has overtaken stays as long as the root. */
    private String ofCopies(Pin pin) {
        if (pin.type() == PinType.META) {
            return "";
        }
        List<Machine> members = world.log().members();
        List<Machine> holders = members.stream().filter(member -> member.daemon().pins().containsKey(pin.cid())).toList();
        long eligible = eligible(pin);
        long least = Math.min(rank(pin), eligible);
        long most = pin.everywhere() ? members.size() : pin.options().replicationMax();
        // if its rule names a peer that has gone, the pin can be nowhere, and whoever has a copy must keep it
        if (eligible > 0 && (holders.size() < least || holders.size() > most)) {
            return name(pin.cid()) + " is " + world.describe(pin) + ", but the daemons of " + holders + " pin it";
        }
        return holders.stream().filter(holder -> eligible > 0 && !holder.daemon().isWhole(pin.cid(), pin.maxDepth())).findFirst()
                .map(holder -> name(pin.cid()) + " is not whole on " + holder).orElse("");
    }

    private long eligible(Pin pin) {
        String place = pin.options().metadata() == null ? null : pin.options().metadata().get(PinCalls.PLACE);
        return world.log().members().stream().filter(member -> place == null || place.equals("peer:" + member)).count();
    }

    private String ofDaemon(Machine member, Map<Cid, Pin> pins) {
        // what a pin has replaced stays until that pin has its copies
        boolean mayWaitForEver = pins.values().stream().anyMatch(pin -> eligible(pin) == 0);
        for (Cid cid : member.daemon().pins().keySet()) {
            if (!pins.containsKey(cid) && !mayWaitForEver || member.daemon().hasPendingUnpin(cid)) {
                return member + " still pins " + name(cid);
            }
        }
        return "";
    }

    private String name(Cid cid) {
        return world.blocks().name(cid);
    }
}
