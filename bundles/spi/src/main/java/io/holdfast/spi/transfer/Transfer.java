package io.holdfast.spi.transfer;

import org.jspecify.annotations.NullMarked;

/**
 * The progress of one pass over the pinset that copies content.
 *
 * @param name    the variant of the old connector, {@code restore}, or the folder of a backup that is being written
 * @param visited the pins that the pass has looked at
 * @param total   the size of the pinset
 * @param copied  the pins whose content it has copied
 * @param bytes   the size of the blocks that it has written
 * @param failed  the pins whose content it could not copy completely
 * @param problem why it waits, or else the last pin that failed; empty if all is well
 */
@NullMarked
public record Transfer(String name, Phase phase, long visited, long total, long copied, long bytes, long failed, String problem) {

    /** The phase of a transfer. */
    public enum Phase {
        /** The node copies content, or is about to. */
        COPYING,
        /** A problem has stopped the transfer, and the node will retry. */
        WAITING,
        /** The transfer is over. */
        DONE
    }
}
