package dev.faultline.matrix;

import dev.faultline.cli.internal.console.ExitCode;
import dev.faultline.cli.internal.run.TestOptions;
import dev.faultline.harness.run.Judge;
import dev.faultline.harness.run.Progress;
import dev.faultline.harness.run.Runner;
import dev.faultline.harness.run.Test;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.time.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;

/**
 * One run of the matrix.
 *
 * @param expected the exit code that it must have
 */
record Cell(Defect defect, String workload, Shape shape, int expected) {
    static final String WRITING = "set set-full register counter bank queue unique-ids";
    static final String ALL = WRITING + " probe";

    /**
     * How a run ended.
     *
     * @param strikes how often the defect changed what the store did
     */
    record Result(int exitCode, int strikes, VerdictRecord verdict) {}

    static List<Cell> all() {
        List<Cell> cells = new ArrayList<>();
        for (Defect defect : Defect.values()) {
            Map<Integer, String> verdicts = Map.of(
                    ExitCode.VALID, defect.valid, ExitCode.INVALID, defect.invalid, ExitCode.UNKNOWN, defect.unknown);
            for (String workload : ALL.split(" ", -1)) {
                for (Shape shape : Shape.values()) {
                    verdicts.forEach((code, names) -> {
                        List<String> listed = List.of(names.split(" "));
                        if ((listed.contains(workload) || listed.contains(workload + "@" + word(shape)))
                                && !(defect.needsReplicas() && shape == Shape.ONE_NODE)) {
                            cells.add(new Cell(defect, workload, shape, code));
                        }
                    });
                }
            }
        }
        return cells;
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Runs and judges the test as the command {@code run} does, but with its own provider. */
    Result run(Path results) throws IOException, InterruptedException {
        Path own = Files.createDirectories(results.resolve(toString().replace(' ', '_')));
        Path compose = Files.writeString(own.resolve("compose.yaml"), "name: store\n" + shape.compose + Request.CLIENT);
        Test test = CommandLine.populateCommand(new TestOptions(), arguments(compose))
                .resolve(new Seed(1));
        LoadClock clock = new LoadClock();
        RunFolder folder = RunFolder.create(own, test.name(), clock.wall());
        BrokenStore store = new BrokenStore(defect);
        Runner runner =
                new Runner(test, new StoreProvider(store, shape, clock), folder, Progress.UNHEARD, clock, false);
        runner.beforeLoad(() -> clock.holdFor(test.shape().timeLimit()));
        runner.run();
        VerdictRecord verdict = new Judge(test.system(), test.workload(), test.options(), clock).judge(folder);
        return new Result(ExitCode.of(verdict.verdict()), store.strikes(), verdict);
    }

    private String[] arguments(Path compose) {
        List<String> words = new ArrayList<>(List.of("--system=" + compose, "--workload=" + workload, "--rate=100"));
        words.add("--time-limit=" + (defect.needsRestart() ? "4s" : "3s"));
        // A broken store may use up these limits, and a correct one must never reach them.
        words.add("--op-timeout=" + (defect == Defect.STALL ? "3s" : "20s"));
        words.add("--recovery-time=" + (expected == ExitCode.VALID ? "60s" : "2s"));
        if (defect.needsRestart()) {
            words.addAll(List.of(
                    "--faults=kill@store:one",
                    "--fault-limit=kill@store:one=1",
                    "--fault-interval=1s",
                    "--fault-hold=300ms"));
        }
        if (defect.losesReplies()) {
            words.add("--option=resend=yes");
        }
        return words.toArray(String[]::new);
    }

    @Override
    public String toString() {
        return word(defect) + " " + workload + " " + word(shape);
    }
}
