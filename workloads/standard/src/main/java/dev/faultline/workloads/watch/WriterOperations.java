package dev.faultline.workloads.watch;

import static dev.faultline.workloads.watch.WatchOperationAdapter.tuple;

import dev.faultline.harness.generator.Turn;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.time.Dice;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Chooses the operations of the clients that write, read and compact.
 *
 * @param compactionChance the share of their operations that are compactions
 */
record WriterOperations(int keys, boolean deletes, double compactionChance) {
    private static final int OPERATIONS_PER_READ = 10;
    private static final int WRITES_PER_TRANSACTION = 4;
    private static final int CHANGES_PER_DELETE = 3;
    private static final int TRANSACTION_KEYS_MAX = 4;
    private static final int REVISIONS_KEPT_MAX = 20;

    Operation next(Turn turn) {
        Dice dice = turn.dice();
        Object seen = turn.lastOk()
                .map(last -> WatchOperationAdapter.field(last.value(), "revision"))
                .orElse(null);
        if (seen != null && dice.nextDouble() < compactionChance) {
            return new Operation(
                    "compact", Math.max(1, WatchOperationAdapter.number(seen) - dice.below(REVISIONS_KEPT_MAX)));
        }
        if (dice.below(OPERATIONS_PER_READ) == 0) {
            return Operation.of("read");
        }
        int count = dice.below(WRITES_PER_TRANSACTION) == 0 ? 2 + dice.below(TRANSACTION_KEYS_MAX - 1) : 1;
        List<?> changes = dice.shuffled(LongStream.range(0, keys).boxed().toList()).stream()
                .limit(count)
                .map(key -> tuple(key, deletes && dice.below(CHANGES_PER_DELETE) == 0 ? null : turn.ordinal()))
                .toList();
        return new Operation("write", changes);
    }

    /** Changes every key, so that every watch has an event to wait for. */
    Operation finalWrite(Turn turn) {
        return new Operation(
                "write",
                LongStream.range(0, keys)
                        .mapToObj(key -> List.of(key, turn.ordinal()))
                        .toList());
    }
}
