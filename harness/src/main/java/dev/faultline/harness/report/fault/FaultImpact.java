package dev.faultline.harness.report.fault;

import dev.faultline.checkers.history.Outcome;
import dev.faultline.harness.report.chart.FaultSpan;
import dev.faultline.harness.report.stored.CallColumns;
import dev.faultline.harness.report.stored.ReportInput;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * One fault's impact on clients.
 *
 * @param byOutcome the calls invoked while it was active
 * @param waiting the calls that were in flight when it began
 * @param reads how many of the successful calls were reads
 */
public record FaultImpact(long[] byOutcome, long waiting, long reads) {
    public static FaultImpact of(ReportInput run, FaultSpan span) {
        CallColumns calls = run.calls();
        long[] byOutcome = new long[Outcome.values().length];
        long waiting = 0;
        long reads = 0;
        boolean[] reading = calls.reading();
        IntPredicate local = run.servedLocally();
        for (int i = 0; i < calls.size(); i++) {
            if (local.test(i)) {
                continue;
            }
            if (span.covers(calls.invokedAt(i))) {
                byOutcome[calls.outcome(i).ordinal()]++;
                reads += calls.outcome(i) == Outcome.OK && reading[calls.function(i)] ? 1 : 0;
            }
            waiting += calls.invokedAt(i) < span.from() && calls.completedAt(i) >= span.from() ? 1 : 0;
        }
        return new FaultImpact(byOutcome, waiting, reads);
    }

    public long ok() {
        return byOutcome[Outcome.OK.ordinal()];
    }

    public long total() {
        return Arrays.stream(byOutcome).sum();
    }
}
