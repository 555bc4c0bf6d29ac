package dev.faultline.hunt.internal;

import dev.faultline.harness.client.internal.ReadsBack;
import dev.faultline.harness.fault.internal.trap.ProvokedTrap;
import dev.faultline.harness.fault.internal.trap.TrapEffect;
import dev.faultline.harness.run.internal.settings.Setting;
import dev.faultline.harness.run.internal.settings.TestSettings;
import dev.faultline.harness.store.internal.SweepRecord;
import dev.faultline.harness.store.internal.SweepRecord.Earlier;
import dev.faultline.harness.store.internal.SweepRecord.Ending;
import dev.faultline.harness.store.internal.SweepRecord.Outcome;
import dev.faultline.harness.store.internal.SweepRecord.Pair;
import dev.faultline.harness.store.internal.SweepRecord.Point;
import dev.faultline.harness.store.internal.SweepRecord.Trial;
import dev.faultline.hunt.internal.Scope.AllowedFault;
import dev.faultline.hunt.internal.Scope.Check;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the sweeps of a hunt, and the short rounds that repeat their findings on a new cluster. Each of these rounds must be
 * {@linkplain #learn learned} before the next is planned. Not thread-safe.
 */
final class SweepRounds {
    /** The shares of the budget. Storage matters most on one node, which has no replication, and if the user has asked for disk faults. */
    private static final double STORAGE_SHARE = 0.75;

    private static final double USUAL_SHARE = 0.5;

    private static final Duration SHORTEST = Duration.ofSeconds(20);
    private static final Duration LONGEST = Duration.ofMinutes(20);

    /** A workload that cannot read back after each trial shows a loss only at the end of its sweep. */
    private static final Duration LONGEST_UNREAD = Duration.ofMinutes(1);

    private static final Duration TO_REPLACE_CLUSTER = Duration.ofSeconds(10);
    private static final Duration TO_CONFIRM = Duration.ofSeconds(30);
    private static final int FRUITLESS_MAX = 2;

    /** Keys that are soon left alone are old data for the later trials. */
    private static final Map<String, String> VARIATIONS = Map.of("ops-per-key", "40", "deletes", "yes");

    /** One of these comes second, because only they see half of a transaction. */
    private static final List<String> TRANSACTIONS = List.of("append", "bank");

    private final Scope scope;
    private final Deque<Check> checks;
    private final Set<Pair> passed = new HashSet<>();
    private final List<Trial> trials = new ArrayList<>();
    private List<Point> points = List.of();
    private List<String> suspects = List.of();
    private List<Trial> failed = List.of();
    private boolean gaveUp;
    private boolean patient;
    private final Set<String> symptoms = new HashSet<>();
    private int fruitless;
    private Duration time;
    private Duration ofLaterChecks;

    /** A round, and what its sweep starts from. */
    record Plan(Check check, TestSettings settings, Earlier earlier) {}

    /** @param fallback the workload if none can read back after each trial */
    SweepRounds(Scope scope, Check fallback, Duration budget) {
        this.scope = scope;
        // Registers come first: they overwrite and delete, and their reads stay small.
        List<Check> readable = scope.checks().stream()
                .filter(check -> check.workload() instanceof ReadsBack)
                .sorted(Comparator.comparing(check -> !((ReadsBack) check.workload()).overwrites()))
                .collect(Collectors.toCollection(ArrayList::new));
        scope.checks().stream()
                .filter(check -> TRANSACTIONS.contains(check.name()) && !readable.isEmpty())
                .findFirst()
                .ifPresent(check -> readable.add(1, check));
        checks = new ArrayDeque<>(
                Style.CRASH_POINTS.weight(scope) == 0 ? List.of() : readable.isEmpty() ? List.of(fallback) : readable);
        boolean storageFirst = scope.nodeCounts().get(0) == 1
                || scope.reach().traps().stream().anyMatch(effect -> effect != TrapEffect.KILL);
        long share = Math.round(budget.toSeconds() * (storageFirst ? STORAGE_SHARE : USUAL_SHARE));
        // Every other workload needs a round too.
        long spare = budget.minus(
                        Planner.USUAL_ROUND.multipliedBy(scope.checks().size() - checks.size()))
                .toSeconds();
        time = Duration.ofSeconds(Math.max(share * 3 / 4, Math.min(share, spare)));
        ofLaterChecks = reserve();
    }

    private Duration reserve() {
        return checks.size() > 1 && time.compareTo(SHORTEST.multipliedBy(8)) >= 0 ? time.dividedBy(4) : Duration.ZERO;
    }

    /** Makes these pairs come after the others. */
    void continueAfter(Set<Pair> covered) {
        passed.addAll(covered);
    }

    /** Whether the next round repeats the trial that ended the last sweep. */
    boolean mustConfirm() {
        return !suspects.isEmpty();
    }

    /** Returns empty if the sweeps are over. */
    Optional<Plan> next(TestSettings common, Duration budgetLeft) {
        if (mustConfirm()) {
            List<String> provocations = suspects.stream()
                    .map(text -> ProvokedTrap.parse(text).orElseThrow().provocation())
                    .toList();
            TestSettings settings = settings(common, suspects, provocations::contains, TO_CONFIRM);
            // If no trial has failed, the sweep ended in its final restart or reads.
            return Optional.of(new Plan(
                    checks.element(), failed.isEmpty() ? withFinalRestart(settings) : settings, Earlier.NOTHING));
        }
        if (!checks.isEmpty() && time.minus(ofLaterChecks).compareTo(SHORTEST) < 0) {
            nextCheck();
        }
        Duration limit = Collections.min(List.of(time.minus(ofLaterChecks), budgetLeft, LONGEST));
        if (checks.isEmpty() || limit.compareTo(SHORTEST) < 0) {
            return Optional.empty();
        }
        if (!(checks.element().workload() instanceof ReadsBack)) {
            limit = Collections.min(List.of(limit, LONGEST_UNREAD));
        }
        List<String> traps = scope.reach().traps().stream()
                .map(effect -> effect.word() + " " + ProvokedTrap.EVERYWHERE)
                .toList();
        TestSettings settings =
                withFinalRestart(settings(common, traps, any -> true, limit.truncatedTo(ChronoUnit.SECONDS)));
        return Optional.of(new Plan(
                checks.element(),
                settings,
                new Earlier(points, List.copyOf(trials), Set.copyOf(passed), !patient, Set.copyOf(symptoms))));
    }

    private TestSettings withFinalRestart(TestSettings settings) {
        return settings.with(
                Setting.FINAL_RESTART, scope.mayRestartAll(scope.nodeCounts().get(0)));
    }

    private TestSettings settings(TestSettings common, List<String> traps, Predicate<String> actions, Duration limit) {
        Check check = checks.element();
        int nodes = scope.nodeCounts().get(0);
        int group = check.workload().group(nodes);
        Map<String, String> options = new TreeMap<>(VARIATIONS);
        options.keySet().retainAll(check.workload().variations(scope.system()).keySet());
        options.putAll(check.options());
        int rate = (int) Math.ceil(scope.system().usualRate().orElse(options.containsKey("ops-per-key") ? 200 : 60));
        int timeout = (int) Math.max(
                3, scope.system().usualOpTimeout().orElse(Duration.ZERO).toSeconds());
        List<String> faults = Stream.concat(
                        Stream.of("kill").filter(any -> scope.mayRestartAll(nodes)),
                        scope.faults().stream()
                                .filter(fault -> fault.maintenance()
                                        && actions.test(fault.kind().name()))
                                .map(AllowedFault::word))
                .toList();
        return new Load(check.name(), nodes, (4 * nodes + group - 1) / group * group, rate, timeout, options)
                .applyTo(common)
                .with(Setting.TIME_LIMIT, limit)
                .with(Setting.FAULTS, faults)
                .with(Setting.TARGETS, scope.targets())
                .with(Setting.TRAP, traps);
    }

    /** The pairs that one workload has covered come last for the next, and one that has failed is not tried again. */
    private void nextCheck() {
        checks.remove();
        trials.stream().filter(Trial::counts).forEach(trial -> passed.add(trial.pair()));
        trials.removeIf(trial -> !trial.outcome().isFailure() && trial.outcome() != Outcome.NOT_REACHED);
        ofLaterChecks = reserve();
        fruitless = 0;
    }

    /**
     * @param sweep empty if the round crashed
     * @param shown the round's symptoms that the user has not listed
     */
    void learn(Optional<SweepRecord> sweep, RoundResult result, List<String> shown) {
        boolean explained = result.violated() || result.suspicious();
        boolean novel = symptoms.addAll(shown);
        symptoms.addAll(result.symptoms());
        // After a confirmed failure the hunt cannot pass, so untried pairs matter more than the other workloads.
        if (!mustConfirm() || (shown.isEmpty() && !result.suspicious())) {
            time = time.minus(TO_REPLACE_CLUSTER)
                    .minusMillis(sweep.stream()
                            .flatMap(one -> one.millis().values().stream())
                            .mapToLong(Long::longValue)
                            .sum());
        }
        if (mustConfirm()) {
            // A round that failed at only some of its traps is repeated with those, for a shorter command.
            suspects = sweep.map(SweepRecord::suspects)
                    .filter(fewer -> result.violated() && fewer.size() < suspects.size())
                    .orElse(List.of());
            if (gaveUp && !explained) {
                // The node might have started after all, so the pair is tried again with the whole recovery time.
                patient = true;
                trials.removeAll(failed);
            }
            if (explained) {
                sweep.ifPresent(confirmation -> trials.removeAll(Swept.bystanders(failed, confirmation)));
            }
            gaveUp = false;
            return;
        }
        gaveUp = !patient && !explained;
        boolean sprang = sweep.stream().flatMap(one -> one.trials().stream()).anyMatch(trial -> trial.fault() != null);
        fruitless = sprang ? 0 : fruitless + 1;
        sweep.ifPresent(one -> {
            points = one.points();
            trials.addAll(one.trials());
            failed = Swept.failed(one);
            boolean givenUp = result.observed().sweep().map(Swept::givenUp).isPresent();
            suspects = novel || givenUp || one.ending() == Ending.DAMAGE ? one.suspects() : List.of();
            if (!mustConfirm() && one.ending() == Ending.REFUSAL) {
                suspects = crashesOfLastTrial(one.suspects());
                gaveUp = false;
            }
        });
        if (!mustConfirm()
                && (fruitless >= FRUITLESS_MAX
                        || sweep.filter(one -> one.ending() == Ending.COMPLETE).isPresent())) {
            nextCheck();
        }
    }

    /** An error in the recovery from a crash would excuse what the crash has done, so the crash is repeated without it. */
    private static List<String> crashesOfLastTrial(List<String> traps) {
        List<String> crashes = new ArrayList<>();
        for (String text : traps) {
            ProvokedTrap trap = ProvokedTrap.parse(text).orElseThrow();
            if (!trap.provocation().equals(ProvokedTrap.RECOVERY)) {
                crashes.clear();
            }
            if (trap.effect().crashes()) {
                crashes.add(text);
            }
        }
        return crashes;
    }
}
