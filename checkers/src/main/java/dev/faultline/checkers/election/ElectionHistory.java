package dev.faultline.checkers.election;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The operations of an election, grouped by function. Each list is in invocation order.
 *
 * @param beats the successful heartbeats
 * @param assignments the assignments that did not fail
 * @param reads the successful reads
 */
record ElectionHistory(List<Beat> beats, List<Access> assignments, List<Access> reads) {

    /** A heartbeat and its answer. */
    record Beat(Operation operation, Heartbeat answer) {
        /** The leader's epoch. The heartbeat must have confirmed a leader. */
        long epoch() {
            return Objects.requireNonNull(answer.epoch());
        }

        boolean isOfSameCandidate(Beat other) {
            return answer.candidate() == other.answer.candidate()
                    && operation.process().equals(other.operation.process());
        }
    }

    /** An operation and the plan that it wrote or read. */
    record Access(Operation operation, Plan plan) {
        boolean reads() {
            return operation.function().equals("read");
        }
    }

    /**
     * Groups the operations of a history.
     *
     * @throws MalformedOperation if an operation is not an election operation
     */
    static ElectionHistory of(History history) {
        ElectionHistory sorted = new ElectionHistory(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (Operation operation : history.operations()) {
            try {
                if (operation.isOk()
                        || (operation.outcome() == Outcome.INFO
                                && operation.function().equals("assign"))) {
                    sorted.add(operation);
                }
            } catch (MalformedOperation e) {
                throw new MalformedOperation(operation + ": " + e.getMessage());
            }
        }
        return sorted;
    }

    private void add(Operation operation) {
        switch (operation.function()) {
            case "heartbeat" -> beats.add(new Beat(operation, Heartbeat.of(operation.result())));
            case "assign" ->
                assignments.add(new Access(operation, Plan.of(ElectionValueParser.of(operation.argument()))));
            case "read" -> reads.add(new Access(operation, Plan.of(operation.result())));
            case "join", "announce" -> {}
            default -> throw new MalformedOperation("expected one of announce, assign, heartbeat, join, read");
        }
    }

    /** The heartbeats that confirmed a leader. */
    List<Beat> leading() {
        return beats.stream().filter(beat -> beat.answer().epoch() != null).toList();
    }

    Stream<Access> acknowledged() {
        return assignments.stream().filter(assignment -> assignment.operation().isOk());
    }
}
