package dev.faultline.harness.verdict;

import dev.faultline.checkers.journey.JourneyChecker;
import dev.faultline.checkers.journey.JourneyFinding;
import dev.faultline.checkers.journey.JourneyLog;
import dev.faultline.checkers.journey.JourneyOutline;
import dev.faultline.checkers.journey.JourneyOutline.Step;
import dev.faultline.checkers.journey.JourneyResults;
import dev.faultline.checkers.journey.JourneyResults.UnjudgedTrials;
import dev.faultline.checkers.journey.TrialAssessment.State;
import dev.faultline.harness.client.capability.ReplaysJourney;
import dev.faultline.harness.fault.trap.TrapSpec.CallSearch;
import dev.faultline.harness.search.record.CallsSeen;
import dev.faultline.harness.search.record.CallsSeen.UntriedCall;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.search.record.StackFailure;
import dev.faultline.harness.search.record.Trial;
import dev.faultline.harness.store.Clause.Role;
import dev.faultline.harness.store.launch.LaunchRecord;
import dev.faultline.harness.store.launch.RegressionTestPrinter;
import dev.faultline.harness.store.view.Symptoms;
import dev.faultline.harness.verdict.explain.TerminalSanitizer;
import dev.faultline.harness.verdict.record.VerdictDetailLines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the verdict says about a journey, beyond the word of its checker: each finding with its test, and what was not seen. */
final class JourneyRules {
    private JourneyRules() {}

    static List<RuleResult> check(StoredRun run) {
        return run.journey().map(journey -> check(run, journey)).orElse(List.of());
    }

    private static List<RuleResult> check(StoredRun run, JourneyResults journey) {
        LaunchRecord launch = LaunchRecord.read(run.folder());
        List<StackFailure> failures = StackFailure.in(run.folder()).stream()
                .filter(StackFailure::isConfirmed)
                .toList();
        RaceRules races = new RaceRules(journey.races(), launch);
        List<RuleResult> results = new ArrayList<>();
        results.addAll(findings(
                journey,
                launch,
                !failures.isEmpty() || !races.races().findings().isEmpty()));
        results.addAll(races.findings(!failures.isEmpty() || !journey.findings().isEmpty()));
        results.addAll(races.warnings());
        results.addAll(lateReplies(journey));
        SearchRecord.read(run.folder(), CallsSeen.class)
                .filter(search -> search.calls().pairs() != null)
                .ifPresent(search -> results.addAll(races.coverage(search)));
        results.addAll(coverage(journey));
        results.addAll(untriedCalls(run));
        if (CallPointRules.trapsOf(run).has(CallSearch.class)) {
            results.addAll(races.known(symptoms(journey, failures)));
        }
        return results;
    }

    /** Those of all findings that are no races of pairs. */
    private static List<String> symptoms(JourneyResults journey, List<StackFailure> failures) {
        return Stream.concat(
                        journey.findings().stream().map(finding -> Symptoms.of(JourneyChecker.NAME, finding.symptom())),
                        failures.stream().map(failure -> Symptoms.of(failure.checker(), failure.symptom())))
                .toList();
    }

    /** Offers the test that repeats the finding with this topic. */
    static RuleResult test(String topic, String test) {
        return new RuleResult.Remark(Role.SETTING.clause(topic + ", its test", "this test repeats it: " + test), false);
    }

    /** Offers the mutes with which a run with these symptoms passes. */
    static List<RuleResult> known(List<String> symptoms, LaunchRecord launch) {
        return RegressionTestPrinter.printKnown(symptoms, launch).stream()
                .<RuleResult>map(known -> new RuleResult.Remark(
                        Role.SETTING.clause(
                                VerdictDetailLines.KNOWN,
                                "add this key to the test, and it accepts today's findings but fails on new ones: "
                                        + known),
                        false))
                .toList();
    }

    static boolean failsWithoutFaults(StoredRun run) {
        return run.workload() instanceof ReplaysJourney
                && run.faults().crashes().isEmpty()
                && JourneyLog.of(run.window().history())
                        .filter(JourneyLog::failsWithoutFaults)
                        .isPresent();
    }

    /** @param amongOthers whether a failure of another kind may head the verdict */
    private static List<RuleResult> findings(JourneyResults journey, LaunchRecord launch, boolean amongOthers) {
        List<RuleResult> results = new ArrayList<>();
        List<JourneyFinding> findings = journey.findings();
        for (JourneyFinding finding : findings) {
            String topic = VerdictDetailLines.FINDING + " " + TerminalSanitizer.line(finding.symptom());
            if (findings.size() > 1 || amongOthers) {
                results.add(new RuleResult.Remark(topic, TerminalSanitizer.line(finding.sentence())));
            }
            String test = RegressionTestPrinter.printForStep(
                    finding.trap(), finding.subject().key(), launch);
            results.add(test(topic, test));
        }
        findings.stream()
                .sorted(Comparator.comparing(finding -> !finding.endedBeforeLease()))
                .flatMap(finding -> finding.patience().stream())
                .findFirst()
                .ifPresent(sentence ->
                        results.add(new RuleResult.Remark(VerdictDetailLines.FINDING + " after a wait", sentence)));
        return results;
    }

    /** The slowest for each write. */
    private static List<RuleResult> lateReplies(JourneyResults journey) {
        Set<Step> reported = new HashSet<>();
        return journey.lateReplies().stream()
                .filter(late -> reported.add(late.subject()))
                .<RuleResult>map(late -> new RuleResult.Remark(
                        VerdictDetailLines.FINDING + " of a late reply in "
                                + late.subject().name(),
                        TerminalSanitizer.line("late, but not lost: " + late.sentence())))
                .toList();
    }

    private static List<RuleResult> coverage(JourneyResults journey) {
        List<RuleResult> results = new ArrayList<>();
        if (!journey.racesPairs()) {
            results.add(new RuleResult.Excuse(
                    "compared fields",
                    "in " + NameListFormat.count(journey.trials(State.RIGHT).size(), "trial")
                            + " the replies matched in up to "
                            + NameListFormat.count(journey.stableFields(), "field")));
        }
        for (Step write : journey.unobserved()) {
            if (write.mayBeUnobserved()) {
                results.add(new RuleResult.NotChecked(
                        "result of " + write.name(),
                        TerminalSanitizer.line("the result of " + write.title() + ", which no read shows")));
            }
        }
        // A whole search with such a write is UNKNOWN, but a shard or a sample need not have its decisive trials.
        for (Step write : journey.unjudgedSubjects()) {
            if (!write.markedUnobserved()) {
                results.add(new RuleResult.NotChecked(
                        "trials of " + write.name(),
                        TerminalSanitizer.line(write.title() + ", of which no trial was judged")));
            }
        }
        results.addAll(sentOnce(journey.outline()));
        results.addAll(broken(journey.outline()));
        for (UnjudgedTrials trials : journey.unjudgedTrials()) {
            results.add(new RuleResult.Remark(
                    VerdictDetailLines.UNJUDGED_TRIALS + " in "
                            + trials.subject().name(),
                    TerminalSanitizer.line(trials.sentence())));
        }
        return results;
    }

    private static List<RuleResult> untriedCalls(StoredRun run) {
        List<UntriedCall> untried = SearchRecord.read(run.folder(), CallsSeen.class)
                .map(search -> search.calls().untried().stream()
                        .filter(one -> one.step() != null || !isCovered(search, one.call()))
                        .toList())
                .orElse(List.of());
        return untriedCalls(untried, run.options().all().getOrDefault(ReplaysJourney.BACKGROUND.name(), ""));
    }

    /** A stray write is tried where it has come during a step, perhaps by another shard or a later sample. */
    private static boolean isCovered(SearchRecord search, String call) {
        return CallPointRules.trialsAt(search, call)
                .anyMatch(trial -> trial.sprang() || trial.outcome() == Trial.Outcome.NOT_SELECTED);
    }

    /** @param background the value of that option */
    static List<RuleResult> untriedCalls(List<UntriedCall> untried, String background) {
        List<String> excused =
                Stream.of(background.split(",", -1)).map(String::strip).toList();
        Map<String, List<String>> byStep = new LinkedHashMap<>();
        List<String> strays = new ArrayList<>();
        for (UntriedCall one : untried) {
            String call = TerminalSanitizer.line(one.call());
            if (one.step() != null || excused.contains(one.call())) {
                String owner = Objects.requireNonNullElse(one.step(), "the background");
                byStep.computeIfAbsent(owner, any -> new ArrayList<>()).add(call);
            } else {
                strays.add(call);
            }
        }
        List<RuleResult> results = new ArrayList<>();
        byStep.forEach((step, calls) -> results.add(new RuleResult.NotChecked(
                "writes of " + step, "faults in the writes of " + step + " (" + NameListFormat.some(calls) + ")")));
        if (!strays.isEmpty()) {
            String all = Stream.concat(excused.stream().filter(call -> !call.isEmpty()), strays.stream())
                    .collect(Collectors.joining(", "));
            results.add(new RuleResult.Doubt(
                            Cause.STRAY_WRITES,
                            "no trial reached " + NameListFormat.some(strays) + ", which came with the replays")
                    .advising("In a test, write options: {background: \"" + all + "\"}."));
        }
        return results;
    }

    static List<RuleResult> broken(JourneyOutline outline) {
        return outline.all(JourneyOutline.Kind.BROKEN).stream()
                .<RuleResult>map(step -> new RuleResult.NotChecked(
                        "broken " + step.name(),
                        TerminalSanitizer.line(step.title() + ", which is skipped while it has broken-until")))
                .toList();
    }

    /** A trial needs a replay of its own, so a step that only the first replay sends gets none. */
    static List<RuleResult> sentOnce(JourneyOutline outline) {
        List<String> steps =
                outline.all(JourneyOutline.Kind.ONCE).stream().map(Step::title).toList();
        return steps.isEmpty()
                ? List.of()
                : List.of(new RuleResult.NotChecked(
                        "steps that are sent once",
                        "faults in " + NameListFormat.some(steps) + ", because of once: true"));
    }
}
