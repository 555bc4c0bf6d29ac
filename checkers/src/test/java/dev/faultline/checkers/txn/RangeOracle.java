package dev.faultline.checkers.txn;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.txn.Isolation.Order;
import dev.faultline.checkers.txn.Isolation.Rule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/** A random history of four transactions with range queries, and a search over all orders in which they could commit. */
final class RangeOracle {
    private static final int SIZE = 4;
    private static final int STEPS = 3;
    private static final int CLIENTS = 3;

    private final History history;

    RangeOracle(Random random) {
        List<List<List<Object>>> all = new ArrayList<>();
        for (int transaction = 0; transaction < SIZE; transaction++) {
            List<List<Object>> steps = new ArrayList<>();
            for (int step = random.nextInt(STEPS); step < STEPS; step++) {
                long from = random.nextInt(SIZE * STEPS / 2);
                steps.add(
                        random.nextBoolean()
                                ? List.of("insert", (long) transaction * STEPS + step, 2 * from)
                                : List.of(
                                        random.nextBoolean() ? "keys" : "values", List.of(from, from + 7), List.of()));
            }
            all.add(steps);
        }
        List<Event> events = new ArrayList<>();
        Event[] open = new Event[CLIENTS];
        int[] processes = IntStream.range(0, CLIENTS).toArray();
        for (int next = 0; events.size() < 2 * SIZE; ) {
            int client = random.nextInt(CLIENTS);
            if (open[client] != null) {
                events.add(open[client]);
                open[client] = null;
            } else if (next < SIZE) {
                List<List<Object>> steps = all.get(next++);
                int process = processes[client];
                events.add(Event.invoke(process, "txn", steps));
                int outcome = random.nextInt(10);
                processes[client] += outcome == 0 ? CLIENTS : 0;
                open[client] = outcome == 0
                        ? Event.info(process, "txn", steps)
                        : outcome == 1
                                ? Event.fail(process, "txn", steps)
                                : Event.ok(process, "txn", answered(steps, all, next, random));
            }
        }
        this.history = History.of(events);
    }

    /** Sees most of the transactions that began earlier and a few later ones, and sometimes changes its view. */
    private static List<List<Object>> answered(
            List<List<Object>> steps, List<List<List<Object>>> all, int begun, Random random) {
        List<List<Object>> done = new ArrayList<>();
        List<List<?>> visible = new ArrayList<>();
        for (List<Object> step : steps) {
            if (done.isEmpty() || random.nextInt(5) == 0) {
                visible.clear();
                for (int other = 0; other < SIZE; other++) {
                    if (other != begun - 1 && random.nextInt(10) < (other < begun ? 6 : 2)) {
                        visible.addAll(all.get(other));
                    }
                }
            }
            List<List<?>> seen = new ArrayList<>(visible);
            seen.addAll(done);
            done.add(isInsert(step) ? step : List.of(step.get(0), step.get(1), List.copyOf(matching(step, seen))));
        }
        return done;
    }

    History history() {
        return history;
    }

    private static boolean isInsert(List<?> step) {
        return step.get(0).equals("insert");
    }

    private static Set<List<?>> matching(List<?> query, List<List<?>> steps) {
        List<?> bounds = (List<?>) query.get(1);
        Set<List<?>> rows = new HashSet<>();
        for (List<?> step : steps) {
            if (isInsert(step)) {
                long attribute = (Long) step.get(query.get(0).equals("keys") ? 1 : 2);
                if ((Long) bounds.get(0) <= attribute && attribute < (Long) bounds.get(1)) {
                    rows.add(List.of(step.get(1), step.get(2)));
                }
            }
        }
        return rows;
    }

    private static List<List<?>> steps(List<Operation> transactions) {
        return transactions.stream()
                .flatMap(transaction -> ((List<?>) transaction.value()).stream())
                .<List<?>>map(step -> (List<?>) step)
                .toList();
    }

    boolean satisfies(Isolation level) {
        return extend(new ArrayList<>(), history.judged(), level);
    }

    private boolean extend(List<Operation> order, List<Operation> left, Isolation level) {
        if (left.stream().noneMatch(Operation::isOk)) {
            return true;
        }
        for (Operation next : left) {
            if (left.stream().noneMatch(other -> precedes(other, next, level)) && canCommit(next, order, level)) {
                List<Operation> longer = new ArrayList<>(order);
                longer.add(next);
                if (extend(
                        longer,
                        left.stream().filter(other -> !other.equals(next)).toList(),
                        level)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean precedes(Operation first, Operation second, Isolation level) {
        return first.completedRank() < second.invokedRank()
                && (level.order == Order.REALTIME
                        || (level.order == Order.PROCESS && first.process().equals(second.process())));
    }

    private static boolean canCommit(Operation next, List<Operation> order, Isolation level) {
        if (next.outcome() == Outcome.INFO) {
            return true;
        }
        boolean anyCommitted = level.rule == Rule.READS || level == Isolation.REPEATABLE_READ;
        for (int snapshot = level.rule == Rule.SNAPSHOT ? 0 : order.size(); snapshot <= order.size(); snapshot++) {
            boolean fresh = order.subList(snapshot, order.size()).stream().noneMatch(old -> precedes(old, next, level));
            if (fresh && reads(next, steps(order.subList(0, snapshot)), anyCommitted)) {
                return true;
            }
        }
        return false;
    }

    /** @param anyCommitted whether a query may miss rows of the state */
    private static boolean reads(Operation transaction, List<List<?>> state, boolean anyCommitted) {
        List<List<?>> seen = new ArrayList<>(state);
        for (List<?> step : steps(Collections.singletonList(transaction))) {
            if (!isInsert(step)) {
                Set<?> returned = new HashSet<>((List<?>) step.get(2));
                if (anyCommitted
                        ? !matching(step, seen).containsAll(returned)
                        : !matching(step, seen).equals(returned)) {
                    return false;
                }
            }
            seen.add(step);
        }
        return true;
    }
}
