package dev.faultline.checkers.txn;

import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.Transactions;
import dev.faultline.checkers.txn.Isolation.Order;
import it.unimi.dsi.fastutil.ints.IntOpenHashSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * Finds the anomalies of list reads that need no dependency graph: aborted reads (G1a), intermediate reads (G1b),
 * unwritten or duplicate elements, incompatible orders, and reads that miss their own transaction's earlier steps or
 * observe its later ones. The elements of a well-formed list are validated once, however many reads return a prefix.
 */
final class ListReadAnomalies {
    private final ListVersionOrders lists;
    private final Transactions transactions;
    private final List<Anomaly> found = new ArrayList<>();

    /** For each key, the last append and the last read processed so far. */
    private final int[] lastAppends;

    private final int[] lastReads;

    /** For each step of the current transaction, the previous append to the same list. */
    private int[] earlier = new int[16];

    private ListReadAnomalies(ListVersionOrders lists) {
        this.lists = lists;
        this.transactions = lists.transactions;
        this.lastAppends = new int[transactions.keys()];
        this.lastReads = new int[transactions.keys()];
        Arrays.fill(lastAppends, ListVersionOrders.NO_STEP);
        Arrays.fill(lastReads, ListVersionOrders.NO_STEP);
    }

    static List<Anomaly> of(ListVersionOrders lists, SerialFastPath run) {
        if (run.isWhole(Order.NONE)) {
            return List.of();
        }
        ListReadAnomalies anomalies = new ListReadAnomalies(lists);
        for (int transaction = 0; transaction < lists.transactions.size(); transaction++) {
            if (!run.isSettled(transaction, Order.NONE)) {
                anomalies.transaction(transaction);
            }
        }
        return anomalies.found;
    }

    private void transaction(int transaction) {
        int first = transactions.first(transaction);
        int end = transactions.first(transaction + 1);
        earlier = earlier.length < end - first ? new int[2 * (end - first)] : earlier;
        for (int step = first; step < end; step++) {
            earlier[step - first] = lastAppends[transactions.key(step)];
            if (transactions.kind(step) == Transactions.APPEND) {
                lastAppends[transactions.key(step)] = step;
            }
        }
        for (int step = first; step < end; step++) {
            if (transactions.kind(step) == Transactions.READ) {
                future(step, end);
                own(step, first);
                check(step);
                lastReads[transactions.key(step)] = step;
            }
        }
    }

    /** A read must show nothing that its own transaction appends later. */
    private void future(int read, int end) {
        for (int i = 0; lastAppends[transactions.key(read)] > read && i < lists.size(read); i++) {
            int appender = lists.appenderAt(read, i);
            if (appender > read && appender < end) {
                report("future-read", () -> what(read) + ", including an element that it appended only later", read);
                return;
            }
        }
    }

    /** A read must show what its own transaction read before and what it appended since. */
    private void own(int read, int first) {
        int list = transactions.thing(read);
        int before = lastReads[transactions.key(read)];
        int position = lists.size(read);
        for (int step = earlier[read - first]; step >= first && step > before; step = earlier[step - first]) {
            if (--position < 0 || transactions.element(list, position) != transactions.thing(step)) {
                reportBadRead(lists.owner(read), read);
                return;
            }
        }
        if (before >= first
                && (lists.size(before) != position || !transactions.isBeginning(transactions.thing(before), list))) {
            reportBadRead(lists.owner(read), read);
        }
    }

    private boolean isAppend(int step, int key) {
        return transactions.kind(step) == Transactions.APPEND && transactions.key(step) == key;
    }

    private boolean shows(int list, int element, int end) {
        for (int i = end - 1; i >= 0; i--) {
            if (transactions.element(list, i) == element) {
                return true;
            }
        }
        return false;
    }

    private void reportBadRead(int transaction, int read) {
        report(
                "internal",
                () -> what(read) + ", which contradicts what the same transaction did earlier on that list: "
                        + before(transaction, read),
                read);
    }

    private String before(int transaction, int read) {
        List<String> before = new ArrayList<>();
        for (int step = transactions.first(transaction); step < read; step++) {
            if (transactions.key(step) == transactions.key(read)) {
                before.add((isAppend(step, transactions.key(read)) ? "append " : "read ")
                        + transactions.shown(transactions.thing(step)));
            }
        }
        return String.join(", ", before);
    }

    private void check(int read) {
        if (lists.diverges(read)) {
            int known = lists.longest(transactions.key(read));
            report(
                    "incompatible-order",
                    () -> what(read) + " and " + what(known) + ": neither is a prefix of the other"
                            + difference(read, known),
                    read,
                    known);
        }
        if (!lists.isClean(read)) {
            elements(read);
        }
        intermediate(read);
    }

    /** Checks that each element is unique and has a writer that did not fail. Reports each anomaly once per read. */
    private void elements(int read) {
        int key = transactions.key(read);
        int list = transactions.thing(read);
        IntOpenHashSet seen = new IntOpenHashSet();
        boolean twice = false;
        boolean unwritten = false;
        boolean failed = false;
        for (int i = 0; i < transactions.length(list); i++) {
            int element = transactions.element(list, i);
            int appender = lists.appender(key, element);
            if (!seen.add(element)) {
                twice = twice || element("duplicate-elements", read, ", with %s twice", element);
            } else if (appender == ListVersionOrders.NO_STEP) {
                unwritten =
                        unwritten || element("thin-air", read, ", although no transaction ever appended %s", element);
            } else if (transactions.outcome(lists.owner(appender)) == Outcome.FAIL) {
                failed =
                        failed || element("G1a", read, ", though the transaction that appended %s had failed", element);
            }
        }
    }

    private boolean element(String name, int read, String fault, int element) {
        report(name, () -> what(read) + fault.replace("%s", transactions.shown(element)), read);
        return true;
    }

    /** Checks for G1b: the read must include all appends to this list by the last other writer that it observed. */
    private void intermediate(int read) {
        int foreign = lists.foreign(read);
        overtaken(read, foreign);
        if (foreign == 0) {
            return;
        }
        int appender = lists.appenderAt(read, foreign - 1);
        if (appender == ListVersionOrders.NO_STEP || transactions.outcome(lists.owner(appender)) == Outcome.FAIL) {
            return;
        }
        int missing = lists.missing(appender);
        if (missing != ListVersionOrders.NO_STEP) {
            report(
                    "G1b",
                    () -> what(read) + ", in the middle of a transaction of " + who(lists.owner(appender))
                            + " which also appended " + transactions.shown(transactions.thing(missing)),
                    read,
                    appender);
        }
    }

    /** A read may miss its own transaction's latest appends, but not one that precedes an append that it observed. */
    private void overtaken(int read, int foreign) {
        int first = transactions.first(lists.owner(read));
        for (int i = foreign; i < lists.size(read); i++) {
            int appender = lists.appenderAt(read, i);
            int before = earlier[appender - first];
            if (before >= first && !shows(transactions.thing(read), transactions.thing(before), i)) {
                int element = transactions.thing(before);
                report(
                        "incompatible-order",
                        () -> what(read) + ", not with " + transactions.shown(element) + " before "
                                + transactions.shown(transactions.thing(appender)) + ", as it had appended them",
                        read);
                return;
            }
        }
    }

    private String who(int transaction) {
        return Anomaly.who(transactions.operation(transaction));
    }

    private String what(int read) {
        return who(lists.owner(read)) + " read list " + transactions.shownKey(transactions.key(read)) + " as "
                + StepDescriptions.list(transactions, transactions.thing(read));
    }

    /** Where two reads differ, if they are too long to be shown in full. */
    private String difference(int read, int longest) {
        if (lists.size(longest) <= StepDescriptions.ELEMENTS_MAX) {
            return "";
        }
        int one = transactions.thing(read);
        int other = transactions.thing(longest);
        int i = 0;
        while (transactions.element(one, i) == transactions.element(other, i)) {
            i++;
        }
        return " (element " + (i + 1) + " is " + transactions.shown(transactions.element(one, i)) + " in the first and "
                + transactions.shown(transactions.element(other, i)) + " in the second)";
    }

    private void report(String name, Supplier<String> sentence, int... steps) {
        int first = lists.owner(steps[0]);
        int last = lists.owner(steps[steps.length - 1]);
        found.add(
                Anomaly.of(name, transactions, sentence, first == last ? new int[] {first} : new int[] {first, last}));
    }
}
