package dev.faultline.workloads.membership;

import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Completion.Outcome;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.time.Dice;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The endless generator of the administrator, which removes a member, adds a removed one, or lists the members. It
 * keeps a majority of all nodes in the cluster. It never removes the node that it is connected to, which may be its
 * only way to add others. After a removal of unknown outcome, a node counts as removed until it has been added again.
 *
 * @param nodes the number of nodes, which are numbered from 1
 * @param spared how many nodes it never removes: its own and the next ones in order
 * @param count how many operations it has invoked, which seeds its random choices
 * @param removed the nodes that may have been removed
 */
record MemberChangeGenerator(int nodes, int spared, long count, TreeSet<Integer> removed) implements Generator {
    private static final int LIST_PERCENT = 30;

    MemberChangeGenerator {
        removed = new TreeSet<>(removed);
    }

    /** An administrator that has not removed any node yet. */
    static Generator of(int nodes) {
        return sparing(1, nodes);
    }

    static Generator sparing(int spared, int nodes) {
        return new MemberChangeGenerator(nodes, spared, 0, new TreeSet<>());
    }

    @Override
    public Next next(Context context) {
        if (context.free().isEmpty()) {
            return Next.awaitingCompletion(this);
        }
        int thread = context.free().nth(0);
        Operation operation = operation(context.dice(count), thread % nodes + 1);
        return new Next.Ready(operation, thread, new MemberChangeGenerator(nodes, spared, count + 1, removed));
    }

    private Operation operation(Dice dice, int own) {
        int[] members = IntStream.rangeClosed(1, nodes)
                .filter(node -> Math.floorMod(node - own, nodes) >= spared && !removed.contains(node))
                .toArray();
        boolean mayRemove = removed.size() < (nodes - 1) / 2 && members.length > 0;
        if (dice.below(100) < LIST_PERCENT || (!mayRemove && removed.isEmpty())) {
            return Operation.of("members");
        }
        boolean removes = mayRemove && (removed.isEmpty() || dice.below(2) == 0);
        return removes
                ? new Operation("remove", (long) members[dice.below(members.length)])
                : new Operation("add", (long) removed.stream()
                        .skip(dice.below(removed.size()))
                        .findFirst()
                        .orElseThrow());
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        TreeSet<Integer> after = new TreeSet<>(removed);
        if (invocation.function().equals("remove") && completion.outcome() != Outcome.FAIL) {
            after.add(node(invocation));
        } else if (invocation.function().equals("add") && completion.outcome() == Outcome.OK) {
            after.remove(node(invocation));
        }
        return new MemberChangeGenerator(nodes, spared, count, after);
    }

    private static int node(Invocation invocation) {
        return ((Number) Objects.requireNonNull(invocation.value())).intValue();
    }
}
