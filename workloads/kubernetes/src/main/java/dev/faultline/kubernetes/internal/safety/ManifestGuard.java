package dev.faultline.kubernetes.internal.safety;

import dev.faultline.harness.option.Words;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.function.Predicate;

/** Rejects manifests that reach beyond the run's own namespace, unless the user allows that. */
public final class ManifestGuard {
    public static final String CLUSTER_WIDE = "cluster-wide";

    private static final String OPTION = "--allow";
    private static final String NAMESPACE = "namespace/";
    private static final int NAMED_MAX = 5;

    private final List<String> allowed;
    private final Predicate<HasMetadata> customIsNamespaced;

    /**
     * @param allowed the words of {@code --allow}
     * @param customIsNamespaced whether an object whose kind the client has no class for belongs to a namespace
     */
    ManifestGuard(List<String> allowed, Predicate<HasMetadata> customIsNamespaced) {
        for (String word : allowed) {
            if (!word.matches(CLUSTER_WIDE + "|" + NAMESPACE + "[a-z0-9-]+")) {
                throw Words.unknown(OPTION, "permission", word, List.of(CLUSTER_WIDE, NAMESPACE + "NAME"));
            }
        }
        this.allowed = List.copyOf(allowed);
        this.customIsNamespaced = customIsNamespaced;
    }

    /** A guard that asks the cluster about custom kinds. A kind that the cluster does not know counts as cluster-wide. */
    public static ManifestGuard of(KubernetesClient client, List<String> allowed) {
        return new ManifestGuard(allowed, object -> {
            APIResourceList served = client.getApiResources(object.getApiVersion());
            return served != null
                    && served.getResources().stream()
                            .filter(resource -> !resource.getName().contains("/"))
                            .anyMatch(resource ->
                                    resource.getKind().equals(object.getKind()) && resource.getNamespaced());
        });
    }

    /**
     * Checks the objects that are about to be created.
     *
     * @param namespace the run's namespace
     * @throws IllegalArgumentException in one line that names the objects
     */
    public void check(List<? extends HasMetadata> objects, String namespace) {
        if (!allowed.contains(CLUSTER_WIDE)) {
            reject(
                    "cluster-wide objects",
                    "remove them, or pass " + OPTION + " " + CLUSTER_WIDE,
                    objects.stream()
                            .filter(object -> !isNamespaced(object))
                            .map(ManifestGuard::title)
                            .toList());
        }
        reject(
                "objects of other namespaces",
                "remove them or their metadata.namespace, or pass " + OPTION + " " + NAMESPACE + "NAME",
                objects.stream()
                        .filter(object -> isNamespaced(object) && isOutside(object, namespace))
                        .filter(object -> !allowed.contains(
                                NAMESPACE + object.getMetadata().getNamespace()))
                        .map(object ->
                                title(object) + " in " + object.getMetadata().getNamespace())
                        .toList());
        // Their claims would outlive the run, and they would adopt existing claims of the same names.
        reject(
                "StatefulSets with volume claims in other namespaces",
                "remove them or their metadata.namespace",
                objects.stream()
                        .filter(object -> isOutside(object, namespace) && hasClaims(object))
                        .map(ManifestGuard::title)
                        .toList());
    }

    private static boolean hasClaims(HasMetadata object) {
        return object instanceof StatefulSet set
                && set.getSpec() != null
                && !set.getSpec().getVolumeClaimTemplates().isEmpty();
    }

    /** Whether the object does not live in this namespace. */
    public boolean isBeyond(HasMetadata object, String namespace) {
        return !isNamespaced(object) || isOutside(object, namespace);
    }

    private boolean isNamespaced(HasMetadata object) {
        return object instanceof GenericKubernetesResource
                ? customIsNamespaced.test(object)
                : object instanceof Namespaced;
    }

    /** Whether the object names a namespace other than this one. */
    public static boolean isOutside(HasMetadata object, String namespace) {
        String own = object.getMetadata() == null ? null : object.getMetadata().getNamespace();
        return own != null && !own.isEmpty() && !own.equals(namespace);
    }

    private static void reject(String what, String remedy, List<String> found) {
        if (found.isEmpty()) {
            return;
        }
        int more = found.size() - NAMED_MAX;
        throw new IllegalArgumentException("--system: the manifests have " + what + " ("
                + String.join(", ", found.subList(0, Math.min(NAMED_MAX, found.size())))
                + (more > 0 ? " and " + more + " more" : "") + "); " + remedy);
    }

    private static String title(HasMetadata object) {
        return object.getKind()
                + (object.getMetadata() == null
                        ? ""
                        : " " + object.getMetadata().getName());
    }
}
