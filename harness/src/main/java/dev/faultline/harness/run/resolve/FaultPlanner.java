package dev.faultline.harness.run.resolve;

import dev.faultline.harness.fault.FaultKind;
import dev.faultline.harness.fault.FaultPlan;
import dev.faultline.harness.fault.PlanEntry;
import dev.faultline.harness.fault.Planned;
import dev.faultline.harness.fault.Scheduled;
import dev.faultline.harness.fault.Share;
import dev.faultline.harness.fault.Target;
import dev.faultline.harness.fault.catalogue.Faults;
import dev.faultline.harness.fault.kind.network.Cut;
import dev.faultline.harness.net.Link;
import dev.faultline.harness.option.Amounts;
import dev.faultline.harness.option.TimeLimitException;
import dev.faultline.harness.settings.ExtendLoadOption;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.capability.ServesOneApplication;
import dev.faultline.harness.time.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the faults of a test. Its errors are one line that names the option and what is allowed. */
public final class FaultPlanner {
    /** The time that is allowed for injecting a fault, proving it and recovering from it. */
    static final Duration RECOVERY_TIME = Duration.ofSeconds(5);

    /** Clients that lost their connections recover later than the system, and the run must show their recovery. */
    private static final Duration RECONNECT_TIME = Duration.ofSeconds(3);

    private final TestSettings settings;
    private final SystemUnderTest system;
    private final FaultKindResolver selection;

    public FaultPlanner(TestSettings settings, SystemUnderTest system, int nodes, ProviderSupport provider) {
        SettingChecks.faultTimes(settings);
        this.settings = settings;
        this.system = system;
        this.selection = new FaultKindResolver(settings, system, nodes, provider);
    }

    /**
     * The planned faults.
     *
     * @param kinds the kinds that the plan was drawn from
     */
    public record Chosen(FaultPlan plan, List<String> kinds) {
        private static Chosen of(FaultPlan plan, List<FaultKind> kinds) {
            return new Chosen(plan, Faults.names(kinds).stream().distinct().toList());
        }
    }

    /** The faults of the schedule if there is one, and otherwise a mix that the seed draws. */
    public Chosen plan(Seed seed) {
        Duration timeLimit = SettingChecks.time("--time-limit", settings.get(Setting.TIME_LIMIT));
        if (settings.searchUpgrade()) {
            return new Chosen(FaultPlan.none(), UpgradeSearchCheck.validate(selection));
        } else if (settings.get(Setting.TRAP).areAtCalls()) {
            return new Chosen(FaultPlan.none(), CallTrapCheck.validate(selection));
        }
        FaultTimingOptions.requireSupport(selection);
        if (!settings.has(Setting.SCHEDULE)) {
            return mixed(timeLimit, seed);
        }
        FaultPlan plan = new ScheduleFileLoader(settings.get(Setting.SCHEDULE), selection).plan();
        return new Chosen(
                plan, plan.faults().stream().map(PlanEntry::kind).distinct().toList());
    }

    /** The default faults that do not fit into the time limit. The first always stays, so that a limit without room for any is rejected. */
    List<String> defaultsWithoutTime() {
        List<String> words = settings.get(Setting.FAULTS);
        if (!(system instanceof ServesOneApplication)
                || !words.equals(ServesOneApplication.DEFAULT_FAULTS)
                || settings.get(Setting.TRAP).areProvoked()) {
            return List.of();
        }
        List<Share> shares = selection.shares(aims(settings.get(Setting.TARGETS)), new RequestedFaultVariants());
        Duration timeLimit = settings.get(Setting.TIME_LIMIT);
        int fitting = shares.size();
        while (fitting > 1 && timeForEach(shares.subList(0, fitting)).compareTo(timeLimit) > 0) {
            fitting--;
        }
        return words.subList(fitting, words.size());
    }

    private Chosen mixed(Duration timeLimit, Seed seed) {
        TargetOptionParser aims = aims(settings.get(Setting.TARGETS));
        RequestedFaultVariants variants = new RequestedFaultVariants();
        List<Share> shares = forFailover(selection.shares(aims, variants), timeLimit);
        List<FaultKind> drawn = kindsOf(shares);
        int overlap = settings.get(Setting.OVERLAP);
        if (overlap > 1 && drawn.isEmpty()) {
            throw new IllegalArgumentException("--overlap: applies only to the faults that --faults names");
        }
        selection.requireUse(Faults.names(drawn));
        boolean searchesPoints = settings.get(Setting.TRAP).areProvoked();
        if (!searchesPoints) {
            requireTimeFor(shares, timeLimit);
        }
        FaultPlan plan =
                FaultPlan.mixOf(shares, aims.plain(), settings.get(Setting.FAULT_INTERVAL), timeLimit, seed, overlap);
        if (ExtendLoadOption.isOn(settings.get(Setting.OPTIONS)) || searchesPoints) {
            plan = variants.withEach(plan, shares, aims.plain(), seed);
        }
        FaultPlan all = FaultTimingOptions.addTo(variants.addTo(plan), selection, seed);
        Stream<String> added =
                all.faults().stream().filter(Scheduled.class::isInstance).map(PlanEntry::kind);
        return new Chosen(
                all,
                Stream.concat(Faults.names(drawn).stream(), added).distinct().toList());
    }

    /** Every shape of the named kinds once, or of all default kinds if none is named. */
    public Chosen eachOnce(Seed seed) {
        TargetOptionParser aims =
                aims(settings.isDefault(Setting.TARGETS) ? List.of(Target.ONE.word()) : settings.get(Setting.TARGETS));
        List<FaultKind> chosen = settings.isDefault(Setting.FAULTS)
                ? selection.possible().stream().map(aims::aim).toList()
                : kindsOf(selection.shares(aims, new RequestedFaultVariants()));
        selection.requireUse(Faults.names(chosen));
        FaultPlan plan =
                FaultPlan.each(chosen, settings.get(Setting.FAULT_INTERVAL).plus(RECONNECT_TIME), seed);
        return Chosen.of(selection.nodes() == 2 ? withoutRepeatedPartitions(plan) : plan, chosen);
    }

    /** Whatever its shape, a partition of two nodes blocks either one direction or both. */
    private static FaultPlan withoutRepeatedPartitions(FaultPlan plan) {
        List<String> nodes = InitialNodeNames.of(2);
        Set<Set<Link>> seen = new HashSet<>();
        List<PlanEntry> kept = new ArrayList<>();
        for (PlanEntry entry : plan.faults()) {
            Planned fault = (Planned) entry;
            boolean repeated = fault.ofKind().blocksLinks()
                    && fault.resolve(nodes, nodes.get(0)) instanceof Cut cut
                    && !seen.add(cut.links());
            if (!repeated) {
                kept.add(new Planned(
                        kept.size() + 1, fault.ofKind(), fault.shape(), fault.target(), fault.hold(), fault.seed()));
            }
        }
        return new FaultPlan(kept, plan.gap(), plan.patience());
    }

    private TargetOptionParser aims(List<String> words) {
        List<String> nodes = InitialNodeNames.of(selection.nodes());
        return new TargetOptionParser(words, system.topology(nodes), nodes);
    }

    private static List<FaultKind> kindsOf(List<Share> shares) {
        return shares.stream().flatMap(share -> share.kinds().stream()).toList();
    }

    /** The least time in which each share comes once. Of overlapping kinds, the longest counts. */
    private Duration timeForEach(List<Share> shares) {
        return FaultPlan.timeForEach(
                shares.stream()
                        .map(share -> Collections.max(share.kinds(), Comparator.comparing(FaultKind::hold)))
                        .toList(),
                settings.get(Setting.FAULT_INTERVAL));
    }

    /** Lengthens the faults to what the system needs for a failover, if the user set no duration and they fit. */
    private List<Share> forFailover(List<Share> shares, Duration timeLimit) {
        Optional<Duration> wanted = system.usualFaultHold();
        if (settings.has(Setting.FAULT_HOLD) || wanted.isEmpty()) {
            return shares;
        }
        List<Share> longer =
                shares.stream().map(share -> share.holding(wanted.get())).toList();
        return timeForEach(longer).compareTo(timeLimit) > 0 ? shares : longer;
    }

    /** Rejects a time limit in which a requested kind would never be injected. */
    private void requireTimeFor(List<Share> shares, Duration timeLimit) {
        Duration needed = timeForEach(shares);
        if (needed.compareTo(timeLimit) > 0) {
            String names = shares.stream()
                    .map(share -> String.join("+", Faults.names(share.kinds())))
                    .collect(Collectors.joining(", "));
            Duration enough = Collections.max(List.of(needed, timeForEach(forFailover(shares, SettingChecks.TIME_MAX))))
                    .plus(RECOVERY_TIME.multipliedBy(shares.size()));
            throw new TimeLimitException(
                    "--time-limit: injecting each of " + names + " once takes "
                            + needed.toSeconds() + " s, not " + Amounts.plain(timeLimit.toMillis() / 1000.0)
                            + "; raise it, or shorten --fault-hold or --fault-interval",
                    enough);
        }
    }
}
