package dev.faultline.harness.generator;

import dev.faultline.harness.generator.Next.Pending;
import dev.faultline.harness.generator.Next.Ready;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.time.Dice;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Generators that run concurrently until all have ended. A branch that is polled and has no operation keeps its new
 * state, so its sleep continues while other branches emit.
 */
final class ConcurrentBranches {
    /** An element is {@code null} once that generator has ended. */
    private final @Nullable Generator[] generators;

    ConcurrentBranches(List<Generator> generators) {
        this(generators.toArray(Generator[]::new));
    }

    private ConcurrentBranches(@Nullable Generator[] generators) {
        this.generators = generators;
    }

    int size() {
        return generators.length;
    }

    /**
     * Polls the branches round-robin, starting at {@code first}, until one has an operation.
     *
     * @param hasFreeThread whether a branch's context has a free thread
     * @param contexts the context of each branch
     * @param ready wraps the updated branches after an operation
     * @param pending wraps the updated branches if there is no operation
     */
    Next next(
            int first,
            IntPredicate hasFreeThread,
            IntFunction<Context> contexts,
            Function<ConcurrentBranches, Generator> ready,
            Function<ConcurrentBranches, Generator> pending) {
        ConcurrentBranches polled = new ConcurrentBranches(generators.clone());
        boolean done = true;
        long wakeAt = Pending.ON_COMPLETION;
        for (int turn = 0; turn < generators.length; turn++) {
            int i = (first + turn) % generators.length;
            Generator generator = generators[i];
            if (generator == null) {
                continue;
            }
            if (generator instanceof AllThreadsBusy && !hasFreeThread.test(i)) {
                done = false;
                continue;
            }
            Context context = contexts.apply(i);
            Next next = generator.next(context);
            if (next instanceof Ready found) {
                polled.generators[i] = found.rest();
                return new Ready(found.operation(), found.thread(), ready.apply(polled));
            } else if (next instanceof Pending waiting) {
                polled.generators[i] = AllThreadsBusy.after(waiting, context);
                wakeAt = Math.min(wakeAt, waiting.askAgainNanos());
                done = false;
            } else {
                polled.generators[i] = null;
            }
        }
        return done ? Next.DONE : new Pending(pending.apply(polled), wakeAt);
    }

    /**
     * Polls all branches, and chooses uniformly among those that have an operation.
     *
     * @param contexts the context of each branch
     * @param ready wraps the updated branches after an operation
     * @param pending wraps the updated branches if there is no operation
     */
    Next nextOfReady(
            Dice dice,
            IntFunction<Context> contexts,
            Function<ConcurrentBranches, Generator> ready,
            Function<ConcurrentBranches, Generator> pending) {
        ConcurrentBranches polled = new ConcurrentBranches(generators.clone());
        SortedMap<Integer, Ready> found = new TreeMap<>();
        boolean done = true;
        long wakeAt = Pending.ON_COMPLETION;
        for (int i = 0; i < generators.length; i++) {
            Generator generator = generators[i];
            Next next = generator == null ? Next.DONE : generator.next(contexts.apply(i));
            if (next instanceof Ready r) {
                found.put(i, r);
            } else if (next instanceof Pending waiting) {
                polled.generators[i] = waiting.waiting();
                wakeAt = Math.min(wakeAt, waiting.askAgainNanos());
                done = false;
            } else {
                polled.generators[i] = null;
            }
        }
        if (found.isEmpty()) {
            return done ? Next.DONE : new Pending(pending.apply(polled), wakeAt);
        }
        int chosen = dice.oneOf(List.copyOf(found.keySet()));
        Next next = Objects.requireNonNull(found.get(chosen));
        return next.within(rest -> ready.apply(polled.with(chosen, rest)));
    }

    private ConcurrentBranches with(int index, Generator generator) {
        if (generators[index] == generator) {
            return this;
        }
        ConcurrentBranches changed = new ConcurrentBranches(generators.clone());
        changed.generators[index] = generator;
        return changed;
    }

    /** Passes a completion to every branch. */
    ConcurrentBranches completedAll(Context context, Invocation invocation, Completion completion) {
        ConcurrentBranches updated = this;
        for (int i = 0; i < size(); i++) {
            updated = updated.completed(i, context.branch(i), invocation, completion);
        }
        return updated;
    }

    /** Passes a completion to one branch. */
    ConcurrentBranches completed(int index, Context context, Invocation invocation, Completion completion) {
        Generator generator = generators[index];
        if (generator == null) {
            return this;
        }
        return with(index, generator.completed(context, invocation, completion));
    }
}
