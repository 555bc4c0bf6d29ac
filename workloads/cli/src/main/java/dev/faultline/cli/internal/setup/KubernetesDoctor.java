package dev.faultline.cli.internal.setup;

import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.kubernetes.internal.pods.ClusterChoice;
import dev.faultline.kubernetes.internal.safety.PermissionPreflight;
import dev.faultline.nodeimage.provision.Finding;
import dev.faultline.nodeimage.provision.Finding.State;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options and findings of {@code doctor} for a Kubernetes cluster. */
final class KubernetesDoctor {
    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "Checks the Kubernetes cluster of this context instead of this machine: your permissions, Pod"
                    + " Security and the faults that they allow. Also prints the role that Faultline needs.")
    @Nullable
    String context;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "The kubeconfig. Default: the file that kubectl reads.")
    @Nullable
    Path kubeconfig;

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            description = "Checks attaching in this namespace. Without it, doctor checks deploying, for which it"
                    + " creates an empty namespace for a moment.")
    @Nullable
    String namespace;

    @Option(
            names = "--tools-image",
            paramLabel = "NAME:TAG",
            defaultValue = ClusterChoice.LOCAL_TOOLS_IMAGE,
            description = "The name of the tools image, for a cluster with a policy on images.")
    String toolsImage = ClusterChoice.LOCAL_TOOLS_IMAGE;

    @Option(names = "--role", description = "Only prints the role, as a manifest. It needs no cluster.")
    boolean onlyRole;

    boolean areRequested() {
        return context != null || kubeconfig != null || namespace != null;
    }

    String role() {
        return PermissionPreflight.role(Optional.ofNullable(namespace));
    }

    List<Finding> findings() {
        PermissionPreflight preflight;
        try {
            preflight = PermissionPreflight.of(new ClusterChoice(
                    Optional.ofNullable(kubeconfig),
                    Optional.ofNullable(context),
                    Optional.ofNullable(namespace),
                    toolsImage));
        } catch (ProviderException e) {
            return List.of(finding("API server", State.MISSING, String.valueOf(e.getMessage())));
        }
        if (!preflight.obstacles().isEmpty()) {
            return preflight.obstacles().stream()
                    .map(obstacle -> finding("access", State.MISSING, obstacle))
                    .toList();
        }
        List<Finding> findings = new ArrayList<>();
        findings.add(new Finding(
                "access", State.OK, namespace == null ? "you may deploy" : "you may attach in " + namespace, ""));
        findings.add(new Finding("faults", State.OK, String.join(", ", preflight.available()), ""));
        Map<String, List<String>> byReason = new TreeMap<>();
        preflight
                .unavailable()
                .forEach((kind, reason) -> byReason.computeIfAbsent(reason, any -> new ArrayList<>())
                        .add(kind));
        byReason.forEach((reason, kinds) ->
                findings.add(finding("faults", State.WARNING, "no " + String.join(", ", kinds) + ": " + reason)));
        return findings;
    }

    /** The remedy is what follows the last semicolon of the sentence. */
    private static Finding finding(String name, State state, String sentence) {
        String text = sentence.replaceFirst("^--\\w+: ", "");
        int end = text.lastIndexOf("; ");
        return end < 0
                ? new Finding(name, state, text, "ask the cluster's administrator")
                : new Finding(name, state, text.substring(0, end), text.substring(end + 2));
    }
}
