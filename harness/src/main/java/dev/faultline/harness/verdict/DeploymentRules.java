package dev.faultline.harness.verdict;

import dev.faultline.checkers.finding.AnomalyKinds;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.checkers.verdict.Witness;
import dev.faultline.harness.search.record.DeploySymptoms;
import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.DeploymentSeen.Failure;
import dev.faultline.harness.search.record.DeploymentWording;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.store.launch.LaunchRecord;
import dev.faultline.harness.store.launch.RegressionTestPrinter;
import dev.faultline.harness.store.view.Symptoms;
import dev.faultline.harness.verdict.RuleResult.BesideViolation;
import dev.faultline.harness.verdict.RuleResult.Doubt;
import dev.faultline.harness.verdict.RuleResult.NotChecked;
import dev.faultline.harness.verdict.RuleResult.Remark;
import dev.faultline.harness.verdict.explain.TerminalSanitizer;
import dev.faultline.harness.verdict.record.VerdictDetailLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules for a search of a deployment. Such a search restores volumes, restarts every container many times and compares the replies
 * itself. So its record decides, and the rules on the history, the processes and the logs do not apply.
 *
 * @param namedTraps the values of the run's {@code --trap}
 */
record DeploymentRules(SearchRecord search, DeploymentSeen seen, List<String> namedTraps) {

    static DeploymentRules of(SearchRecord search, Map<String, List<String>> settings) {
        return new DeploymentRules(
                search, (DeploymentSeen) search.seen(), settings.getOrDefault(Setting.TRAP.name(), List.of()));
    }

    /** These take the place of the claim's own rules. */
    List<Rule> rulesOf(Claim claim) {
        return switch (claim) {
            case DATA -> List.of(Rule.required(this::check), RelayCoverageRule::check, InventoryRules::noFileIsLost);
            case HEALTHY_START ->
                exempt("a search of a deployment compares with undisturbed samples, and sends no baseline");
            case FAULTS ->
                mayLeaveStackDown()
                        ? exempt("the search ended with a failure or a doubt")
                        : List.of(
                                Rule.required(DeploymentRules::upgradeWasProved),
                                InventoryRules::everyLoadRan,
                                FaultRules::nothingElseHappened);
            case SERVICE -> exempt("a search of a deployment measures no availability");
            case NO_CRASH -> exempt("a search of a deployment stops containers itself, and fails on no log message");
            case RECOVERY -> exempt("a search of a deployment restores the volumes, and sends no closing load");
            case CHECKS -> mayLeaveStackDown() ? List.of(DeploymentRules::checksOfStoppedStack) : claim.rules();
            case OBJECTIVES -> List.of(InventoryRules::backupRan, Rule.required(DrillRules::objectivesWereMet));
        };
    }

    private boolean mayLeaveStackDown() {
        return !seen.failures().isEmpty() || !seen.doubts().isEmpty() || search.unfinished() != null;
    }

    /** The proof is required, but does not show the claim, which speaks of faults under load. */
    private static List<RuleResult> upgradeWasProved(StoredRun run) {
        return FaultRules.tookEffect(run).stream()
                .map(result -> result instanceof RuleResult.Evidence
                        ? new RuleResult.Exempt("the upgrade took effect, but between requests")
                        : result)
                .toList();
    }

    /** A check that was false counts, but one without an answer only follows from the search's end. */
    private static List<RuleResult> checksOfStoppedStack(StoredRun run) {
        return NamedCheckRules.held(run).stream()
                .map(result -> result instanceof Doubt doubt ? new RuleResult.Undecided(doubt.sentence()) : result)
                .toList();
    }

    private static List<Rule> exempt(String reason) {
        return List.of(run -> RuleResult.exempt(reason));
    }

    private DeploymentCoverage coverage() {
        DeploymentSeen.Migration migration = seen.migration();
        return migration == null
                ? new DeployClaimCoverage(seen)
                : new MigrationCoverage(migration, search.trials(), seen.fieldsCompared(), namedTraps);
    }

    /** The sentence of a VALID verdict. */
    String held() {
        return TerminalSanitizer.line("from " + seen.oldVersion() + " to " + seen.newVersion() + ": "
                + coverage().held());
    }

    /** One for each checker with a failure, in the order of the failures; or else a single valid one. */
    List<Finding> findings() {
        if (seen.failures().isEmpty()) {
            String checker = seen.migration() == null ? DeploymentWording.DEPLOY : DeploymentWording.MIGRATION;
            return List.of(new Finding(checker, Verdict.valid(), Map.of("fields compared", seen.fieldsCompared())));
        }
        return seen.failures().stream()
                .map(Failure::checker)
                .distinct()
                .map(this::violation)
                .toList();
    }

    private Finding violation(String checker) {
        List<Failure> failures = seen.failures().stream()
                .filter(failure -> failure.checker().equals(checker))
                .toList();
        Verdict verdict = Verdict.invalid(
                Witness.of(TerminalSanitizer.line(failures.get(0).sentence())));
        return new AnomalyKinds()
                .addAll(failures.stream().map(Failure::symptom))
                .finding(checker, verdict, Map.of());
    }

    private List<RuleResult> check(StoredRun run) {
        List<RuleResult> results = new ArrayList<>();
        for (Finding finding : findings()) {
            boolean ofMigration = finding.checker().equals(DeploymentWording.MIGRATION);
            results.add(new RuleResult.Check(finding, ofMigration ? Cause.MIGRATION_FAILED : Cause.DEPLOYMENT_FAILED));
        }
        List<Doubt> doubts = Stream.concat(Stream.ofNullable(search.unfinished()), seen.doubts().stream())
                .map(DeploymentCoverage::undecided)
                .toList();
        results.addAll(doubts);
        if (seen.failures().isEmpty()) {
            results.add(new RuleResult.Evidence(held()));
            // The search's own doubts say why something stayed open.
            results.addAll(doubts.isEmpty() ? coverage().doubts() : List.of());
        } else {
            results.addAll(failures(run));
            results.addAll(besideFailures(doubts));
        }
        results.addAll(coverage().gaps());
        search.leftOut().forEach(omission -> results.add(new NotChecked(omission.subject(), omission.phrase())));
        SelectionRules.check(search, run.test().settings()).stream()
                .filter(result -> !(result instanceof NotChecked))
                .forEach(results::add);
        Stream.concat(seen.warnings().stream().map(warning -> "WARNING: " + warning), search.notes().stream())
                .map(TerminalSanitizer::line)
                .forEach(line ->
                        results.add(new Remark(VerdictDetailLines.FINDING + " " + Symptoms.folded(line), line)));
        return results;
    }

    /** The first failure heads the verdict, so only the others need their sentence. */
    private List<RuleResult> failures(StoredRun run) {
        LaunchRecord launch = LaunchRecord.read(run.folder());
        List<RuleResult> results = new ArrayList<>();
        List<String> symptoms = new ArrayList<>();
        for (Failure failure : seen.failures()) {
            String topic = VerdictDetailLines.FINDING + " " + TerminalSanitizer.line(failure.symptom());
            if (!symptoms.isEmpty()) {
                results.add(new Remark(topic, TerminalSanitizer.line(failure.sentence())));
            }
            if (failure.symptom().equals(DeploySymptoms.SIDE_BY_SIDE)) {
                results.add(
                        new Remark(
                                topic + ", its remedy",
                                "keep the schema usable for the old version; or stop all old replicas first, and set side-by-side: false under upgrade"));
            }
            failure.traps().stream()
                    .limit(1)
                    .map(trap -> RegressionTestPrinter.printForUpgrade(
                            trap, run.test().workload(), launch))
                    .forEach(test -> results.add(JourneyRules.test(topic, test)));
            symptoms.add(Symptoms.of(failure.checker(), failure.symptom()));
        }
        if (search.trials().stream().noneMatch(trial -> namedTraps.contains(trial.trap()))) {
            results.addAll(JourneyRules.known(symptoms, launch));
        }
        return results;
    }

    /** An INVALID verdict prints no doubts and no gaps, but its test passes once the failures are muted. */
    private List<RuleResult> besideFailures(List<Doubt> doubts) {
        List<RuleResult> results = new ArrayList<>();
        doubts.forEach(doubt -> results.add(new BesideViolation(
                VerdictDetailLines.FINDING + " " + Symptoms.folded(doubt.sentence()),
                "undecided: " + doubt.sentence())));
        String gaps = coverage().gaps().stream().map(NotChecked::phrase).collect(Collectors.joining("; "));
        results.add(new BesideViolation(
                VerdictDetailLines.GAPS_OF_DEPLOYMENT, TerminalSanitizer.line("not checked: " + gaps)));
        return results;
    }
}
