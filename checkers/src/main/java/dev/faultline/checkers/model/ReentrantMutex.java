package dev.faultline.checkers.model;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.ProcessId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A lock that its owner may acquire again, and must release as often as it was acquired. */
public record ReentrantMutex(@Nullable Held held) implements Model<ReentrantMutex> {
    /**
     * The owner and hold count of a held lock.
     *
     * @param times the number of acquisitions that have not been released, at least 1
     */
    public record Held(ProcessId owner, int times) {}

    /** A free lock. */
    public ReentrantMutex() {
        this(null);
    }

    @Override
    public Step<ReentrantMutex> step(Operation op) {
        return switch (op.function()) {
            case "acquire", "lock" -> acquire(op.process());
            case "release", "unlock" -> release(op.process());
            default -> illegal("the model has no function %s", op.function());
        };
    }

    private Step<ReentrantMutex> acquire(ProcessId process) {
        if (held == null) {
            return to(new ReentrantMutex(new Held(process, 1)));
        }
        return held.owner.equals(process)
                ? to(new ReentrantMutex(new Held(process, held.times + 1)))
                : illegal(LockCalls.heldBy("acquire", held.owner));
    }

    private Step<ReentrantMutex> release(ProcessId process) {
        if (held == null) {
            return illegal("release, but the lock is free");
        }
        if (!held.owner.equals(process)) {
            return illegal(LockCalls.heldBy("release", held.owner));
        }
        return to(new ReentrantMutex(held.times == 1 ? null : new Held(process, held.times - 1)));
    }

    @Override
    public boolean seesProcess() {
        return true;
    }

    @Override
    public Set<String> functions() {
        return LockCalls.FUNCTIONS;
    }

    @Override
    public String describe() {
        return held == null ? "free" : "held " + held.times + " times by process " + held.owner;
    }
}
