package dev.faultline.harness.run.internal.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.ProcessId;
import dev.faultline.harness.store.internal.LoadWaitsRecord;
import dev.faultline.harness.store.internal.LoadWaitsRecord.State;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two nodes served before the faults. Afterwards n1 serves, and n2 fails. */
class KindRecoveryTest {
    private static State state(int failures, Duration each, Set<String> leftOut) {
        KindRecovery kind = new KindRecovery(List.of(0.95, 0.95), 2, leftOut);
        Operation call = new Operation(
                ProcessId.client(0), "write", 1, null, Outcome.INFO, 0, 1, 0, each.toNanos(), null, "timeout");
        IntStream.range(0, 50).forEach(any -> kind.add("n1", call, true, false, false));
        IntStream.range(0, failures).forEach(any -> kind.add("n2", call, false, false, false));
        return kind.record("write", LoadWaitsRecord.Attempts.NONE).state();
    }

    @Test
    void one_quick_failure_accuses_no_node_but_one_long_hang_does() {
        assertThat(state(1, Duration.ofMillis(5), Set.of())).isEqualTo(State.SERVED);
        assertThat(state(1, Duration.ofSeconds(30), Set.of())).isEqualTo(State.NOT_SERVED);
    }

    @Test
    void only_the_node_that_was_damaged_on_purpose_may_keep_failing() {
        assertThat(state(50, Duration.ZERO, Set.of("n2"))).isEqualTo(State.SERVED);
        assertThat(state(50, Duration.ZERO, Set.of("n1"))).isEqualTo(State.NOT_SERVED);
    }
}
