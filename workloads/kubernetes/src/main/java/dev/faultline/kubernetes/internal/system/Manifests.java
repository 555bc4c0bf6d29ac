package dev.faultline.kubernetes.internal.system;

import dev.faultline.compose.yaml.WrittenText;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.secret.Secrets;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the objects of a manifest file, of a directory of such files, or of a Helm chart. */
public final class Manifests {
    /** The name of the settings file, which is no manifest. */
    static final String SETTINGS = "faultline.yaml";

    private static final String HOOK = "helm.sh/hook";
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private Manifests() {}

    /**
     * The objects in the order in which to create them.
     *
     * @param values files with values for a chart; later ones override earlier ones
     * @throws IllegalArgumentException in one line that names the file
     */
    public static List<HasMetadata> read(Path path, List<Path> values, String namespace) {
        if (!Files.exists(path)) {
            throw new IllegalArgumentException("--system: " + path
                    + " does not exist; name a manifest, a directory, a Helm chart or statefulset/NAME");
        }
        if (!values.isEmpty() && !Helm.isChart(path)) {
            throw new IllegalArgumentException(
                    "--values: applies only to a Helm chart, and " + path + " has no Chart.yaml");
        }
        Stream<HasMetadata> objects = Helm.isChart(path)
                ? parse(Helm.render(path, values, namespace), path.toString()).stream()
                        .filter(Manifests::isInstalled)
                : files(path).stream()
                        .flatMap(file -> parse(WrittenText.of(file, file.toString()), file.toString()).stream());
        // What pods refer to must exist before them.
        List<HasMetadata> ordered =
                objects.sorted(Comparator.comparing(Manifests::makesPods)).toList();
        ordered.forEach(Manifests::maskSecrets);
        return ordered;
    }

    private static List<Path> files(Path path) {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        if (Files.exists(path.resolve("kustomization.yaml"))) {
            throw new IllegalArgumentException("--system: " + path
                    + " is a kustomization; write it to a file with kubectl kustomize, and name that file");
        }
        try (Stream<Path> all = Files.list(path)) {
            return all.filter(file -> file.toString().matches(".*\\.(ya?ml|json)") && !file.endsWith(SETTINGS))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new IllegalArgumentException(path + ": cannot be read: " + e.getMessage(), e);
        }
    }

    private static List<HasMetadata> parse(String text, String name) {
        Object read;
        try {
            // The library takes a text that begins with a brace for one JSON document.
            read = YAML.unmarshal(new ByteArrayInputStream(("---\n" + text).getBytes(StandardCharsets.UTF_8)));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    name + ": is not a Kubernetes manifest: "
                            + Excerpts.line(String.valueOf(e.getMessage()).replaceAll("\\s+", " ")),
                    e);
        }
        return flatten(read, name).toList();
    }

    private static Stream<HasMetadata> flatten(@Nullable Object read, String name) {
        if (read == null) {
            return Stream.empty();
        }
        if (read instanceof KubernetesResourceList<?> list) {
            return flatten(list.getItems(), name);
        }
        if (read instanceof List<?> documents) {
            return documents.stream().flatMap(document -> flatten(document, name));
        }
        if (read instanceof HasMetadata object
                && object.getMetadata() != null
                && object.getMetadata().getName() != null) {
            return Stream.of(object);
        }
        throw new IllegalArgumentException(
                name + ": is not a Kubernetes manifest: each document needs apiVersion, kind and metadata.name");
    }

    /** Hooks for tests, upgrades and deletions are no part of an installation. */
    private static boolean isInstalled(HasMetadata object) {
        return object.getMetadata()
                .getAnnotations()
                .getOrDefault(HOOK, "install")
                .contains("install");
    }

    private static boolean makesPods(HasMetadata object) {
        return List.of("Pod", "StatefulSet", "Deployment", "DaemonSet", "ReplicaSet", "Job", "CronJob")
                .contains(object.getKind());
    }

    /** Keeps the passwords of Secrets out of the logs that a run stores. */
    private static void maskSecrets(HasMetadata object) {
        if (object instanceof Secret secret) {
            secret.getStringData().forEach(Secrets::addSetting);
            secret.getData()
                    .forEach((key, value) -> Secrets.addSetting(
                            key, new String(Base64.getMimeDecoder().decode(value), StandardCharsets.UTF_8)));
        }
    }
}
