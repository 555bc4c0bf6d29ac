package dev.faultline.hunt;

import dev.faultline.harness.client.Workload;
import dev.faultline.harness.client.capability.ReadsBack;
import dev.faultline.harness.client.capability.ReplaysJourney;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.Aim;
import dev.faultline.harness.fault.FaultKind;
import dev.faultline.harness.fault.call.CallEffect;
import dev.faultline.harness.fault.catalogue.FaultRequest;
import dev.faultline.harness.fault.kind.version.VersionChange;
import dev.faultline.harness.fault.trap.TrapEffect;
import dev.faultline.harness.run.resolve.FaultTimingOptions;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.store.FaultEffect;
import dev.faultline.harness.store.ProcessEffect;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Seed;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a hunt may try: the guarantees that the system claims, and the faults under which it claims them.
 *
 * @param checks a journey comes last
 * @param targets the nodes that faults may affect, as values of {@code --targets}
 * @param nodeCounts the cluster sizes to draw from; a size that is listed twice is twice as likely
 * @param leftOut the workloads and faults that the hunt does not try, each with the reason
 * @param reach how the hunt reaches rare states
 * @param judgesAvailability whether a quorum that does not serve is a finding
 */
public record HuntScope(
        SystemUnderTest system,
        List<Check> checks,
        List<AllowedFault> faults,
        List<String> targets,
        List<Integer> nodeCounts,
        List<String> leftOut,
        Reach reach,
        boolean judgesAvailability) {
    public HuntScope {
        checks = List.copyOf(checks);
        faults = List.copyOf(faults);
        targets = List.copyOf(targets);
        nodeCounts = List.copyOf(nodeCounts);
        leftOut = List.copyOf(leftOut);
    }

    /** A plain test within this scope. */
    public Test sample(RoundResolver tests, Seed seed) {
        Check check = checks.get(0);
        if (hasOnlyJourney()) {
            return tests.of(check.name(), TierRoundPlanner.search(this, check, tests.common()), Map.of(), seed);
        }
        int nodes = nodeCounts.get(0);
        RoundLoad load = new RoundLoad(check.name(), nodes, check.workload().group(nodes), 1, 1, check.options());
        return tests.of(check.name(), load.applyTo(tests.common()), Map.of(), seed);
    }

    /**
     * What a hunt may do to reach rare states.
     *
     * @param realTime false in simulation, where only the traps apply
     * @param traps the effects that it may inject at crash points
     * @param imageShapes the shapes of its crash images; empty if it checks none
     * @param firstStart whether it may set traps in the first start
     * @param variables the values that it may give to variables of the Compose file
     */
    public record Reach(
            boolean realTime,
            List<TrapEffect> traps,
            List<String> imageShapes,
            boolean firstStart,
            Map<String, List<String>> variables) {
        public Reach {
            traps = List.copyOf(traps);
            imageShapes = List.copyOf(imageShapes);
            variables = Collections.unmodifiableMap(new TreeMap<>(variables));
        }

        /** How {@code --faults} and the results name traps with this effect. */
        static String word(TrapEffect effect) {
            return "trap:" + effect.word();
        }
    }

    /** Whether the hunt consists of one search, because a journey takes part in no other round. */
    public boolean hasOnlyJourney() {
        return checks.stream().allMatch(Check::isJourney);
    }

    boolean isJourney(String workload) {
        return checks.stream()
                .anyMatch(check -> check.isJourney() && check.name().equals(workload));
    }

    /** The same scope with traps in place of crash images. */
    HuntScope withoutImages() {
        List<TrapEffect> traps = Stream.of(TrapEffect.values())
                .filter(effect ->
                        reach.traps().contains(effect) || reach.imageShapes().contains(effect.word()))
                .toList();
        return new HuntScope(
                system,
                checks,
                faults,
                targets,
                nodeCounts,
                leftOut,
                new Reach(reach.realTime(), traps, List.of(), reach.firstStart(), reach.variables()),
                judgesAvailability);
    }

    /** Whether the hunt judges the availability of a cluster in real time, and so plans its faults around failovers. */
    boolean testsCluster() {
        return judgesAvailability && reach.realTime() && !faults.isEmpty();
    }

    /** Whether rounds end with a final failover. The system must claim to survive the silence of any member. */
    boolean checksRedundancy() {
        return testsCluster() && faults.stream().anyMatch(AllowedFault::silencesAnyMember);
    }

    /** The names of all faults that the hunt may inject. */
    public List<String> faultWords() {
        return Stream.concat(
                        faults.stream().map(AllowedFault::word),
                        reach.traps().stream().map(Reach::word))
                .toList();
    }

    /** Whether the user has allowed this fault without a target of its own. */
    boolean allows(FaultRequest wanted) {
        return faults.stream().anyMatch(fault -> fault.request().includes(wanted));
    }

    /** The nodes that a trap or a final restart may hit in a cluster of this size. */
    List<String> hittable(int nodes) {
        return FaultTimingOptions.hittable(TestSettings.DEFAULTS.with(Setting.TARGETS, targets), system, nodes);
    }

    /** The kill that the system claims to tolerate, if any. */
    Optional<AllowedFault> kill() {
        return faults.stream().filter(AllowedFault::isKill).findFirst();
    }

    /** Whether the system claims to tolerate a kill of any node that the targets allow, and not only one such as {@code kill@app}. */
    boolean mayKillAny() {
        return faults.stream()
                .anyMatch(fault -> fault.isKill() && fault.request().target().isEmpty());
    }

    /** Whether a round may end with a restart of its nodes. A system that survives a power failure survives a kill too. */
    boolean mayRestartAll(int nodes) {
        return (mayKillAny()
                        || !reach.imageShapes().isEmpty()
                        || reach.traps().stream().anyMatch(TrapEffect::crashes))
                && !hittable(nodes).isEmpty();
    }

    /** The faults that lead a node to its rarer file calls. */
    List<String> restartsAndActions(Predicate<String> actions) {
        return Stream.concat(
                        Stream.of(AllowedFault.KILL.word()).filter(any -> mayRestartAll(nodeCounts.get(0))),
                        faults.stream()
                                .filter(fault -> fault.maintenance()
                                        && actions.test(fault.kind().name()))
                                .map(AllowedFault::word))
                .toList();
    }

    /** The workloads that can read their data back after each crash. Registers come first, because they overwrite and delete. */
    List<Check> readableChecks() {
        return checks.stream()
                .filter(check -> check.workload() instanceof ReadsBack)
                .sorted(Comparator.comparing(check -> !((ReadsBack) check.workload()).overwrites()))
                .toList();
    }

    /** The nodes with data that this fault may hit whichever node leads, by its own target or else by those of the hunt. */
    List<String> damageable(FaultRequest fault, int nodes) {
        List<String> names = InitialNodeNames.of(nodes);
        Topology topology = system.topology(names);
        List<Aim> aims = fault.target().map(List::of).orElse(targets).stream()
                .flatMap(target -> Aim.named("--faults", target, topology, names).stream())
                .toList();
        return names.stream()
                .filter(node ->
                        topology.groupOf(node).map(Topology.Group::hasData).orElse(true))
                .filter(node -> aims.stream().anyMatch(aim -> aim.admits(Set.of(node))))
                .toList();
    }

    /**
     * A workload whose guarantee the system claims.
     *
     * @param options the user's options that apply to this workload; no round changes them
     */
    public record Check(Workload<?> workload, Map<String, String> options) {
        public Check {
            options = Map.copyOf(options);
        }

        String name() {
            return workload.name();
        }

        boolean isJourney() {
            return workload instanceof ReplaysJourney;
        }

        /** Whether the user has named the guarantee that this workload checks, by its option {@code consistency}. */
        boolean isNamed() {
            return options.containsKey("consistency");
        }
    }

    /**
     * A kind of fault that the system claims to tolerate.
     *
     * @param word its name in {@code --faults}, such as {@code kill} or {@code disk:lose}
     * @param maintenance whether it is a maintenance action of the system
     * @param byDefault whether a hunt injects it without being asked to
     */
    public record AllowedFault(String word, FaultKind kind, boolean maintenance, boolean byDefault) {
        static final FaultRequest KILL = FaultRequest.of("kill");
        static final FaultRequest PAUSE = FaultRequest.of("pause");
        static final FaultRequest GRACEFUL_RESTART = FaultRequest.of("restart").inShape("term");
        static final FaultRequest DEAD_CONNECTIONS =
                FaultRequest.of("connection").inShape("dead");
        static final FaultRequest RESETS = FaultRequest.of("connection").inShape("reset");
        static final FaultRequest LOST_REPLIES = FaultRequest.of("connection").inShape("lost-reply");

        private static final FaultRequest DEAD_CLIENT_CONNECTIONS = DEAD_CONNECTIONS.inShape("dead-client");

        FaultRequest request() {
            return FaultRequest.parse(word);
        }

        /** Whether it is of the kind with which traps and searches end a process. */
        boolean isKill() {
            return request().kind().equals(KILL.kind());
        }

        /** Whether it changes the system's version. A round has time for one, and must have stored data before it. */
        boolean isUpgrade() {
            return kind.name().equals(VersionChange.NAME);
        }

        /** Whether it may hit any member, and leaves that member without an answer to its peers. */
        boolean silencesAnyMember() {
            return (kind.processEffect() == ProcessEffect.PAUSED || kind.blocksLinks())
                    && !isInShapeWith(FaultEffect.HITS_CLIENTS)
                    && request().target().isEmpty();
        }

        private boolean isInShapeWith(FaultEffect effect) {
            return request()
                    .shape()
                    .filter(shape -> kind.effects(shape).contains(effect))
                    .isPresent();
        }

        /** Whether its damage stays after the heal, so that several such faults could ruin a majority. */
        boolean lasts() {
            return isInShapeWith(FaultEffect.DAMAGES_DATA);
        }

        /** Whether it leaves connections dead for good. */
        boolean killsConnections() {
            return killsConnections(word);
        }

        static boolean killsConnections(String word) {
            FaultRequest fault = FaultRequest.parse(word);
            return DEAD_CONNECTIONS.includes(fault) || DEAD_CLIENT_CONNECTIONS.includes(fault);
        }

        /** Whether a fault that a run recorded with this kind and shape is one of these. */
        boolean covers(String recordedKind, String shape) {

            if (recordedKind.equals(CallEffect.RESET.word())) {
                return request().equals(RESETS);
            }
            return TrapEffect.ofShape(shape).isEmpty()
                    && List.of(recordedKind.split("\\+", -1)).contains(kind.name())
                    && request()
                            .shape()
                            .map(own -> recordedKind.contains("+") || own.equals(shape))
                            .orElseGet(() -> !killsConnections(recordedKind + ":" + shape));
        }
    }
}
