package dev.faultline.harness.verdict;

import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.harness.client.capability.ReplaysJourney;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.fault.trap.Traps;
import dev.faultline.harness.search.record.CallsSeen;
import dev.faultline.harness.search.record.SearchFinding;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.search.record.Trial;
import dev.faultline.harness.search.record.Trial.Outcome;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.verdict.explain.TerminalSanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules of a call-point search. The usual rules decide whether the data is right; these say whether the search was complete. */
final class CallPointRules {
    /** The trials that were left out on purpose, which the rules of shards and of races report. */
    private static final Set<Outcome> LEFT_OUT_ON_PURPOSE =
            Set.of(Outcome.NOT_SELECTED, Outcome.NO_START, Outcome.PRUNED);

    private CallPointRules() {}

    /** Whether the run sends single operations instead of a load, as a search of calls or of a deployment does. */
    static boolean isSearch(StoredRun run) {
        return run.deployment().isPresent() || trapsOf(run).areAtCalls();
    }

    static Traps trapsOf(StoredRun run) {
        return Traps.parse(run.test().settings().getOrDefault(Setting.TRAP.name(), List.of()));
    }

    static List<RuleResult> check(StoredRun run) {
        return !isSearch(run)
                ? List.of()
                : SearchRecord.read(run.folder(), CallsSeen.class)
                        .map(search -> check(search, run))
                        .orElseGet(() -> List.of(untried("the run has no result of its call-point search")));
    }

    private static List<RuleResult> check(SearchRecord search, StoredRun run) {
        List<RuleResult> results =
                new ArrayList<>(SelectionRules.check(search, run.test().settings()));
        results.addAll(check(search, JourneyRules.failsWithoutFaults(run) ? Cause.JOURNEY_FAILS : Cause.CALLS_UNTRIED));
        return results;
    }

    /** @param ifUnfinished the cause of a search that ended early without a violation */
    static List<RuleResult> check(SearchRecord search, Cause ifUnfinished) {
        List<RuleResult> results = new ArrayList<>();
        SearchFinding violation = search.finding(SearchFinding.Kind.OF_DATA).orElse(null);
        if (violation != null) {
            results.add(untried("the search ended early, because " + violation.sentence()));

        } else if (search.unfinished() != null) {
            results.add(new RuleResult.Doubt(
                    ifUnfinished, TerminalSanitizer.line("the search ended early, because " + search.unfinished())));
        } else {
            results.addAll(coverage(search));
        }
        search.notes().forEach(note -> results.add(new RuleResult.Remark(note, note)));
        if (!search.calls().undecoded().isEmpty()) {
            results.add(
                    new RuleResult.Remark(
                            "undecoded calls",
                            "the calls on " + String.join(", ", search.calls().undecoded())
                                    + " are known only by position and size, because of TLS or their protocol, so some may have been missed"));
        }
        return results;
    }

    private static RuleResult untried(String sentence) {
        return new RuleResult.Doubt(Cause.CALLS_UNTRIED, TerminalSanitizer.line(sentence));
    }

    private static List<RuleResult> coverage(SearchRecord search) {
        List<RuleResult> results = new ArrayList<>();
        long passed = 0;
        long leftOut = 0;
        long rare = 0;
        long ofOtherRules = 0;
        for (Trial trial : search.trials()) {
            if (LEFT_OUT_ON_PURPOSE.contains(trial.outcome())) {
                continue;
            }
            if (trial.outcome() == Outcome.PASSED) {
                passed++;
            } else if (trial.outcome() == Outcome.LEFT_OUT) {
                leftOut++;
            } else if (trial.outcome() == Outcome.UNJUDGED || trial.outcome().isFailure()) {
                ofOtherRules++;
            } else if (trial.facts().required()) {
                results.add(untried("'" + trial.trap() + "' was not tried, although every healthy " + trial.subject()
                        + " made that call"));
            } else {
                rare++;
            }
        }
        if (passed > 0) {
            results.add(new RuleResult.Evidence(
                    "the data was right after " + NameListFormat.count(passed, "trial") + " at calls"));
        } else if (ofOtherRules == 0) {
            results.add(untried("no trap at a call sprang"));
        }
        if (leftOut > 0) {
            results.add(new RuleResult.NotChecked(
                    "kills at calls",
                    NameListFormat.count(leftOut, "kill")
                            + " at calls (--targets, a caller in no group, or ChaosContainers.application)"));
        }
        results.addAll(extent(search, passed));
        List<String> idle = search.calls().idle().stream()
                .filter(call -> !wasTried(search, call))
                .toList();
        if (!idle.isEmpty()) {
            results.add(new RuleResult.NotChecked(
                    "idle messages",
                    "messages that the idle system sends too (" + Excerpts.line(String.join(", ", idle)) + ")"));
        }
        if (rare > 0) {
            results.add(new RuleResult.NotChecked(
                    "rare calls",
                    NameListFormat.count(rare, "trial") + " at calls that did not come again (see search.json)"));
        }
        return results;
    }

    /** Says what was covered, and what was not. {@link RaceRules} does that for a search of pairs. */
    private static List<RuleResult> extent(SearchRecord search, long passed) {
        CallsSeen.Extent extent = search.calls().extent();
        if (extent == null || passed == 0 || search.calls().pairs() != null) {
            return List.of();
        }
        long tried = passed(search)
                .filter(trial -> trial.following().isEmpty())
                .map(trial -> List.of(trial.subject(), trial.point()))
                .distinct()
                .count();
        long later =
                passed(search).filter(trial -> !trial.following().isEmpty()).count();
        List<RuleResult> results = new ArrayList<>();
        results.add(new RuleResult.Excuse(
                "covered calls",
                "the search made " + NameListFormat.count(passed - later, "trial") + " at " + tried + " of "
                        + NameListFormat.count(extent.points(), "call point")
                        + (extent.onlyWrites() ? ", around the writes" : "")
                        + (later == 0
                                ? ""
                                : ", and " + NameListFormat.count(later, "trial") + " in retries and recoveries")));
        if (extent.onlyWrites()) {
            results.add(new RuleResult.NotChecked("faults at reads and inside transactions (trap: every-call)"));
        }
        if (extent.skippedWait()) {
            results.add(new RuleResult.NotChecked(
                    "late redeliveries (no background work was seen; an effect or a check makes the search wait)"));
        }
        return results;
    }

    private static Stream<Trial> passed(SearchRecord search) {
        return search.trials().stream().filter(trial -> trial.outcome() == Outcome.PASSED);
    }

    /** A poll is tried where an operation changes its reply. */
    private static boolean wasTried(SearchRecord search, String call) {
        return trialsAt(search, call).anyMatch(trial -> trial.outcome() == Outcome.PASSED);
    }

    /** @param call such as {@code worker/db UPDATE jobs} */
    static Stream<Trial> trialsAt(SearchRecord search, String call) {
        Pattern point = Pattern.compile("(before|after) " + Pattern.quote(call) + "( \\d+)?( = \\w+)?");
        return search.trials().stream()
                .filter(trial -> point.matcher(trial.point()).matches());
    }

    /** A journey's checker has itself waited for late work, and demands a repetition. */
    static List<RuleResult> workloadIsValid(StoredRun run) {
        if (run.workload() instanceof ReplaysJourney && run.search() != run) {
            return RuleResult.exempt("the journey is checked on all stacks at once");
        }
        Rule rule = DataRules::workloadIsValid;
        return (run.workload() instanceof ReplaysJourney ? rule : unlessOnlyLate(rule)).check(run);
    }

    /** The same rule, except that missing work is no violation unless a single trial or a control has repeated it. */
    static Rule unlessOnlyLate(Rule rule) {
        return run -> isSearch(run)
                ? unlessOnlyLate(
                        rule.check(run),
                        SearchRecord.read(run.search().folder(), CallsSeen.class)
                                .flatMap(search -> search.finding(SearchFinding.Kind.OF_DATA)),
                        run.faults().recovery() == null)
                : rule.check(run);
    }

    /** @param stopped whether the run ended before its final reads */
    static List<RuleResult> unlessOnlyLate(
            List<RuleResult> results, Optional<SearchFinding> violation, boolean stopped) {
        if (!violation
                .map(seen -> seen.mayBeLate() && seen.guilty() == null && !seen.withoutTrap())
                .orElse(stopped)) {
            return results;
        }
        String why = violation.map(seen -> "no repetition confirmed it").orElse("the search was stopped");
        return results.stream()
                .map(result -> result instanceof RuleResult.Check check
                                && check.finding().verdict() instanceof Invalid invalid
                        ? new RuleResult.Check(
                                new Finding(
                                        check.finding().checker(),
                                        Unknown.Kind.MAY_BE_STALE.because(invalid.witness()
                                                        .summary() + "; that work may only be late, and " + why),
                                        Map.of()),
                                Cause.MAY_BE_STALE)
                        : result)
                .toList();
    }
}
