package dev.faultline.harness.run.internal.closing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.ProcessId;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.client.Workload.Shape;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Generators;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.run.internal.steady.LoadEvidenceMonitor;
import dev.faultline.harness.run.internal.steady.SteadyStateDetector;
import dev.faultline.harness.store.internal.LoadWaitsRecord;
import java.time.Duration;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How often chance decides the checks of the start and the end, on systems whose share of errors is known. */
class ChanceTest {
    private static final int RUNS = 200;
    private static final long SECOND = 1_000_000_000;
    private static final int REQUESTS_MAX = 2000;

    static final class Idle implements Workload<Registers> {
        @Override
        public Generator operations(Shape shape, Options options) {
            return Generators.then();
        }

        @Override
        public Checker checker(Options options) {
            return any -> Verdict.valid();
        }
    }

    @ParameterizedTest(name = "{0} nodes at {1} op/s, errors {2} before and {3} after")
    @CsvSource({
        "1, 20, 0, 0, 200, 200",
        "5, 20, 0, 0, 200, 200",
        "1, 20, 0.02, 0.02, 200, 200",
        "5, 20, 0.02, 0.02, 200, 200",
        "5, 200, 0.02, 0.02, 200, 200",
        "1, 20, 0.05, 0.05, 199, 200",
        "5, 20, 0.05, 0.05, 198, 200",
        "5, 200, 0.05, 0.05, 199, 200",
        "1, 20, 0.2, 0.2, 0, 1",
        "5, 20, 0.2, 0.2, 0, 1",
        "1, 2, 0.6, 0.6, 0, 0",
        "5, 20, 0.6, 0.6, 0, 0",
        "1, 20, 0, 0.2, 0, 4",
        "1, 200, 0, 0.2, 0, 4",
        "1, 200, 0, 0.1, 0, 10",
        "1, 200, 0, 0.02, 200, 200",
        "1, 20, 0, 0.33, 0, 0",
        "1, 2, 0, 0.5, 0, 0"
    })
    void of_200_runs_this_many_pass(int nodes, int rate, double before, double after, int least, int most) {
        for (int kinds : new int[] {1, 3}) {
            long passed = IntStream.range(0, RUNS)
                    .filter(seed -> passes(
                            new Load(nodes, kinds, SECOND / rate, new SplittableRandom(seed)),
                            before,
                            (node, kind) -> after))
                    .count();
            assertThat(passed).as(kinds + " kinds").isBetween((long) least, (long) most);
        }
    }

    @ParameterizedTest(name = "{0} nodes at {1} op/s, {3} of {2} kinds fail")
    @CsvSource({"5, 200, 1, 1, 2", "5, 20, 1, 1, 2", "5, 200, 3, 3, 2", "5, 20, 3, 3, 2", "5, 200, 3, 1, 4"})
    void healthy_nodes_do_not_hide_one_that_fails_a_fifth(int nodes, int rate, int kinds, int broken, int most) {
        assertThat(IntStream.range(0, RUNS)
                        .filter(seed -> passes(
                                new Load(nodes, kinds, SECOND / rate, new SplittableRandom(seed)),
                                0,
                                (node, kind) -> node == 0 && kind < broken ? 0.2 : 0))
                        .count())
                .isLessThanOrEqualTo(most);
    }

    private interface Errors {
        double share(int node, int kind);
    }

    private record Load(int nodes, int kinds, long step, SplittableRandom random) {
        Operation at(long now, Errors errors) {
            double draw = random.nextDouble();
            int kind = random.nextInt(kinds);
            int node = random.nextInt(nodes);
            Outcome outcome = draw < errors.share(node, kind) ? Outcome.INFO : Outcome.OK;
            return new Operation(
                    ProcessId.client(0), "f" + kind, null, null, outcome, 0, 1, now, now, "n" + node, "error");
        }
    }

    /** The fault is due after 3 s. All requests fail for a second after its heal, and the closing load follows at once. */
    private static boolean passes(Load load, double before, Errors after) {
        Duration limit = Duration.ofNanos(Math.min(60 * SECOND, REQUESTS_MAX * load.step));
        SteadyStateDetector steady = new SteadyStateDetector(0.1, limit, load.nodes);
        LoadEvidenceMonitor watch = new LoadEvidenceMonitor(new Idle(), steady, false, null);
        PostHealOperationCounter tally = new PostHealOperationCounter(watch, Set.of(), limit, load.nodes, Set::of);
        long now = 0;
        for (; now < 3 * SECOND || !watch.isWarm(now - 3 * SECOND); now += load.step) {
            Operation operation = load.at(now, (node, kind) -> before);
            watch.completed(operation, true);
            tally.add(operation, Long.MAX_VALUE, Long.MAX_VALUE);
        }
        steady.end(now);
        if (!steady.unhealthy().isEmpty()) {
            return false;
        }
        long healed = now;
        do {
            tally.closing(now);
            tally.add(load.at(now, now - healed < SECOND ? (node, kind) -> 1 : after), healed, healed);
            now += load.step;
        } while (now - healed < limit.toNanos()
                && !tally.awaited(now - healed < 1.5 * SECOND).isEmpty());
        return tally.kinds().stream().noneMatch(kind -> kind.state() == LoadWaitsRecord.State.NOT_SERVED);
    }
}
