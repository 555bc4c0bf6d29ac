package dev.faultline.checkers.txn;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Transactions;
import dev.faultline.checkers.txn.Isolation.Order;
import dev.faultline.checkers.verdict.Finding;

/**
 * Checks the isolation of transactions that append unique elements to lists and read lists:
 * {@code [[:append x 1] [:r y [3 4]]]}. An INVALID verdict names the anomalies that the level forbids, as Adya and Elle
 * do: {@code internal}, {@code duplicate-elements}, {@code G1a}, {@code G1b}, {@code thin-air},
 * {@code incompatible-order}, {@code lost-update}, and dependency cycles from {@code G0} to {@code G2-item}. The
 * default level is serializable, which requires neither real-time order nor the order of each process.
 *
 * <p>Every kind of anomaly is reported, and the shortest is shown. The time is linear in the history, except for
 * finding short cycles in histories that have cycles, and for checking {@link Isolation} levels between read-committed
 * and serializable in histories that are not serializable.
 */
public final class ListAppendChecker extends IsolationChecker {
    public ListAppendChecker() {
        this(Isolation.SERIALIZABLE);
    }

    private ListAppendChecker(Isolation level) {
        super("list-append", level);
    }

    /** Returns a checker for the given isolation level. */
    public ListAppendChecker at(Isolation other) {
        return new ListAppendChecker(other);
    }

    @Override
    Finding analyze(History history) {
        ListVersionOrders lists = new ListVersionOrders(Transactions.of(history));
        SerialFastPath run = new SerialFastPath(lists);
        IsolationFindingBuilder finding = new IsolationFindingBuilder(
                level(), ListReadAnomalies.of(lists, run), new ListLevelDecider(lists, run));
        if (!run.isWhole(Order.REALTIME)) {
            finding.addLostAppends(lists);
        }
        return finding.find(name(), lists.reads());
    }
}
