package dev.faultline.harness.fault.kind.version;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.StagedCluster;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.PaperSystem;
import dev.faultline.harness.system.capability.HasAuxiliaryServices.Auxiliary;
import dev.faultline.harness.system.version.ContainerProof;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.Deployment;
import dev.faultline.harness.system.version.HasTwoVersions;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.UpgradeChoice;
import dev.faultline.harness.system.version.record.VersionTimeline;
import dev.faultline.harness.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A stack in memory with two versions, whose containers fail as a test says. Its nodes are n1 to n4. */
final class ScriptedStack implements PaperSystem, HasTwoVersions, Deployment {
    boolean declared = true;
    boolean sideBySide = true;
    boolean rollback;

    /** Each stop and start, such as {@code start n1 new}. */
    final List<String> steps = new ArrayList<>();

    /** The starts that end in an error. */
    final Set<String> failingStarts = new HashSet<>();

    /** By step, the container that then exits. */
    final Map<String, String> exitsAfter = new HashMap<>();

    boolean sameImage;

    private final StagedCluster cluster = new StagedCluster(4);
    private final List<Service> services = new ArrayList<>();
    private final List<Topology.Group> groups = new ArrayList<>();
    private final Map<String, Container> containers = new HashMap<>();

    ScriptedStack job(String name) {
        services.add(new Service(name, true, true, Set.of(), List.of(new Container(name, true))));
        return this;
    }

    /** A service that ends like a job, but is not known to be one. */
    ScriptedStack oneOff(String name) {
        services.add(new Service(name, false, true, Set.of(), List.of(new Container(name, true))));
        return this;
    }

    /** A group of one service whose replicas are these nodes. */
    ScriptedStack group(String name, boolean changed, Set<String> dependsOn, String... nodes) {
        groups.add(new Topology.Group(name, List.of(nodes), 1, List.of(), false));
        services.add(new Service(
                name,
                false,
                changed,
                dependsOn,
                Stream.of(nodes)
                        .<DeployedContainer>map(node -> new Container(node, false))
                        .toList()));
        return this;
    }

    /** A group in which each node is a service of its own. */
    ScriptedStack cluster(String name, String... nodes) {
        groups.add(new Topology.Group(name, List.of(nodes), nodes.length / 2 + 1, List.of(), false));
        for (String node : nodes) {
            services.add(new Service(node, false, true, Set.of(), List.of(new Container(node, false))));
        }
        return this;
    }

    Field field() {
        cluster.clock.letPausesPass();
        return new Field(cluster, this, Options.resolve(List.of(), Map.of()), cluster.clock);
    }

    @Override
    public Topology topology(List<String> nodes) {
        return new Topology(List.of(), groups, List.of());
    }

    @Override
    public Optional<Process> process(Node node) {
        return Optional.of(new Process(1, 1));
    }

    @Override
    public boolean declaresUpgrade() {
        return declared;
    }

    @Override
    public boolean promisesSideBySide() {
        return sideBySide;
    }

    @Override
    public boolean promisesRollback() {
        return rollback;
    }

    @Override
    public Deployment deployment(Cluster any, Options options) {
        return this;
    }

    @Override
    public List<String> makeImages(UpgradeChoice choice, Consumer<String> progress) {
        return List.of();
    }

    @Override
    public Deployment beginOnOld(Cluster any, UpgradeChoice choice, Clock clock) {
        return this;
    }

    @Override
    public VersionTimeline timeline() {
        return new VersionTimeline(nameOf(StackVersion.OLD), nameOf(StackVersion.NEW), List.of());
    }

    @Override
    public List<Service> services() {
        return services;
    }

    @Override
    public String nameOf(StackVersion version) {
        return version == StackVersion.OLD ? "app:1" : "app:2";
    }

    private final class Container implements DeployedContainer {
        private final String name;
        private final boolean isJob;
        private StackVersion version = StackVersion.OLD;
        private OptionalInt exitCode;

        Container(String name, boolean isJob) {
            this.name = name;
            this.isJob = isJob;
            this.exitCode = isJob ? OptionalInt.of(0) : OptionalInt.empty();
            containers.put(name, this);
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public Optional<Node> node() {
            return isJob ? Optional.empty() : Optional.of(cluster.node(name));
        }

        @Override
        public StackVersion version() {
            return version;
        }

        @Override
        public boolean exists() {
            return true;
        }

        @Override
        public void replace(StackVersion wanted) {
            if (exitCode.isEmpty()) {
                throw new IllegalStateException(name + " still runs");
            }
            version = wanted;
        }

        @Override
        public void start() {
            if (exitCode.isEmpty()) {
                return;
            }
            String step = "start " + name + " " + version.word();
            steps.add(step);
            exitCode =
                    failingStarts.contains(step) ? OptionalInt.of(1) : isJob ? OptionalInt.of(0) : OptionalInt.empty();
            Optional.ofNullable(containers.get(exitsAfter.get(step)))
                    .ifPresent(victim -> victim.exitCode = OptionalInt.of(1));
        }

        @Override
        public void stop() {
            if (exitCode.isEmpty()) {
                steps.add("stop " + name);
                exitCode = OptionalInt.of(0);
            }
        }

        @Override
        public void kill() {
            stop();
        }

        @Override
        public boolean isReady() {
            return exitCode.equals(isJob ? OptionalInt.of(0) : OptionalInt.empty());
        }

        @Override
        public OptionalInt exitCode() {
            return exitCode;
        }

        @Override
        public Optional<Auxiliary> auxiliary() {
            return Optional.empty();
        }

        @Override
        public List<String> lastLines() {
            return exitCode.orElse(0) == 0 ? List.of("listening") : List.of("ERROR no such column", "shutting down");
        }

        @Override
        public Optional<ContainerProof> proof() {
            return Optional.of(new ContainerProof(name, sameImage ? "app:1" : nameOf(version), "s", Optional.empty()));
        }
    }
}
