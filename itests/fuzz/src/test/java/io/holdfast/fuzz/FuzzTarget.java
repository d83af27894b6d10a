package io.holdfast.fuzz;

import java.util.List;

/** A parser, the properties that it must have for any input, and valid inputs to start from. */
interface FuzzTarget {
    /** Generates inputs that the parser accepts. */
    List<byte[]> seeds();

    /**
     * Parses the input and checks the result. Anything that this method throws is a finding.
     *
     * @return whether the parser accepted the input
     */
    boolean check(byte[] input) throws Exception;
}
