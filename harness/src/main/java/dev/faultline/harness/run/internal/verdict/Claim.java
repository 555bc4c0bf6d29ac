package dev.faultline.harness.run.internal.verdict;

import java.util.List;
import java.util.Locale;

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
            case DATA ->
                List.of(
                        Rule.required(DataRules::workloadIsValid),
                        DataRules::everyKindSucceeded,
                        DataRules::trialsReadBack,
                        CrashImageRule::check,
                        DataRules::repliesWereUnderstood,
                        DataRules::noValueIsCorrupt,
                        DataRules::replicasAgree,
                        DataRules::replicasAnswered,
                        DataRules::liveViolationIsConfirmed,
                        CoverageGaps::skippedChecks,
                        CoverageGaps::durability);
            case HEALTHY_START -> List.of(Rule.required(HealthyStartRule::check));
            case FAULTS ->
                List.of(
                        MissingFaults::check,
                        MissingFaults::diskWasUsed,
                        Rule.required(FaultRules::tookEffect),
                        ToleranceRules::refusedFaults,
                        FaultRules::metLoad,
                        OwnLoadRules::check,
                        ApplicationRules::didWork,
                        ApplicationRules::usedTheContainers,
                        FaultRules::nothingElseHappened,
                        CoverageGaps::groupsNeverHit,
                        CoverageGaps::podsNeverReplaced);
            case SERVICE ->
                List.of(
                        Rule.required(ServiceRules::keptServing),
                        ToleranceRules::outagesWithoutQuorum,
                        ToleranceRules::earlierLossesOfQuorum,
                        FailoverRules::longestWaits,
                        FailoverRules::untested,
                        UnreachedGroups::check);
            case NO_CRASH ->
                List.of(
                        Rule.required(CrashRules::noProcessCrashed),
                        ToleranceRules::restartsByPolicy,
                        FailedStartRule::check,
                        Rule.required(CrashRules::noLogIsFatal));
            case RECOVERY ->
                List.of(
                        Rule.required(ServiceRules::recovered),
                        Rule.required(ServiceRules::servedAfterFaults),
                        ServiceAfterFaults::check,
                        OwnLoadRules::servedAgain,
                        ApplicationRules::usedTheContainersAgain,
                        TierRules::membersAnswerAgain,
                        FailoverRules::servedBetweenFaults,
                        MissingFaults::finalRestart);
            case CHECKS -> List.of(Rule.required(CheckRules::held), CheckRules::failedUnderControl);
            case OBJECTIVES ->
                List.of(
                        DrillRules::overloadEnded,
                        DrillRules::backupRestores,
                        DrillRules::backupIsRecent,
                        Rule.required(DrillRules::objectivesWereMet),
                        CoverageGaps::silentAlertRules,
                        CoverageGaps::availability);
        };
    }

    /** Such as {@code healthy-start}. */
    String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String statement() {
        return statement;
    }
}
