package dev.faultline.checkers.catalog;

import dev.faultline.checkers.history.Keyword;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Operations;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the acknowledged updates that no successful read of their key followed, in one pass from the end of a history.
 * The system could have lost them unnoticed. An operation that is not known to be an update counts as a read.
 */
final class UnreadUpdateFinder {
    private static final Set<String> ADDS = Set.of("add", "broadcast", "append", "increment", "decrement");
    private static final Set<String> OVERWRITES = Set.of("write", "put", "w", "delete", "remove");

    /** Null stands for all keys. */
    private final Set<@Nullable Object> readLater = new HashSet<>();

    private String noun = "add";
    private int adds;
    private int unreadAdds;
    private boolean unreadOverwrite;
    private boolean lastReadFailed;

    UnreadUpdateFinder(Operations all, Function<Operation, @Nullable Object> keys) {
        for (int op = all.size() - 1; op >= 0 && (lastReadFailed || !readLater.contains(null)); op--) {
            Operation call = all.operation(op);
            List<Step> steps = call.function().equals("txn") && call.argument() instanceof List<?> parts
                    ? parts.stream().map(Step::of).toList()
                    : List.of(new Step(call.function(), keys.apply(call)));
            // Updates come first, because a read in the same transaction does not show that they were stored.
            if (call.isOk()) {
                steps.forEach(this::countUpdate);
            }
            steps.forEach(step -> countRead(step, call.isOk()));
        }
    }

    private record Step(String function, @Nullable Object key) {
        static Step of(@Nullable Object part) {
            return part instanceof List<?> step && step.size() == 3
                    ? new Step(
                            step.get(0) instanceof Keyword word ? word.name() : String.valueOf(step.get(0)),
                            step.get(1))
                    : new Step("read", null);
        }
    }

    private void countUpdate(Step step) {
        boolean unread = !readLater.contains(step.key()) && !readLater.contains(null);
        unreadOverwrite |= unread && OVERWRITES.contains(step.function());
        if (ADDS.contains(step.function())) {
            noun = step.function().equals("append") ? "append" : "add";
            adds++;
            unreadAdds += unread ? 1 : 0;
        }
    }

    private void countRead(Step step, boolean ok) {
        if (!ADDS.contains(step.function()) && !OVERWRITES.contains(step.function())) {
            lastReadFailed |= !ok && adds == 0;
            if (ok) {
                readLater.add(step.key());
            }
        }
    }

    /** A few unread adds are normal. They make the verdict UNKNOWN if they are the majority, and a read after them failed. */
    Optional<String> whyUnknown() {
        return lastReadFailed && 2 * unreadAdds > adds
                ? Optional.of("the last read failed, so no read followed " + unreadAdds + " of " + adds
                        + " acknowledged " + noun + "s")
                : Optional.empty();
    }

    Optional<String> gap() {
        String updates = unreadAdds == 0 ? "writes" : unreadAdds + " " + noun + (unreadAdds == 1 ? "" : "s");
        return unreadAdds > 0 || unreadOverwrite
                ? Optional.of(updates + " that no read followed (end the history with a read)")
                : Optional.empty();
    }
}
