package io.holdfast.api.overview.internal.copies;

import io.holdfast.api.overview.internal.peers.Fields;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.consensus.Reallocation;
import java.util.List;

/**
 * The copies of one pin.
 *
 * @param holders   the members that have it pinned and can serve it
 * @param wanted    how many copies it should have
 * @param shortages empty if it has that many
 */
public record PinCopies(Pin pin, List<PeerId> holders, int wanted, List<Shortage> shortages) {
    /** Whether the pin is on its way to one more peer, after which it leaves another. */
    static boolean isMoving(Pin pin) {
        return pin.options().metadata() != null && pin.options().metadata().containsKey(Reallocation.MARK);
    }

    public Fields toFields() {
        return new Fields().put("cid", pin.cid()).put("name", pin.options().name()).put("type", pin.type().text())
                .put("created", pin.timestamp()).put("wanted", wanted).put("holders", holders).put("moving", isMoving(pin))
                .put("shortages", shortages.stream().map(Shortage::toFields).toList());
    }
}
