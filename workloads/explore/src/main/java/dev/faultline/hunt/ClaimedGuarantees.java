package dev.faultline.hunt;

import dev.faultline.checkers.input.OptionValueParser;
import dev.faultline.checkers.input.SettingException;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.client.capability.IdleJourney;
import dev.faultline.harness.cluster.Capability;
import dev.faultline.harness.cluster.ProviderSource;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.drill.redundancy.SpareMembers;
import dev.faultline.harness.fault.FaultKind;
import dev.faultline.harness.fault.Planned;
import dev.faultline.harness.fault.catalogue.FaultRequest;
import dev.faultline.harness.fault.catalogue.Faults;
import dev.faultline.harness.fault.kind.membership.MemberRebuild;
import dev.faultline.harness.fault.kind.version.VersionChange;
import dev.faultline.harness.fault.trap.TrapEffect;
import dev.faultline.harness.fault.trap.Traps;
import dev.faultline.harness.load.routing.RoutingMode;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.option.Words;
import dev.faultline.harness.run.TestBuilder;
import dev.faultline.harness.run.resolve.CrashImageOptionCheck;
import dev.faultline.harness.run.resolve.FaultTimingOptions;
import dev.faultline.harness.run.resolve.SettingChecks;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.system.NodeRange;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.version.HasTwoVersions;
import dev.faultline.harness.time.Seed;
import dev.faultline.hunt.HuntScope.AllowedFault;
import dev.faultline.hunt.HuntScope.Check;
import dev.faultline.systems.simulated.LockStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the user says that a system guarantees, as written on the command line or in a Compose file. An empty list
 * stands for the default.
 *
 * @param workloads by default, those whose guarantees the system itself states, or that its HTTP client declares
 * @param options each applies to the workloads that accept it
 * @param faults may contain {@code default}, which stands for kills, pauses, network faults and maintenance actions
 * @param nodes null lets the hunt choose
 * @param variables the values that the hunt may give to variables of the Compose file
 * @param safetyOnly whether the hunt leaves availability unchecked, even if the system declares a quorum or a leader
 */
public record ClaimedGuarantees(
        List<String> workloads,
        Map<String, String> options,
        List<String> faults,
        List<String> targets,
        @Nullable Integer nodes,
        Map<String, List<String>> variables,
        boolean safetyOnly) {
    private static final String DEFAULT = "default";
    private static final String TRAP = "trap:";
    private static final String FIRST_START = TRAP + "first-start";

    /** The traps that the disk faults of these words bring with them. */
    private static final Map<String, List<TrapEffect>> TRAPS_OF = Map.of(
            DEFAULT,
            List.of(TrapEffect.KILL),
            "disk",
            List.of(
                    TrapEffect.KILL,
                    TrapEffect.LOSE,
                    TrapEffect.TORN,
                    TrapEffect.REORDER,
                    TrapEffect.EIO,
                    TrapEffect.FULL,
                    TrapEffect.DELAY),
            "disk:lose",
            List.of(TrapEffect.LOSE),
            "disk:torn",
            List.of(TrapEffect.TORN),
            "disk:reorder",
            List.of(TrapEffect.REORDER),
            "disk:eio",
            List.of(TrapEffect.EIO),
            "disk:full",
            List.of(TrapEffect.FULL));

    /** The crash images that these faults allow.  */
    private static final Map<String, List<String>> IMAGES_OF = Map.of(
            "disk", List.of("lose", "torn", "reorder"),
            "disk:lose", List.of("lose"),
            "disk:torn", List.of("lose", "torn"),
            "disk:reorder", List.of("lose", "reorder"));

    /** A lock-step program does not say which operations it knows, and may crash on the others. */
    private static final List<String> BASIC_WORKLOADS = List.of("register", "set");

    private static final List<String> DEFAULT_FAULTS =
            List.of("kill", "pause", "partition", "slow", "loss", "connection");

    /**
     * Resolves the names against a system and a provider.
     *
     * @param known all workloads, by name
     * @throws IllegalArgumentException with one line that names the option and what is allowed
     */
    public HuntScope scope(SystemUnderTest system, Map<String, Workload<?>> known, ProviderSource provider) {
        List<String> leftOut = new ArrayList<>();
        List<Integer> sizes = nodeCounts(system);
        List<Check> checks = withUsableJourney(
                checks(system, known, leftOut),
                journey -> new TestBuilder(system, journey).provider(provider),
                leftOut);
        List<String> aims = targets.isEmpty() ? TestSettings.DEFAULTS.get(Setting.TARGETS) : targets;
        checks.forEach(check -> builder(system, check, sizes.get(0), provider).build(new Seed(0)));
        TestBuilder builder =
                builder(system, checks.get(0), sizes.get(0), provider).with(Setting.TARGETS, aims);
        builder.build(new Seed(0));
        if (checks.get(0).isJourney()) {
            leftOut.add("random faults, crash points and availability: they need another workload than journey");
            HuntScope.Reach none = new HuntScope.Reach(true, List.of(), List.of(), false, Map.of());
            List<AllowedFault> atCalls =
                    TierRoundPlanner.atCalls(faults(system, builder, List.of(), new ArrayList<>()));
            return new HuntScope(system, checks, atCalls, aims, sizes, leftOut, none, false);
        }
        boolean judges = !safetyOnly && sizes.get(0) > 1 && SpareMembers.areDeclaredBy(system);
        if (!judges && sizes.get(0) > 1) {
            leftOut.add(
                    "availability: " + (safetyOnly ? "--safety-only leaves it out" : "declare a quorum or a leader"));
        }
        List<AllowedFault> allowed = faults(
                system,
                builder,
                judges && !provider.hasCapability(Capability.VIRTUAL_TIME)
                        ? ofClusters(system, sizes.get(0))
                        : List.of(),
                leftOut);
        HuntScope.Reach reach =
                reach(system, builder, provider, imageShapes(system, checks, sizes.get(0), provider, leftOut), leftOut);
        HuntScope scope = new HuntScope(system, checks, allowed, aims, sizes, leftOut, reach, judges);
        for (AllowedFault fault : allowed) {
            if (reach.realTime()
                    && fault.lasts()
                    && scope.damageable(fault.request(), sizes.get(0)).isEmpty()) {
                throw new SettingException(
                        "--faults",
                        fault.word()
                                + " hits the same node throughout a round, so it needs a target other than a follower or a link");
            }
        }
        return scope;
    }

    /** Moves a journey to the end. One that cannot be searched is left out, unless it was named or nothing else remains. */
    private List<Check> withUsableJourney(
            List<Check> checks, Function<Workload<?>, TestBuilder> testOf, List<String> leftOut) {
        List<Check> usable = new ArrayList<>(checks);
        usable.removeIf(Check::isJourney);
        for (Check journey : checks.stream().filter(Check::isJourney).toList()) {
            try {
                testOf.apply(journey.workload())
                        .settings(TestSettings.DEFAULTS.with(Setting.TRAP, Traps.of(TierRoundPlanner.RACES)))
                        .build(new Seed(0));
                usable.add(journey);
            } catch (IllegalArgumentException e) {
                String obstacle = "journey cannot be searched (" + e.getMessage() + ")";
                if (usable.isEmpty() || !workloads.isEmpty()) {
                    throw new SettingException("--workload", obstacle);
                }
                leftOut.add(obstacle);
            }
        }
        return usable;
    }

    static boolean bringsImages(String fault) {
        return IMAGES_OF.containsKey(fault);
    }

    private List<String> imageShapes(
            SystemUnderTest system, List<Check> checks, int size, ProviderSource provider, List<String> leftOut) {
        List<String> shapes = faults.stream()
                .flatMap(word -> IMAGES_OF.getOrDefault(word, List.of()).stream())
                .distinct()
                .toList();
        if (shapes.isEmpty() || size > 1 || provider.hasCapability(Capability.VIRTUAL_TIME)) {
            return List.of();
        }
        Map<String, String> needs = new LinkedHashMap<>();
        checks.forEach(check -> CrashImageOptionCheck.missing(system, check.workload(), size, provider::hasCapability)
                .ifPresent(need -> needs.put(check.name(), need)));
        needs.values().stream()
                .findFirst()
                .ifPresent(need ->
                        leftOut.add("crash images with " + String.join(", ", needs.keySet()) + ": they need " + need));
        if (needs.size() == checks.size()) {
            return List.of();
        }
        Stream<String> strict = Stream.of(TrapEffect.LOSE_STRICT.word()).filter(word -> faults.contains(TRAP + word));
        return Stream.concat(shapes.stream(), strict).toList();
    }

    private HuntScope.Reach reach(
            SystemUnderTest system,
            TestBuilder builder,
            ProviderSource provider,
            List<String> imageShapes,
            List<String> leftOut) {
        Map<String, TrapEffect> named = Words.byName(List.of(TrapEffect.values()), HuntScope.Reach::word);
        Set<TrapEffect> effects = EnumSet.noneOf(TrapEffect.class);
        for (String word : faults.isEmpty() ? List.of(DEFAULT) : faults) {
            // The recording begins after the first start, so images cannot replace the traps there.
            TRAPS_OF.getOrDefault(word, List.of()).stream()
                    .filter(effect -> faults.contains(FIRST_START) || !imageShapes.contains(effect.word()))
                    .forEach(effects::add);
            if (word.startsWith(TRAP) && !word.equals(FIRST_START)) {
                if (!named.containsKey(word)) {
                    throw OptionValueParser.unknown(
                            "--faults",
                            "trap",
                            word,
                            Stream.concat(named.keySet().stream(), Stream.of(FIRST_START))
                                    .toList());
                }
                effects.add(named.get(word));
            }
        }
        boolean firstStart = faults.contains(FIRST_START);
        if (firstStart && effects.stream().noneMatch(TrapEffect::crashes)) {
            effects.add(TrapEffect.KILL);
        }
        Optional<String> obstacle =
                effects.isEmpty() ? Optional.empty() : obstacleToTraps(system, builder, provider, firstStart);
        if (obstacle.isPresent()) {
            if (faults.stream().anyMatch(word -> word.startsWith(TRAP))) {
                throw new SettingException("--faults", obstacle.get());
            }
            leftOut.add("crash points: " + obstacle.get());
            effects.clear();
        }
        variables.forEach((name, values) -> {
            if (values.isEmpty()) {
                throw new IllegalArgumentException(
                        "x-faultline.guarantees.variables." + name + ": needs at least one value");
            }
        });
        return new HuntScope.Reach(
                !provider.hasCapability(Capability.VIRTUAL_TIME),
                List.copyOf(effects),
                imageShapes,
                firstStart,
                variables);
    }

    private static Optional<String> obstacleToTraps(
            SystemUnderTest system, TestBuilder builder, ProviderSource provider, boolean firstStart) {
        if (firstStart && !FaultTimingOptions.allowsFirstStart(system, provider::hasCapability)) {
            return Optional.of(FIRST_START + " needs a system from a Compose file, on provider docker");
        }
        try {
            FaultKind unused = kind("disk", builder);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of("traps need disk faults: " + SettingException.problemOf("--faults", e));
        }
    }

    private List<Check> checks(SystemUnderTest system, Map<String, Workload<?>> known, List<String> leftOut) {
        Map<String, Workload<?>> possible = new LinkedHashMap<>(known);
        possible.values().removeIf(workload -> !workload.canBeTriedOn(system));
        List<Check> candidates = (workloads.isEmpty() ? possible.keySet() : workloads)
                .stream()
                        .distinct()
                        .map(name ->
                                OptionValueParser.lookUp("--workload", "workload of " + system.name(), name, possible))
                        .map(workload -> new Check(workload, accepted(system, workload)))
                        .toList();
        requireUseOfOptions(system, candidates);
        List<Check> checks = candidates.stream()
                .filter(check -> !workloads.isEmpty() || isClaimed(system, check))
                .toList();
        if (checks.isEmpty() && system.origin().isPresent()) {
            checks = WorkloadChoice.leastDemanding(candidates).stream().toList();
        }
        if (checks.isEmpty()) {
            throw new SettingException(
                    "--workload",
                    "name the workloads whose guarantees " + system.name() + " claims with these options ("
                            + String.join(", ", possible.keySet()) + ")");
        }
        checks.forEach(check -> possible.remove(check.name()));
        if (!possible.isEmpty()) {
            leftOut.add("workloads whose guarantees the system does not claim (add them with --workload): "
                    + String.join(", ", possible.keySet()));
        }
        return checks;
    }

    private static boolean isClaimed(SystemUnderTest system, Check check) {
        Options resolved = SettingChecks.options(check.options(), system, check.workload());
        boolean declared = system instanceof TakesOperations clients
                && !clients.declaredOperations(check.name()).isEmpty();
        boolean assumed = !(system instanceof LockStep) || BASIC_WORKLOADS.contains(check.name());
        return !check.workload().isHuntedOnlyByName(system)
                && (check.isNamed() || declared || (assumed && check.workload().isGuaranteedBy(system, resolved)));
    }

    /** The options that the system or this workload declares, if it allows their values. */
    private Map<String, String> accepted(SystemUnderTest system, Workload<?> workload) {
        List<Option> declared = RoutingMode.withOptionsOf(system, workload, options.keySet());
        Map<String, String> accepted = new TreeMap<>(options);
        accepted.entrySet().removeIf(option -> !accepts(declared, option));
        return accepted;
    }

    private static boolean accepts(List<Option> declared, Map.Entry<String, String> option) {
        try {
            Options.resolve(declared, Map.ofEntries(option));
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Rejects an option that applies to no workload, with the message that {@code run} would print. */
    private void requireUseOfOptions(SystemUnderTest system, List<Check> checks) {
        for (Map.Entry<String, String> option : options.entrySet()) {
            if (checks.stream().noneMatch(check -> check.options().containsKey(option.getKey()))) {
                List<Option> declared = Stream.concat(
                                system.options().stream(),
                                checks.stream().flatMap(check -> check.workload().options(system).stream()))
                        .collect(Collectors.toMap(Option::name, one -> one, (first, later) -> first))
                        .values()
                        .stream()
                        .toList();
                Options.resolve(declared, Map.ofEntries(option));
            }
        }
    }

    /** Three nodes are the cheapest cluster that can fail over; some bugs need five. */
    private List<Integer> nodeCounts(SystemUnderTest system) {
        NodeRange range = system.nodes();
        if (nodes != null) {
            return List.of(nodes);
        }
        boolean free = system.origin().isEmpty() && range.preset() > 3 && range.contains(3);
        return free ? List.of(3, 3, 3, range.preset()) : List.of(range.preset());
    }

    private static TestBuilder builder(SystemUnderTest system, Check check, int nodes, ProviderSource provider) {
        TestBuilder test = new TestBuilder(system, IdleJourney.inPlaceOf(check.workload()))
                .provider(provider)
                .lacking(provider::lacking)
                .with(Setting.NODES, nodes)
                .with(Setting.CONCURRENCY, Integer.toString(check.workload().group(nodes) * 2))
                .with(Setting.TIME_LIMIT, Duration.ofMinutes(10));
        check.options().forEach((name, value) -> test.withEntry(Setting.OPTIONS, name, value));
        return test;
    }

    /** The further default faults of a hunt that judges availability. Connections die only between peers. */
    private static List<String> ofClusters(SystemUnderTest system, int nodes) {
        List<Topology.Group> groups =
                system.topology(InitialNodeNames.of(nodes)).groups();
        Stream<String> peers = groups.size() <= 1
                ? Stream.of("")
                : groups.stream()
                        .filter(group -> group.nodes().size() > 1 && (group.hasLeader() || group.quorum() > 1))
                        .map(group -> "@" + group.name() + (group.hasLeader() ? ":leader" : ":one"));
        return Stream.concat(Stream.of("restart"), peers.map(aim -> AllowedFault.DEAD_CONNECTIONS.word() + aim))
                .toList();
    }

    private List<AllowedFault> faults(
            SystemUnderTest system, TestBuilder builder, List<String> ofClusters, List<String> leftOut) {
        List<String> maintenance = Faults.names(Faults.maintenance(system));
        List<String> possible = Faults.namesOn(system, Faults.available(system));
        // A kill restarts only a pod's container, and so misses data that is on no persistent volume.
        List<String> defaults = Stream.of(
                        DEFAULT_FAULTS.stream(),
                        ofClusters.stream(),
                        MemberRebuild.declaredBy(
                                system, InitialNodeNames.of(system.nodes().preset()))
                                .stream(),
                        possible.stream().filter("pod-delete"::equals),
                        Stream.of(VersionChange.NAME)
                                .filter(any -> system instanceof HasTwoVersions stack && stack.declaresUpgrade()),
                        maintenance.stream())
                .flatMap(names -> names)
                .toList();
        List<String> wanted = faults.isEmpty() ? List.of(DEFAULT) : faults;
        List<String> words = wanted.stream()
                .filter(word -> !word.equals("none") && !word.startsWith(TRAP))
                .flatMap(word -> word.equals(DEFAULT) ? defaults.stream() : Stream.of(word))
                .distinct()
                .toList();
        List<AllowedFault> allowed = new ArrayList<>();
        List<String> impossible = new ArrayList<>();
        for (String word : words) {
            try {
                FaultKind kind = kind(word, builder);
                allowed.add(new AllowedFault(word, kind, maintenance.contains(word), defaults.contains(kind.name())));
            } catch (IllegalArgumentException e) {
                if (wanted.contains(word)) {
                    throw e;
                }
                impossible.add(word);
            }
        }
        if (!impossible.isEmpty()) {
            leftOut.add("faults that this cluster or machine does not support: " + String.join(", ", impossible));
        }
        List<String> others = new ArrayList<>(possible);
        others.removeIf(name -> name.contains("+")); // A hunt combines faults itself.
        others.removeIf(name ->
                words.stream().anyMatch(word -> FaultRequest.parse(word).kind().equals(name)));
        if (!others.isEmpty()) {
            leftOut.add("faults that were not selected (add them with --faults): " + String.join(", ", others));
        }
        return allowed;
    }

    private static FaultKind kind(String word, TestBuilder builder) {
        if (word.contains("=") || word.contains("+")) {
            throw new SettingException(
                    "--faults", "hunt chooses weights and combinations itself; name single kinds, not " + word);
        }
        Test test = builder.with(Setting.FAULTS, List.of(word)).build(new Seed(0));
        return ((Planned) test.plan().faults().get(0)).ofKind();
    }
}
