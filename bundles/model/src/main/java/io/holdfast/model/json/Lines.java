package io.holdfast.model.json;

import java.util.Arrays;

/**
 * Bytes that come in any pieces, cut into lines; no more than a line is held. A line that is too long is passed over, and is given as
 * null. A line ends with LF, after any number of CRs.
 */
final class Lines {
    private final int most;
    // what has come of a line that has not ended
    private byte[] held = new byte[256];
    private int heldBytes;
    private boolean tooLong;
    private byte[] input = new byte[0];
    private int at;
    private int end;
    private long number;

    /** @param most bytes of a line, without its end */
    Lines(int most) {
        this.most = most;
    }

    /** Goes on behind these lines, in the middle of one that is too long already or not. */
    Lines(int most, long number, boolean tooLong) {
        this(most);
        this.number = number;
        this.tooLong = tooLong;
    }

    /** Lines so far. */
    long number() {
        return number;
    }

    /** Whether the line that has begun is too long. */
    boolean tooLong() {
        return tooLong;
    }

    /** What has been fed and given to nobody. */
    byte[] rest() {
        byte[] rest = Arrays.copyOf(held, heldBytes + end - at);
        System.arraycopy(input, at, rest, heldBytes, end - at);
        return rest;
    }

    /** Takes these bytes, which must stay as they are until {@link #next()} has said that there is no more. */
    void feed(byte[] bytes, int length) {
        input = bytes;
        at = 0;
        end = length;
    }

    /** Moves to the next whole line. @return false when there is none yet */
    boolean next(Taker taker) {
        for (int i = at; i < end; i++) {
            if (input[i] == '\n') {
                int from = at;
                at = i + 1;
                line(from, i, taker);
                return true;
            }
        }
        keep(at, end);
        at = end;
        return false;
    }

    /** The input has ended: what is left is the last line, if it is one. */
    void end(Taker taker) {
        if (heldBytes > 0 || tooLong) {
            line(end, end, taker);
        }
    }

    private void line(int from, int to, Taker taker) {
        number++;
        byte[] line = input;
        int begin = from;
        int limit = to;
        if (heldBytes > 0 || tooLong || to - from > most) {
            keep(from, to);
            line = tooLong ? null : held;
            begin = 0;
            limit = heldBytes;
        }
        while (line != null && limit > begin && line[limit - 1] == '\r') {
            limit--;
        }
        heldBytes = 0;
        tooLong = false;
        taker.take(number, line, begin, line == null ? 0 : limit - begin);
    }

    private void keep(int from, int to) {
        int more = to - from;
        if (tooLong || heldBytes + more > most) {
            tooLong = true;
            heldBytes = 0;
            return;
        }
        if (heldBytes + more > held.length) {
            held = Arrays.copyOf(held, Math.min(most, Math.max(heldBytes + more, held.length * 2)));
        }
        System.arraycopy(input, from, held, heldBytes, more);
        heldBytes += more;
    }

    /** Is given a line. */
    @FunctionalInterface
    interface Taker {
        /**
         * Must not keep the bytes.
         *
         * @param number from 1
         * @param bytes  null = it was too long
         */
        void take(long number, byte[] bytes, int from, int length);
    }
}
