package dev.faultline.cli.internal.run;

import dev.faultline.ci.internal.TestCase;
import dev.faultline.ci.internal.TestCase.Status;
import dev.faultline.cli.internal.ci.RunResult;
import dev.faultline.harness.run.Test;
import dev.faultline.sweep.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Hands the outcomes of {@code run} to the CI reports and to {@code --json}.
 *
 * @param notes sentences about all runs
 */
record RunResults(Consumer<TestCase> cases, boolean asJson, List<String> notes) {
    static final RunResults NONE = new RunResults(test -> {}, false, List.of());

    /** @param counts whether the outcome affects the exit code */
    void add(Test test, Outcome outcome, boolean counts, Path results) {
        String expected = test.expect() == null ? "valid" : test.expect();
        RunResult result = new RunResult(outcome, expected, results);
        Status status = counts ? Status.of(outcome.verdict(), expected) : Status.SKIPPED;
        cases.accept(result.testCase(name(test) + ", seed " + outcome.seed(), status, notes));
        if (asJson) {
            System.out.println(result.json());
        }
    }

    static String name(Test test) {
        String faults = test.faults().isEmpty() ? "" : " under " + String.join(", ", test.faults());
        return test.workload().name() + " on " + test.system().name() + faults;
    }
}
