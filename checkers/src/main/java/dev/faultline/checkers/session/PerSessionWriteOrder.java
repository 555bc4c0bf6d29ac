package dev.faultline.checkers.session;

import static dev.faultline.checkers.session.SessionAccesses.BEGINNING;
import static dev.faultline.checkers.session.SessionAccesses.NONE;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/**
 * Computes the order in which one session must have applied the writes, for models that give each session its own order
 * (the happened-before relation of Bouajjani et al., POPL 2017).
 *
 * <p>Any other write that must be applied before a read of its register is older than the write that the read returned.
 * It must then precede everything that the returned write precedes, and this rule is applied up to a fixed point. The
 * reads of one session are totally ordered, so it is enough to keep a <em>deadline</em> for each write: the earliest
 * access of the session that it must precede.
 */
final class PerSessionWriteOrder {
    private static final Set<SessionGuarantee> ALL = EnumSet.allOf(SessionGuarantee.class);

    /**
     * The number of visited accesses that count as one step of the budget, as a visit is cheaper than a search step.
     */
    private static final int TAKEN_IN_A_STEP = 8;

    private final SessionAccesses accesses;
    private final boolean causal;
    private final long stepsMax;

    /** By access: the visit for which its entries in the other arrays are valid, and its deadline. */
    private final int[] stamp;

    private final int[] deadline;

    /** By write: the session's first read of its register at or after its deadline, or {@link SessionAccesses#NONE}. */
    private final int[] firstRead;

    /** By read: the previous read of the same register in its session. */
    private final int[] sameBefore;

    /** Linked lists of the pairs with the same newer write: the head by write, and the successor by pair. */
    private final int[] lastPair;

    private final IntArrayList pairBefore = new IntArrayList();

    /** By register: the session's next read during the backward pass (finally its first read), and its last read. */
    private final int[] nextRead;

    private final int[] lastRead;

    private final IntArrayList taken = new IntArrayList();
    private final IntArrayList changed = new IntArrayList();
    private final WriteOrderConstraints constraints;
    private int session;
    private int visit;
    private int plain;
    private long steps;

    /**
     * Creates a view that can be reused for each session.
     *
     * @param causal whether a write depends on its session's earlier reads, as well as on its earlier writes
     */
    PerSessionWriteOrder(SessionAccesses accesses, boolean causal, long stepsMax) {
        int size = accesses.size();
        this.accesses = accesses;
        this.causal = causal;
        this.stepsMax = stepsMax;
        this.stamp = new int[size];
        this.deadline = new int[size];
        this.firstRead = new int[size];
        this.sameBefore = new int[size];
        this.lastPair = new int[size];
        this.nextRead = new int[accesses.keys];
        this.lastRead = new int[accesses.keys];
        this.constraints = new WriteOrderConstraints(accesses);
        Arrays.fill(stamp, NONE);
        Arrays.fill(nextRead, NONE);
        Arrays.fill(lastRead, NONE);
        for (int access = 0; access < size; access++) {
            int before = lastRead[accesses.key[access]];
            if (!accesses.isWrite(access)) {
                boolean same = before != NONE && accesses.session[before] == accesses.session[access];
                sameBefore[access] = same ? before : NONE;
                lastRead[accesses.key[access]] = access;
            }
        }
        Arrays.fill(lastRead, NONE);
    }

    boolean isOverBudget() {
        return steps > stepsMax;
    }

    /** Returns the session's constraints on the order of writes. The next call overwrites the result. */
    WriteOrderConstraints of(int newSession) {
        forgetReads();
        session = newSession;
        visit++;
        constraints.clear();
        pairBefore.clear();
        taken.clear();
        takeInOrder();
        steps += 1 + taken.size() / TAKEN_IN_A_STEP;
        findFirstReads();
        for (int read = accesses.first[session]; read < accesses.first[session + 1]; read++) {
            int before =
                    accesses.isWrite(read) || sameBefore[read] == NONE ? BEGINNING : accesses.writer[sameBefore[read]];
            if (before != BEGINNING && before != accesses.writer[read]) {
                add(before, read);
            }
        }
        for (int i = 0; i < taken.size(); i++) {
            compare(taken.getInt(i));
        }
        plain = constraints.size();
        while (!changed.isEmpty() && !isOverBudget()) {
            pullAlong(changed.popInt());
        }
        changed.clear();
        return constraints;
    }

    /** Whether a single order of all accesses satisfies these pairs, which may come from several sessions. */
    boolean inOneOrder(WriteOrderConstraints pairs) {
        steps += accesses.size() / TAKEN_IN_A_STEP;
        return new WriteTopologicalSort(accesses, ALL, pairs).exists();
    }

    private void forgetReads() {
        for (int access = accesses.first[session]; access < accesses.first[session + 1]; access++) {
            nextRead[accesses.key[access]] = NONE;
            lastRead[accesses.key[access]] = NONE;
        }
    }

    /** The number of leading pairs that were found directly rather than derived from other pairs. */
    int plain() {
        return plain;
    }

    private boolean isOwn(int access) {
        return accesses.session[access] == session && !accesses.excluded[access];
    }

    /** Gives each access the latest deadline that session order and its dependents allow. */
    private void takeInOrder() {
        for (int own = accesses.first[session]; own < accesses.first[session + 1]; own++) {
            if (accesses.excluded[own]) {
                continue;
            }
            if (accesses.writer[own] >= 0 && !accesses.isWrite(own)) {
                take(accesses.writer[own], own);
                while (!changed.isEmpty()) {
                    int access = changed.popInt();
                    take(accesses.writeBefore[access], own);
                    if (causal) {
                        take(accesses.readBefore[access], own);
                        take(accesses.writer[access], own);
                    }
                }
            }
            stamp[own] = visit;
            deadline[own] = own + 1;
            lastPair[own] = NONE;
            if (accesses.isWrite(own)) {
                taken.add(own);
            }
        }
    }

    private void take(int access, int before) {
        if (access >= 0 && stamp[access] != visit && !isOwn(access)) {
            stamp[access] = visit;
            deadline[access] = before;
            lastPair[access] = NONE;
            changed.add(access);
            taken.add(access);
        }
    }

    private void findFirstReads() {
        int end = accesses.first[session + 1];
        int next = taken.size() - 1;
        for (int own = end; own >= accesses.first[session]; own--) {
            if (own < end && !accesses.isWrite(own)) {
                nextRead[accesses.key[own]] = own;
                if (lastRead[accesses.key[own]] == NONE) {
                    lastRead[accesses.key[own]] = own;
                }
            }
            while (next >= 0 && deadline[taken.getInt(next)] == own) {
                int access = taken.getInt(next--);
                firstRead[access] = nextRead[accesses.key[access]];
            }
        }
    }

    private void compare(int access) {
        int read = accesses.isWrite(access) ? firstRead[access] : NONE;
        if (read != NONE && accesses.writer[read] != access) {
            add(access, read);
        }
    }

    /** Records that the write is older than the one that the read returned, so its deadline can be no later. */
    private void add(int write, int read) {
        if (constraints.add(write, read)) {
            int newer = accesses.writer[read];
            pairBefore.add(lastPair[newer]);
            lastPair[newer] = constraints.size() - 1;
            tightenDeadline(write, deadline[newer]);
        }
    }

    private void tightenDeadline(int access, int before) {
        if (access >= 0 && !isOwn(access) && deadline[access] > before) {
            deadline[access] = before;
            changed.add(access);
        }
    }

    private void pullAlong(int access) {
        steps++;
        int before = deadline[access];
        tightenDeadline(accesses.writeBefore[access], before);
        if (causal) {
            tightenDeadline(accesses.readBefore[access], before);
            tightenDeadline(accesses.writer[access], before);
        }
        for (int pair = lastPair[access]; pair != NONE; pair = pairBefore.getInt(pair)) {
            tightenDeadline(constraints.write(pair), before);
        }
        if (accesses.isWrite(access)) {
            int read = firstRead[access] == NONE ? lastRead[accesses.key[access]] : firstRead[access];
            if (read != NONE && read >= before) {
                while (sameBefore[read] >= before) {
                    read = sameBefore[read];
                }
                firstRead[access] = read;
                compare(access);
            }
        }
    }
}
