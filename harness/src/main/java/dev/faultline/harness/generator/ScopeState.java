package dev.faultline.harness.generator;

import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The number of operations in a scope (the run, or one key), and each process's last successful one. It is immutable.
 */
final class ScopeState {
    static final ScopeState EMPTY = new ScopeState(0, new Operation[0][]);

    /** The number of threads in a row. An update copies only the affected row. */
    private static final int ROW = 16;

    private final long operations;

    /** Indexed by thread + 1, split into rows. A thread's entry is dropped when its process ends. */
    private final @Nullable Operation[] @Nullable [] lastOk;

    private ScopeState(long operations, @Nullable Operation[] @Nullable [] lastOk) {
        this.operations = operations;
        this.lastOk = lastOk;
    }

    long operations() {
        return operations;
    }

    @Nullable
    Operation lastOk(int thread) {
        @Nullable Operation[] row = row(thread);
        return row == null ? null : row[(thread + 1) % ROW];
    }

    private @Nullable Operation @Nullable [] row(int thread) {
        return (thread + 1) / ROW < lastOk.length ? lastOk[(thread + 1) / ROW] : null;
    }

    ScopeState invoked() {
        return new ScopeState(operations + 1, lastOk);
    }

    ScopeState completed(Invocation invocation, Completion completion) {
        return switch (completion.outcome()) {
            case OK -> with(invocation.thread(), new Operation(invocation.function(), completion.value()));
            case FAIL -> this;
            case INFO -> lastOk(invocation.thread()) == null ? this : with(invocation.thread(), null);
        };
    }

    private ScopeState with(int thread, @Nullable Operation operation) {
        @Nullable Operation[] before = row(thread);
        @Nullable Operation[] row = before == null ? new Operation[ROW] : before.clone();
        row[(thread + 1) % ROW] = operation;
        @Nullable
        Operation[] @Nullable [] copy = Arrays.copyOf(lastOk, Math.max(lastOk.length, (thread + 1) / ROW + 1));
        copy[(thread + 1) / ROW] = row;
        return new ScopeState(operations, copy);
    }
}
