package dev.faultline.checkers.txn;

import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.Transactions;
import dev.faultline.checkers.txn.Isolation.Order;
import it.unimi.dsi.fastutil.ints.Int2IntOpenHashMap;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;

/**
 * A fast path that executes list-append transactions serially, as far as possible, without building a graph. A
 * transaction that ran is <em>settled</em>: its reads are correct and all its dependencies ran before it, so it is on
 * no cycle. In a serializable history all transactions settle, and no other check is needed.
 *
 * <p>A transaction's steps on one list must agree on the list's length before the transaction. It can run once each of
 * its lists has that length and, if it appends there, every other reader of that version has run. Transactions are
 * admitted in order of invocation. A blocked one waits for the version that blocks it and later resumes at the same
 * step, so the total time is linear.
 */
final class SerialFastPath {
    private static final int NONE = -1;

    /** Marks a transaction in {@link #ranAt} that has not run. */
    private static final int NEVER = Integer.MAX_VALUE;

    private final ListVersionOrders lists;
    private final Transactions transactions;

    /** For each key, the numbers of its empty version, which its other versions follow, and of its current one. */
    private final int[] empty;

    private final int[] present;

    /** For each step, twice the required version, plus 1 if it appends after reading it; or {@link #NONE}. */
    private final int[] needs;

    /** For each version, the number of its readers that have not run, and its first waiting transaction plus 1. */
    private final int[] readers;

    private final int[] waiting;

    /** For each transaction, the next one in its wait list plus 1, and the number of its steps that have passed. */
    private final int[] nextWaiting;

    private final int[] passed;

    /** For each transaction, the rank of the last invocation that had been admitted when it ran. */
    private final int[] ranAt;

    private final IntArrayList ready = new IntArrayList();

    /** The earliest rank at which a transaction completed without having run. */
    private int overdue = NEVER;

    private int left;

    SerialFastPath(ListVersionOrders lists) {
        this.lists = lists;
        this.transactions = lists.transactions;
        int size = transactions.size();
        this.empty = new int[transactions.keys() + 1];
        for (int key = 0; key < transactions.keys(); key++) {
            empty[key + 1] = empty[key] + lists.length(key) + 1;
        }
        this.present = empty.clone();
        this.needs = new int[transactions.steps()];
        this.readers = new int[empty[transactions.keys()]];
        this.waiting = new int[readers.length];
        this.nextWaiting = new int[size];
        this.passed = new int[size];
        this.ranAt = new int[size];
        if (prepare()) {
            admit();
            overdue = someProcessOverlapsItself() ? 0 : overdue;
        } else {
            Arrays.fill(ranAt, NEVER);
            left = size;
        }
    }

    /** Whether the transaction is settled under the given order. Real-time order substitutes for process order. */
    boolean isSettled(int transaction, Order order) {
        return ranAt[transaction] < (order == Order.NONE ? NEVER : overdue);
    }

    /** Whether all transactions are settled under the given order. */
    boolean isWhole(Order order) {
        return left == 0 && (order == Order.NONE || overdue == NEVER);
    }

    /** Real-time order does not imply process order if a coarse clock makes one process's transactions overlap. */
    private boolean someProcessOverlapsItself() {
        Int2IntOpenHashMap ends = new Int2IntOpenHashMap();
        for (int transaction = 0; transaction < ranAt.length; transaction++) {
            int process = transactions.process(transaction);
            if (ends.get(process) > transactions.invoked(transaction)) {
                return true;
            }
            if (transactions.outcome(transaction) == Outcome.OK) {
                ends.put(process, transactions.completed(transaction));
            }
        }
        return false;
    }

    /** Works out what each step needs, and returns false if some transaction fits no serial run at all. */
    private boolean prepare() {
        int[] latest = new int[transactions.keys()];
        int[] after = new int[latest.length];
        Arrays.fill(latest, NONE);
        IntArrayList hidden = new IntArrayList();
        for (int transaction = 0; transaction < ranAt.length; transaction++) {
            if (lists.happened(transaction) && !prepare(transaction, latest, after, hidden)) {
                return false;
            }
        }
        for (int i = 0; i < hidden.size(); i++) {
            if (readers[hidden.getInt(i)] > 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Computes the requirements of one transaction, and returns false if its steps are inconsistent.
     *
     * @param latest for each key, the last step so far
     * @param after for each key, the length of the list after that step
     * @param hidden collects the last known versions of lists that are intermediate states of a transaction
     */
    private boolean prepare(int transaction, int[] latest, int[] after, IntArrayList hidden) {
        int first = transactions.first(transaction);
        for (int step = first; step < transactions.first(transaction + 1); step++) {
            int kind = transactions.kind(step);
            int key = transactions.key(step);
            needs[step] = NONE;
            if (kind == Transactions.ASKED) {
                continue;
            }
            boolean read = kind == Transactions.READ;
            int length = read ? lists.size(step) : Math.min(lists.place(step), lists.length(key));
            boolean fresh = latest[key] < first;
            int expected = read ? after[key] : Math.min(after[key], lists.length(key));
            if ((read && !lists.isClean(step)) || (!fresh && length != expected)) {
                return false;
            }
            int version = empty[key] + length;
            if (fresh) {
                needs[step] = 2 * version;
                readers[version] += read ? 1 : 0;
            } else if (!read
                    && transactions.kind(latest[key]) == Transactions.READ
                    && lists.update(latest[key]) == step) {
                needs[step] = 2 * version + 1;
            } else if (!read && after[key] == lists.length(key)) {
                hidden.add(version);
            }
            latest[key] = step;
            after[key] = read ? length : length + 1;
        }
        return true;
    }

    private void admit() {
        for (int transaction = 0; transaction < ranAt.length; transaction++) {
            if (lists.happened(transaction)) {
                admit(transaction);
            }
        }
        for (int transaction = 0; left > 0 && transaction < ranAt.length; transaction++) {
            overdue = ranAt[transaction] == NEVER ? Math.min(overdue, transactions.completed(transaction)) : overdue;
        }
    }

    private void admit(int transaction) {
        int now = transactions.invoked(transaction);
        ranAt[transaction] = NEVER;
        left++;
        ready.push(transaction);
        while (!ready.isEmpty()) {
            int next = ready.popInt();
            if (canRun(next)) {
                run(next);
                ranAt[next] = now;
                left--;
                if (next != transaction && transactions.completed(next) < now) {
                    overdue = Math.min(overdue, transactions.completed(next));
                }
            }
        }
    }

    /** Whether the transaction can run. If not, it joins the wait list of the version that blocks it. */
    private boolean canRun(int transaction) {
        int first = transactions.first(transaction);
        for (int step = first + passed[transaction]; step < transactions.first(transaction + 1); step++) {
            int version = needs[step] >> 1;
            if (version != NONE
                    && (present[transactions.key(step)] != version
                            || (transactions.kind(step) == Transactions.APPEND
                                    && readers[version] > (needs[step] & 1)))) {
                passed[transaction] = step - first;
                nextWaiting[transaction] = waiting[version];
                waiting[version] = transaction + 1;
                return false;
            }
        }
        return true;
    }

    private void run(int transaction) {
        int end = transactions.first(transaction + 1);
        for (int step = transactions.first(transaction); step < end; step++) {
            int key = transactions.key(step);
            if (transactions.kind(step) == Transactions.APPEND) {
                if (present[key] + 1 < empty[key + 1]) {
                    wake(++present[key]);
                }
            } else if (needs[step] != NONE && --readers[needs[step] >> 1] <= 1) {
                wake(needs[step] >> 1);
            }
        }
    }

    private void wake(int version) {
        for (int next = waiting[version]; next != 0; next = nextWaiting[next - 1]) {
            ready.push(next - 1);
        }
        waiting[version] = 0;
    }
}
