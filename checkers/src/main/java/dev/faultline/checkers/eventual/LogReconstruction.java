package dev.faultline.checkers.eventual;

import dev.faultline.checkers.eventual.PartitionLog.Message;
import dev.faultline.checkers.eventual.PartitionLog.Place;
import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.ProcessId;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reconstructs the logs from sends and polls, and finds the anomalies that do not depend on a consumer's position. */
final class LogReconstruction implements LogOperationParser.Visitor {
    /** Auxiliary functions of Jepsen's clients, which do not affect the logs. */
    private static final Set<String> IGNORED = Set.of("crash", "close", "debug-topic-partitions");

    private static final Set<String> ASSIGNMENTS = Set.of("assign", "subscribe");

    private final List<Operation> operations;
    private final LogViolations breaches;
    private final Map<Object, PartitionLog> logs = new LinkedHashMap<>();

    /** By process and log: the offset that it sent to last, and by which operation. */
    private final Map<ProcessId, Map<Object, Sent>> sent = new HashMap<>();

    private int number;
    private Operation operation;

    private record Sent(long offset, int by) {}

    private LogReconstruction(List<Operation> operations, LogViolations breaches) {
        this.operations = operations;
        this.breaches = breaches;
        this.operation = operations.get(0);
    }

    /**
     * Reconstructs the logs of a history.
     *
     * @param operations all operations, including failed ones; never empty
     */
    static LogReconstruction of(List<Operation> operations, LogViolations breaches) {
        LogReconstruction logs = new LogReconstruction(operations, breaches);
        for (int op = 0; op < operations.size(); op++) {
            logs.read(op);
        }
        logs.logs.values().forEach(logs::checkPolled);
        logs.logs.values().forEach(PartitionLog::order);
        return logs;
    }

    private void read(int op) {
        number = op;
        operation = operations.get(op);
        String function = operation.function();
        if (LogOperationParser.has(function)) {
            LogOperationParser.visit(operation, this);
        } else if (function.equals("read") && operation.argument() instanceof List<?> keys) {
            readWhole(keys);
        } else if (!ASSIGNMENTS.contains(function) && !IGNORED.contains(function)) {
            throw new MalformedOperation(
                    operation + ": expected send, poll, txn, assign or subscribe, or a read of keys");
        }
    }

    /** Records a read of whole logs. A requested log that the result omits is empty. */
    private void readWhole(List<?> keys) {
        if (!operation.isOk()) {
            return;
        }
        keys.forEach(key -> log(LogOperationParser.key(key)).readBy = number);
        LogOperationParser.byKey(operation, operation.result(), (key, messages) -> {
            for (Object each : messages) {
                List<?> pair = LogOperationParser.pair(operation, each);
                long offset = LogOperationParser.offset(operation, pair);
                Message message = shown(log(key), pair.get(1));
                message.readBy = number;
                if (offset != LogOperationParser.NO_OFFSET) {
                    place(log(key), message, offset);
                }
            }
        });
    }

    private Message shown(PartitionLog log, @Nullable Object value) {
        Message message = log.message(value);
        if (operation.completedRank() < message.shownRank) {
            message.shownRank = operation.completedRank();
            message.shownBy = number;
        }
        return message;
    }

    PartitionLog log(Object key) {
        return logs.computeIfAbsent(key, PartitionLog::new);
    }

    Collection<PartitionLog> all() {
        return logs.values();
    }

    long count(Predicate<Message> wanted) {
        return logs.values().stream()
                .flatMap(log -> log.messages().stream())
                .filter(wanted)
                .count();
    }

    @Override
    public void sent(Object key, @Nullable Object value, long offset) {
        PartitionLog log = log(key);
        Message message = log.message(value);
        if (operation.outcome() == Outcome.FAIL) {
            message.failedBy = number;
            return;
        }
        if (message.sentBy != PartitionLog.NONE) {
            throw new MalformedOperation(operation + ": expected each message to be sent to a key once, but "
                    + Edn.print(value) + " was already sent");
        }
        message.sentBy = number;
        message.acknowledged = operation.isOk();
        if (offset == LogOperationParser.NO_OFFSET) {
            return;
        }
        place(log, message, offset);
        Sent before = sent.computeIfAbsent(operation.process(), process -> new HashMap<>())
                .put(key, new Sent(offset, number));
        if (before != null && before.offset >= offset) {
            Operation later = operation;
            breaches.add(
                    LogAnomaly.NONMONOTONIC_SEND,
                    () -> LogViolation.sentBack(log, operations.get(before.by), before.offset, later, offset));
        }
    }

    @Override
    public void polled(Object key, List<?> messages) {
        PartitionLog log = log(key);
        for (Object each : messages) {
            List<?> pair = LogOperationParser.pair(operation, each);
            long offset = LogOperationParser.offset(operation, pair);
            Message message = shown(log, pair.get(1));
            message.polls++;
            if (operation.completedRank() < message.polledRank) {
                message.polledRank = operation.completedRank();
                message.polledBy = number;
            }
            if (offset != LogOperationParser.NO_OFFSET) {
                Place place = place(log, message, offset);
                place.polledBy = Math.min(place.polledBy, operation.completedRank());
                if (offset > log.highest) {
                    log.highest = offset;
                    log.highestBy = number;
                }
            }
        }
    }

    private Place place(PartitionLog log, Message message, long offset) {
        Operation by = operation;
        Place place = log.place(offset, message, number);
        if (place.message != message && !place.disputed) {
            place.disputed = true;
            breaches.add(
                    LogAnomaly.INCONSISTENT_OFFSETS,
                    () -> LogViolation.inconsistent(
                            log, offset, place.message.value, operations.get(place.seenBy), message.value, by));
        }
        if (message.offset == LogOperationParser.NO_OFFSET) {
            message.offset = offset;
            message.placedBy = number;
        } else if (message.offset != offset && !message.duplicated) {
            message.duplicated = true;
            breaches.add(
                    LogAnomaly.DUPLICATE,
                    () -> LogViolation.duplicate(log, message, operations.get(message.placedBy), offset, by));
        }
        return place;
    }

    private void checkPolled(PartitionLog log) {
        for (Message message : log.messages()) {
            if (message.shownBy == PartitionLog.NONE) {
                continue;
            }
            boolean sentByThen = message.sentBy != PartitionLog.NONE
                    && operations.get(message.sentBy).invokedRank() < message.shownRank;
            if (sentByThen) {
                continue;
            }
            if (message.sentBy == PartitionLog.NONE && message.failedBy != PartitionLog.NONE) {
                breaches.add(
                        LogAnomaly.ABORTED_READ,
                        () -> LogViolation.aborted(
                                log, message, operations.get(message.failedBy), operations.get(message.shownBy)));
            } else {
                breaches.add(
                        LogAnomaly.UNSENT_READ,
                        () -> LogViolation.unsent(log, message, operations.get(message.shownBy)));
            }
        }
    }
}
