package dev.faultline.cli.internal.run;

import dev.faultline.cli.internal.console.ExitCode;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.run.Console;
import dev.faultline.harness.run.Telling;
import dev.faultline.harness.run.Test;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.time.Clock;
import dev.faultline.sweep.Outcome;
import dev.faultline.sweep.RunWatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * Executes tests one after another, and prints each like a single run.
 *
 * @param where the provider's name for the headlines
 * @param until when no further run begins
 */
record SequentialRuns(
        Provider provider,
        String where,
        Path results,
        boolean leaveRunning,
        StopCondition until,
        RunWatch watch,
        Console console) {
    private static final Clock CLOCK = Clock.system();

    /**
     * Returns the outcomes in order. The caller has printed the first headline.
     *
     * @param codeOfOthers what the command's other tests contribute to the exit code after a signal
     * @param setUp configures each run
     */
    List<Outcome> execute(Iterator<Test> tests, int codeOfOthers, UnaryOperator<SingleRun> setUp)
            throws InterruptedException {
        long began = CLOCK.nanos();
        List<Outcome> outcomes = new ArrayList<>();
        int worst = codeOfOthers;
        int failed = 0;
        while (tests.hasNext() && !until.reached(outcomes.size(), seconds(began), failed)) {
            Test test = tests.next();
            if (!outcomes.isEmpty()) {
                console.line(Telling.headline(test, where));
            }
            // If a signal ends the process during this run, the runs after it are missing.
            boolean last = outcomes.size() + 1 == until.runs();
            Outcome outcome = execute(test, last ? worst : ExitCode.worst(worst, ExitCode.UNKNOWN), setUp);
            worst = ExitCode.worst(worst, ExitCode.of(outcome.verdict(), test.expect()));
            failed += until.failure().test(outcome) ? 1 : 0;
            outcomes.add(outcome);
        }
        return outcomes;
    }

    private Outcome execute(Test test, int soFar, UnaryOperator<SingleRun> setUp) throws InterruptedException {
        long began = CLOCK.nanos();
        SingleRun run = new SingleRun(test, provider, results, leaveRunning, soFar, console);
        VerdictRecord verdict = setUp.apply(run).execute();
        RunFolder folder = new RunFolder(run.folder().orElseThrow());
        Outcome outcome = Outcome.of(test, verdict, seconds(began)).keptIn(folder.path());
        watch.over(test, folder, outcome);
        return outcome;
    }

    private static double seconds(long began) {
        return (CLOCK.nanos() - began) / 1e9;
    }

    /** Formats one line for each outcome. */
    static List<String> lines(List<Outcome> outcomes) {
        return outcomes.stream()
                .map(outcome -> String.format(
                        Locale.ROOT, "%-8s seed %-10d %s", outcome.verdict(), outcome.seed(), outcome.sentence()))
                .toList();
    }
}
