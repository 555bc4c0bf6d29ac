package dev.faultline.harness.run;

import dev.faultline.checkers.history.History;
import dev.faultline.harness.run.internal.verdict.SuccessIndex;
import dev.faultline.harness.store.FaultsRecord.Window;
import java.util.Set;

/** Counts the operations that show that a cluster kept serving during a fault. */
public final class Vacuity {
    private Vacuity() {}

    /** The history without the operations of these functions. */
    public static History without(Set<String> functions, History history) {
        return SuccessIndex.without(functions, history);
    }

    /**
     * Counts the client operations that began and succeeded on a node of the remaining majority while the fault was
     * proved to be active. Without a proof it counts over the fault's whole window. The edges of the window are otherwise
     * left out, because the cluster may be healthy there.
     */
    public static long okDuring(History history, Window window) {
        return SuccessIndex.during(history, window);
    }
}
