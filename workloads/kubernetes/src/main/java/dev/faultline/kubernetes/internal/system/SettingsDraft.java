package dev.faultline.kubernetes.internal.system;

import dev.faultline.compose.ForeignServices;
import dev.faultline.compose.yaml.Project;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.kubernetes.internal.cluster.Subject;
import dev.faultline.kubernetes.internal.pods.Controller;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Guesses the settings of manifests. It describes each workload as a Compose service, and applies the rules for Compose files. */
public final class SettingsDraft {
    private static final Pattern MANIFEST = Pattern.compile("(?m)^\\{?\\s?\"?apiVersion\"?:");
    private static final Pattern PASSWORD = Pattern.compile("(?i).*(PASSWORD|TOKEN|SECRET).*");
    private static final Pattern REDIS_PASSWORD = Pattern.compile("--requirepass\\s+(\"[^\"]*\"|'[^']*'|\\S+)");

    private final List<HasMetadata> objects;

    private SettingsDraft(List<HasMetadata> objects) {
        this.objects = objects;
    }

    /** Whether the path is a manifest, a directory or a packed chart, and so is no Compose file. */
    public static boolean appliesTo(Path path) throws IOException {
        return Files.isDirectory(path)
                || (Files.isRegularFile(path)
                        && (Helm.isChart(path)
                                || MANIFEST.matcher(Files.readString(path, StandardCharsets.ISO_8859_1))
                                        .find()));
    }

    /**
     * Writes the settings file that belongs to these manifests, and returns its path.
     *
     * @throws IllegalArgumentException in one line if the manifests cannot be read or the file exists
     */
    public static Path write(Path path, List<Path> values) throws IOException {
        Path file =
                Files.isDirectory(path) ? path.resolve(Manifests.SETTINGS) : path.resolveSibling(Manifests.SETTINGS);
        if (Files.exists(file)) {
            throw new IllegalArgumentException(file + ": already exists");
        }
        Project project = new Project(
                Description.nameOf(path),
                Objects.requireNonNull(file.toAbsolutePath().getParent()),
                Map.of());
        String text = new SettingsDraft(Manifests.read(path, values, Subject.SOME_NAMESPACE)).text(path, project);
        return Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
    }

    private String text(Path path, Project project) {
        List<PodSet> sets =
                objects.stream().flatMap(object -> PodSet.of(object).stream()).toList();
        if (sets.isEmpty()) {
            throw new IllegalArgumentException(path + ": has no StatefulSet or Deployment");
        }
        KubernetesSerialization json = new KubernetesSerialization();
        Map<String, Map<String, Object>> services = new LinkedHashMap<>();
        sets.forEach(set -> services.put(set.controller().name(), service(set)));
        String mentions = json.asJson(services);
        sets.forEach(set -> Objects.requireNonNull(services.get(set.controller().name()))
                .put("networks", Map.of("default", Map.of("aliases", hostNames(set, mentions)))));
        String draft = ForeignServices.draft(json.asJson(Map.of("services", services)), project)
                .replaceAll("(?m)^  ", "")
                .replaceAll("password: \\{service: .*, variable: (\\w+)}", "password: \\${$1}");
        return draft
                + entryService(draft, sets, project)
                        .map(name -> "service: " + name + "  # Guess: clients connect through this Service.\n")
                        .orElse("");
    }

    private Map<String, Object> service(PodSet set) {
        Container main = set.main();
        Map<String, Object> service = new LinkedHashMap<>();
        service.put("image", main.getImage());
        service.put("scale", set.outline().replicas().size());
        service.put("environment", environment(main));
        // A sidecar such as Sentinel shows that the pods fail over.
        service.put("labels", Map.of("sidecars", String.join(" ", set.sidecars())));
        service.put(
                "expose",
                Stream.concat(set.outline().ports().stream(), targetPorts(set))
                        .distinct()
                        .toList());
        String command = Stream.concat(main.getCommand().stream(), main.getArgs().stream())
                .collect(Collectors.joining(" "));
        if (!command.isEmpty()) {
            service.put(
                    "command",
                    List.of(REDIS_PASSWORD
                            .matcher(command)
                            .replaceAll(Matcher.quoteReplacement("--requirepass " + reference("REDIS_PASSWORD")))));
        }
        Optional.ofNullable(main.getReadinessProbe())
                .map(Probe::getHttpGet)
                .ifPresent(get -> service.put(
                        "healthcheck",
                        Map.of("test", "curl http://localhost" + Objects.requireNonNullElse(get.getPath(), "/"))));
        return service;
    }

    /** A secret becomes a reference to a variable of the same name, so that its value is not copied into the settings. */
    private Map<String, String> environment(Container container) {
        Map<String, String> variables = new TreeMap<>();
        container.getEnvFrom().forEach(source -> {
            if (source.getConfigMapRef() != null) {
                variables.putAll(configMap(source.getConfigMapRef().getName()));
            }
            if (source.getSecretRef() != null) {
                named(Secret.class, source.getSecretRef().getName())
                        .flatMap(secret -> Stream.concat(
                                secret.getData().keySet().stream(), secret.getStringData().keySet().stream()))
                        .forEach(name -> variables.put(name, reference(name)));
            }
        });
        container.getEnv().forEach(variable -> variables.put(variable.getName(), value(variable)));
        variables.replaceAll(
                (name, value) -> PASSWORD.matcher(name).matches() && !value.isEmpty() ? reference(name) : value);
        return variables;
    }

    private String value(EnvVar variable) {
        if (variable.getValueFrom() == null) {
            return Objects.requireNonNullElse(variable.getValue(), "");
        }
        return Optional.ofNullable(variable.getValueFrom().getConfigMapKeyRef())
                .map(key -> configMap(key.getName()).get(key.getKey()))
                .orElseGet(() -> reference(variable.getName()));
    }

    private static String reference(String name) {
        return "${" + name + "}";
    }

    private Map<String, String> configMap(String name) {
        return named(ConfigMap.class, name).findFirst().map(ConfigMap::getData).orElse(Map.of());
    }

    private <T extends HasMetadata> Stream<T> named(Class<T> kind, String name) {
        return all(kind).filter(object -> object.getMetadata().getName().equals(name));
    }

    private <T extends HasMetadata> Stream<T> all(Class<T> kind) {
        return objects.stream().filter(kind::isInstance).map(kind::cast);
    }

    private Stream<Service> servicesOf(PodSet set) {
        return all(Service.class)
                .filter(service -> service.getSpec() != null
                        && !service.getSpec().getSelector().isEmpty())
                .filter(service -> set.labels()
                        .entrySet()
                        .containsAll(service.getSpec().getSelector().entrySet()));
    }

    private Stream<Integer> targetPorts(PodSet set) {
        return servicesOf(set)
                .flatMap(service -> service.getSpec().getPorts().stream())
                .filter(port -> port.getProtocol() == null || port.getProtocol().equals("TCP"))
                .flatMap(port -> Stream.ofNullable(
                        port.getTargetPort() == null
                                ? port.getPort()
                                : port.getTargetPort().getIntVal()));
    }

    /** The names of its Services, and the longer forms that the workloads use, such as {@code db-0.db.shop.svc}. */
    private List<String> hostNames(PodSet set, String mentions) {
        return servicesOf(set)
                .map(service -> service.getMetadata().getName())
                .flatMap(name -> Stream.concat(
                        Stream.of(name),
                        Pattern.compile("(?<![\\w.-])(?:[a-z0-9-]+-\\d+\\.)?" + Pattern.quote(name)
                                        + "(?:\\.[a-z0-9-]+){0,4}(?![\\w.-])")
                                .matcher(mentions)
                                .results()
                                .map(MatchResult::group)))
                .distinct()
                .toList();
    }

    /** The clients of a Deployment use its Service. Those of a StatefulSet usually choose a pod, and the test needs that too. */
    private Optional<String> entryService(String draft, List<PodSet> sets, Project project) {
        Setting settings = ForeignServices.parse(draft.replace("$", "$$"), Manifests.SETTINGS, project);
        Setting entry = settings.get("entry", name -> settings.need("groups").need(name.text()))
                .orElse(settings);
        List<String> nodes = entry.need("nodes").texts();
        return sets.stream()
                .filter(set -> entry.get("leader").isEmpty()
                        && nodes.equals(List.of(set.controller().name())))
                .filter(set -> set.controller().kind() == Controller.Kind.DEPLOYMENT)
                .flatMap(this::servicesOf)
                .filter(service -> !"None".equals(service.getSpec().getClusterIP()))
                .map(service -> service.getMetadata().getName())
                .findFirst();
    }
}
