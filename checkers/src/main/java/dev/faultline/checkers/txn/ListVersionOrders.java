package dev.faultline.checkers.txn;

import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.Transactions;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Recovers the version order of each list (Kingsbury and Alvaro 2020, Elle). Elements are unique within a list, so each
 * identifies the step that appended it. The longest read gives the order of the appends, and every other read must be a
 * prefix of it. Committed appends that no read observed follow all observed ones, in an unknown order.
 *
 * <p>A transaction of unknown outcome counts as committed if any of its elements was read, and is otherwise ignored.
 *
 * <p>Anomalous reads do not stop the analysis. An element that is repeated, was never appended, or was appended by a
 * failed transaction has no writer in the order. A read that is not a prefix of the longest read <em>diverges</em>, and
 * has no place in the order.
 */
final class ListVersionOrders {
    /** Stands for no step or no transaction. */
    static final int NO_STEP = WriteIndex.NONE;

    private static final int[] NONE = {};

    final Transactions transactions;

    /** The transaction of each step. */
    private final int[] owners;

    private final WriteIndex appends;

    /** For each key, its longest read; {@link #NO_STEP} if no read returned an element. */
    private final int[] longest;

    /** For each key, the index of its first version. */
    private final int[] firsts;

    /** For each version, the step that appended its last element; {@link #NO_STEP} if that has no writer. */
    private final int[] versions;

    /** For each version, the length of the run of writerless versions that starts there. Empty if there are none. */
    private int[] gaps = NONE;

    /** For a read, its length. For an append, its element's position in the longest read, from 1, or 0 if absent. */
    private final int[] places;

    /** Caches {@link #missing} for each append and {@link #update} for each read. */
    private final int[] related;

    /** Reads that diverge, and appends that only such reads show. */
    private final BitSet divergent = new BitSet();

    /** Keys whose longest read has an element without a writer. */
    private final BitSet broken = new BitSet();

    private final boolean[] happened;
    private final int[][] unread;
    private int reads;

    ListVersionOrders(Transactions transactions) {
        this.transactions = transactions;
        int steps = transactions.steps();
        int keys = transactions.keys();
        this.owners = new int[steps];
        this.longest = new int[keys];
        this.firsts = new int[keys + 1];
        this.places = new int[steps];
        this.related = new int[steps];
        this.happened = new boolean[transactions.size()];
        this.appends = new WriteIndex(transactions);
        Arrays.fill(longest, NO_STEP);
        for (int transaction = 0; transaction < happened.length; transaction++) {
            note(transaction);
        }
        for (int key = 0; key < keys; key++) {
            firsts[key + 1] = firsts[key] + (longest[key] == NO_STEP ? 0 : places[longest[key]]);
        }
        this.versions = new int[firsts[keys]];
        for (int key = 0; key < keys; key++) {
            order(key);
        }
        int[] first = new int[keys];
        int[] last = new int[keys];
        int[] furthest = new int[keys];
        Arrays.fill(first, NO_STEP);
        for (int transaction = 0; transaction < happened.length; transaction++) {
            relate(transaction, first, last, furthest);
        }
        this.unread = findUnread();
    }

    private void note(int transaction) {
        happened[transaction] = transactions.outcome(transaction) == Outcome.OK;
        for (int step = transactions.first(transaction); step < transactions.first(transaction + 1); step++) {
            owners[step] = transaction;
            int key = transactions.key(step);
            if (transactions.kind(step) == Transactions.READ) {
                reads++;
                places[step] = transactions.length(transactions.thing(step));
                if (places[step] > (longest[key] == NO_STEP ? 0 : places[longest[key]])) {
                    longest[key] = step;
                }
            } else if (transactions.kind(step) == Transactions.APPEND && appends.put(step) != NO_STEP) {
                throw new MalformedOperation(
                        "element " + transactions.shown(transactions.thing(step)) + " is appended to list "
                                + transactions.shownKey(key) + " more than once, so its writer cannot be identified");
            }
        }
    }

    private void order(int key) {
        for (int i = 0; i < length(key); i++) {
            int step = appender(key, transactions.element(transactions.thing(longest[key]), i));
            if (isCommitted(step) && places[step] == 0) {
                places[step] = i + 1;
                happened[owners[step]] = true;
                versions[firsts[key] + i] = step;
            } else {
                broken.set(key);
                versions[firsts[key] + i] = NO_STEP;
            }
        }
        if (broken.get(key)) {
            gaps = gaps.length == 0 ? new int[versions.length] : gaps;
            int gap = 0;
            for (int version = firsts[key + 1] - 1; version >= firsts[key]; version--) {
                gap = versions[version] == NO_STEP ? gap + 1 : 0;
                gaps[version] = gap;
            }
        }
    }

    /** Whether an append that a read shows exists and did not fail. */
    private boolean isCommitted(int append) {
        return append != NO_STEP && transactions.outcome(owners[append]) != Outcome.FAIL;
    }

    /**
     * Relates the steps of a transaction to its own appends to the same list. For each key, the scratch arrays hold its
     * first append, its last append, and the append with the highest position in the list.
     */
    private void relate(int transaction, int[] first, int[] last, int[] furthest) {
        int begin = transactions.first(transaction);
        int end = transactions.first(transaction + 1);
        for (int step = begin; step < end; step++) {
            if (transactions.kind(step) == Transactions.APPEND) {
                int key = transactions.key(step);
                boolean fresh = first[key] < begin;
                first[key] = fresh ? step : first[key];
                furthest[key] = fresh || place(step) >= place(furthest[key]) ? step : furthest[key];
                last[key] = step;
            }
        }
        for (int step = begin; step < end; step++) {
            int key = transactions.key(step);
            if (transactions.kind(step) == Transactions.APPEND) {
                related[step] = last[key] != step ? last[key] : furthest[key] != step ? furthest[key] : NO_STEP;
            } else if (transactions.kind(step) == Transactions.READ) {
                related[step] = first[key] > step ? first[key] : NO_STEP;
                if (places[step] > 0
                        && !transactions.isBeginning(transactions.thing(step), transactions.thing(longest[key]))) {
                    diverge(step);
                }
            }
        }
    }

    private void diverge(int read) {
        divergent.set(read);
        for (int i = 0; i < size(read); i++) {
            int append = appenderAt(read, i);
            if (isCommitted(append) && places[append] == 0) {
                divergent.set(append);
                happened[owners[append]] = true;
            }
        }
    }

    private int[][] findUnread() {
        int[][] found = new int[longest.length][];
        int[] counts = new int[longest.length];
        Arrays.fill(found, NONE);
        for (int step = 0; step < owners.length; step++) {
            if (places[step] != 0
                    || transactions.kind(step) != Transactions.APPEND
                    || !happened[owners[step]]
                    || divergent.get(step)) {
                continue;
            }
            int key = transactions.key(step);
            if (counts[key] == 0 || found[key][counts[key] - 1] != owners[step]) {
                if (counts[key] == found[key].length) {
                    found[key] = Arrays.copyOf(found[key], 2 * counts[key] + 1);
                }
                found[key][counts[key]++] = owners[step];
            }
        }
        for (int key = 0; key < found.length; key++) {
            found[key] = counts[key] == found[key].length ? found[key] : Arrays.copyOf(found[key], counts[key]);
        }
        return found;
    }

    /** Whether any read is not a prefix of the longest read of its list. */
    boolean contradict() {
        return !divergent.isEmpty();
    }

    /** Whether the step is a divergent read, or an append that only divergent reads observed. */
    boolean diverges(int step) {
        return divergent.get(step);
    }

    /** Whether the read is a prefix of a list in which every element has a writer. */
    boolean isClean(int read) {
        return !divergent.get(read) && !broken.get(transactions.key(read));
    }

    int reads() {
        return reads;
    }

    /** How many elements a read shows. */
    int size(int read) {
        return places[read];
    }

    /** The step that appended the element to that list; {@link #NO_STEP} where none did. */
    int appender(int key, int element) {
        return appends.get(key, element);
    }

    /** The step that appended the element at this position of a read, or {@link #NO_STEP}. */
    int appenderAt(int read, int position) {
        int key = transactions.key(read);
        int known = divergent.get(read) ? NO_STEP : version(key, position);
        return known != NO_STEP ? known : appender(key, transactions.element(transactions.thing(read), position));
    }

    int owner(int step) {
        return owners[step];
    }

    /** Whether the transaction is known to have committed. */
    boolean happened(int transaction) {
        return happened[transaction];
    }

    /** How many elements the longest read of a list shows. */
    int length(int key) {
        return firsts[key + 1] - firsts[key];
    }

    /** The longest read of a list; {@link #NO_STEP} if no read returned an element. */
    int longest(int key) {
        return longest[key];
    }

    /** The step that appended the element at this position of the longest read, or {@link #NO_STEP}. */
    int version(int key, int position) {
        return versions[firsts[key] + position];
    }

    /** The transaction that appended the element at this position of the longest read, or {@link #NO_STEP}. */
    int writer(int key, int position) {
        int step = version(key, position);
        return step == NO_STEP ? NO_STEP : owners[step];
    }

    /** The first position from this one on whose element has a writer; the length of the list where none has. */
    int next(int key, int position) {
        return gaps.length == 0 || position == length(key) ? position : position + gaps[firsts[key] + position];
    }

    /** The committed transactions with an unobserved append to the list, in ascending order. */
    int[] unread(int key) {
        return unread[key];
    }

    /**
     * The position of the appended element in the longest read, from 0, or {@code Integer.MAX_VALUE} if it is absent.
     */
    int place(int append) {
        return places[append] == 0 ? Integer.MAX_VALUE : places[append] - 1;
    }

    /**
     * Returns another append by the same transaction to the same list that a read would miss if it ended with this one,
     * or {@link #NO_STEP}.
     */
    int missing(int append) {
        return related[append];
    }

    /** The reader's first append to the same list, if that follows the read; otherwise {@link #NO_STEP}. */
    int update(int read) {
        return related[read];
    }

    /** The length of a read without the trailing elements that the reader itself appended. */
    int foreign(int read) {
        int position = size(read);
        while (position > 0 && isOwn(read, appenderAt(read, position - 1))) {
            position--;
        }
        return position;
    }

    /**
     * The transaction that appended the last of a read's {@link #foreign} elements; {@link #NO_STEP} if there is none or
     * it failed.
     */
    int source(int read, int foreign) {
        int append = foreign == 0 ? NO_STEP : appenderAt(read, foreign - 1);
        return isCommitted(append) ? owners[append] : NO_STEP;
    }

    private boolean isOwn(int read, int appender) {
        return appender != NO_STEP && owners[appender] == owners[read];
    }
}
