package dev.faultline.kubernetes.internal.safety;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The faults that Faultline refuses for a set of workloads whatever the cluster would permit, each with reason and remedy. */
final class Restrictions {
    /** The annotation by which the owner of a workload lists the {@code emptyDir} and {@code ephemeral} volumes that hold nothing of value. */
    static final String DISPOSABLE = "faultline.dev/disposable-volumes";

    private static final String DEPLOY = "; let Faultline deploy the manifests instead";

    private final Map<String, String> reasons = new TreeMap<>();

    private Restrictions() {}

    /**
     * The reasons by kind of fault.
     *
     * @param objects only the StatefulSets and Deployments among them count
     */
    static Map<String, String> of(List<? extends HasMetadata> objects, boolean attached) {
        Restrictions found = new Restrictions();
        if (attached) {
            found.refuse(List.of("disk"), "it could damage the data of a running workload" + DEPLOY);
            found.refuse(
                    List.of("upgrade", ApiFaults.UPGRADE),
                    "a new version could change the data of a running workload for good" + DEPLOY);
            found.refuse(
                    List.of(ApiFaults.DRAIN, ApiFaults.NODE_FAILURE),
                    "Faultline changes no node when it attaches" + DEPLOY);
        }
        objects.forEach(object -> pod(object).ifPresent(pod -> found.examine(object, pod, attached)));
        return found.reasons;
    }

    /** Whether a pod shares namespaces with its node, so that firewall rules or signals inside it would hit the node. */
    static boolean reachesNode(HasMetadata object) {
        return pod(object)
                .filter(pod -> Boolean.TRUE.equals(pod.getHostNetwork()) || Boolean.TRUE.equals(pod.getHostPID()))
                .isPresent();
    }

    /** How many pods the workloads have; at least one. */
    static int pods(List<? extends HasMetadata> objects) {
        return Math.max(
                1,
                objects.stream()
                        .filter(object -> pod(object).isPresent())
                        .map(object -> Optional.ofNullable(
                                object instanceof StatefulSet set
                                        ? set.getSpec().getReplicas()
                                        : ((Deployment) object).getSpec().getReplicas()))
                        .mapToInt(replicas -> replicas.orElse(1))
                        .sum());
    }

    private void examine(HasMetadata workload, PodSpec pod, boolean attached) {
        String name = workload.getKind().toLowerCase(Locale.ROOT) + "/"
                + workload.getMetadata().getName();
        if (reachesNode(workload)) {
            refuse(
                    ApiFaults.OTHERS,
                    name + " has hostNetwork or hostPID, so the fault would hit the node; remove them");
        }
        if (!rollsByItself(workload)) {
            refuse(
                    List.of(ApiFaults.RESTART, ApiFaults.UPGRADE),
                    name + " is paused or does not update all its pods by itself; change its update strategy");
        }
        if (attached && workload instanceof StatefulSet) {
            refuse(List.of(ApiFaults.SCALE), "scaling " + name + " down could lose its data" + DEPLOY);
        }
        if (attached) {
            volumeLostWithPod(workload, pod)
                    .ifPresent(volume -> refuse(
                            ApiFaults.ALL,
                            "a pod of " + name + " would lose its "
                                    + (volume.getEmptyDir() != null ? "emptyDir" : "ephemeral") + " volume "
                                    + volume.getName()
                                    + "; if that holds no data, list it in the workload's annotation " + DISPOSABLE));
        }
        if (attached && workload instanceof StatefulSet set && updatesOnDeletion(set)) {
            refuse(
                    List.of(ApiFaults.DELETE, ApiFaults.EVICT),
                    name + " has an update pending under OnDelete, so a replaced pod would run another revision;"
                            + " finish or revert the update");
        }
    }

    /** Under OnDelete, currentRevision may stay behind after all pods are updated, so the counts decide. */
    private static boolean updatesOnDeletion(StatefulSet set) {
        StatefulSetUpdateStrategy strategy = set.getSpec().getUpdateStrategy();
        StatefulSetStatus status = set.getStatus();
        return strategy != null
                && "OnDelete".equals(strategy.getType())
                && (status == null
                        || !Objects.equals(
                                status.getObservedGeneration(),
                                set.getMetadata().getGeneration())
                        || !Objects.equals(status.getUpdatedReplicas(), status.getReplicas()));
    }

    private static Optional<Volume> volumeLostWithPod(HasMetadata workload, PodSpec pod) {
        List<String> disposable = List.of(workload.getMetadata()
                .getAnnotations()
                .getOrDefault(DISPOSABLE, "")
                .split("\\s*,\\s*"));
        return pod.getVolumes().stream()
                .filter(volume -> volume.getEmptyDir() != null || volume.getEphemeral() != null)
                .filter(volume -> !disposable.contains(volume.getName()))
                .findFirst();
    }

    private static boolean rollsByItself(HasMetadata workload) {
        if (workload instanceof Deployment deployment) {
            return !Boolean.TRUE.equals(deployment.getSpec().getPaused());
        }
        StatefulSetUpdateStrategy strategy = ((StatefulSet) workload).getSpec().getUpdateStrategy();
        Integer partition = strategy == null || strategy.getRollingUpdate() == null
                ? null
                : strategy.getRollingUpdate().getPartition();
        return strategy == null || (!"OnDelete".equals(strategy.getType()) && (partition == null || partition == 0));
    }

    private static Optional<PodSpec> pod(HasMetadata object) {
        if (object instanceof StatefulSet set) {
            return Optional.ofNullable(set.getSpec())
                    .map(spec -> spec.getTemplate())
                    .map(pod -> pod.getSpec());
        }
        return object instanceof Deployment deployment
                ? Optional.ofNullable(deployment.getSpec())
                        .map(spec -> spec.getTemplate())
                        .map(pod -> pod.getSpec())
                : Optional.empty();
    }

    private void refuse(List<String> kinds, String reason) {
        kinds.forEach(kind -> reasons.putIfAbsent(kind, reason));
    }
}
