package dev.faultline.harness.run;

import dev.faultline.checkers.history.History;
import dev.faultline.harness.run.internal.verdict.Successes;
import dev.faultline.harness.store.FaultsRecord.Window;
import java.util.Set;

/** Counts the operations that show that a cluster kept serving during a fault. */
public final class Vacuity {
    private Vacuity() {}

    /** The history without the operations of these functions. */
    public static History without(Set<String> functions, History history) {
        return Successes.without(functions, history);
    }

    /**
     * Operations of clients that began and succeeded while the fault is proved to have been active, or, where nothing
     * is proved, within its window, on a node of the majority that was left. In the margins the cluster may yet be, or
     * be again, whole: some operation always succeeds there.
     */
    public static long okDuring(History history, Window window) {
        return Successes.during(history, window);
    }
}
