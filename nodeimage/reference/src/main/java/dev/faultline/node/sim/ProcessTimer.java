package dev.faultline.node.sim;

import dev.faultline.node.Env;
import dev.faultline.node.NodeProgram;
import org.jspecify.annotations.Nullable;

/** A process's timer. A cancelled timer stays scheduled, and does nothing when it fires. */
final class ProcessTimer implements Runnable, ProcessEvent, Env.Timer {
    private final Process process;
    /** The due time on the process's monotonic clock. */
    private final long due;

    private @Nullable Runnable action;

    ProcessTimer(Process process, long due, Runnable action) {
        this.process = process;
        this.due = due;
        this.action = action;
    }

    @Override
    public void cancel() {
        action = null;
    }

    @Override
    public void run() {
        if (action != null) {
            process.ring(this, due);
        }
    }

    @Override
    public void handle(NodeProgram program) {
        Runnable todo = action;
        if (todo != null) {
            action = null;
            todo.run();
        }
    }

    boolean cancelled() {
        return action == null;
    }
}
