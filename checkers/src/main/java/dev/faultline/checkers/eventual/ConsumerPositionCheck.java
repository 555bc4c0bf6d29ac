package dev.faultline.checkers.eventual;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Keyword;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.ProcessId;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Tracks each consumer's position in the logs, and checks that every poll continues where the previous one ended.
 *
 * <p>The position becomes unknown after an {@code assign} or {@code subscribe}, a rebalance of the key, or a poll of
 * unknown outcome. Under {@code subscribe}, partitions may move between consumers even if the history records no
 * rebalance.
 */
final class ConsumerPositionCheck {
    private final History history;
    private final List<Operation> operations;
    private final LogReconstruction logs;
    private final LogViolations breaches;

    /** Whether subscribed consumers must also continue from their previous position. */
    private final boolean subscribersStay;

    private final Map<ProcessId, Consumer> consumers = new HashMap<>();

    /** Polls of unknown outcome by consumers whose position other consumers take over. */
    private final IntArrayList abandoned = new IntArrayList();

    /** The number of skips and backward moves that were allowed because the consumer had subscribed. */
    private int excused;

    private record Position(long offset, int by) {}

    private record EmptyPoll(int invokedRank, @Nullable List<?> keys) {}

    private static final class Consumer {
        final Map<Object, Position> positions = new HashMap<>();

        /** The last of its calls that recorded a rebalance of a key, and the last with one that names no keys. */
        final Map<Object, Integer> rebalanced = new HashMap<>();

        int allRebalanced = PartitionLog.NONE;

        /** The keys that it polls; null where the history does not say. */
        @Nullable
        List<?> keys;

        /** Its last answered poll, if that returned nothing. */
        @Nullable
        EmptyPoll ended;

        boolean assigned;
        boolean subscribed;
    }

    private ConsumerPositionCheck(
            History history, LogReconstruction logs, LogViolations breaches, boolean subscribersStay) {
        this.history = history;
        this.operations = history.operations();
        this.logs = logs;
        this.breaches = breaches;
        this.subscribersStay = subscribersStay;
    }

    static ConsumerPositionCheck follow(
            History history, LogReconstruction logs, LogViolations breaches, boolean subscribersStay) {
        ConsumerPositionCheck consumers = new ConsumerPositionCheck(history, logs, breaches, subscribersStay);
        for (int op = 0; op < consumers.operations.size(); op++) {
            Operation operation = consumers.operations.get(op);
            if (operation.outcome() != Outcome.FAIL) {
                consumers.follow(op, operation);
            }
        }
        return consumers;
    }

    int excused() {
        return excused;
    }

    IntArrayList abandoned() {
        return abandoned;
    }

    /** By key: the latest rank at which a consumer of the key began its last poll and got nothing; -1 where none did. */
    ToIntFunction<Object> drained() {
        Map<Object, Integer> byKey = new HashMap<>();
        int ofAll = -1;
        for (Consumer consumer : consumers.values()) {
            EmptyPoll poll = consumer.ended;
            List<?> keys = poll == null ? null : poll.keys;
            if (poll != null && keys != null) {
                keys.forEach(key -> byKey.merge(LogOperationParser.key(key), poll.invokedRank, Math::max));
            } else if (poll != null) {
                ofAll = Math.max(ofAll, poll.invokedRank);
            }
        }
        int min = ofAll;
        return key -> Math.max(min, byKey.getOrDefault(key, -1));
    }

    private void follow(int op, Operation operation) {
        Consumer consumer = consumers.computeIfAbsent(operation.process(), process -> new Consumer());
        if (!LogOperationParser.has(operation.function())) {
            assign(op, operation, consumer);
        } else if (operation.isOk()) {
            noteRebalances(op, operation, consumer);
            if (LogOperationParser.polls(operation)) {
                consumer.ended = new EmptyPoll(operation.invokedRank(), consumer.keys);
            }
            LogOperationParser.visit(operation, new Steps(op, operation, consumer));
        } else if (LogOperationParser.polls(operation)) {
            consumer.positions.clear();
            if (!consumer.assigned) {
                abandoned.add(op);
            }
        }
    }

    private void noteRebalances(int op, Operation operation, Consumer consumer) {
        if (history.extra(operation.completedRank(), "rebalance-log") instanceof List<?> rebalances) {
            for (Object rebalance : rebalances) {
                if (rebalance instanceof Map<?, ?> map && map.get(Keyword.of("keys")) instanceof List<?> keys) {
                    keys.forEach(key -> consumer.rebalanced.put(LogOperationParser.key(key), op));
                } else {
                    consumer.allRebalanced = op;
                }
            }
        }
    }

    private void assign(int op, Operation operation, Consumer consumer) {
        if (!operation.function().equals("assign") && !operation.function().equals("subscribe")) {
            return;
        }
        consumer.positions.clear();
        consumer.keys = operation.isOk() && operation.argument() instanceof List<?> keys ? keys : null;
        consumer.assigned = operation.isOk() && operation.function().equals("assign");
        consumer.subscribed = !consumer.assigned;
        if (consumer.assigned
                && Boolean.TRUE.equals(history.event(operation.invokedRank()).extra("seek-to-beginning?"))) {
            for (Object key : LogOperationParser.list(operation, operation.argument())) {
                consumer.positions.put(LogOperationParser.key(key), new Position(LogOperationParser.NO_OFFSET, op));
            }
        }
    }

    private final class Steps implements LogOperationParser.Visitor {
        private final int number;
        private final Operation poll;
        private final Consumer consumer;

        Steps(int number, Operation poll, Consumer consumer) {
            this.number = number;
            this.poll = poll;
            this.consumer = consumer;
        }

        @Override
        public void sent(Object key, @Nullable Object value, long offset) {}

        @Override
        public void polled(Object key, List<?> messages) {
            PartitionLog log = logs.log(key);
            Position before = consumer.positions.get(key);
            boolean first = true;
            for (Object message : messages) {
                consumer.ended = null;
                long offset = LogOperationParser.offset(poll, LogOperationParser.pair(poll, message));
                if (offset == LogOperationParser.NO_OFFSET) {
                    continue;
                }
                if (before != null) {
                    move(log, before, offset, first);
                }
                before = new Position(offset, number);
                first = false;
            }
            if (before != null) {
                consumer.positions.put(key, before);
            }
        }

        /**
         * Checks a move from one offset to the next.
         *
         * @param between whether the offsets come from two polls rather than from one
         */
        private void move(PartitionLog log, Position from, long to, boolean between) {
            if (log.areNeighbours(from.offset, to) || isRebalanced(log.key, from.by)) {
                return;
            }
            boolean back = to <= from.offset;
            boolean mayMove = between && consumer.subscribed && !subscribersStay;
            if (back) {
                if (mayMove) {
                    excused++;
                } else {
                    breaches.add(
                            LogAnomaly.NONMONOTONIC_POLL,
                            () -> LogViolation.wentBack(log, from.offset, to, operations.get(from.by), poll));
                }
                return;
            }
            int missed = mayMove ? log.missedBetween(from.offset, to) : log.pass(from.offset, to);
            if (missed > 0 && mayMove) {
                excused++;
            } else if (missed > 0) {
                breaches.add(LogAnomaly.POLL_SKIP, () -> skipped(log, from, to, missed));
            }
        }

        private LogViolation skipped(PartitionLog log, Position from, long to, int missed) {
            Operation before = from.offset == LogOperationParser.NO_OFFSET ? null : operations.get(from.by);
            Operation other = operations.get(log.missed(from.offset).polledBy);
            return LogViolation.skipped(log, from.offset, to, missed, before, poll, other);
        }

        /** Whether the key was given to another consumer and back since that call, or within this one. */
        private boolean isRebalanced(Object key, int since) {
            int last = Math.max(consumer.allRebalanced, consumer.rebalanced.getOrDefault(key, PartitionLog.NONE));
            return last > since || last == number;
        }
    }
}
