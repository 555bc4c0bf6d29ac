package dev.faultline.harness.verdict;

import dev.faultline.checkers.finding.AnomalyKinds;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.checkers.verdict.Witness;
import dev.faultline.harness.client.capability.SharesData;
import dev.faultline.harness.drill.record.RedundancyRecord;
import dev.faultline.harness.drill.record.RedundancyRecord.Outcome;
import dev.faultline.harness.drill.record.RedundancyRecord.Turn;
import dev.faultline.harness.drill.redundancy.SpareMembers;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.verdict.explain.TerminalSanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The rules on the final failover: whether every member still counts, and has the data. */
final class RedundancyRules {
    private RedundancyRules() {}

    static List<RuleResult> check(StoredRun run) {
        Optional<RedundancyRecord> record = RedundancyRecord.read(run.folder());
        if (record.isPresent()) {
            return check(
                    record.get(), run.ofWorkload().verdict() instanceof Valid, run.workload() instanceof SharesData);
        }
        if (run.test().settings().containsKey(Setting.FINAL_FAILOVER.name())) {
            return List.of(new RuleResult.Doubt(Cause.REDUNDANCY_UNDECIDED, "the final failover stored no result"));
        }
        boolean possible = !run.test().provider().equals("sim")
                && !run.test().safetyOnly()
                && run.mustServe()
                && !run.faults().faults().isEmpty()
                && SpareMembers.areDeclaredBy(run.system())
                && !SpareMembers.of(
                                run.system(), run.test().nodes(), run.workload().name(), run.options(), any -> true)
                        .isEmpty();
        return possible ? List.of(new RuleResult.NotChecked("redundancy (--final-failover)")) : List.of();
    }

    /**
     * @param dataWasRight whether the workload's checker has passed the final reads. If not, it has reported the missing data
     * @param writesAreNew false if the writes repeat those of the load, which a sound system may refuse
     */
    static List<RuleResult> check(RedundancyRecord record, boolean dataWasRight, boolean writesAreNew) {
        for (Turn turn : record.turns()) {
            if (turn.showsLoss() && dataWasRight) {
                return List.of(loss(sentence(turn)));
            }
        }
        Optional<Turn> failed = record.turns().stream()
                .filter(turn -> turn.outcome() != Outcome.SERVED)
                .findFirst();
        if (failed.filter(turn -> !turn.away().isEmpty()).isPresent()) {
            return List.of(new RuleResult.Doubt(Cause.LOST_REDUNDANCY, blame(record) + sentence(failed.get())));
        }
        if (failed.filter(turn -> turn.outcome() == Outcome.NO_WRITE && !writesAreNew)
                .isPresent()) {
            return List.of(
                    new RuleResult.NotChecked("redundancy (it needs a workload that can write after its final reads)"));
        }
        if (failed.isPresent() && !dataWasRight) {
            return List.of();
        }
        Optional<String> problem =
                failed.map(RedundancyRules::sentence).or(() -> Optional.ofNullable(record.unfinished()));
        return problem.isPresent()
                ? List.of(new RuleResult.Doubt(Cause.REDUNDANCY_UNDECIDED, problem.get()))
                : shown(record);
    }

    static RuleResult loss(String sentence) {
        Verdict verdict = Verdict.invalid(Witness.of(sentence));
        return new RuleResult.Check(AnomalyKinds.one("lost", "redundancy", verdict, Map.of()), Cause.REPLICAS_DIFFER);
    }

    private static List<RuleResult> shown(RedundancyRecord record) {
        List<RuleResult> results = new ArrayList<>(RuleResult.evidence(
                record.failovers().size(),
                "in " + NameListFormat.count(record.failovers().size(), "final failover")
                        + ", the other members accepted a write" + (record.reads() > 0 ? " and had the data" : "")));
        if (record.reads() == 0) {
            results.add(new RuleResult.NotChecked(
                    "the data after a failover (it needs the workload set or register, and replicas that agree)"));
        }
        if (!record.neverLed().isEmpty()) {
            results.add(new RuleResult.NotChecked(
                    "never elected", String.join(" ", record.neverLed()) + " as the leader (never elected)"));
        }
        return results;
    }

    private static String sentence(Turn turn) {
        String when = turn.away().isEmpty()
                ? "in the final failover, with all members, "
                : "while " + String.join(" ", turn.away()) + (turn.away().size() == 1 ? " was" : " were") + " paused, ";
        return when + outcomeOf(turn);
    }

    static String outcomeOf(Turn turn) {
        String time = ToleratedEventRemarks.seconds(turn.nanos());
        String error = " (\"" + TerminalSanitizer.line(turn.detail()).replace('"', '\'') + "\")";
        return switch (turn.outcome()) {
            case NO_WRITE -> "no write was accepted for " + time + error;
            case NO_READ -> "the data could not be read for " + time + error;
            case STALE -> turn.detail() + " still lacked acknowledged data after " + time;
            case LOST -> turn.detail() + " lacked acknowledged data";
            case SERVED -> "the cluster served";
        };
    }

    /** Names the members, or else the links, that were in every rest that failed and in none that served. */
    private static String blame(RedundancyRecord record) {
        List<Turn> failed = record.failovers().stream()
                .filter(turn -> turn.outcome() != Outcome.SERVED)
                .toList();
        List<String> rest = failed.get(0).rest();
        List<Turn> served = record.failovers().stream()
                .filter(turn ->
                        turn.outcome() == Outcome.SERVED && turn.away().stream().anyMatch(rest::contains))
                .toList();
        if (record.unfinished() != null) {
            return "the cluster has lost its redundancy: ";
        }
        if (served.isEmpty()) {
            return "the cluster needs every one of "
                    + failed.stream()
                            .flatMap(turn -> turn.away().stream())
                            .distinct()
                            .sorted()
                            .collect(Collectors.joining(" "))
                    + ": ";
        }
        Predicate<List<String>> guilty =
                part -> failed.stream().allMatch(turn -> turn.rest().containsAll(part))
                        && served.stream().noneMatch(turn -> turn.rest().containsAll(part));
        List<String> members =
                rest.stream().filter(member -> guilty.test(List.of(member))).toList();
        List<String> links = rest.stream()
                .flatMap(one -> rest.stream()
                        .filter(other -> one.compareTo(other) < 0 && guilty.test(List.of(one, other)))
                        .map(other -> "the link between " + one + " and " + other))
                .toList();
        if (!members.isEmpty()) {
            return "the quorum cannot rely on " + String.join(" or ", members) + ": ";
        }
        return links.isEmpty()
                ? "the cluster has lost its redundancy: "
                : String.join(" or ", links) + " is dead, or the cluster depends on "
                        + String.join(" ", failed.get(0).away()) + ": ";
    }
}
