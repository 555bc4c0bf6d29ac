package dev.faultline.checkers.session;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.session.ReadWriteColumns.Kind;
import java.util.Arrays;

/**
 * The reads and writes that certainly happened, grouped by session, with the reads-from relation. Each value is written
 * once per key, so a read identifies its write. A write of unknown outcome is included only if some read returned it.
 * The accesses of a session have consecutive numbers, in session order.
 */
final class SessionAccesses {
    /** The marker for no access. */
    static final int NONE = -1;

    /** The pseudo-write of a register's initial value. */
    static final int BEGINNING = -2;

    /** By session (process): its first access. The final entry is the number of accesses. */
    final int[] first;

    final int[] session;
    final int[] key;

    /** By access: the write that a read returned. A write maps to itself. */
    final int[] writer;

    /**
     * By access: whether it is a write of unknown outcome after which its process continued. Such a write follows the
     * process's earlier accesses but does not precede its later ones, because it may take effect at any time.
     */
    final boolean[] excluded;

    /** By access: the last write before it in its session that is not aside, and the last read. */
    final int[] writeBefore;

    final int[] readBefore;
    final int keys;

    /** The first step that read a value which no possible write produced, or {@link #NONE}. */
    final int impossible;

    /** The failed write of the value that the impossible read returned, or {@link #NONE}. */
    final int failed;

    /**
     * The first step that read a value which was written twice, or {@link #NONE}. Such reads are left out, because they
     * do not identify their write.
     */
    final int ambiguous;

    final ReadWriteColumns steps;
    private final int[] stepOf;

    private SessionAccesses(ReadWriteColumns steps, Writers writers) {
        this.steps = steps;
        this.impossible = writers.impossible;
        this.failed = impossible == NONE ? NONE : writers.failed[steps.values[impossible]];
        this.ambiguous = writers.ambiguous;
        int sessions = 0;
        int keyCount = 0;
        for (int step = 0; step < steps.size(); step++) {
            sessions = Math.max(sessions, steps.processes[step] + 1);
            keyCount = Math.max(keyCount, steps.keys[step] + 1);
        }
        this.keys = keyCount;
        this.first = new int[sessions + 1];
        for (int step = 0; step < steps.size(); step++) {
            first[steps.processes[step] + 1] += writers.kept[step] ? 1 : 0;
        }
        for (int process = 0; process < sessions; process++) {
            first[process + 1] += first[process];
        }
        int size = first[sessions];
        this.stepOf = new int[size];
        this.session = new int[size];
        this.key = new int[size];
        this.writer = new int[size];
        this.excluded = new boolean[size];
        this.writeBefore = new int[size];
        this.readBefore = new int[size];
        number(writers);
        order();
    }

    private void number(Writers writers) {
        int[] next = first.clone();
        int[] accessOf = new int[steps.size()];
        for (int step = 0; step < accessOf.length; step++) {
            if (writers.kept[step]) {
                int access = next[steps.processes[step]]++;
                accessOf[step] = access;
                stepOf[access] = step;
                session[access] = steps.processes[step];
                key[access] = steps.keys[step];
            }
        }
        for (int access = 0; access < stepOf.length; access++) {
            int step = stepOf[access];
            if (steps.kinds[step] == Kind.READ) {
                int found = writers.of[steps.values[step]];
                writer[access] = found == NONE ? BEGINNING : accessOf[found];
            } else {
                writer[access] = access;
                excluded[access] = steps.kinds[step] == Kind.CRASHED_WRITE && access + 1 < first[session[access] + 1];
            }
        }
    }

    private void order() {
        for (int access = 0; access < writer.length; access++) {
            int before = access == first[session[access]] ? NONE : access - 1;
            boolean write = before != NONE && isWrite(before);
            writeBefore[access] = before == NONE || (write && !excluded[before]) ? before : writeBefore[before];
            readBefore[access] = before == NONE || !write ? before : readBefore[before];
        }
    }

    static SessionAccesses of(ReadWriteColumns steps) {
        return new SessionAccesses(steps, new Writers(steps));
    }

    int size() {
        return session.length;
    }

    int sessions() {
        return first.length - 1;
    }

    boolean isWrite(int access) {
        return writer[access] == access;
    }

    /** Whether one access came before another in the same session. */
    boolean isBefore(int access, int later) {
        return access < later && session[access] == session[later] && !excluded[access];
    }

    /** The position of the access in invocation order. */
    int moment(int access) {
        return stepOf[access];
    }

    Operation operation(int access) {
        return steps.operation(stepOf[access]);
    }

    /** Formats the access, such as {@code x = 5}. */
    String shown(int access) {
        return steps.shown(stepOf[access]);
    }

    /** Which step wrote each value. */
    private static final class Writers {
        final int[] of;
        final int[] failed;
        final boolean[] kept;
        int impossible = NONE;
        int ambiguous = NONE;

        Writers(ReadWriteColumns steps) {
            int values = steps.initial.length;
            this.of = new int[values];
            this.failed = new int[values];
            this.kept = new boolean[steps.size()];
            boolean[] repeated = new boolean[values];
            Arrays.fill(of, NONE);
            Arrays.fill(failed, NONE);
            for (int step = 0; step < steps.size(); step++) {
                Kind kind = steps.kinds[step];
                int value = steps.values[step];
                if (kind == Kind.WRITE || kind == Kind.CRASHED_WRITE) {
                    repeated[value] |= of[value] != NONE || steps.initial[value];
                    of[value] = step;
                    kept[step] = kind == Kind.WRITE;
                } else if (kind == Kind.FAILED_WRITE) {
                    failed[value] = step;
                }
            }
            for (int step = 0; step < steps.size(); step++) {
                int value = steps.values[step];
                if (steps.kinds[step] != Kind.READ) {
                    continue;
                }
                if (repeated[value]) {
                    ambiguous = ambiguous == NONE ? step : ambiguous;
                } else if (of[value] != NONE) {
                    kept[step] = true;
                    kept[of[value]] = true;
                } else if (steps.initial[value]) {
                    kept[step] = true;
                } else {
                    impossible = impossible == NONE ? step : impossible;
                }
            }
        }
    }
}
