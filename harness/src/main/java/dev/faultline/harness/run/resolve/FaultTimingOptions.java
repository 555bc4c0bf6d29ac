package dev.faultline.harness.run.resolve;

import dev.faultline.checkers.input.SettingException;
import dev.faultline.harness.cluster.Capability;
import dev.faultline.harness.drill.redundancy.SpareMembers;
import dev.faultline.harness.fault.Aim;
import dev.faultline.harness.fault.FaultPlan;
import dev.faultline.harness.fault.PlanEntry;
import dev.faultline.harness.fault.Scheduled;
import dev.faultline.harness.fault.Target;
import dev.faultline.harness.fault.Trigger;
import dev.faultline.harness.fault.Trigger.FileCall;
import dev.faultline.harness.fault.kind.process.Kill;
import dev.faultline.harness.fault.trap.TrapSpec;
import dev.faultline.harness.fault.trap.TrapWatcher;
import dev.faultline.harness.fault.trap.Traps;
import dev.faultline.harness.fault.trigger.FaultPacing;
import dev.faultline.harness.option.Amounts;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.option.RequestBursts;
import dev.faultline.harness.settings.ExtendLoadOption;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.system.HasLeader;
import dev.faultline.harness.system.KeepsLog;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Resolves {@code --trap}, {@code --first-fault}, {@code --final-restart} and {@code --rapid}. */
public final class FaultTimingOptions {
    private static final Duration RESTART_HOLD = Duration.ofMillis(100);

    private FaultTimingOptions() {}

    /** The pace of a test whose settings have been resolved. */
    public static FaultPacing pace(TestSettings settings, SystemUnderTest system, int nodes) {
        return new FaultPacing(
                settings.get(Setting.RAPID),
                settings.find(Setting.FIRST_FAULT).orElse(Duration.ZERO),
                settings.get(Setting.FINAL_RESTART),
                !settings.isDefault(Setting.TRAP),
                settings.needSearch(),
                !ExtendLoadOption.isOn(settings.get(Setting.OPTIONS)),
                mayHit(settings, system, InitialNodeNames.of(nodes)));
    }

    private static Predicate<Set<String>> mayHit(TestSettings settings, SystemUnderTest system, List<String> nodes) {
        List<String> words = settings.get(Setting.TARGETS);
        if (words.contains(Target.ALL.word())) {
            return any -> true;
        }
        List<Aim> aims = words.stream()
                .flatMap(word -> Aim.named(Setting.TARGETS.name(), word, system.topology(nodes), nodes).stream())
                .toList();
        return hit -> aims.stream().anyMatch(aim -> aim.admits(hit));
    }

    /**
     * Only a container is started in the same way after a crash as before it. Other systems distinguish a first start
     * from a restart.
     */
    public static boolean allowsFirstStart(SystemUnderTest system, Predicate<Capability> provider) {
        return provider.test(Capability.LOCAL_CONTAINERS) && system instanceof KeepsLog;
    }

    /** The nodes that {@code --targets} allows to be hit whichever node leads. */
    public static List<String> hittable(TestSettings settings, SystemUnderTest system, int nodes) {
        Predicate<Set<String>> mayHit = mayHit(settings, system, InitialNodeNames.of(nodes));
        return InitialNodeNames.of(nodes).stream()
                .filter(node -> mayHit.test(Set.of(node)))
                .toList();
    }

    /** The members that take turns in the final failover of a test whose settings have been resolved. */
    public static List<SpareMembers> spares(
            TestSettings settings, SystemUnderTest system, int nodes, String workload, Options options) {
        List<String> names = InitialNodeNames.of(nodes);
        return SpareMembers.of(system, names, workload, options, mayHit(settings, system, names));
    }

    private static void requireFinalFailover(FaultKindResolver selection) {
        if (selection.provider().offers(Capability.VIRTUAL_TIME)) {
            throw new IllegalArgumentException(Setting.FINAL_FAILOVER
                    + ": needs provider docker, kubernetes or ssh, not "
                    + selection.provider().name());
        }
        if (selection.settings().has(Setting.BACKUP_AT)) {
            throw new IllegalArgumentException(Setting.FINAL_FAILOVER + ": needs the data that " + Setting.BACKUP_AT
                    + " destroys; use one of them");
        }
        selection.requireKind(Setting.FINAL_FAILOVER.name(), "pause");
    }

    /** @throws IllegalArgumentException if the provider cannot honor these options */
    static void requireSupport(FaultKindResolver selection) {
        boolean simulated = selection.provider().offers(Capability.VIRTUAL_TIME);
        String provider = selection.provider().name();
        if (selection.settings().get(Setting.FINAL_FAILOVER)) {
            requireFinalFailover(selection);
        }
        if (simulated && selection.settings().get(Setting.RAPID)) {
            throw new IllegalArgumentException(
                    Setting.RAPID + ": needs provider docker, kubernetes or ssh, not " + provider);
        }
        if (!simulated && RequestBursts.isOn(selection.settings().get(Setting.OPTIONS))) {
            throw SettingException.withoutColon(
                    "--option", RequestBursts.OPTION.name() + ": needs provider sim, not " + provider);
        }
        if (RequestBursts.isOn(selection.settings().get(Setting.OPTIONS))
                && (selection.settings().get(Setting.OPEN_LOOP)
                        || !selection.settings().get(Setting.RATE).isConstant())) {
            throw SettingException.withoutColon(
                    "--option", RequestBursts.OPTION.name() + ": needs a constant --rate, without --open-loop");
        }
    }

    /** The plan with the traps and the final restarts after its random faults. */
    static FaultPlan addTo(FaultPlan plan, FaultKindResolver selection, Seed seed) {
        TestSettings settings = selection.settings();
        List<String> nodes = InitialNodeNames.of(selection.nodes());
        FaultPacing pacing = pace(settings, selection.system(), nodes.size());
        Duration limit = settings.get(Setting.TIME_LIMIT);
        if (pacing.firstFault().isNegative() || pacing.firstFault().compareTo(limit) >= 0) {
            throw new IllegalArgumentException("--first-fault: must be less than the --time-limit of "
                    + Amounts.text(limit) + ", not " + Amounts.text(pacing.firstFault()));
        }
        List<String> hittable = hittable(settings, selection.system(), nodes.size());
        if (hittable.isEmpty() && (pacing.traps() || pacing.finalRestart())) {
            throw new SettingException(
                    "--targets", "--trap and --final-restart need a target other than a follower or a link");
        }
        List<PlanEntry> entries = new ArrayList<>(plan.faults());
        Optional<String> only = Optional.of("leader")
                .filter(word -> settings.get(Setting.TARGETS).equals(List.of(word)));
        Traps traps = settings.get(Setting.TRAP);
        for (TrapSpec asked : traps.forceCatchUps() ? CatchUpTrapCheck.placeholders(selection) : traps.all()) {
            int number = entries.size() + 1;
            Scheduled trap = NodeTrapPlanner.entry(
                    asked,
                    number,
                    pacing.firstFault(),
                    only.filter(any -> selection.system() instanceof HasLeader),
                    nodes,
                    selection.system().topology(nodes),
                    seed.fork("trap").fork(number));
            selection.requireKind(Setting.TRAP.name(), trap.kind());
            entries.add(trap);
        }
        requireTriggers(Setting.TRAP.name(), entries, selection);
        if (pacing.searchesPoints()) {
            NodeTrapPlanner.requireSearchable(plan, selection);
        }
        if (pacing.finalRestart()) {
            selection.requireKind(Setting.FINAL_RESTART.name(), "kill");
            List<List<String>> turns = pacing.mayHit().test(Set.copyOf(nodes))
                    ? List.of(nodes)
                    : hittable.stream().map(List::of).toList();
            for (int i = 0; i < turns.size(); i++) {
                entries.add(new Scheduled(
                        entries.size() + 1,
                        new Kill(new TreeSet<>(turns.get(i))),
                        limit.plus(RESTART_HOLD.multipliedBy(i)),
                        RESTART_HOLD));
            }
        }
        return new FaultPlan(entries, plan.gap(), plan.patience(), plan.offsets(), plan.variants());
    }

    /** @throws IllegalArgumentException if the system or the provider cannot give an entry the event that it waits for */
    static void requireTriggers(String option, List<? extends PlanEntry> entries, FaultKindResolver selection) {
        int traps = 0;
        for (PlanEntry any : entries) {
            if (!(any instanceof Scheduled entry) || entry.trigger().isEmpty()) {
                continue;
            }
            Optional<FileCall> call = entry.trigger().flatMap(Trigger::fileCall);
            SystemUnderTest system = selection.system();
            ProviderSupport provider = selection.provider();
            String problem = null;
            if (entry.needsLeader() && !(system instanceof HasLeader)) {
                problem = "a trap depends on the leader, but " + system.name() + " does not report one";
            } else if (entry.trigger().get().event() instanceof Trigger.LogLine
                    && system.logs().isEmpty()) {
                problem = system.name() + " has no log";
            } else if (call.filter(FileCall::firstStart).isPresent() && !allowsFirstStart(system, provider::offers)) {
                problem =
                        "a trap in the first start needs a system from a Compose file or an image, on provider docker";
            } else if (call.isPresent() && ++traps > TrapWatcher.TRAPS_MAX) {
                problem = "a run can have at most " + TrapWatcher.TRAPS_MAX + " traps at crash points";
            }
            if (problem != null) {
                throw new SettingException(option, problem);
            }
        }
    }
}
