package dev.faultline.kubernetes.internal.system;

import dev.faultline.compose.ForeignServices;
import dev.faultline.compose.yaml.Project;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.compose.yaml.WrittenText;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.kubernetes.internal.cluster.Subject;
import dev.faultline.kubernetes.internal.pods.Controller;
import dev.faultline.kubernetes.internal.safety.ManifestGuard;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A system on Kubernetes, read from its manifests or from the cluster, with its settings.
 *
 * @param settings those that it shares with Compose files
 */
public record Description(ForeignServices settings, Subject subject) {
    /** On a StatefulSet or Deployment, this annotation may hold the text of the settings file. */
    public static final String ANNOTATION = "faultline.dev/settings";

    private static final String SERVICE = "service";
    private static final String RESET = "reset";
    private static final Duration TO_START = Duration.ofMinutes(3);
    private static final Pattern RUNNING = Pattern.compile("(statefulset|deployment)/([a-z0-9][a-z0-9.-]*)");

    /** Whether the value of {@code --system} names running workloads, such as {@code deployment/app,statefulset/db}. */
    public static boolean namesRunning(String system) {
        return Stream.of(system.split(",", -1)).allMatch(RUNNING.asMatchPredicate());
    }

    /**
     * Reads a manifest file, a directory or a Helm chart.
     *
     * @param settings the file that the user has named
     */
    public static Description ofFiles(
            Path path, List<Path> values, Optional<Path> settings, Map<String, String> environment) {
        List<HasMetadata> objects = Manifests.read(path, values, Subject.SOME_NAMESPACE);
        Path usual =
                Files.isDirectory(path) ? path.resolve(Manifests.SETTINGS) : path.resolveSibling(Manifests.SETTINGS);
        Project project = new Project(
                nameOf(path), Objects.requireNonNull(usual.toAbsolutePath().getParent()), environment);
        return of(
                ofOwnNamespace(objects),
                namespace -> Manifests.read(path, values, namespace),
                project,
                settings.or(() -> Optional.of(usual).filter(Files::exists)));
    }

    /** Only pods in the run's namespace can be nodes. */
    private static List<HasMetadata> ofOwnNamespace(List<HasMetadata> objects) {
        List<HasMetadata> workloads =
                objects.stream().filter(object -> PodSet.of(object).isPresent()).toList();
        List<HasMetadata> own = workloads.stream()
                .filter(object -> !ManifestGuard.isOutside(object, Subject.SOME_NAMESPACE))
                .toList();
        if (own.isEmpty() && !workloads.isEmpty()) {
            throw new IllegalArgumentException(
                    "--system: the workloads to test must run in the namespace that Faultline creates;"
                            + " remove metadata.namespace from "
                            + workloads.get(0).getKind() + " "
                            + workloads.get(0).getMetadata().getName());
        }
        return own;
    }

    /** Reads the workloads that {@link #namesRunning} accepts. */
    public static Description ofRunning(
            KubernetesClient client,
            String namespace,
            String system,
            Optional<Path> settings,
            Map<String, String> environment) {
        List<HasMetadata> objects = Stream.of(system.split(",", -1))
                .distinct()
                .map(word -> running(client, namespace, word))
                .toList();
        Project project =
                new Project(objects.get(0).getMetadata().getName(), Path.of("").toAbsolutePath(), environment);
        return of(objects, any -> objects, project, settings);
    }

    private static HasMetadata running(KubernetesClient client, String namespace, String word) {
        String name = word.substring(word.indexOf('/') + 1);
        HasMetadata found;
        try {
            found = word.startsWith("statefulset/")
                    ? client.apps()
                            .statefulSets()
                            .inNamespace(namespace)
                            .withName(name)
                            .get()
                    : client.apps()
                            .deployments()
                            .inNamespace(namespace)
                            .withName(name)
                            .get();
        } catch (KubernetesClientException e) {
            throw new IllegalArgumentException(
                    "--system: cannot read " + word + ": "
                            + Excerpts.line(
                                    e.getStatus() == null
                                            ? "the API server at " + client.getMasterUrl() + " does not answer"
                                            : e.getStatus().getMessage()),
                    e);
        }
        if (found == null) {
            throw new IllegalArgumentException("--system: the namespace " + namespace + " has no " + word);
        }
        return found;
    }

    private static Description of(
            List<HasMetadata> objects,
            Function<String, List<HasMetadata>> manifests,
            Project project,
            Optional<Path> file) {
        List<PodSet> sets =
                objects.stream().flatMap(object -> PodSet.of(object).stream()).toList();
        if (sets.isEmpty()) {
            throw new IllegalArgumentException(
                    "--system: the manifests have no StatefulSet or Deployment; if an operator creates them, attach with --system statefulset/NAME");
        }
        Map<String, Controller> controllers = sets.stream()
                .map(PodSet::controller)
                .collect(Collectors.toMap(Controller::name, Function.identity(), (one, other) -> {
                    throw new IllegalArgumentException(
                            "--system: " + one + " and " + other + " must have different names");
                }));
        Setting section = file.map(named -> inFile(named, project)).orElseGet(() -> inAnnotation(sets, project));
        Optional<Setting> service = section.get(SERVICE);
        Setting entered = section.get("groups")
                .flatMap(groups -> section.get("entry", Setting::text).flatMap(groups::get))
                .orElse(section);
        if (service.isPresent() && entered.get("leader").isPresent()) {
            throw service.get().wrong("cannot be combined with leader, because the Service decides which pod answers");
        }
        ForeignServices settings = new ForeignServices(
                section.without(SERVICE).without(RESET),
                sets.stream().map(PodSet::outline).toList());
        return new Description(
                settings,
                new Subject(
                        manifests,
                        settings.members(),
                        controllers,
                        DataMounts.of(sets, settings::data),
                        service.map(Setting::text),
                        section.get(RESET).map(Description::command),
                        settings.startsWithin().orElse(TO_START),
                        settings.guarantees()));
    }

    private static List<String> command(Setting reset) {
        if (reset.isEmpty()
                || (reset.isText() ? reset.text().isBlank() : reset.texts().isEmpty())) {
            throw reset.wrong("must be a command, or none if the test writes no data");
        }
        if (!reset.isText()) {
            return reset.texts();
        }
        return reset.text().equals("none") ? List.of() : List.of("/bin/sh", "-ec", reset.text());
    }

    /** Paths in the file are relative to it. */
    private static Setting inFile(Path file, Project project) {
        Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
        return ForeignServices.parse(
                WrittenText.of(file, file.toString()), file.toString(), project.in(folder, project.variables()));
    }

    private static Setting inAnnotation(List<PodSet> sets, Project project) {
        List<PodSet> annotated = sets.stream()
                .filter(set -> set.object().getMetadata().getAnnotations().containsKey(ANNOTATION))
                .toList();
        if (annotated.size() != 1) {
            throw new IllegalArgumentException(
                    "--settings: name a file that says how clients reach the system, or put its text into the annotation "
                            + ANNOTATION + " of exactly one workload (" + annotated.size() + " have it)");
        }
        PodSet set = annotated.get(0);
        return ForeignServices.parse(
                set.object().getMetadata().getAnnotations().getOrDefault(ANNOTATION, ""),
                set.controller() + " " + ANNOTATION,
                project);
    }

    /** The name of a file or directory as a system's name, which is also a valid name for a Helm release. */
    static String nameOf(Path path) {
        String name = String.valueOf(path.toAbsolutePath().normalize().getFileName())
                .replaceFirst("(-\\d[\\d.]*)?\\.(ya?ml|json|tgz)$", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        return name.isEmpty() ? "system" : name;
    }
}
