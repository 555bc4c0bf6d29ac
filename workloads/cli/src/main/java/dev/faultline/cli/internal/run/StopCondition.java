package dev.faultline.cli.internal.run;

import dev.faultline.cli.internal.console.GracefulShutdown;
import dev.faultline.harness.option.Amounts;
import dev.faultline.sweep.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * When a series of runs stops.
 *
 * @param runs the maximum number of runs
 * @param time no run starts after this time; null for no limit
 * @param failures the number of failures at which it stops
 * @param failure which outcomes count as failures
 */
record StopCondition(int runs, @Nullable Duration time, int failures, Predicate<Outcome> failure) {
    /** More failures than there can be runs. */
    static final int NEVER = Integer.MAX_VALUE;

    boolean reached(int done, double seconds, int failed) {
        return done >= runs || failed >= failures || (done > 0 && time != null && seconds * 1000 >= time.toMillis());
    }

    /** Why these runs are fewer, or have fewer failures, than the user asked for; empty if they are not. */
    Optional<String> shortfall(List<Outcome> outcomes, boolean repeats) {
        long failed = outcomes.stream().filter(failure).count();
        int done = outcomes.size();
        if (failed >= failures || GracefulShutdown.isEnding()) {
            return Optional.empty();
        }
        String stopped = "stopped after " + done + (isOpen() || done >= runs ? "" : " of " + runs)
                + (done == 1 && isOpen() ? " run" : " runs")
                + (repeats ? ", with " + failed + " of " + failures + " failures" : "");
        if (done >= runs) {
            return repeats || isOpen()
                    ? Optional.of(stopped + ", because --test-count allows no more")
                    : Optional.empty();
        }
        return time != null && (repeats || !isOpen())
                ? Optional.of(stopped + ", because the --budget of " + Amounts.text(time) + " was used up")
                : Optional.empty();
    }

    /** The progress from 0 to 1 towards the nearest limit. */
    double fraction(int done, double seconds, int failed) {
        double byTime = time == null ? 0 : seconds * 1000 / time.toMillis();
        return Math.max((double) done / runs, Math.max(byTime, (double) failed / failures));
    }

    /** Whether the series is limited by time or failures rather than by a number of runs. */
    boolean isOpen() {
        return runs == RepetitionOptions.RUNS_MAX && (time != null || waitsForFailures());
    }

    private boolean waitsForFailures() {
        return failures > 1 && failures < NEVER;
    }

    /** Such as {@code 20 failures, at most 500 seeds or 10m}. */
    String words() {
        String limit = isOpen() ? "" : runs + " seeds";
        String longest = time == null ? "" : Amounts.text(time);
        String end = limit + (limit.isEmpty() || longest.isEmpty() ? "" : " or ") + longest;
        return waitsForFailures() ? failures + " failures" + (end.isEmpty() ? "" : ", at most " + end) : end;
    }
}
