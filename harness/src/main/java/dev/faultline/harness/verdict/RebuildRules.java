package dev.faultline.harness.verdict;

import dev.faultline.checkers.verdict.Valid;
import dev.faultline.harness.drill.record.RedundancyRecord.Turn;
import dev.faultline.harness.drill.record.RelianceRecord;
import dev.faultline.harness.fault.kind.membership.RebuildOutcome;
import dev.faultline.harness.store.FaultsRecord.Window;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The rules on members that were rebuilt without their data. */
final class RebuildRules {
    private RebuildRules() {}

    /**
     * Why a wiped member has not come back; empty if it has, or if this is another fault. That is never a violation: a server is right
     * to refuse a member that has forgotten what it promised, and the declared steps may be the wrong ones.
     */
    static Optional<RuleResult> notJoined(Window fault) {
        return RebuildOutcome.of(fault)
                .filter(RebuildOutcome::isFailure)
                .map(outcome -> switch (outcome) {
                    case UNDECLARED -> Cause.REBUILD_UNDECLARED;
                    case COMMAND_FAILED -> Cause.REBUILD_COMMAND_FAILED;
                    default -> Cause.NOT_REJOINED;
                })
                .map(cause -> new RuleResult.Doubt(
                                cause,
                                "in " + fault.name() + ", "
                                        + Objects.requireNonNull(fault.proof()).summary())
                        .about(fault.name()));
    }

    static List<RuleResult> clusterReliesOnThem(StoredRun run) {
        List<RebuildOutcome> outcomes = run.faults().faults().stream()
                .flatMap(fault -> RebuildOutcome.of(fault).stream())
                .toList();
        if (outcomes.isEmpty() || outcomes.stream().anyMatch(RebuildOutcome::isFailure)) {
            return List.of();
        }
        boolean dataWasRight = run.ofWorkload().verdict() instanceof Valid;
        return RelianceRecord.read(run.folder())
                .map(record -> record.members().stream()
                        .map(member -> check(member, dataWasRight))
                        .toList())
                .orElseGet(() -> List.of(new RuleResult.Doubt(
                        Cause.REDUNDANCY_UNDECIDED, "the run ended before it depended on its rebuilt members")));
    }

    /** @param dataWasRight whether the workload's checker has passed the final reads. If not, it has reported the missing data */
    static RuleResult check(RelianceRecord.Member member, boolean dataWasRight) {
        String rebuilt = "the rebuilt member " + member.node();
        Turn failed = member.failed();
        if (failed != null) {
            String sentence = "when the cluster depended on " + rebuilt + ", with "
                    + (failed.away().isEmpty() ? "all members up" : String.join(" ", failed.away()) + " down") + ", "
                    + RedundancyRules.outcomeOf(failed);
            return failed.showsLoss() && dataWasRight
                    ? RedundancyRules.loss(sentence)
                    : new RuleResult.Doubt(Cause.LOST_REDUNDANCY, sentence);
        }
        if (member.unfinished() != null) {
            return new RuleResult.Doubt(
                    Cause.REDUNDANCY_UNDECIDED, "while the run depended on " + rebuilt + ", " + member.unfinished());
        }
        return member.wasSource()
                ? new RuleResult.Evidence(
                        "the cluster served when only " + rebuilt + " had the latest writes, and after its restart")
                : new RuleResult.NotChecked("rebuilt source", rebuilt + " as the only one with the latest writes");
    }
}
