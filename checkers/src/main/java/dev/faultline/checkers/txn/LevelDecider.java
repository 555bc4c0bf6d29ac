package dev.faultline.checkers.txn;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decides which isolation levels a history satisfies, apart from the anomalies of single reads. */
interface LevelDecider {
    /** The common levels, each of which implies all later ones. */
    List<Isolation> BELOW = List.of(
            Isolation.SERIALIZABLE,
            Isolation.SNAPSHOT_ISOLATION,
            Isolation.PARALLEL_SNAPSHOT_ISOLATION,
            Isolation.CAUSAL_CERONE,
            Isolation.READ_ATOMIC,
            Isolation.MONOTONIC_ATOMIC_VIEW,
            Isolation.READ_COMMITTED,
            Isolation.READ_UNCOMMITTED);

    /**
     * Returns the anomalies that the level forbids, or an empty list if the history satisfies it.
     *
     * @param remark whether the level is already known to be violated, which justifies a smaller budget
     * @throws Undecided if the budget runs out before any anomaly is found
     */
    List<Anomaly> broken(Isolation level, boolean remark);

    /**
     * Whether the history satisfies the level. The result is used only in explanations.
     *
     * @throws Undecided if the budget runs out
     */
    boolean holds(Isolation level);

    /** Whether {@link #broken} found a cycle with an rw or showed that there is none, if the level rules any out. */
    boolean isComplete();

    /** Reports whether the history has each kind of cycle that the level forbids; empty if that is not computed. */
    default Map<String, Object> cycles(Isolation broken) {
        return Map.of();
    }

    /**
     * Returns the strongest common level below the violated one that the history is known to satisfy, if any.
     *
     * @param seen the names of all anomalies of single reads, whether or not the violated level forbids them
     */
    default Optional<Isolation> kept(Isolation broken, Set<String> seen) {
        return BELOW.stream()
                .filter(level -> broken.implies(level) && !level.implies(broken))
                .filter(level -> seen.stream().noneMatch(level::forbids))
                .filter(this::keeps)
                .findFirst();
    }

    /** Returns the weakest common level below {@code broken} that is known to be violated, or else {@code broken}. */
    default Isolation weakest(Isolation broken, Set<String> seen) {
        Isolation weakest = broken;
        for (Isolation level : BELOW) {
            if (level == broken || !broken.implies(level)) {
                continue;
            }
            if (seen.stream().noneMatch(level::forbids) && !isBroken(level)) {
                break;
            }
            weakest = level;
        }
        return weakest == Isolation.SNAPSHOT_ISOLATION && isBroken(Isolation.PREFIX) ? Isolation.PREFIX : weakest;
    }

    private boolean keeps(Isolation level) {
        try {
            return holds(level);
        } catch (Undecided e) {
            return false;
        }
    }

    private boolean isBroken(Isolation level) {
        try {
            return !holds(level);
        } catch (Undecided e) {
            return false;
        }
    }
}
