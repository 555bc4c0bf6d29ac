package dev.faultline.harness.verdict;

import dev.faultline.checkers.finding.AnomalyKinds;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.checkers.verdict.Witness;
import dev.faultline.harness.client.capability.ChecksNoData;
import dev.faultline.harness.fault.record.UpgradeCourse;
import dev.faultline.harness.search.record.DeploymentClaims;
import dev.faultline.harness.search.record.DeploymentSeen.Claim;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import dev.faultline.harness.search.record.DeploymentWording;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.verdict.UpgradeClaims.Outcome;
import dev.faultline.harness.verdict.explain.TerminalSanitizer;
import dev.faultline.harness.verdict.record.VerdictDetailLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rule that the upgrades of a stack with two versions keep the claims of a deployment. */
final class UpgradeRules {
    private UpgradeRules() {}

    static List<RuleResult> claimsHeld(StoredRun run) {
        List<Window> upgrades = run.faults().faults().stream()
                .filter(fault -> UpgradeCourse.of(fault).isPresent())
                .toList();
        if (upgrades.isEmpty()) {
            return List.of();
        }
        List<Outcome> all = upgrades.stream()
                .flatMap(upgrade -> decide(run, upgrade).stream())
                .toList();
        Verdict ofData = run.ofWorkload().verdict();
        boolean rollbackFailed = all.stream()
                .anyMatch(outcome -> outcome.result().claim() == Claim.ROLLBACK && outcome.symptom() != null);
        List<Outcome> outcomes = Stream.of(Claim.values())
                .map(claim -> UpgradeClaims.worst(all.stream()
                                .filter(outcome -> outcome.result().claim() == claim)
                                .toList())
                        .orElseThrow())
                .map(outcome -> withData(outcome, run, rollbackFailed))
                .toList();
        List<RuleResult> results = new ArrayList<>(violations(all, outcomes));
        outcomes.forEach(outcome -> results.addAll(describe(outcome)));
        if (ofData instanceof Invalid) {
            results.add(new RuleResult.Remark("upgrade", timesOf(upgrades.get(0))));
        }
        return results;
    }

    private static List<Outcome> decide(StoredRun run, Window upgrade) {
        List<Outcome> outcomes = new UpgradeClaims(
                        upgrade,
                        UpgradeCourse.of(upgrade).orElseThrow(),
                        run.faults(),
                        SuccessIndex.without(run.workload().servedLocally(), run.history())
                                .operations(),
                        run.test().topology(),
                        run.workload().reads())
                .decide();
        // An upgrade that has changed nothing has its own doubt, and shows no claim.
        return outcomes.stream()
                .map(outcome -> FaultRules.isProved(upgrade) || !isTried(outcome) || outcome.symptom() != null
                        ? outcome
                        : UpgradeClaims.gap(outcome.result().claim(), "the upgrade has no proof"))
                .toList();
    }

    private static boolean isTried(Outcome outcome) {
        return !List.of(State.NOT_CLAIMED, State.NOT_APPLICABLE)
                .contains(outcome.result().state());
    }

    /**
     * Served requests show a claim only if their results were right. Wrong data can come from any stage.
     *
     * @param rollbackFailed that may have left the checker without final reads, but the new version was read before it
     */
    private static Outcome withData(Outcome outcome, StoredRun run, boolean rollbackFailed) {
        Claim claim = outcome.result().claim();
        Verdict ofData = run.ofWorkload().verdict();
        if (claim == Claim.KEEPS_DATA && outcome.symptom() == null && ofData instanceof Invalid invalid) {
            return new Outcome(
                    new ClaimResult(claim, State.FAILED, invalid.witness().summary()), null, false);
        }
        if (outcome.result().state() != State.HELD) {
            return outcome;
        }
        boolean unread = claim == Claim.KEEPS_DATA && ofData instanceof Unknown && !rollbackFailed;
        if (ofData instanceof Invalid || unread) {
            return UpgradeClaims.gap(claim, "the workload's check of the data did not pass");
        }
        if (run.ownLoad().withoutClient()) {
            return UpgradeClaims.gap(claim, "only the port was probed");
        }
        return claim == Claim.KEEPS_DATA && run.workload() instanceof ChecksNoData
                ? UpgradeClaims.gap(claim, "the workload reads no data back")
                : outcome;
    }

    /** The first failure heads the verdict, so only the others need a line of their own. */
    private static List<RuleResult> violations(List<Outcome> all, List<Outcome> outcomes) {
        List<Outcome> failed =
                outcomes.stream().filter(outcome -> outcome.symptom() != null).toList();
        Verdict verdict = failed.isEmpty() ? Verdict.valid() : Verdict.invalid(Witness.of(detail(failed.get(0))));
        Finding finding = new AnomalyKinds()
                .addAll(all.stream().map(Outcome::symptom).filter(Objects::nonNull))
                .finding(
                        DeploymentWording.DEPLOY,
                        verdict,
                        DeploymentClaims.asDetails(
                                outcomes.stream().map(Outcome::result).toList()));
        return Stream.<RuleResult>concat(
                        Stream.of(new RuleResult.Check(finding, Cause.UPGRADE_FAILED)),
                        failed.stream()
                                .skip(1)
                                .map(outcome -> new RuleResult.Remark(
                                        VerdictDetailLines.FINDING + " " + outcome.symptom(), detail(outcome))))
                .toList();
    }

    private static List<RuleResult> describe(Outcome outcome) {
        ClaimResult result = outcome.result();
        String statement = DeploymentWording.statement(result.claim());
        if (outcome.isDoubt()) {
            return List.of(new RuleResult.Doubt(
                    Cause.UPGRADE_UNDECIDED,
                    TerminalSanitizer.line("it stayed open " + DeployClaimCoverage.question(result))));
        }
        return switch (result.state()) {
            case HELD ->
                List.of(
                        new RuleResult.Evidence(statement + ": " + result.detail()),
                        new RuleResult.Excuse(statement, statement));
            case FAILED -> List.of();
            case UNDECIDED, NOT_CLAIMED, NOT_APPLICABLE ->
                List.of(new RuleResult.NotChecked(statement, DeployClaimCoverage.question(result)));
        };
    }

    private static String detail(Outcome outcome) {
        return TerminalSanitizer.line(outcome.result().detail());
    }

    /** Lets the reader of a counterexample tell which version had answered. */
    private static String timesOf(Window upgrade) {
        UpgradeCourse course = UpgradeCourse.of(upgrade).orElseThrow();
        long start = ProgressInFaultsRule.start(upgrade);
        String stages = Stream.of(UpgradeCourse.Stage.values())
                .flatMap(stage -> course.periodsOf(stage).stream().limit(1))
                .map(period -> String.format(
                        Locale.ROOT, ", %s from %.1f s", versionsIn(period), (start + period.fromNanos()) / 1e9))
                .collect(Collectors.joining());
        return TerminalSanitizer.line(String.format(
                Locale.ROOT,
                "%s began the upgrade from %s to %s at %.1f s%s",
                upgrade.name(),
                course.oldVersion(),
                course.newVersion(),
                start / 1e9,
                stages));
    }

    private static String versionsIn(UpgradeCourse.Period period) {
        return switch (period.stage()) {
            case JOB, START, SIDE_BY_SIDE -> "both versions ran";
            case NEW_VERSION -> "only the new one ran";
            case ROLLBACK -> "the old one ran again";
        };
    }
}
