package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.Deployment;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.record.VersionTimeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** The services of a Compose stack on one cluster. */
record ComposeDeployment(Cluster cluster, ClusterVersions state) implements Deployment {

    @Override
    public List<Service> services() {
        DeploymentOrder order = state.plan().order();
        return order.services(state::isJob).stream()
                .map(name -> new Service(
                        name,
                        state.isJob(name),
                        state.isChanged(name),
                        order.dependsOn(name),
                        List.<DeployedContainer>copyOf(places(name))))
                .toList();
    }

    /** Lists each container in the timeline with the old version. */
    void begin() {
        state.plan().order().services().forEach(name -> places(name).forEach(place -> place.record(StackVersion.OLD)));
    }

    @Override
    public void noteCompletedServices() {
        state.plan().order().services().stream()
                .filter(name -> places(name).stream()
                        .allMatch(place ->
                                place.node().isEmpty() && place.exitCode().equals(OptionalInt.of(0))))
                .forEach(state::noteCompleted);
    }

    @Override
    public List<String> leftOut() {
        List<String> phrases = new ArrayList<>();
        if (state.plan().order().runSetupCommands().stream().anyMatch(state::isChanged)) {
            phrases.add(
                    "the command of " + ComposeFile.SECTION + ".once on the new version (only a service runs again)");
        }
        for (String name : state.plan().versions().names()) {
            if (state.isChanged(name)) {
                state.plan()
                        .versions()
                        .sharedDirectories(name)
                        .forEach(target -> phrases.add("a change of " + target + " in " + name
                                + " (both versions mount the same directory there)"));
            } else if (state.isJob(name)) {
                phrases.add("the job " + name + " on the new version (it is unchanged, so it does not run again)");
            }
        }
        return phrases;
    }

    private List<ContainerPlace> places(String service) {
        List<Node> nodes = cluster.nodes().stream()
                .filter(node -> Objects.requireNonNull(node.member()).service().equals(service))
                .toList();
        ServicePlacement placement = state.setupStarter().places();
        if (!nodes.isEmpty()) {
            return nodes.stream()
                    .map(node -> new ContainerPlace(
                            cluster, state, service, placement.replica(node.name()), Optional.of(node)))
                    .toList();
        }
        int replicas = state.plan()
                .versions()
                .both(service)
                .mapToInt(each -> each.replicas())
                .max()
                .orElse(0);
        return IntStream.rangeClosed(1, replicas)
                .mapToObj(replica -> new ContainerPlace(cluster, state, service, replica, Optional.empty()))
                .toList();
    }

    @Override
    public String nameOf(StackVersion version) {
        return state.plan().nameOf(version);
    }

    @Override
    public VersionTimeline timeline() {
        return state.timeline();
    }
}
