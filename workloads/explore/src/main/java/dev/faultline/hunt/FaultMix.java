package dev.faultline.hunt;

import dev.faultline.harness.settings.ExtendLoadOption;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.time.Dice;
import dev.faultline.hunt.HuntScope.AllowedFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The faults of one round, and the time that the round needs for them.
 *
 * @param words the value of {@code --faults}
 * @param overlap how many faults may be active at once
 */
record FaultMix(
        List<String> words, List<String> targets, Duration hold, Duration interval, int overlap, Duration time) {
    /** Short rounds cover more ground, but the next cluster needs about this long to start. */
    private static final Duration ROUND = Duration.ofSeconds(20);

    private static final Duration CRASH_ROUND = Duration.ofSeconds(30);

    /** Allowance for the delay with which some kinds of fault take effect. */
    private static final Duration LEAD = Duration.ofSeconds(1);

    private static final int KINDS_MAX = 4;

    /**
     * Draws a mix.
     *
     * @param turn how many rounds of this style the workload has had; the first ones take the most revealing settings
     */
    static FaultMix of(InjectionStyle style, int turn, HuntScope scope, LearnedSettings lessons, Dice dice) {
        List<AllowedFault> own = style.faults(scope);
        List<String> targets = scope.targets();
        FaultMix mix = switch (style) {
            case LINKS -> onLinks(turn, scope, dice);
            case NO_FAULTS, CALL_POINTS -> new FaultMix(List.of(), targets, Duration.ZERO, Duration.ZERO, 1, ROUND);
            case CRASHES -> crashes(own, turn, scope, dice);
            case CRASH_IMAGES, CRASH_POINTS, CATCH_UPS, TRIGGERS, AGED -> provoking(own, scope, dice);
            case FAILOVER, SEQUENCE -> failover(own, turn, targets, lessons.failoverHold(), dice);
            case DEPLOYMENT -> deployment(own, turn, scope, dice);
            case MAINTENANCE -> maintenance(own, scope, dice);
            case MIX ->
                new FaultMix(
                        some(own, 1, dice),
                        targets(targets, dice),
                        millis(500, 6000, dice),
                        millis(500, 3000, dice),
                        1,
                        ROUND);
            case OVERLAP -> overlapping(some(own, 2, dice), targets(targets, dice), dice);
            case GUIDED ->
                new FaultMix(
                        own.stream().map(AllowedFault::word).toList(),
                        targets,
                        Duration.ofMillis(1500),
                        Duration.ofMillis(500),
                        2,
                        ROUND);
        };
        return mix.fitted(style == InjectionStyle.GUIDED ? 1 : lessons.intervalFactor(style));
    }

    /** In real time the interval begins when the nodes answer, and most kills spare a majority, so that writes go on between them. */
    private static FaultMix crashes(List<AllowedFault> own, int turn, HuntScope scope, Dice dice) {
        AllowedFault crash = own.get(own.size() - 1 - turn % own.size());
        List<String> words = List.of(crash.word());
        List<String> targets = scope.targets();
        if (scope.reach().realTime()) {
            boolean all = !crash.isKill() && turn < own.size();
            return new FaultMix(
                    words,
                    all ? narrowed(targets, "all") : targets,
                    millis(100, 200, dice),
                    millis(100, 400, dice),
                    1,
                    CRASH_ROUND);
        }
        return new FaultMix(
                words,
                turn < own.size() || dice.below(2) == 0 ? narrowed(targets, "all") : targets,
                millis(100, 500, dice),
                millis(1000, 2000, dice),
                1,
                CRASH_ROUND);
    }

    /** The rounds take turns, so that every link gets its faults. */
    private static FaultMix onLinks(int turn, HuntScope scope, Dice dice) {
        List<String> words = new ArrayList<>(TierRoundPlanner.linkFaults(scope));
        Collections.rotate(words, -turn * KINDS_MAX);
        return new FaultMix(
                words.stream().limit(KINDS_MAX).toList(),
                scope.targets(),
                millis(2000, 3000, dice),
                millis(1000, 2000, dice),
                1,
                CRASH_ROUND);
    }

    /** Restarts, elections and maintenance actions make a system do what it rarely does. */
    private static FaultMix provoking(List<AllowedFault> own, HuntScope scope, Dice dice) {
        List<String> words = new ArrayList<>();
        scope.kill().ifPresent(kill -> words.add(kill.word()));
        List<AllowedFault> others =
                own.stream().filter(fault -> !words.contains(fault.word())).toList();
        if (!others.isEmpty()) {
            words.addAll(some(others, 1, dice));
        }
        return new FaultMix(words, scope.targets(), millis(200, 2000, dice), millis(1000, 2500, dice), 1, CRASH_ROUND);
    }

    private static FaultMix failover(List<AllowedFault> own, int turn, List<String> targets, Duration hold, Dice dice) {
        List<String> words = new ArrayList<>();
        own.stream().filter(fault -> fault.kind().blocksLinks()).findFirst().ifPresent(cut -> words.add(cut.word()));
        if (turn > 0 || words.isEmpty()) {
            words.add(dice.oneOf(own).word());
        }
        Duration interval = millis(2000, 4000, dice);
        return new FaultMix(
                words.stream().distinct().toList(),
                narrowed(targets, "leader"),
                hold,
                interval,
                1,
                hold.plus(interval).plus(LEAD).multipliedBy(2));
    }

    /** Once each has run alone, an upgrade comes during a partition half of the time, and otherwise before or after another fault. */
    private static FaultMix deployment(List<AllowedFault> own, int turn, HuntScope scope, Dice dice) {
        AllowedFault change = own.get(turn % own.size());
        List<AllowedFault> others = InjectionStyle.FAILOVER.faults(scope).stream()
                .filter(fault -> !own.contains(fault))
                .toList();
        List<String> words = List.of(change.word());
        if (turn >= own.size() && !others.isEmpty()) {
            words = others.stream()
                    .filter(fault -> change.isUpgrade() && fault.kind().blocksLinks())
                    .findFirst()
                    .filter(any -> dice.below(2) == 0)
                    .map(cut -> List.of(cut.word() + "+" + change.word()))
                    .orElseGet(() -> List.of(change.word(), dice.oneOf(others).word()));
        }
        return new FaultMix(words, scope.targets(), millis(2000, 4000, dice), millis(3000, 5000, dice), 1, CRASH_ROUND);
    }

    private static FaultMix maintenance(List<AllowedFault> actions, HuntScope scope, Dice dice) {
        List<String> words = new ArrayList<>(some(actions, 1, dice));
        List<AllowedFault> others = InjectionStyle.MIX.faults(scope).stream()
                .filter(fault -> !fault.maintenance())
                .toList();
        if (!others.isEmpty()) {
            words.add(dice.oneOf(others).word());
        }
        return new FaultMix(
                words, scope.targets(), millis(300, 3000, dice), millis(200, 1500, dice), 1 + dice.below(3), ROUND);
    }

    /** Either independent faults that may overlap, or a pair whose second fault always begins during the first. */
    private static FaultMix overlapping(List<String> words, List<String> targets, Dice dice) {
        boolean pair = dice.below(2) == 0;
        return new FaultMix(
                pair ? List.of(words.get(0) + "+" + words.get(1)) : words,
                targets,
                millis(2000, 8000, dice),
                millis(500, 2500, dice),
                pair ? 1 : 2 + dice.below(2),
                ROUND);
    }

    /** Leaving kinds out lets the others occur more often, which is the idea of swarm testing. */
    private static List<String> some(List<AllowedFault> faults, int min, Dice dice) {
        int max = Math.min(KINDS_MAX, faults.size());
        return dice.shuffled(faults).stream()
                .limit(min + dice.below(max - min + 1))
                .map(AllowedFault::word)
                .toList();
    }

    private static List<String> targets(List<String> allowed, Dice dice) {
        return dice.below(2) == 0 ? allowed : narrowed(allowed, dice.oneOf(List.of("leader", "one", "minority")));
    }

    static List<String> narrowed(List<String> allowed, String wanted) {
        return allowed.contains(wanted) ? List.of(wanted) : allowed;
    }

    /** A multiple of 100 ms, equally likely in each factor of two. */
    static Duration millis(int min, int max, Dice dice) {
        double drawn = min * StrictMath.pow((double) max / min, dice.nextDouble());
        return Duration.ofMillis(Math.round(drawn / 100) * 100);
    }

    /** Stretches the interval, and makes the round long enough for one fault of each kind. */
    FaultMix fitted(int intervalFactor) {
        Duration gap = interval.multipliedBy(intervalFactor);
        Duration needed = hold.plus(gap).plus(LEAD).multipliedBy(words.size());
        long seconds = Math.max(time.toSeconds(), needed.toSeconds() + 1);
        return new FaultMix(words, targets, hold, gap, overlap, Duration.ofSeconds(seconds));
    }

    /** A copy of the settings with this mix. */
    TestSettings applyTo(TestSettings settings) {
        TestSettings timed = settings.with(Setting.TIME_LIMIT, time);
        if (words.isEmpty()) {
            return timed;
        }
        return withManyFaults(timed)
                .with(Setting.FAULTS, words)
                .with(Setting.TARGETS, targets)
                .with(Setting.FAULT_HOLD, hold)
                .with(Setting.FAULT_INTERVAL, interval)
                .with(Setting.OVERLAP, overlap);
    }

    /** Operations need not succeed during the faults, and a later round draws the faults for which this one has no time. */
    static TestSettings withManyFaults(TestSettings settings) {
        return settings.with(Setting.SAFETY_ONLY, true)
                .withEntry(Setting.OPTIONS, ExtendLoadOption.OPTION.name(), "no");
    }
}
