package dev.faultline.harness.fault;

import dev.faultline.harness.time.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The sequence of faults that a run injects, read from a schedule or generated from the seed before the run. Random
 * kinds, shapes and targets are chosen without replacement until all are used, so that a short run covers many of them.
 *
 * @param gap the time without a fault before each fault
 * @param patience the longest wait for recovery after each fault, before the next gap begins
 * @param offsets by number, the random faults that overlap earlier ones: how long after the first fault of their group they
 *     start. A fault that is not listed starts a new group, and the gap and the wait for recovery apply between groups
 * @param variants if a kind was requested in several variants, such as {@code kill@app} and {@code kill@db}, the numbers of
 *     the faults of each variant
 */
public record FaultPlan(
        List<PlanEntry> faults,
        Duration gap,
        Duration patience,
        Map<Integer, Duration> offsets,
        Map<String, List<Integer>> variants) {
    /** The limit of {@code --overlap}, and of the number of kinds in {@code a+b}. */
    public static final int OVERLAP_MAX = 8;

    private static final Duration RECOVERY_TIME = Duration.ofSeconds(30);

    public FaultPlan {
        faults = List.copyOf(faults);
        offsets = Collections.unmodifiableMap(new TreeMap<>(offsets));
        variants = Collections.unmodifiableMap(new TreeMap<>(variants));
    }

    /** A plan in which no kind was requested in several variants. */
    public FaultPlan(List<PlanEntry> faults, Duration gap, Duration patience, Map<Integer, Duration> offsets) {
        this(faults, gap, patience, offsets, Map.of());
    }

    /** A plan in which no random faults overlap. */
    public FaultPlan(List<PlanEntry> faults, Duration gap, Duration patience) {
        this(faults, gap, patience, Map.of());
    }

    /** A plan that waits for recovery no longer than the gap, so a fault's effects may last into the next fault. */
    public FaultPlan(List<PlanEntry> faults, Duration gap) {
        this(faults, gap, gap);
    }

    /** The least time in which one of each kind can be injected, the wait before each included. */
    public static Duration timeForEach(List<FaultKind> kinds, Duration gap) {
        return kinds.stream()
                .map(kind -> kind.lead().plus(kind.hold()).plus(gap))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** The duration of the whole plan, if each fault has this overhead in addition to its hold. */
    public Duration timeNeeded(Duration extra) {
        return faults.stream()
                .map(entry -> entry.lead().plus(entry.hold()).plus(gap).plus(extra))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Whether every fault must be injected, however long the cluster takes to recover from earlier ones. */
    public boolean wantsAll() {
        return patience.compareTo(gap) > 0;
    }

    /** The duration that all faults share; empty if their durations differ or there are no faults. */
    public Optional<Duration> hold() {
        List<Duration> holds = faults.stream().map(PlanEntry::hold).distinct().toList();
        return holds.size() == 1 ? Optional.of(holds.get(0)) : Optional.empty();
    }

    /** No faults at all. */
    public static FaultPlan none() {
        return new FaultPlan(List.of(), Duration.ZERO);
    }

    /** A plan of exactly these faults, whose scheduled times determine the gaps. */
    public static FaultPlan scheduled(List<Scheduled> faults) {
        return new FaultPlan(List.copyOf(faults), Duration.ZERO);
    }

    /** Plans each shape of each kind once, on one node unless the shape needs more, with recovery after each fault. */
    public static FaultPlan each(List<FaultKind> kinds, Duration gap, Seed seed) {
        List<PlanEntry> plan = new ArrayList<>();
        for (FaultKind kind : kinds) {
            for (String shape : kind.shapes().stream().flatMap(List::stream).toList()) {
                Seed own = seed.fork("fault " + plan.size());
                FaultKind aimed =
                        kind.aims().isEmpty() ? kind : kind.aimedAt(List.of(aimFor(kind, shape, plan.size())));
                plan.add(new Planned(plan.size() + 1, aimed, shape, Target.ONE, kind.hold(), own));
            }
        }
        return new FaultPlan(plan, gap, RECOVERY_TIME);
    }

    /** The kind's targets take turns, except that a shape goes to a target that can have it: only an entry has clients. */
    private static Aim aimFor(FaultKind kind, String shape, int turn) {
        List<Aim> aims = new ArrayList<>(kind.aims());
        Collections.rotate(aims, -turn);
        return aims.stream().filter(aim -> aim.allows(kind, shape)).findFirst().orElse(aims.get(0));
    }

    /** Plans as many faults as could fit into {@code time}, with equal weights for all kinds. */
    public static FaultPlan mix(List<FaultKind> kinds, List<Target> targets, Duration gap, Duration time, Seed seed) {
        return mixOf(kinds.stream().map(Share::of).toList(), targets, gap, time, seed);
    }

    /** As many faults as could fit into {@code time} and their limits allow. */
    public static FaultPlan mixOf(List<Share> shares, List<Target> targets, Duration gap, Duration time, Seed seed) {
        return mixOf(shares, targets, gap, time, seed, 1);
    }

    /**
     * @param overlap the maximum number of simultaneous faults; the kinds of one share overlap regardless
     */
    public static FaultPlan mixOf(
            List<Share> shares, List<Target> targets, Duration gap, Duration time, Seed seed, int overlap) {
        return new OverlapGrouping(new RandomFaultMix(shares, targets, seed), overlap, seed).plan(gap, time);
    }

    /** The most random faults that are planned to be active at once; 1 if none overlap. */
    public int overlap() {
        List<Duration> ends = new ArrayList<>();
        int max = 1;
        for (PlanEntry entry : faults) {
            Duration start = offsets.getOrDefault(entry.number(), Duration.ZERO);
            ends.removeIf(end -> !offsets.containsKey(entry.number()) || end.compareTo(start) <= 0);
            ends.add(start.plus(entry.hold()));
            max = Math.max(max, ends.size());
        }
        return max;
    }
}
