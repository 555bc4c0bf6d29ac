package dev.faultline.cli.internal.run;

import dev.faultline.harness.store.VerdictKind;
import dev.faultline.sweep.FailureRate;
import dev.faultline.sweep.Outcome;
import java.util.ArrayList;
import java.util.List;

/** Describes how often a repeated test failed. */
final class FailureRateLines {
    private FailureRateLines() {}

    /** Whether the outcome counts towards the rate. An unexpected unknown verdict is neither a pass nor a failure. */
    static boolean isConclusive(Outcome outcome, VerdictKind expected) {
        return outcome.kind() == expected || outcome.kind().isConclusive();
    }

    /**
     * Formats the failure rate.
     *
     * @param outcomes in the order in which the runs were requested
     * @param wanted the number of failures at which the runs stop
     */
    static List<String> lines(List<Outcome> outcomes, int wanted, VerdictKind expected) {
        List<Outcome> conclusive = outcomes.stream()
                .filter(outcome -> isConclusive(outcome, expected))
                .toList();
        List<String> lines = new ArrayList<>();
        if (conclusive.isEmpty()) {
            lines.add("the failure rate is unknown: no run had a definite verdict");
        } else {
            lines.add(FailureRate.upTo(wanted, conclusive, outcome -> outcome.kind() != expected)
                    .words());
        }
        int silent = outcomes.size() - conclusive.size();
        if (silent > 0) {
            lines.add("not counted: " + silent + (silent == 1 ? " run" : " runs") + " with an unknown verdict");
        }
        return lines;
    }
}
