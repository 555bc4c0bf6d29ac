package dev.faultline.checkers.session;

import static dev.faultline.checkers.session.SessionAccesses.BEGINNING;
import static dev.faultline.checkers.session.SessionAccesses.NONE;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/**
 * Derives the constraints on write order for read-your-writes, monotonic reads and monotonic writes. Under these
 * guarantees a write makes at most its session's earlier writes visible, so each session can be processed separately.
 * The time is linear in the history or, with monotonic writes, in the sum over all sessions of the writes visible to
 * them.
 */
final class SessionConstraints {
    private final SessionAccesses accesses;
    private final WriteOrderConstraints constraints;

    /** By register: the session's last write, the write that it read last, and its next read; valid where {@link #stamp} is the session. */
    private final int[] lastWrite;

    private final int[] lastRead;
    private final int[] nextRead;
    private final int[] stamp;

    private SessionConstraints(SessionAccesses accesses) {
        this.accesses = accesses;
        this.constraints = new WriteOrderConstraints(accesses);
        this.lastWrite = new int[accesses.keys];
        this.lastRead = new int[accesses.keys];
        this.nextRead = new int[accesses.keys];
        this.stamp = new int[accesses.keys];
    }

    /**
     * Returns the constraints that follow from guarantees other than writes-follow-reads.
     *
     * @param ordered whether a register is known to apply each session's writes in session order
     */
    static WriteOrderConstraints of(SessionAccesses accesses, Set<SessionGuarantee> guarantees, boolean ordered) {
        SessionConstraints constraints = new SessionConstraints(accesses);
        constraints.compareWithOwn(guarantees, ordered);
        if (guarantees.contains(SessionGuarantee.MONOTONIC_WRITES)) {
            constraints.compareWithOthers();
        }
        return constraints.constraints;
    }

    /** Adds the constraints that each session's writes to a register are in session order. */
    static void addOwnOrder(SessionAccesses accesses, WriteOrderConstraints constraints) {
        constraints.addAll(of(accesses, EnumSet.noneOf(SessionGuarantee.class), true));
    }

    private void compareWithOwn(Set<SessionGuarantee> guarantees, boolean ordered) {
        boolean ofWrites = guarantees.contains(SessionGuarantee.READ_YOUR_WRITES);
        boolean ofReads = guarantees.contains(SessionGuarantee.MONOTONIC_READS);
        Arrays.fill(stamp, NONE);
        for (int access = 0; access < accesses.size(); access++) {
            int key = accesses.key[access];
            enter(key, accesses.session[access]);
            int found = accesses.writer[access];
            boolean write = found == access;
            if ((write ? ordered : ofWrites) && lastWrite[key] != NONE && lastWrite[key] != found) {
                constraints.add(lastWrite[key], access);
            }
            if (!write && ofReads && lastRead[key] != NONE && lastRead[key] != found) {
                constraints.add(lastRead[key], access);
            }
            if (write && !accesses.excluded[access]) {
                lastWrite[key] = access;
            } else if (!write && found != BEGINNING) {
                lastRead[key] = found;
            }
        }
    }

    private void enter(int key, int session) {
        if (stamp[key] != session) {
            stamp[key] = session;
            lastWrite[key] = NONE;
            lastRead[key] = NONE;
        }
    }

    /**
     * Applies monotonic writes: a read makes the earlier writes of the writer's session visible. None of them may be
     * newer than what the next read of its register returns. Monotonic reads extend that to later reads.
     */
    private void compareWithOthers() {
        int[] seen = new int[accesses.sessions()];
        int[] seenBy = new int[accesses.sessions()];
        int[] from = new int[accesses.size()];
        int[] taken = new int[accesses.keys];
        Arrays.fill(stamp, NONE);
        Arrays.fill(seenBy, NONE);
        Arrays.fill(taken, NONE);
        for (int session = 0; session < accesses.sessions(); session++) {
            for (int read = accesses.first[session]; read < accesses.first[session + 1]; read++) {
                int found = accesses.writer[read];
                if (found == BEGINNING || found == read) {
                    continue;
                }
                int other = accesses.session[found];
                from[read] = seenBy[other] == session ? seen[other] : accesses.first[other];
                seen[other] = Math.max(from[read], found + 1);
                seenBy[other] = session;
            }
            for (int read = accesses.first[session + 1] - 1; read >= accesses.first[session]; read--) {
                int found = accesses.writer[read];
                if (found == read) {
                    continue;
                }
                stamp[accesses.key[read]] = session;
                nextRead[accesses.key[read]] = read;
                for (int write = found; found != BEGINNING && write >= from[read]; write--) {
                    compare(write, read, session, taken);
                }
            }
        }
    }

    private void compare(int write, int read, int session, int[] taken) {
        int key = accesses.key[write];
        boolean brought = accesses.isWrite(write) && !accesses.excluded[write];
        if (!brought || taken[key] == read || stamp[key] != session) {
            return;
        }
        taken[key] = read;
        if (accesses.writer[nextRead[key]] != write) {
            constraints.add(write, nextRead[key]);
        }
    }
}
