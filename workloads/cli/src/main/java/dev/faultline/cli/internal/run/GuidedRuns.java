package dev.faultline.cli.internal.run;

import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.run.Console;
import dev.faultline.harness.run.Test;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.time.Clock;
import dev.faultline.search.GuidedSearch;
import dev.faultline.sweep.Outcome;
import dev.faultline.sweep.Sweep;
import dev.faultline.sweep.SweepExecutor;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Runs a guided search in simulation. Its schedules may leave too little to check, so an unknown run is counted, but is
 * not stored and does not fail the test.
 */
record GuidedRuns(TestOptions options, Path results, Console console, StopCondition until, VerdictKind expected) {
    /** Searches, and returns the outcome of every run. */
    List<Outcome> execute(Test test, Provider provider, int cores) throws InterruptedException {
        VerdictKind wanted = expected;
        SweepExecutor.Kept kept = outcome -> outcome.kind() != wanted && outcome.kind() != VerdictKind.UNKNOWN;
        GuidedTestFactory drafted = new GuidedTestFactory(options, kinds -> Map.of(), results, kept);
        GuidedSearch search = new GuidedSearch(test, until.runs(), test.latency() == null, false, drafted);
        SweepExecutor.Place here = Sweep.onThisMachine(provider, Clock.system(), cores, search);
        List<Outcome> outcomes =
                new SimulationSweep(here, results, console, until, expected, kept).execute(search.tests());
        console.line(String.format(
                Locale.ROOT, "the guided search observed %,d distinct behaviors of the" + " system", search.reached()));
        return outcomes;
    }
}
