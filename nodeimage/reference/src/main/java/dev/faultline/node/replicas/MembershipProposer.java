package dev.faultline.node.replicas;

import dev.faultline.node.Env;
import dev.faultline.node.gossip.Roster;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Derives the next epoch's members from gossip, and decides when to propose them. */
final class MembershipProposer {
    private static final long MILLI = 1_000_000;
    /** How long to wait after an epoch begins, because the gossip that caused it may not have arrived yet. */
    private static final long STALE_NANOS = 2_000 * MILLI;

    private final Env env;
    private final Roster roster;
    private SortedSet<Integer> last = Collections.emptySortedSet();
    private long quietUntil;

    MembershipProposer(Env env, Roster roster) {
        this.env = env;
        this.roster = roster;
    }

    /** An epoch begins. */
    void begin() {
        last = roster.members();
        quietUntil = env.monotonicNanos() + STALE_NANOS;
    }

    /** Whether the gossiped membership has changed since the last check. A change ends any wait. */
    boolean changed() {
        if (last.equals(roster.members())) {
            return false;
        }
        last = roster.members();
        quietUntil = 0;
        return true;
    }

    /** Backs off for a random time, so that dueling proposers do not livelock. */
    void proposed() {
        quietUntil = env.monotonicNanos() + (100 + env.random().nextInt(400)) * MILLI;
    }

    /**
     * Returns the members with one node added or else one removed, or null if no change is due. It never removes the
     * last member.
     */
    @Nullable
    SortedSet<Integer> next(SortedSet<Integer> now) {
        SortedSet<Integer> wanted = roster.members();
        if (wanted.equals(now) || env.monotonicNanos() < quietUntil) {
            return null;
        }
        SortedSet<Integer> next = new TreeSet<>(now);
        for (int node : wanted) {
            if (next.add(node)) {
                return next;
            }
        }
        SortedSet<Integer> gone = new TreeSet<>(now);
        gone.removeAll(wanted);
        next.remove(gone.first());
        return next.isEmpty() ? null : next;
    }
}
