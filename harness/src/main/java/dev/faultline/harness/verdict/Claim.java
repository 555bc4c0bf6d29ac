package dev.faultline.harness.verdict;

import dev.faultline.harness.service.record.EvidenceTableRecord.Phase;
import dev.faultline.harness.store.upgrade.StoredEvidence;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * What a VALID verdict claims, with the rules of each claim, in the order of the manual. A claim is shown if a rule gives
 * evidence for it and none objects. Evidence from one rule does not make up for the silence of a {@link Rule#required} one.
 *
 * <p>The {@linkplain #code codes} are stored in {@code verdict.json}, so a constant must never be renamed.
 */
enum Claim {
    DATA("the data kept its guarantee"),
    HEALTHY_START("the system was healthy before the first fault"),
    FAULTS("each fault took effect under load"),
    SERVICE("the system served during faults"),
    NO_CRASH("nothing crashed"),
    RECOVERY("the system returned to normal"),
    CHECKS("your own checks held"),
    OBJECTIVES("objectives and drills were met");

    private final String statement;

    Claim(String statement) {
        this.statement = statement;
    }

    List<Rule> rules() {
        return switch (this) {
            case DATA -> dataRules();
            case HEALTHY_START -> healthyStartRules();
            case FAULTS -> faultsRules();
            case SERVICE -> serviceRules();
            case NO_CRASH -> noCrashRules();
            case RECOVERY -> recoveryRules();
            case CHECKS -> checksRules();
            case OBJECTIVES -> objectivesRules();
        };
    }

    /** The evidence that its rules need beyond the history, the faults and the logs. */
    Set<StoredEvidence> needs() {
        return switch (this) {
            case HEALTHY_START, SERVICE -> Set.of(StoredEvidence.WAITS, StoredEvidence.PERIODS);
            case RECOVERY ->
                Set.of(StoredEvidence.PERIODS, StoredEvidence.RECOVERY_SAMPLES, StoredEvidence.OWN_LOAD_SAMPLES);
            case DATA, FAULTS, NO_CRASH, CHECKS, OBJECTIVES -> Set.of();
        };
    }

    private static List<Rule> dataRules() {
        return List.of(
                Rule.required(CallPointRules::workloadIsValid),
                CallPointRules.unlessOnlyLate(DeclaredSetRules::effectsMatch),
                Rule.ofWholeSearch(JourneyRules::check),
                Rule.ofWholeSearch(CallPointRules::check),
                Rule.ofWholeSearch(SearchRules::check),
                UpgradeRules::claimsHeld,
                RelayCoverageRule::check,
                DeclaredSetRules::duplicates,
                DataRules::everyKindSucceeded,
                InventoryRules::noFileIsLost,
                CrossedStateRule::check,
                DataRules::trialsReadBack,
                CrashImageRule::check,
                DataRules::repliesWereUnderstood,
                DataRules::noValueIsCorrupt,
                DataRules::replicasAgree,
                DataRules::replicasAnswered,
                DataRules::liveViolationIsConfirmed,
                CoverageGapRules::skippedChecks,
                CoverageGapRules::durability);
    }

    private static List<Rule> healthyStartRules() {
        return List.of(
                EvidenceTableRules.of(
                        Phase.START,
                        Cause.UNHEALTHY_START,
                        Rule.required(HealthyStartRule::check),
                        NeverServedRule::check),
                DeclaredRoleRules::everyNodeServed);
    }

    private static List<Rule> faultsRules() {
        return List.of(
                MissingFaultRules::check,
                MissingFaultRules::diskWasUsed,
                Rule.required(FaultRules::tookEffect),
                ToleratedEventRemarks::refusedFaults,
                FaultRules::metLoad,
                InventoryRules::everyLoadRan,
                OwnLoadRules::check,
                ApplicationActivityRules::didWork,
                ApplicationActivityRules::usedTheContainers,
                FaultRules::nothingElseHappened,
                CoverageGapRules::groupsNeverHit,
                CoverageGapRules::podsNeverReplaced);
    }

    private static List<Rule> serviceRules() {
        return List.of(
                EvidenceTableRules.of(Phase.FAULT, Cause.NO_PROGRESS, Rule.required(AvailabilityRules::keptServing)),
                ToleratedEventRemarks::outagesWithoutQuorum,
                ToleratedEventRemarks::earlierLossesOfQuorum,
                FailoverRules::longestWaits,
                FailoverRules::untested,
                UnusedDependencyFinder::check);
    }

    private static List<Rule> noCrashRules() {
        return List.of(
                Rule.required(CrashRules::noProcessCrashed),
                Rule.ofWholeSearch(StackFailureRules::noTrapCrashedANode),
                ToleratedEventRemarks::restartsByPolicy,
                FailedStartRule::check,
                Rule.required(CrashRules::noLogIsFatal));
    }

    private static List<Rule> recoveryRules() {
        return List.of(
                LastingChanges.explaining(EvidenceTableRules.of(
                        Phase.HEALED,
                        Cause.OUTAGE_AFTER_FAULTS,
                        Rule.required(AvailabilityRules::recovered),
                        Rule.required(RecoveryRule::check))),
                Rule.ofWholeSearch(StackFailureRules::noTrapLeftTheStackUnusable),
                EvidenceTableRules::refusalsHadReasons,
                OwnLoadRules::servedAgain,
                ApplicationActivityRules::usedTheContainersAgain,
                BrokenTierMemberRule::membersAnswerAgain,
                MissingFaultRules::finalRestart,
                RedundancyRules::check,
                RebuildRules::clusterReliesOnThem);
    }

    private static List<Rule> checksRules() {
        return List.of(
                Rule.required(CallPointRules.unlessOnlyLate(NamedCheckRules::held)),
                InventoryRules::everyCheckRan,
                NamedCheckRules::failedUnderControl);
    }

    private static List<Rule> objectivesRules() {
        return List.of(
                DrillRules::overloadEnded,
                InventoryRules::backupRan,
                DrillRules::backupRestores,
                DrillRules::backupIsRecent,
                Rule.required(DrillRules::objectivesWereMet),
                DrillRules::errorReplies,
                CoverageGapRules::silentAlertRules,
                CoverageGapRules::availability);
    }

    /** Such as {@code healthy-start}. */
    String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String statement() {
        return statement;
    }
}
