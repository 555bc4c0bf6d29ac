package dev.faultline.harness.fault.kind.membership;

import dev.faultline.harness.store.FaultsRecord;
import java.util.Optional;

/** How a wiped member has come back. The proof of a rebuild stores the name, so a constant must never be renamed. */
public enum RebuildOutcome {
    /** It has shown that it has its data. */
    CAUGHT_UP,
    /** It is ready, and nothing could tell whether it has its data. */
    READY,
    /** A command that changes the membership has failed. */
    COMMAND_FAILED,
    /** It has exited, or has not caught up, and the system does not declare how an empty member joins. */
    UNDECLARED,
    /** It has exited, or has not caught up, in spite of that declaration. */
    NOT_JOINED;

    /** The key among the measurements of a proof. */
    static final String KEY = "outcome";

    public boolean isFailure() {
        return this != CAUGHT_UP && this != READY;
    }

    /** Empty for another fault, and for a rebuild that has not come that far. */
    public static Optional<RebuildOutcome> of(FaultsRecord.Window fault) {
        return Optional.ofNullable(fault.proof())
                .filter(proof -> MemberRebuild.is(fault.kind(), fault.shape()))
                .map(proof -> proof.measurements().get(KEY))
                .map(name -> valueOf(name.toString()));
    }

    /** Whether a rebuild of this node has failed. */
    public static boolean hasFailed(FaultsRecord faults, String node) {
        return faults.faults().stream()
                .filter(fault -> fault.targets().contains(node))
                .flatMap(fault -> of(fault).stream())
                .anyMatch(RebuildOutcome::isFailure);
    }
}
