package dev.faultline.harness.run.internal.steady;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Edn;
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
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.option.Options;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadEvidenceMonitorTest {
    private static final class Idle implements Workload<Registers> {
        @Override
        public Generator operations(Shape shape, Options options) {
            return Generators.then();
        }

        @Override
        public Checker checker(Options options) {
            return any -> Verdict.valid();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "txn, [[:r 1 nil] [:keys 1 nil] [:values 1 nil]], ONLY_READS",
        "dequeue, nil, ONLY_READS",
        "txn, [[:r 1 nil] [:append 1 2]], WRITES"
    })
    void a_query_or_a_dequeue_does_not_show_that_writes_are_accepted(
            String function, String argument, LoadEvidenceMonitor.Service service) {
        LoadEvidenceMonitor watch = new LoadEvidenceMonitor(
                new Idle(), new SteadyStateDetector(0.1, Duration.ofSeconds(60), 1), false, null);
        watch.invoked(new Invocation(0, 0, 0, "write", 1L), "n1");
        watch.completed(
                new Operation(
                        ProcessId.client(1), function, Edn.parse(argument), null, Outcome.OK, 1, 2, 1, 2, "n1", null),
                false);

        assertThat(watch.service(0)).isEqualTo(service);
    }
}
