package dev.faultline.harness.serve;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of a run, for the live page and as JSON. Times are seconds since the first operation.
 *
 * @param state {@code running}, {@code judged}, or {@code ended} for a run that stopped without a verdict
 * @param phase describes the current activity
 * @param report whether the report exists
 * @param test describes the test; empty until it is known
 * @param elapsed null before the first operation and after the run
 * @param of the time limit of the load
 * @param rate successful operations per second, over the last few seconds
 * @param rates the completions in each second
 * @param read the fraction of the history that has been counted
 * @param judged the result of the live check; null if the run has none
 */
record RunStatus(
        String state,
        String phase,
        boolean report,
        String test,
        @Nullable Double elapsed,
        double of,
        long ok,
        long fail,
        long info,
        double rate,
        Rates rates,
        double read,
        List<Fault> faults,
        List<String> log,
        @Nullable Judged judged) {

    /**
     * The result of the live check so far.
     *
     * @param words one sentence
     * @param violation whether a violation was found
     */
    record Judged(String words, boolean violation) {}

    /**
     * Operations that ended in each second.
     *
     * @param from the first of these seconds
     */
    record Rates(int from, int[] ok, int[] fail, int[] info) {}

    /**
     * A fault whose injection has begun.
     *
     * @param state {@code coming}, {@code in force}, {@code healing} or {@code past}
     * @param to null while it lasts
     * @param proved null until the result is known
     */
    record Fault(
            String name,
            String summary,
            String state,
            double from,
            @Nullable Double to,
            @Nullable Boolean proved) {}
}
