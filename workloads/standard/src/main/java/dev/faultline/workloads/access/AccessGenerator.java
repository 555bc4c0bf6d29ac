package dev.faultline.workloads.access;

import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.generator.Threads;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Completion.Outcome;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.time.Dice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;

/**
 * The operations of {@link Access}. Time is divided into rounds, and each round changes the permission for one of the
 * keys in use, so that about half of them are granted at any time.
 *
 * <p>A change of unknown outcome may take effect at any later time, so the checker can no longer require the opposite
 * answer for its key. A new key then replaces that key.
 *
 * @param scopes the state of each node if nodes keep their own permissions; otherwise one state for the cluster
 * @param count how many operations were generated, which seeds the next random choice
 */
record AccessGenerator(int nodes, long roundNanos, String read, List<Scope> scopes, long count) implements Generator {
    /** The number of keys in use. Key k is replaced by k + KEYS. */
    static final int KEYS = 4;

    /** The keys in use on the nodes that share their permissions, and the last round whose change they were sent. */
    record Scope(List<Long> keys, long round) {}

    /** @param read the function of the user's reads */
    static Generator of(int nodes, boolean perNode, Duration round, String read) {
        Scope first = new Scope(LongStream.range(0, KEYS).boxed().toList(), -1);
        return new AccessGenerator(nodes, round.toNanos(), read, Collections.nCopies(perNode ? nodes : 1, first), 0);
    }

    @Override
    public Next next(Context context) {
        Dice dice = context.dice(count);
        long round = context.now() / roundNanos;
        Threads administrators = context.free().and(Threads.clients(nodes));
        int first = dice.below(nodes);
        for (int i = 0; i < administrators.size(); i++) {
            int thread = administrators.nth((first + i) % administrators.size());
            Scope scope = scopeOf(thread);
            if (scope.round() < round) {
                int place = (int) (round % KEYS);
                String function = (round / KEYS + place) % 2 == 0 ? "grant" : "revoke";
                Operation change = new Operation(function, scope.keys().get(place));
                return new Next.Ready(change, thread, with(thread, new Scope(scope.keys(), round), count + 1));
            }
        }
        int users = context.free().size() - administrators.size();
        if (users == 0) {
            return new Next.Pending(this, (round + 1) * roundNanos);
        }
        int thread = context.free().nth(administrators.size() + dice.below(users));
        Operation request = new Operation(
                dice.below(2) == 0 ? read : "write", dice.oneOf(scopeOf(thread).keys()));
        return new Next.Ready(request, thread, new AccessGenerator(nodes, roundNanos, read, scopes, count + 1));
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        if (invocation.thread() >= nodes || completion.outcome() != Outcome.INFO) {
            return this;
        }
        Scope scope = scopeOf(invocation.thread());
        long uncertain = ((Number) Objects.requireNonNull(invocation.value())).longValue();
        List<Long> keys = scope.keys().stream()
                .map(key -> key == uncertain ? key + KEYS : key)
                .toList();
        return with(invocation.thread(), new Scope(keys, scope.round()), count);
    }

    private Scope scopeOf(int thread) {
        return scopes.get(thread % scopes.size());
    }

    private AccessGenerator with(int thread, Scope scope, long newCount) {
        List<Scope> changed = new ArrayList<>(scopes);
        changed.set(thread % scopes.size(), scope);
        return new AccessGenerator(nodes, roundNanos, read, List.copyOf(changed), newCount);
    }
}
