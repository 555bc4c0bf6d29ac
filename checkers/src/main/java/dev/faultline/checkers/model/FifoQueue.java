package dev.faultline.checkers.model;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A FIFO queue with enqueue, dequeue and peek. A dequeue or peek of nil found the queue empty; a crashed dequeue
 * removes the head, if there is one.
 *
 * <p>A state is a range of a {@link PersistentList}, so a step takes logarithmic time.
 */
public final class FifoQueue implements Model<FifoQueue> {
    private final PersistentList newest;

    /** The link that was dequeued last; the head is its successor. */
    private final PersistentList gone;

    private final int hash;

    /** An empty queue. */
    public FifoQueue() {
        this(PersistentList.ROOT, PersistentList.ROOT);
    }

    private FifoQueue(PersistentList newest, PersistentList gone) {
        this.newest = newest;
        this.gone = gone;
        this.hash = newest.hashSince(gone);
    }

    @Override
    public Step<FifoQueue> step(Operation op) {
        return switch (op.function()) {
            case "enqueue" -> to(new FifoQueue(newest.then(op.value()), gone));
            case "dequeue" -> op.isOk() ? taken(op) : size() == 0 ? same() : to(rest());
            case "peek" -> !op.isOk() || Objects.equals(op.value(), head()) ? same() : unexpected(op);
            default -> illegal("the model has no function %s", op.function());
        };
    }

    private Step<FifoQueue> taken(Operation dequeue) {
        if (!Objects.equals(dequeue.value(), head())) {
            return unexpected(dequeue);
        }
        return size() == 0 ? same() : to(rest());
    }

    private Step<FifoQueue> unexpected(Operation op) {
        return size() == 0
                ? illegal(op.function() + " %s, but the queue is empty", op.value())
                : illegal(op.function() + " %s, but the head of the queue is %s", op.value(), head());
    }

    /** Returns null if the queue is empty. */
    private @Nullable Object head() {
        return size() == 0 ? null : newest.at(gone.depth + 1).value;
    }

    private FifoQueue rest() {
        return size() == 1 ? new FifoQueue() : new FifoQueue(newest, newest.at(gone.depth + 1));
    }

    private int size() {
        return newest.depth - gone.depth;
    }

    @Override
    public Set<String> functions() {
        return Set.of("enqueue", "dequeue", "peek");
    }

    @Override
    public boolean refusable(Operation op) {
        return !op.function().equals("enqueue");
    }

    @Override
    public boolean changesNothing(Operation op) {
        return op.function().equals("peek") || (op.function().equals("dequeue") && op.isOk() && op.value() == null);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FifoQueue that
                && hash == that.hash
                && size() == that.size()
                && PersistentList.sameLast(size(), newest, that.newest);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String describe() {
        List<@Nullable Object> content = new ArrayList<>();
        for (int depth = gone.depth + 1; depth <= newest.depth; depth++) {
            content.add(newest.at(depth).value);
        }
        return Edn.print(content);
    }

    @Override
    public String toString() {
        return "FifoQueue" + describe();
    }
}
