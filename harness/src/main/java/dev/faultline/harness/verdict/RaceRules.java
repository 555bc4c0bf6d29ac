package dev.faultline.harness.verdict;

import dev.faultline.checkers.journey.JourneyChecker;
import dev.faultline.checkers.journey.JourneyOutline.Step;
import dev.faultline.checkers.journey.RaceAssessment.Result;
import dev.faultline.checkers.journey.RaceFinding;
import dev.faultline.checkers.journey.RaceResults;
import dev.faultline.harness.search.record.CallsSeen;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.search.record.Trial;
import dev.faultline.harness.search.record.Trial.Outcome;
import dev.faultline.harness.store.launch.LaunchRecord;
import dev.faultline.harness.store.launch.RegressionTestPrinter;
import dev.faultline.harness.store.view.Symptoms;
import dev.faultline.harness.verdict.explain.TerminalSanitizer;
import dev.faultline.harness.verdict.record.VerdictDetailLines;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the verdict says about the races of a journey, beyond the word of its checker. */
record RaceRules(RaceResults races, LaunchRecord launch) {
    /** @param amongOthers whether a failure of another kind heads the verdict; otherwise the first finding does */
    List<RuleResult> findings(boolean amongOthers) {
        List<RuleResult> results = new ArrayList<>();
        for (RaceFinding finding : races.findings()) {
            if (amongOthers || !results.isEmpty()) {
                results.add(new RuleResult.Remark(topic(finding), TerminalSanitizer.line(finding.sentence())));
            }
            results.add(JourneyRules.test(topic(finding), RegressionTestPrinter.printForRace(finding, launch)));
        }
        races.alarms().stream()
                .filter(alarm -> !alarm.proved())
                .forEach(alarm -> results.add(new RuleResult.BesideViolation(
                        topic(alarm), TerminalSanitizer.line("not proved: " + alarm.sentence()))));
        return results;
    }

    private static String topic(RaceFinding finding) {
        return VerdictDetailLines.FINDING + " " + TerminalSanitizer.line(finding.symptom());
    }

    /** One line for each kind, because an application may have dozens of pairs with a warning. The report lists them. */
    List<RuleResult> warnings() {
        Map<Result, List<RaceFinding>> byKind = races.warnings().stream()
                .collect(Collectors.groupingBy(
                        warning -> warning.example().result(), () -> new EnumMap<>(Result.class), Collectors.toList()));
        return byKind.entrySet().stream()
                .<RuleResult>map(kind -> new RuleResult.Remark(
                        VerdictDetailLines.RACES + " with the warning " + kind.getKey(),
                        TerminalSanitizer.line("WARNING: " + warning(kind.getKey(), kind.getValue()))))
                .toList();
    }

    private static String warning(Result kind, List<RaceFinding> pairs) {
        if (pairs.size() == 1) {
            return pairs.get(0).sentence();
        }
        String what = switch (kind) {
            case BOTH_SUCCEED -> "both racing requests succeeded, although one is refused in sequence";
            case REFUSED_BUT_DONE -> "a racing request was refused, but took effect";
            default -> "a racing request got a server error";
        };
        return "in " + pairs.size() + " pairs " + what + ", and the reads match a serial order: "
                + NameListFormat.some(pairs.stream().map(RaceFinding::pairName).toList());
    }

    /**
     * The mutes with which this run passes. A pair whose wrong race stayed unproved needs one too.
     *
     * @param others the symptoms of the search's other findings
     */
    List<RuleResult> known(List<String> others) {
        if (races.findings().isEmpty()) {
            return List.of();
        }
        List<String> symptoms = Stream.concat(
                        races.alarms().stream().map(alarm -> Symptoms.of(JourneyChecker.NAME, alarm.symptom())),
                        others.stream())
                .toList();
        return JourneyRules.known(symptoms, launch);
    }

    /** What a search of pairs has left out. An INVALID verdict says it too, because the test passes once its findings are muted. */
    List<RuleResult> coverage(SearchRecord search) {
        CallsSeen.Pairs pairs = Objects.requireNonNull(search.calls().pairs());
        List<RuleResult.NotChecked> gaps = Stream.of(
                        gap("pairs", pairsLeftOut(pairs, search)),
                        gap("holds", holdsLeftOut(pairs, search)),
                        gap("schedules", Stream.of("races with a read, of three requests, or with two holds")),
                        gap("unseen results", Stream.of(unseen())))
                .filter(gap -> !gap.phrase().isEmpty())
                .toList();
        List<RuleResult> results = new ArrayList<>(gaps);
        if (races.unobserved().isEmpty()) {
            // Below a VALID verdict, the workload says that already.
            results.remove(gaps.size() - 1);
        }
        results.add(new RuleResult.BesideViolation(
                VerdictDetailLines.GAPS_OF_RACES,
                TerminalSanitizer.line(NameListFormat.count(races.races().size(), "race") + " of "
                        + NameListFormat.count(RaceResults.pairsOf(races.races()), "pair") + " ran; not checked: "
                        + gaps.stream().map(RuleResult.NotChecked::phrase).collect(Collectors.joining("; ")))));
        return results;
    }

    private static RuleResult.NotChecked gap(String topic, Stream<String> parts) {
        return new RuleResult.NotChecked(topic + " of races", parts.collect(Collectors.joining(", ")));
    }

    private static Stream<String> pairsLeftOut(CallsSeen.Pairs pairs, SearchRecord search) {
        return Stream.of(
                        counted(pairs.dependent(), "pair", "in which one write needs the other"),
                        counted(count(search, Outcome.NO_START), "pair", "without a start from which each succeeds"),
                        counted(pairs.withoutConflict(), "pair", "without conflicting calls"),
                        counted(pairs.repeated(), "pair", "like another"))
                .flatMap(part -> part);
    }

    private static Stream<String> holdsLeftOut(CallsSeen.Pairs pairs, SearchRecord search) {
        long apart = search.trials().stream()
                .filter(trial ->
                        trial.outcome() == Outcome.PASSED && !trial.facts().interrupted())
                .count();
        return Stream.concat(
                counted(pairs.prunedPoints() + count(search, Outcome.PRUNED), "pruned point", ""),
                counted(apart, "hold", "during which the rival made no call"));
    }

    private static long count(SearchRecord search, Outcome outcome) {
        return search.trials().stream()
                .map(Trial::outcome)
                .filter(outcome::equals)
                .count();
    }

    private static Stream<String> counted(long count, String noun, String which) {
        return count <= 0 ? Stream.empty() : Stream.of((NameListFormat.count(count, noun) + " " + which).strip());
    }

    private String unseen() {
        List<String> writes = races.unobserved().stream().map(Step::name).toList();
        return "what no read of the journey shows"
                + (writes.isEmpty() ? "" : ", such as the result of " + NameListFormat.some(writes));
    }
}
