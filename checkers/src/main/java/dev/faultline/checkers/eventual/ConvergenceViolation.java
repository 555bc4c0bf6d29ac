package dev.faultline.checkers.eventual;

/** The kinds of violation in the final reads of a key. */
enum ConvergenceViolation {
    /** A read returned a value that no client wrote, or whose writes all failed. */
    UNWRITTEN,
    /** The replicas have different values. */
    DIFFERENT,
    /** The replicas agree on a value whose write completed before another acknowledged write began. */
    LOST
}
