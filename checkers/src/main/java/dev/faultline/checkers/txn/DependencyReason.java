package dev.faultline.checkers.txn;

/** The reason why a first transaction must precede a second, as reports show it. */
enum DependencyReason {
    MISSED("%1$s did not see %2$s"),
    SEEN("%2$s saw %1$s"),
    WROTE_LATER("%2$s wrote after %1$s"),
    ENDED_EARLIER("%1$s ended before %2$s");

    private final String label;

    DependencyReason(String label) {
        this.label = label;
    }

    /** Returns a short label for an arrow. */
    String label(String first, String second) {
        return String.format(label, first, second);
    }
}
