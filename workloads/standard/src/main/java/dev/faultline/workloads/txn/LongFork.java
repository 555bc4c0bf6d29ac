package dev.faultline.workloads.txn;

import dev.faultline.checkers.collections.LongForkChecker;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Keyword;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.harness.client.Transactions.Transaction;
import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.time.Dice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Clients write each key once, and read groups of keys in one transaction. No two reads may see two writes in opposite
 * orders, which snapshot isolation forbids.
 */
public final class LongFork extends RowWorkload {
    private static final Keyword WRITE = Keyword.of("w");
    private static final int GROUP = 4;

    @Override
    public List<Option> options() {
        return List.of(WriteNodesOption.OPTION);
    }

    @Override
    public Generator operations(Shape shape, Options options) {
        return new Traffic(WriteNodesOption.of(shape, options), 0, 0);
    }

    /**
     * Writes the keys in order, and reads the group of the key that was written last, whose writes may still be running.
     *
     * @param count how many operations have been generated
     * @param written how many of them were writes
     */
    private record Traffic(WriteNodesOption writers, long count, long written) implements Generator {
        @Override
        public Next next(Context context) {
            if (context.free().isEmpty()) {
                return Next.awaitingCompletion(this);
            }
            Dice dice = context.dice(count);
            int thread = context.free().nth(dice.below(context.free().size()));
            if (writers.mayWrite(thread) && dice.below(2) == 0) {
                Operation write = new Operation("write", List.of(List.of(WRITE, written, 1L)));
                return new Next.Ready(write, thread, new Traffic(writers, count + 1, written + 1));
            }
            long first = Math.max(0, written - 1) / GROUP * GROUP;
            int start = dice.below(GROUP);
            var reads = IntStream.range(0, GROUP)
                    .mapToObj(i -> TransactionGenerator.reading(first + (start + i) % GROUP))
                    .toList();
            return new Next.Ready(new Operation("read", reads), thread, new Traffic(writers, count + 1, written));
        }
    }

    /** Reads each key in its own statement, so that only the transaction's isolation keeps the reads together. */
    @Override
    Completion perform(Transaction transaction, Invocation invocation) throws Exception {
        List<List<?>> done = new ArrayList<>();
        for (Object element : (List<?>) Objects.requireNonNull(invocation.value())) {
            List<?> step = (List<?>) element;
            long key = (Long) step.get(1);
            if (WRITE.equals(step.get(0))) {
                transaction.write(key, (Long) step.get(2));
                done.add(step);
            } else {
                done.add(Arrays.asList(
                        TransactionGenerator.READ,
                        key,
                        transaction.read(List.of(key)).get(key)));
            }
        }
        return Completion.ok(done);
    }

    @Override
    public Set<String> functions() {
        return Set.of("read", "write");
    }

    @Override
    public boolean canBeRouted(Options options) {
        return WriteNodesOption.allWrite(options);
    }

    @Override
    public Checker checker(Options options) {
        return new MinimumEvidenceChecker(new LongForkChecker(), (history, found) -> lack(history));
    }

    /** A fork takes two reads of one group that each saw only some of its writes. */
    private static Optional<String> lack(History history) {
        Map<Long, Integer> partialReads = new HashMap<>();
        for (var read : history.ok("read")) {
            List<?> steps = read.result() instanceof List<?> all ? all : List.of();
            long seen = steps.stream()
                    .filter(step -> ((List<?>) step).get(2) != null)
                    .count();
            if (seen > 0 && seen < steps.size() && ((List<?>) steps.get(0)).get(1) instanceof Long key) {
                partialReads.merge(key / GROUP, 1, Integer::sum);
            }
        }
        return MinimumEvidenceChecker.tooFew(
                partialReads.values().stream().filter(reads -> reads > 1).count(),
                "groups of keys that were read twice while partly written");
    }

    @Override
    public List<String> notChecked(Options options) {
        return List.of("lost writes (--workload append)");
    }
}
