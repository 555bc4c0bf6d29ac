package dev.faultline.harness.generator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import org.junit.jupiter.api.Test;

class MemoryTest {

    @Test
    void each_of_many_threads_has_its_own_last_success_and_no_earlier_memory_changes() {
        ScopeState memory = ScopeState.EMPTY;
        for (int thread = 99; thread >= Context.FAULTS; thread--) {
            ScopeState before = memory;
            memory = before.completed(new Invocation(0, thread, thread, "read", null), Completion.ok(thread));
            assertThat(before.lastOk(thread)).isNull();
        }
        for (int thread = Context.FAULTS; thread < 200; thread++) {
            assertThat(memory.lastOk(thread)).isEqualTo(thread < 100 ? new Operation("read", thread) : null);
        }
    }
}
