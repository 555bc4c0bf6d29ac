package dev.faultline.compose.file;

import dev.faultline.compose.service.ConfigsAndSecrets;
import dev.faultline.compose.service.DependsOnCondition;
import dev.faultline.compose.service.EnvExample;
import dev.faultline.compose.service.PrivateVariables;
import dev.faultline.compose.service.Service;
import dev.faultline.compose.service.ServiceImage;
import dev.faultline.compose.service.SharedNetwork;
import dev.faultline.compose.service.StackImages;
import dev.faultline.compose.service.Volumes;
import dev.faultline.compose.yaml.LocatedException;
import dev.faultline.compose.yaml.Problem;
import dev.faultline.compose.yaml.Project;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.compose.yaml.ToDoComments;
import dev.faultline.compose.yaml.ToDoList;
import dev.faultline.compose.yaml.Variables;
import dev.faultline.harness.secret.PlainWords;
import dev.faultline.harness.secret.Secret;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.store.launch.WithheldVariables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Compose file that describes a system under test, read according to the Compose specification.
 *
 * @param top the root of the document
 * @param services the services that the profiles enable, by name
 * @param missing variables without a value, for which nothing was filled in
 * @param referenced the variables that have been looked up in its project so far
 */
public record ComposeFile(
        Project project, Setting top, Map<String, Service> services, Set<String> missing, Set<String> referenced) {
    public static final String SECTION = "x-faultline";
    private static final String PROJECT_NAME = "COMPOSE_PROJECT_NAME";
    private static final String HERE = "PWD";
    private static final int CHAIN_MAX = 100;
    private static final int COMPLAINTS_MAX = 100;
    static final List<String> TOP =
            List.of("version", "name", "services", "volumes", "networks", "configs", "secrets", "models", SECTION);

    /**
     * Reads the files.
     *
     * @param environment the variables of this process, which override those of the {@code .env} file
     * @throws IllegalArgumentException with a one-line message that names the file, line, setting and allowed values
     */
    public static ComposeFile read(SourceFiles sources, Map<String, String> environment) {
        return read(sources, environment, Optional.empty());
    }

    /**
     * @param toDo if present, receives missing paths, unset variables and unsupported settings, which would otherwise
     *     cause an exception
     */
    public static ComposeFile read(SourceFiles sources, Map<String, String> environment, Optional<ToDoList> toDo) {
        Path folder = sources.folder();
        Set<String> referenced = ConcurrentHashMap.newKeySet();
        Map<String, String> known = known(sources, environment, referenced);
        WithheldVariables.requireIn(known);
        Optional<EnvExample> example = toDo.flatMap(any -> EnvExample.of(folder.resolve(".env")));
        Set<String> assumed =
                new HashSet<>(example.map(found -> found.variables().keySet()).orElse(Set.of()));
        assumed.removeAll(known.keySet());
        example.ifPresent(found -> found.variables().forEach(known::putIfAbsent));
        String name = projectName(sources, known);
        known.put(PROJECT_NAME, name);
        Variables variables = toDo.isPresent() ? new Variables(known).lenient() : new Variables(known);
        YamlLoader reading = new YamlLoader(project -> variables.with(project::variable));
        // An error message may quote a value.
        Consumer<IllegalArgumentException> registerSecrets = e -> {
            referenced.forEach(variable -> addQuoted(variable, known.getOrDefault(variable, ""), e));
            Secret.in(String.valueOf(e.getMessage())).forEach(found -> Secrets.add(found.secret()));
        };
        try {
            ToDoList blocking = new ToDoList();
            Project project = new Project(name, folder, known, referenced::add, toDo.map(any -> blocking));
            Setting top = sources.read(project, reading);
            requireServices(top);
            top.allow(TOP);
            if (toDo.isPresent()) {
                example.filter(any -> !Collections.disjoint(assumed, referenced))
                        .ifPresent(found -> toDo.get().accept(found.toDo()));
                top = usable(top, project, e -> {
                    registerSecrets.accept(e);
                    toDo.get().add(masked(e, unset(e, reading, variables)));
                });
                blocking.clear();
            }
            ComposeFile file = new ComposeFile(project, top, services(top, project), variables.missing(), referenced);
            toDo.ifPresent(list -> blocking.items().forEach(list::add));
            return file;
        } catch (IllegalArgumentException e) {
            registerSecrets.accept(e);
            List<String> unset = e instanceof LocatedException located ? unset(located, reading, variables) : List.of();
            throw unset.isEmpty()
                    ? e
                    : new IllegalArgumentException(e.getMessage() + ToDoComments.withoutValue(unset), e);
        }
    }

    /** What the file declares is not known yet, so only a value that the error quotes counts as private. */
    private static void addQuoted(String variable, String value, IllegalArgumentException error) {
        Secrets.addSetting(variable, value);
        Set<String> parts = PlainWords.ANY.privateIn(value);
        if (!variable.equals(HERE) && parts.stream().anyMatch(String.valueOf(error.getMessage())::contains)) {
            Secrets.addPrivate(variable, parts);
        }
    }

    /** The variables without a value in the line of an error. */
    private static List<String> unset(LocatedException error, YamlLoader reading, Variables variables) {
        return variables.missing().stream()
                .filter(variable -> reading.line(error).matches(".*\\$\\{?" + variable + "\\b.*"))
                .toList();
    }

    private static ToDoList.Item masked(LocatedException error, List<String> unset) {
        Problem problem = error.details();
        return new ToDoList.Item(
                error.file(),
                error.line(),
                Secrets.mask(error.path()),
                new Problem(Secrets.mask(problem.statement()), Secrets.mask(problem.advice()), problem.missingPath()),
                unset);
    }

    /** Merges the files without checking their services or requiring their variables, which each test may set for itself. */
    public static Setting unchecked(SourceFiles sources, Map<String, String> environment) {
        Map<String, String> known = known(sources, environment, new HashSet<>());
        return sources.read(
                new Project("", sources.folder(), known),
                new YamlLoader(project -> new Variables(project::variable).lenient()));
    }

    /** Removes the settings that a run would reject, and reports each of them. */
    private static Setting usable(Setting top, Project project, Consumer<LocatedException> report) {
        Setting rest = top;
        List<LocatedException> complaints = new ArrayList<>();
        while (true) {
            try {
                services(rest, project);
                complaints.forEach(report);
                return rest;
            } catch (LocatedException e) {
                complaints.add(e);
                rest = rest.withoutCauseOf(e)
                        .filter(any -> complaints.size() <= COMPLAINTS_MAX)
                        .orElseThrow(() -> complaints.get(0));
            } catch (IllegalArgumentException e) {
                throw complaints.isEmpty() ? e : complaints.get(0);
            }
        }
    }

    /** Version 1 of the Compose format has its services at the top level. */
    private static void requireServices(Setting top) {
        if (top.get("services").isEmpty()) {
            top.entries().stream()
                    .filter(Setting::hasEntries)
                    .filter(entry ->
                            entry.get("image").isPresent() || entry.get("build").isPresent())
                    .findFirst()
                    .ifPresent(service -> {
                        throw service.wrong("looks like a service: put all services under services:");
                    });
        }
    }

    private static Map<String, String> known(
            SourceFiles sources, Map<String, String> environment, Set<String> referenced) {
        Map<String, String> known = DotEnv.over(sources.start(), environment, referenced::add);
        if (!sources.start().equals(sources.folder()) && !known.containsKey("COMPOSE_ENV_FILES")) {
            known = DotEnv.over(sources.folder(), known, referenced::add);
        }
        new PrivateVariables(sources.folder()).read(environment).forEach(known::putIfAbsent);
        // A file that refers to PWD assumes that Compose runs in its directory.
        known.put(HERE, sources.start().toString());
        return known;
    }

    private static String projectName(SourceFiles sources, Map<String, String> known) {
        String name = Stream.of(known.getOrDefault(PROJECT_NAME, ""), sources.value("name", new Variables(known)))
                .map(ComposeFile::plain)
                .filter(given -> !given.isEmpty())
                .findFirst()
                .orElseGet(() -> plain(String.valueOf(sources.folder().getFileName())));
        return name.isEmpty() ? "system" : name;
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]", "").replaceFirst("^[_-]+", "");
    }

    public static Map<String, Service> services(Setting top, Project project) {
        List<Setting> taking = enabled(top, project);
        return services(top, taking, new Volumes(top, taking), new StackImages());
    }

    /** The services that the profiles enable. */
    public static List<Setting> enabled(Setting top, Project project) {
        Set<String> profiles = Stream.of(
                        project.variables().getOrDefault("COMPOSE_PROFILES", "").split(","))
                .map(String::strip)
                .collect(Collectors.toSet());
        return top.need("services").entries().stream()
                .filter(service -> service.get("profiles", Setting::texts)
                        .map(wanted -> wanted.isEmpty()
                                || profiles.contains("*")
                                || wanted.stream().anyMatch(profiles::contains))
                        .orElse(true))
                .toList();
    }

    private static Map<String, Service> services(
            Setting top, List<Setting> taking, Volumes volumes, StackImages images) {
        ConfigsAndSecrets given = new ConfigsAndSecrets(top);
        SharedNetwork network = new SharedNetwork(top, taking);
        Map<String, Service> services = new LinkedHashMap<>();
        Set<String> present = taking.stream().map(Setting::name).collect(Collectors.toSet());
        taking.forEach(
                service -> services.put(service.name(), Service.of(service, images, volumes, given, network, present)));
        if (services.isEmpty()) {
            throw top.need("services").wrong("defines no services");
        }
        Map<String, Integer> depths = new HashMap<>();
        services.values().forEach(service -> requireOrder(service, services, new ArrayList<>(), depths));
        return services;
    }

    /**
     * Rejects cycles and unknown services in {@code depends_on}, and returns the length of the longest chain from this service on.
     *
     * @param depths that length for the services that have been checked
     */
    private static int requireOrder(
            Service service, Map<String, Service> services, List<String> way, Map<String, Integer> depths) {
        int depth = depths.getOrDefault(service.name(), 1);
        if (way.size() + depth > CHAIN_MAX) {
            throw service.at().wrong("is in a chain of more than " + CHAIN_MAX + " services that depend on each other");
        }
        if (depths.containsKey(service.name())) {
            return depth;
        }
        if (way.contains(service.name())) {
            throw service.at().wrong("depends on itself: " + String.join(", ", way));
        }
        way.add(service.name());
        for (DependsOnCondition need : service.needs()) {
            Service needed = services.get(need.service());
            if (needed == null) {
                throw need.at()
                        .wrong("there is no service named " + need.service() + " ("
                                + String.join(", ", services.keySet()) + ")");
            }
            depth = Math.max(depth, 1 + requireOrder(needed, services, new ArrayList<>(way), depths));
        }
        depths.put(service.name(), depth);
        return depth;
    }

    /** Another version of this file. It shares the images that both get in the same way, and collects the same services' assertions. */
    public ComposeFile version(Setting document, Volumes volumes) {
        StackImages images = services.values().iterator().next().image().stack().ofAnotherVersion();
        Map<String, Service> its = services(document, enabled(document, project), volumes, images);
        return new ComposeFile(project, document, its, missing, referenced)
                .withAssertionsIn(services.values().stream()
                        .filter(Service::asserts)
                        .map(Service::name)
                        .toList());
    }

    /** Builds and pulls images as the file says, and returns their names. */
    public List<String> makeImages() {
        List<ServiceImage> made = services.values().stream()
                .filter(service -> service.replicas() > 0)
                .map(Service::image)
                .map(ServiceImage::source)
                .filter(ServiceImage::isMade)
                .toList();
        made.forEach(ServiceImage::ready);
        return made.stream().map(ServiceImage::name).distinct().toList();
    }

    public ComposeFile withoutUpgrade() {
        return new ComposeFile(project, UpgradeSetting.removeFrom(top), services, missing, referenced);
    }

    public ComposeFile withAssertionsIn(List<String> names) {
        Map<String, Service> changed = new LinkedHashMap<>(services);
        changed.replaceAll((name, service) -> names.contains(name) ? service.withAssertions() : service);
        return new ComposeFile(project, top, changed, missing, referenced);
    }
}
