package dev.faultline.kubernetes.internal.cluster;

import dev.faultline.compose.internal.StatedGuarantees;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.kubernetes.internal.pods.Controller;
import dev.faultline.kubernetes.internal.pods.DataVolumes;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * What is tested in the cluster.
 *
 * @param manifests the objects to create in a namespace of the given name; when attaching, the workloads as they run
 * @param members one for each node
 * @param controllers those of the members, by name
 * @param service the Service through which clients connect; empty if they connect to pods
 * @param reset the command that removes the data of earlier runs, which has no words if there is nothing to remove
 * @param startsWithin how long the pods may take to become ready
 * @param guarantees what the settings tell the command hunt
 */
public record Subject(
        Function<String, List<HasMetadata>> manifests,
        List<Topology.Member> members,
        Map<String, Controller> controllers,
        DataVolumes data,
        Optional<String> service,
        Optional<List<String>> reset,
        Duration startsWithin,
        StatedGuarantees guarantees) {

    /** Stands for the run's namespace while it has no name yet. */
    public static final String SOME_NAMESPACE = "faultline-run";

    Controller controllerOf(Topology.Member member) {
        return Objects.requireNonNull(controllers.get(member.service()));
    }
}
