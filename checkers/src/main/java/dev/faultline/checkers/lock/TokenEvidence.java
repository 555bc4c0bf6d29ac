package dev.faultline.checkers.lock;

import dev.faultline.checkers.history.Operation;

/**
 * Evidence that, at some point between {@code from} and {@code to}, the latest write to a resource had this token. It
 * is a write that took effect, or a read that observed one.
 *
 * @param from the rank after which that point lies
 * @param to the rank before which it lies
 */
record TokenEvidence(Operation operation, long token, int from, int to) {
    /** The token of a resource that was never written. It is less than every other token. */
    static final long NOBODY = Long.MIN_VALUE;

    /** Whether this effect ended before {@code other} began. */
    boolean precedes(TokenEvidence other) {
        return to < other.from;
    }

    /**
     * Whether this effect makes a better counterexample than one that ended earlier. The greater token wins. For equal
     * tokens this effect wins, unless it is a read and the earlier one is not.
     */
    boolean showsMoreThan(TokenEvidence earlier) {
        boolean simpler = !operation.function().equals("read")
                || earlier.operation.function().equals("read");
        return token > earlier.token || (token == earlier.token && simpler);
    }
}
