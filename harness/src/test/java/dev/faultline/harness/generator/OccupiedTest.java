package dev.faultline.harness.generator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.run.Rehearsal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OccupiedTest {
    private final List<Long> askedAt = new ArrayList<>();

    private Generator watched(Generator inner) {
        return context -> {
            askedAt.add(context.now());
            return inner.next(context).within(this::watched);
        };
    }

    @Test
    void a_group_whose_threads_are_all_busy_is_asked_again_only_when_one_is_free() {
        Generator reads = Generators.repeat(Operation.of("read"));
        Rehearsal.with(2)
                .eachTakes(invocation -> Duration.ofNanos(invocation.thread() == 0 ? 100 : 1))
                .run(Generators.reserve(1, watched(reads.limit(2)), reads.limit(50)));
        assertThat(askedAt).containsOnly(0L, 100L);
    }
}
