package dev.faultline.harness.verdict;

import dev.faultline.harness.search.record.DeploymentSeen.Migration;
import dev.faultline.harness.search.record.Trial;
import dev.faultline.harness.search.record.Trial.Outcome;
import dev.faultline.harness.verdict.RuleResult.Doubt;
import dev.faultline.harness.verdict.RuleResult.NotChecked;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the trials at the durable calls of a migration have shown.
 *
 * @param namedTraps the values of the run's {@code --trap}
 */
record MigrationCoverage(Migration migration, List<Trial> trials, int fields, List<String> namedTraps)
        implements DeploymentCoverage {
    private static final String KILL = "kill";
    private static final String RACE = "race";

    /** The outcomes that a VALID search may have. */
    private static final Set<Outcome> HARMLESS =
            EnumSet.of(Outcome.PASSED, Outcome.NOT_REACHED, Outcome.NOT_SELECTED, Outcome.LEFT_OUT);

    @Override
    public String held() {
        String matched = fields == 0 ? "" : " and " + NameListFormat.count(fields, "field") + " matched";
        long kills = points(KILL, Outcome.PASSED::equals);
        long races = points(RACE, Outcome.PASSED::equals);
        String raced = "two replicas started at once at ";
        if (kills == 0) {
            return raced + ofAll(races) + matched;
        }
        return "killed after " + ofAll(kills) + ", the new version started" + matched
                + (races == 0 ? "" : "; " + raced + NameListFormat.count(races, "call"));
    }

    @Override
    public List<Doubt> doubts() {
        if (migration.calls().isEmpty()) {
            return List.of(new Doubt(
                    Cause.NO_MIGRATION,
                    "the upgrade made no durable call to another service, so no migration was interrupted"));
        }
        List<String> open = traps(trial -> !HARMLESS.contains(trial.outcome()));
        if (!open.isEmpty()) {
            return List.of(DeploymentCoverage.undecided(
                    NameListFormat.count(open.size(), "trial") + " came to no result: " + NameListFormat.some(open)));
        }
        List<String> unreached = traps(trial -> trial.outcome() == Outcome.NOT_REACHED);
        int passed = traps(trial -> trial.outcome() == Outcome.PASSED).size();
        if (unreached.size() > passed
                || unreached.stream().anyMatch(namedTraps::contains)
                || Stream.of(KILL, RACE).anyMatch(this::wasNeverReached)) {
            return List.of(DeploymentCoverage.undecided("the call did not come in " + unreached.size() + " of "
                    + NameListFormat.count(unreached.size() + passed, "trial") + ": "
                    + NameListFormat.some(unreached)));
        }
        return passed == 0 ? List.of(DeploymentCoverage.undecided("the search performed no trial")) : List.of();
    }

    private boolean wasNeverReached(String effect) {
        return points(effect, Outcome.PASSED::equals) == 0 && points(effect, Outcome.NOT_REACHED::equals) > 0;
    }

    @Override
    public List<NotChecked> gaps() {
        List<NotChecked> gaps = new ArrayList<>(untried(KILL, "a kill after "));
        gaps.addAll(
                migration.hasReplicas()
                        ? untried(RACE, "two replicas at ")
                        : List.of(new NotChecked(
                                "two replicas that start at once (the service that migrates has only one)")));
        List<String> unreached = traps(trial -> trial.outcome() == Outcome.NOT_REACHED);
        if (!unreached.isEmpty()) {
            gaps.add(new NotChecked(
                    "unreached calls",
                    NameListFormat.count(unreached.size(), "trial") + " whose call did not come ("
                            + NameListFormat.some(unreached) + ")"));
        }
        if (fields == 0) {
            gaps.add(new NotChecked("the data after the upgrade (no field of a reply was compared)"));
        }
        gaps.add(new NotChecked("kills during a statement, and large tables and their locks"));
        return gaps;
    }

    private List<NotChecked> untried(String effect, String words) {
        Set<Outcome> skipped = EnumSet.of(Outcome.NOT_SELECTED, Outcome.NOT_TRIED, Outcome.LEFT_OUT);
        long untried = migration.calls().size() - points(effect, outcome -> !skipped.contains(outcome));
        return untried <= 0 ? List.of() : List.of(new NotChecked("calls without a " + effect, words + ofAll(untried)));
    }

    /** At how many calls a trial with this effect had such an outcome. */
    private long points(String effect, Predicate<Outcome> outcome) {
        return trials.stream()
                .filter(trial -> trial.effect().equals(effect) && outcome.test(trial.outcome()))
                .map(Trial::point)
                .distinct()
                .count();
    }

    private List<String> traps(Predicate<Trial> which) {
        return trials.stream().filter(which).map(Trial::trap).toList();
    }

    private String ofAll(long calls) {
        return calls + " of " + NameListFormat.count(migration.calls().size(), "durable call");
    }
}
