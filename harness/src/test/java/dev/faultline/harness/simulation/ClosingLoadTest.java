package dev.faultline.harness.simulation;

import static dev.faultline.harness.generator.Generators.mix;
import static dev.faultline.harness.generator.Generators.once;
import static dev.faultline.harness.generator.Generators.repeat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Weighted;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.run.Judge;
import dev.faultline.harness.run.Runner;
import dev.faultline.harness.run.TestBuilder;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.MetricsRecord;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.time.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs of 20 s whose writes are refused by a rule that each test chooses. */
class ClosingLoadTest {
    private static final long SECOND = 1_000_000_000;
    private static final int SEEDS = 6;

    @TempDir
    Path results;

    private RunFolder folder;

    /** Reads always succeed. Each write has a value of its own. */
    private record Writes(int readsPerWrite, long operations, Predicate<Invocation> refused)
            implements Workload<Registers> {
        Writes(Predicate<Invocation> refused) {
            this(1, Long.MAX_VALUE, refused);
        }

        @Override
        public boolean runsOn(SystemUnderTest system) {
            return true;
        }

        @Override
        public Registers open(SystemUnderTest system, Node node, Options options, Duration timeout) throws Exception {
            return ((Registers.Offered) system).registers(node, options, timeout);
        }

        @Override
        public Generator operations(Shape shape, Options options) {
            Generator writes = repeat(turn -> new Operation("write", turn.ordinal()));
            return readsPerWrite == 0
                    ? writes
                    : mix(new Weighted(readsPerWrite, repeat(Operation.of("read"))), new Weighted(1, writes))
                            .limit(operations);
        }

        @Override
        public Generator finalOperations(Shape shape, Options options) {
            return once(Operation.of("read"));
        }

        @Override
        public Completion apply(Registers registers, Invocation invocation) {
            return invocation.function().equals("write") && refused.test(invocation)
                    ? Completion.fail(invocation.value(), "read-only")
                    : Completion.ok(invocation.value());
        }

        @Override
        public Checker checker(Options options) {
            return any -> Verdict.valid();
        }
    }

    private static boolean after(double seconds, Invocation write) {
        return write.nanos() > seconds * SECOND;
    }

    private static boolean isOneIn(int writes, Invocation write) {
        return new Seed(write.nanos()).dice().below(writes) == 0;
    }

    /** With one kill, which is healed at about this second. */
    private UnaryOperator<TestBuilder> healedAt(int second) throws IOException {
        Path schedule = Files.writeString(
                results.resolve("schedule.json"),
                "{\"faults\": [{\"atMillis\": %d, \"holdMillis\": 2000, \"kind\": \"kill\", \"targets\": [\"n3\"]}]}"
                        .formatted(1000 * (second - 2)));
        return test -> test.schedule(schedule, "schedule.json");
    }

    private VerdictRecord run(Writes workload, UnaryOperator<TestBuilder> options, long seed) throws Exception {
        SimulatedProvider provider = new SimulatedProvider(0);
        dev.faultline.harness.run.Test test = options.apply(new TestBuilder(new SimulatedSystem(provider), workload)
                        .nodes(3)
                        .rate(20)
                        .timeLimit(Duration.ofSeconds(20))
                        .recoveryTime(Duration.ofSeconds(20))
                        .provider(provider.name(), provider::injects, provider.choosesLatency()))
                .build(new Seed(seed), "again");
        folder = RunFolder.create(results, test.name(), Clock.system().wall());
        new Runner(test, provider, folder, SimulatedRunTest.SILENT, Clock.system(), false).run();
        return new Judge(test.system(), workload, test.options(), Clock.system()).withoutReport(folder);
    }

    /** From the end of the first wait for recovery to the start of the last; 0 without a closing load. */
    private double closingSeconds() throws IOException {
        List<Event> events = History.read(folder.history()).events();
        long[] resumed = times(events, "resume");
        return resumed.length == 0 ? 0 : (double) (times(events, "recover")[0] - resumed[1]) / SECOND;
    }

    private static long[] times(List<Event> events, String function) {
        return events.stream()
                .filter(event -> event.function().equals(function))
                .mapToLong(Event::time)
                .toArray();
    }

    private static void assertOutage(VerdictRecord verdict) {
        assertThat(verdict.verdict()).as(verdict.sentence()).isEqualTo("unknown");
        assertThat(verdict.sentence()).contains("write was not served again", "read-only");
    }

    private static void assertValid(VerdictRecord verdict) {
        assertThat(verdict.verdict()).as(verdict.sentence()).isEqualTo("valid");
    }

    @Test
    void a_run_that_has_the_evidence_is_not_prolonged() throws Exception {
        assertValid(run(new Writes(write -> false), healedAt(15), 1));
        assertThat(closingSeconds()).isZero();
    }

    @Test
    void writes_that_stop_with_a_fault_at_the_end_of_the_load_are_unknown() throws Exception {
        assertOutage(run(new Writes(write -> after(19.5, write)), healedAt(21), 1));
    }

    @Test
    void lucky_successes_do_not_hide_that_19_of_20_writes_fail() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertOutage(run(new Writes(write -> after(19, write) && !isOneIn(20, write)), healedAt(21), seed));
        }
    }

    @Test
    void writes_that_return_for_a_while_and_then_stop_are_unknown() throws Exception {
        assertOutage(run(new Writes(write -> after(19, write)), healedAt(8), 1));
    }

    @Test
    void writes_that_stop_without_any_fault_are_unknown() throws Exception {
        assertOutage(run(new Writes(write -> after(10, write)), test -> test, 1));
    }

    @Test
    void writes_must_return_within_the_recovery_time_even_if_the_load_is_longer() throws Exception {
        Writes slow = new Writes(write -> after(4, write) && !after(14, write));
        UnaryOperator<TestBuilder> killed = healedAt(6);
        assertValid(run(slow, killed, 1));
        assertOutage(run(slow, test -> killed.apply(test).recoveryTime(Duration.ofSeconds(5)), 1));
    }

    @Test
    void a_run_of_an_earlier_release_is_unknown_only_if_its_own_load_shows_the_outage() throws Exception {
        UnaryOperator<TestBuilder> early = healedAt(6);
        Writes failEarly = new Writes(write -> after(4, write) && !isOneIn(20, write));
        assertOutage(run(failEarly, test -> early.apply(test).option("as-release", "0.3"), 1));

        UnaryOperator<TestBuilder> late = healedAt(19);
        Writes failLate = new Writes(write -> after(18, write));
        assertValid(run(failLate, test -> late.apply(test).option("as-release", "0.3"), 1));
    }

    @Test
    void standbys_that_always_refuse_pass_within_two_seconds() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertValid(run(new Writes(write -> write.thread() % 3 != 0), healedAt(21), seed));
            assertThat(closingSeconds()).isLessThan(2);
        }
    }

    @Test
    void a_rare_kind_at_a_low_rate_passes_within_two_seconds() throws Exception {
        UnaryOperator<TestBuilder> killed = healedAt(21);
        for (int seed = 0; seed < SEEDS; seed++) {
            assertValid(run(
                    new Writes(40, Long.MAX_VALUE, write -> false),
                    test -> killed.apply(test).rate(8),
                    seed));
            assertThat(closingSeconds()).isLessThan(2);
        }
    }

    @Test
    void a_fault_after_the_time_limit_needs_progress_like_any_other() throws Exception {
        UnaryOperator<TestBuilder> extended = test -> test.faults(List.of("kill@n1=100", "kill@n2"))
                .timeLimit(Duration.ofSeconds(17))
                .opTimeout(Duration.ofSeconds(1));
        assertValid(run(new Writes(0, 0, write -> false), extended, 1));
        Window last = Json.read(folder.faults(), FaultsRecord.class).faults().stream()
                .reduce((earlier, later) -> later)
                .orElseThrow();
        assertThat(last.targets()).containsExactly("n2");
        assertThat(last.injectStart()).isGreaterThan(17 * SECOND);

        Writes silent = new Writes(0, 0, write -> write.nanos() > last.injectStart() && write.nanos() < last.healEnd());
        assertThat(run(silent, extended, 1).sentence()).contains("no operation succeeded during " + last.name());
    }

    @Test
    void a_finite_workload_sends_no_operation_twice() throws Exception {
        assertValid(run(new Writes(1, 345, write -> false), healedAt(18), 1));
        assertThat(History.read(folder.history()).operations()).hasSize(346);
    }

    @Test
    void the_closing_load_waits_for_a_slow_return_and_changes_no_metric() throws Exception {
        Writes slow = new Writes(write -> after(17, write) && !after(26, write));
        UnaryOperator<TestBuilder> killed = healedAt(19);
        for (boolean open : new boolean[] {false, true}) {
            UnaryOperator<TestBuilder> paced = test -> killed.apply(test).openLoop(open);
            assertValid(run(slow, paced, 1));
            assertThat(closingSeconds()).isBetween(5.0, 10.0);
            assertThat(History.read(folder.history()).operations().stream()
                            .filter(operation -> operation.function().equals("write"))
                            .map(operation -> operation.argument()))
                    .doesNotHaveDuplicates();
            MetricsRecord closed = Json.read(folder.metrics(), MetricsRecord.class);

            run(slow, test -> paced.apply(test).option("as-release", "0.3"), 1);
            assertThat(closingSeconds()).isZero();
            assertThat(closed).isEqualTo(Json.read(folder.metrics(), MetricsRecord.class));
        }
    }
}
