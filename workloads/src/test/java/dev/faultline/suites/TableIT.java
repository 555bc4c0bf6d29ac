package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.architecture.Shard;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.VerdictRecord.Reason;
import dev.faultline.table.PublishedBug;
import dev.faultline.table.Row;
import dev.faultline.table.Row.Note;
import dev.faultline.table.Table;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each row of the test matrix has the verdict that it names. {@code -Dfaultline.rows=TEXT} runs the rows that contain a text. */
@ExtendWith(Containers.class)
@Tag("systems")
class TableIT {
    /** In the order of their exit codes. */
    private static final List<String> VERDICTS = List.of("valid", "invalid", "unknown");

    @TempDir
    Path results;

    static Stream<Named<Row>> regularRows() {
        return selected(Table.rows().stream().filter(row -> row.note(Note.QUICK).isPresent()));
    }

    static Stream<Named<Row>> slowRows() {
        return selected(Shard.current().map(Shard::rows).orElseGet(Shard::slowRows).stream());
    }

    private static Stream<Named<Row>> selected(Stream<Row> rows) {
        String text = System.getProperty("faultline.rows", "");
        assertThat(Table.rows())
                .as("the rows that contain -Dfaultline.rows")
                .anyMatch(row -> name(row).contains(text));
        return rows.filter(row ->
                        OfSystem.Selection.includes(row.system()) && name(row).contains(text))
                .map(row -> Named.of(name(row), row.inBuild().orElse(row)));
    }

    private static String name(Row row) {
        return row.inBuild().orElse(row).line().text();
    }

    // A selection may leave one of the two tests without rows. TestSetsTest checks that no shard is empty.
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("regularRows")
    @Execution(ExecutionMode.CONCURRENT)
    void a_regular_row_has_its_verdict(Row row) throws Exception {
        check(row, results);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("slowRows")
    @Execution(ExecutionMode.CONCURRENT)
    @Tag("slow")
    void a_slow_row_has_its_verdict(Row row) throws Exception {
        Optional<PublishedBug> bug = row.isNightly() ? PublishedBug.of(row) : Optional.empty();
        if (bug.isEmpty()) {
            check(row, results);
            return;
        }
        find(bug.get());
        Optional<Row> fixed = bug.get().fixed();
        if (fixed.isPresent()) {
            buildImage(fixed.get());
            check(fixed.get(), Files.createDirectory(results.resolve("fixed")));
        }
    }

    /** Searches as many seeds as the row allows. The first violation must be the published one. */
    private void find(PublishedBug bug) throws Exception {
        buildImage(bug.row());
        Harness run;
        int seed = 0;
        do {
            seed++;
            run = Harness.ofRow(Files.createDirectory(results.resolve("seed-" + seed)), bug.row(), seed);
        } while (!run.verdict().verdict().equals("invalid") && seed < bug.tries());
        assertThat(bug.isShownBy(run.verdict()))
                .as("the symptom %s in%n%s", bug.symptom(), run.output())
                .isTrue();
    }

    /** Rows share their images, so only one builds at a time. */
    private static synchronized void buildImage(Row row) throws Exception {
        List<String> command = new ArrayList<>(PublishedBug.imageCommand(row));
        if (!command.isEmpty()) {
            command.set(0, "../" + command.get(0));
            Process build =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(build.waitFor()).as(output).isZero();
        }
    }

    private static void check(Row row, Path results) throws Exception {
        Harness run = Harness.ofRow(results, row);

        assertThat(run.exitCode()).isEqualTo(VERDICTS.indexOf(row.verdict()));
        VerdictRecord verdict = run.verdict();
        row.note(Note.SAYS).ifPresent(words -> assertThat(verdict.sentence()).contains(words));
        row.note(Note.OK)
                .map(Long::valueOf)
                .ifPresent(least ->
                        assertThat(verdict.operations().values()).isNotEmpty().allMatch(counts -> counts.ok() > least));
        Optional<String> cause = row.note(Note.CAUSE);
        if (cause.isPresent()) {
            assertThat(verdict.causes()).as(name(row)).extracting(Reason::code).contains(cause.get());
        } else if (row.verdict().equals("invalid")) {
            assertThat(verdict.violations())
                    .as("%s: %s", name(row), verdict.sentence())
                    .isNotEmpty();
        }
        boolean hasFaults = row.values("--faults").stream().anyMatch(kinds -> !kinds.equals("none"))
                || !row.values("--schedule").isEmpty();
        if (row.verdict().equals("valid") && hasFaults) {
            assertThat(run.faults().faults())
                    .isNotEmpty()
                    .allMatch(fault -> fault.proof() != null && fault.proof().proved());
        }
    }
}
