package dev.faultline.checkers.sanity;

import java.util.Optional;

/** Detects concatenated per-client files, in which concurrent calls appear to have run one after another. */
final class ConcatenatedFilesHint {
    private ConcatenatedFilesHint() {}

    static Optional<Hint> hint(SuspectVerdict suspect) {
        return suspect.isInvalid() && suspect.history().contradictsItsTimes() && suspect.isValidByTime()
                ? Optional.of(Hint.recorded(
                        ":time runs backwards, and the checker uses the order in the file",
                        "if files of several clients were joined one after another, sort the events by :time; then the history"
                                + " is valid"))
                : Optional.empty();
    }
}
