package dev.faultline.harness.fault;

import dev.faultline.harness.time.Dice;
import dev.faultline.harness.time.Seed;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Arranges the faults of a {@link RandomFaultMix} in groups that overlap. The faults of a wave start one after another and are then all
 * active together. Either each keeps its own hold, or the earlier ones stay until the later ones have ended, so that a node
 * also restarts during a partition. With {@code --overlap}, a group's first fault sometimes stays for a second wave.
 */
final class OverlapGrouping {
    /** A fault starts after this part of the time that its wave has left. Short delays catch the first reaction to a fault. */
    private static final List<Integer> ONE_IN = List.of(100, 16, 4, 3, 2);

    private final RandomFaultMix mix;
    private final int overlap;
    private final Dice dice;
    private final List<PlanEntry> plan = new ArrayList<>();
    private final Map<Integer, Duration> offsets = new HashMap<>();
    private List<Planned> upcoming;
    private Duration used = Duration.ZERO;

    /** A fault and its times since the start of its group. */
    private record Slot(Planned fault, Duration start, Duration end) {
        /** The same fault, active until a little after {@code later} has ended. */
        Slot outlasting(Slot later) {
            Duration until = later.end.plus(later.fault.hold().dividedBy(4));
            return until.compareTo(end) > 0 ? new Slot(fault, start, until) : this;
        }
    }

    OverlapGrouping(RandomFaultMix mix, int overlap, Seed seed) {
        this.mix = mix;
        this.overlap = overlap;
        this.dice = seed.fork("overlaps").dice();
        this.upcoming = mix.next();
    }

    /** As many groups as could fit into {@code time}. */
    FaultPlan plan(Duration gap, Duration time) {
        while (used.compareTo(time) < 0 && !upcoming.isEmpty()) {
            List<Planned> wave = new ArrayList<>(take());
            if (overlap > 1 && mayOverlap(wave)) {
                fill(wave, overlap, time);
            }
            List<Slot> group = arrange(wave, Duration.ZERO);
            if (overlap > 1 && wave.size() > 1 && dice.below(3) == 0) {
                addSecondWave(group, time);
            }
            add(group);
        }
        return new FaultPlan(plan, gap, gap, offsets);
    }

    private List<Planned> take() {
        List<Planned> taken = upcoming;
        upcoming = mix.next();
        return taken;
    }

    /** A fault that must be alone is planned ahead of the wave, so that it does not end the wave early. */
    private void fill(List<Planned> wave, int size, Duration time) {
        while (!upcoming.isEmpty() && wave.size() + upcoming.size() <= size && used.compareTo(time) < 0) {
            if (mayOverlap(upcoming)) {
                wave.addAll(take());
            } else {
                add(arrange(take(), Duration.ZERO));
            }
        }
    }

    private static boolean mayOverlap(List<Planned> faults) {
        return faults.stream().allMatch(fault -> Overlaps.possible(fault.ofKind(), fault.shape()));
    }

    private List<Slot> arrange(List<Planned> wave, Duration from) {
        List<Slot> slots = new ArrayList<>();
        Duration start = from;
        Duration firstEnd = ChronoUnit.FOREVER.getDuration();
        for (Planned fault : wave) {
            Duration end = start.plus(fault.hold());
            slots.add(new Slot(fault, start, end));
            firstEnd = end.compareTo(firstEnd) < 0 ? end : firstEnd;
            start = start.plusMillis(firstEnd.minus(start).toMillis() / dice.oneOf(ONE_IN));
        }
        if (dice.below(2) == 0) {
            for (int i = slots.size() - 2; i >= 0; i--) {
                slots.set(i, slots.get(i).outlasting(slots.get(i + 1)));
            }
        }
        return slots;
    }

    private void addSecondWave(List<Slot> group, Duration time) {
        List<Planned> wave = new ArrayList<>();
        fill(wave, overlap - 1, time);
        Slot first = group.get(0);
        Duration from =
                end(group.subList(1, group.size())).plus(first.fault.hold().dividedBy(4));
        for (Slot slot : arrange(wave, from)) {
            group.add(slot);
            first = first.outlasting(slot);
        }
        group.set(0, first);
    }

    private void add(List<Slot> group) {
        int first = plan.size() + 1;
        for (Slot slot : group) {
            Planned fault = slot.fault;
            int number = plan.size() + 1;
            Duration hold = slot.end.minus(slot.start);
            plan.add(new Planned(number, fault.ofKind(), fault.shape(), fault.target(), hold, fault.seed()));
            if (number > first) {
                offsets.put(number, slot.start);
            }
        }
        used = used.plus(end(group));
    }

    private static Duration end(List<Slot> slots) {
        return slots.stream().map(Slot::end).max(Duration::compareTo).orElseThrow();
    }
}
