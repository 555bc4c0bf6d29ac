package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.OtherVersion;
import dev.faultline.compose.file.SourceFiles;
import dev.faultline.compose.file.UpgradeSetting;
import dev.faultline.compose.file.VersionPair;
import dev.faultline.compose.service.Service;
import dev.faultline.compose.service.ServiceImage;
import dev.faultline.compose.service.VersionImageNames;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.Upgradable;
import dev.faultline.harness.system.version.Deployment;
import dev.faultline.harness.system.version.HasTwoVersions;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.UpgradeChoice;
import dev.faultline.harness.time.Clock;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The versions of a Compose stack, and which of them each cluster runs. A cluster that does not upgrade runs the Compose file's own. */
final class StackVersions implements HasTwoVersions {
    static final Option OPTION = Option.text(
            Upgradable.UPGRADE_TO, "the new image of the group or service that the fault upgrade aims at", "NAME:TAG");

    private final StackStarter own;
    private final String ownName;
    private final Optional<OtherVersion> other;
    private final FaultlineSection settings;
    private final Function<ComposeFile, StackStarter> starters;
    private final Map<UpgradeChoice, UpgradePlan> plans = new ConcurrentHashMap<>();
    private final Map<Cluster, ClusterVersions> byCluster = Collections.synchronizedMap(new WeakHashMap<>());
    private final Map<Node, ClusterVersions> byNode = Collections.synchronizedMap(new WeakHashMap<>());

    /** @param starters returns the starter of any version */
    StackVersions(
            ComposeFile file,
            SourceFiles sources,
            Optional<OtherVersion> other,
            FaultlineSection settings,
            Function<ComposeFile, StackStarter> starters) {
        this.own = starters.apply(file);
        this.ownName = String.valueOf(sources.paths().get(0).getFileName());
        this.other = other;
        this.settings = settings;
        this.starters = starters;
    }

    /**
     * The services that an override file changes. It needs neither a section nor the engine, so two names of one image count as a change.
     *
     * @throws IllegalArgumentException with one line if either version cannot be read
     */
    static List<String> changedServices(SourceFiles sources, Map<String, String> environment, Path override) {
        ComposeFile own = ComposeFile.read(sources, environment);
        Setting merged = ComposeFile.read(sources.followedBy(List.of(override)), environment)
                .top();
        VersionPair versions = VersionPair.of(own, own.top(), VersionImageNames.apart(merged, own.services(), "other"));
        return versions.names().stream().filter(versions::isDeclaredDifferently).toList();
    }

    @Override
    public boolean declaresUpgrade() {
        return other.isPresent();
    }

    @Override
    public List<String> servicesBesideNodes() {
        List<String> nodes = settings.nodes().stream().map(Service::name).toList();
        return Stream.concat(Stream.of(own.file()), other.stream().map(OtherVersion::file))
                .flatMap(file -> file.services().values().stream())
                .filter(service -> service.replicas() > 0 && !nodes.contains(service.name()))
                .map(Service::name)
                .distinct()
                .toList();
    }

    @Override
    public boolean promisesSideBySide() {
        return other.map(version -> version.setting().sideBySide()).orElse(true);
    }

    @Override
    public boolean promisesRollback() {
        return other.map(version -> version.setting().rollback()).orElse(false);
    }

    @Override
    public List<String> makeImages(UpgradeChoice choice, Consumer<String> progress) {
        return plan(choice).versions().makeImages(progress);
    }

    UpgradePlan plan(UpgradeChoice choice) {
        return plans.computeIfAbsent(choice, this::newPlan);
    }

    private UpgradePlan newPlan(UpgradeChoice choice) {
        if (other.isEmpty() && choice.image().isEmpty()) {
            throw new IllegalArgumentException("an upgrade needs the setting " + ComposeFile.SECTION + "."
                    + UpgradeSetting.KEY + ", or --option " + Upgradable.UPGRADE_TO + "=IMAGE");
        }
        VersionPair declared = VersionPair.of(own.file(), document(StackVersion.OLD), document(StackVersion.NEW));
        VersionPair versions = choice.image().isEmpty()
                ? declared
                : VersionPair.of(own.file(), document(StackVersion.OLD), withImage(declared, choice));
        return new UpgradePlan(
                versions,
                new DeploymentOrder(versions, settings),
                Map.of(
                        StackVersion.OLD, starters.apply(versions.old()),
                        StackVersion.NEW, starters.apply(versions.next())),
                Map.of(
                        StackVersion.OLD,
                        fileName(StackVersion.OLD),
                        StackVersion.NEW,
                        choice.image().isEmpty() ? fileName(StackVersion.NEW) : choice.image()));
    }

    private Optional<OtherVersion> describing(StackVersion version) {
        return other.filter(found -> found.setting().version() == version);
    }

    private Setting document(StackVersion version) {
        return describing(version).map(OtherVersion::file).orElse(own.file()).top();
    }

    private String fileName(StackVersion version) {
        return describing(version).map(OtherVersion::name).orElse(ownName);
    }

    /** The chosen services get the image, and so do the jobs that run theirs, and any service that needs their build. */
    private Setting withImage(VersionPair declared, UpgradeChoice choice) {
        DeploymentOrder order = new DeploymentOrder(declared, settings);
        Set<String> switched = new HashSet<>(choice.services());
        for (String name : choice.services()) {
            ServiceImage image =
                    declared.service(name, StackVersion.NEW).orElseThrow().image();
            declared.next().services().values().stream()
                    .filter(service -> service.image().isMadeLike(image))
                    .filter(service -> order.isJob(service.name())
                            || (image.isBuilt() && !service.image().isBuilt()))
                    .forEach(service -> switched.add(service.name()));
        }
        return declared.next()
                .top()
                .changed(part -> !part.name().equals("services")
                        ? part
                        : part.changed(service -> switched.contains(service.name())
                                ? VersionImageNames.onlyImage(service, choice.image())
                                : service));
    }

    @Override
    public Deployment beginOnOld(Cluster cluster, UpgradeChoice choice, Clock clock) {
        ClusterVersions state = new ClusterVersions(plan(choice), clock);
        byCluster.put(cluster, state);
        cluster.nodes().forEach(node -> register(node, cluster));
        ComposeDeployment deployment = new ComposeDeployment(cluster, state);
        deployment.begin();
        return deployment;
    }

    @Override
    public Deployment deployment(Cluster cluster, Options options) {
        return new ComposeDeployment(
                cluster,
                of(cluster).orElseThrow(() -> new IllegalStateException("this run did not begin on the old version")));
    }

    /** Notes the cluster of a node, which may have been added during the run. */
    void register(Node node, Cluster cluster) {
        of(cluster).ifPresent(state -> byNode.put(node, state));
    }

    /** Empty unless the cluster upgrades. */
    Optional<ClusterVersions> of(Cluster cluster) {
        return Optional.ofNullable(byCluster.get(cluster));
    }

    /** The container of the node's present version. */
    ServiceContainer on(Node node) {
        return Optional.ofNullable(byNode.get(node))
                .map(state -> state.starterOf(node))
                .orElse(own)
                .on(node);
    }

    PostStartSetup setup(Cluster cluster) {
        return of(cluster).map(ClusterVersions::setupStarter).orElse(own).setup();
    }

    PostStartSetup setup(Node node) {
        return Optional.ofNullable(byNode.get(node))
                .map(ClusterVersions::setupStarter)
                .orElse(own)
                .setup();
    }
}
