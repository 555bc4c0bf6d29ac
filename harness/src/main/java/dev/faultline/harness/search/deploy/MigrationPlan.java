package dev.faultline.harness.search.deploy;

import dev.faultline.harness.fault.call.CallEffect;
import dev.faultline.harness.fault.call.CallTrap;
import dev.faultline.harness.fault.call.DurableCall;
import dev.faultline.harness.fault.trap.TrapSpec;
import dev.faultline.harness.fault.trap.Traps;
import dev.faultline.harness.search.frame.SearchEnded;
import dev.faultline.harness.search.frame.TrialKey;
import dev.faultline.harness.search.frame.TrialSelection;
import dev.faultline.harness.search.record.Trial.Outcome;
import dev.faultline.harness.settings.Shard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The trials of a migration.
 *
 * @param all in the order of their calls
 * @param selected those of this run, in the order in which they are tried
 */
record MigrationPlan(List<MigrationTrial> all, List<MigrationTrial> selected) {
    /** Each trial starts the whole stack. A shard or a sample by time has no such limits. */
    private static final Map<CallEffect, Integer> SAMPLE = Map.of(CallEffect.KILL, 12, CallEffect.RACE, 3);

    /**
     * A kill before a call would equal the kill after the previous one, so none is planned.
     *
     * @param hasReplica whether a caller has a second replica
     */
    static MigrationPlan of(
            Traps traps, List<DurableCall> calls, Predicate<String> hasReplica, TrialSelection selection) {
        String digest =
                TrialKey.digest(calls.stream().map(DurableCall::statement).toList());
        List<MigrationTrial> named = traps.only(TrapSpec.MigrationTrap.class).stream()
                .map(one -> named(one.trap(), calls, hasReplica, digest))
                .toList();
        if (!named.isEmpty()) {
            return new MigrationPlan(named, named);
        }
        boolean isLimited =
                selection.shard().equals(Shard.WHOLE) && selection.trialTime().isEmpty();
        List<MigrationTrial> all = new ArrayList<>();
        List<MigrationTrial> selected = new ArrayList<>();
        for (CallEffect effect : effectsOf(traps)) {
            List<MigrationTrial> trials = calls.stream()
                    .filter(call -> effect == CallEffect.KILL
                            || hasReplica.test(call.after().caller()))
                    .map(call -> new MigrationTrial(
                            new CallTrap(effect, effect == CallEffect.KILL ? call.after() : call.before()),
                            call.statement(),
                            digest))
                    .toList();
            all.addAll(trials);
            List<MigrationTrial> sample =
                    isLimited ? evenly(trials, Objects.requireNonNull(SAMPLE.get(effect))) : trials;
            EvenOrder.of(sample.size()).stream()
                    .map(sample::get)
                    .filter(trial -> selection.isInShard(trial.key))
                    .forEach(selected::add);
        }
        Set<MigrationTrial> chosen = new HashSet<>(selected);
        all.stream().filter(trial -> !chosen.contains(trial)).forEach(trial -> trial.outcome = Outcome.NOT_SELECTED);
        return new MigrationPlan(
                all,
                selection.inOrder(List.of(selected), trial -> trial.key).stream()
                        .flatMap(List::stream)
                        .toList());
    }

    /** The first and the last are among them, because they take and release locks. */
    private static List<MigrationTrial> evenly(List<MigrationTrial> trials, int most) {
        int count = Math.min(most, trials.size());
        return IntStream.range(0, count)
                .mapToObj(part -> trials.get(part * (trials.size() - 1) / Math.max(1, count - 1)))
                .toList();
    }

    private static List<CallEffect> effectsOf(Traps traps) {
        return traps.only(TrapSpec.EveryMigrationCall.class).stream()
                .flatMap(search -> search.effects().stream())
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    private static MigrationTrial named(
            CallTrap trap, List<DurableCall> calls, Predicate<String> hasReplica, String digest) {
        DurableCall call = calls.stream()
                .filter(each ->
                        each.after().equals(trap.point()) || each.before().equals(trap.point()))
                .findFirst()
                .orElseThrow(() -> new SearchEnded("an undisturbed upgrade has no durable call '"
                        + trap.point().text() + "'; search again with every-migration-call"));
        if (trap.effect() == CallEffect.RACE && !hasReplica.test(trap.point().caller())) {
            throw new SearchEnded(trap.point().caller() + " has no second replica that could start at the same time");
        }
        return new MigrationTrial(trap, call.statement(), digest);
    }
}
