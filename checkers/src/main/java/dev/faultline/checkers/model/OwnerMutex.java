package dev.faultline.checkers.model;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.ProcessId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A lock that only the process that acquired it may release. */
public record OwnerMutex(@Nullable Held held) implements Model<OwnerMutex> {
    /** The owner of a held lock. */
    public record Held(ProcessId owner) {}

    /** A free lock. */
    public OwnerMutex() {
        this(null);
    }

    @Override
    public Step<OwnerMutex> step(Operation op) {
        return switch (op.function()) {
            case "acquire", "lock" ->
                held == null
                        ? to(new OwnerMutex(new Held(op.process())))
                        : illegal(LockCalls.heldBy("acquire", held.owner));
            case "release", "unlock" -> {
                if (held == null) {
                    yield illegal("release, but the lock is free");
                }
                yield held.owner.equals(op.process())
                        ? to(new OwnerMutex())
                        : illegal(LockCalls.heldBy("release", held.owner));
            }
            default -> illegal("the model has no function %s", op.function());
        };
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
        return held == null ? "free" : "held by process " + held.owner;
    }
}
