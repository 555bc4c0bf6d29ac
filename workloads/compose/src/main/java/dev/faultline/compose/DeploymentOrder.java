package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.VersionPair;
import dev.faultline.compose.service.DependsOnCondition;
import dev.faultline.compose.service.Service;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The order in which a deployment replaces the services of both versions. */
final class DeploymentOrder {
    private final VersionPair versions;
    private final FaultlineSection settings;

    /** By service, those that come before it. There is no cycle. */
    private final Map<String, Set<String>> earlier = new HashMap<>();

    /** If the relations contradict each other, {@code depends_on} wins over {@code calls}, and the new version over the old. */
    DeploymentOrder(VersionPair versions, FaultlineSection settings) {
        this.versions = versions;
        this.settings = settings;
        for (ComposeFile file : List.of(versions.next(), versions.old())) {
            file.services()
                    .values()
                    .forEach(service -> service.needs().forEach(need -> add(service.name(), need.service())));
        }
        for (Group caller : settings.groups()) {
            settings.groups().stream()
                    .filter(group -> caller.calls().contains(group.name()))
                    .flatMap(group -> group.services().stream())
                    .forEach(called -> caller.services().forEach(service -> add(service.name(), called.name())));
        }
    }

    private void add(String service, String before) {
        Set<String> reached = new LinkedHashSet<>();
        visit(before, reached);
        if (!reached.contains(service)) {
            earlier.computeIfAbsent(service, any -> new LinkedHashSet<>()).add(before);
        }
    }

    private void visit(String service, Set<String> order) {
        if (!order.contains(service)) {
            earlier.getOrDefault(service, Set.of()).forEach(before -> visit(before, order));
            order.add(service);
        }
    }

    List<String> services() {
        return services(this::isJob);
    }

    /** Where nothing else decides, jobs come first, as migrations do, except for the setup steps that need ready nodes. */
    List<String> services(Predicate<String> isJob) {
        List<String> names = versions.names();
        Set<String> order = new LinkedHashSet<>();
        names.stream()
                .sorted(Comparator.comparingInt(name -> rank(name, isJob)))
                .forEach(name -> visit(name, order));
        return order.stream().filter(names::contains).toList();
    }

    private int rank(String service, Predicate<String> isJob) {
        if (settings.once().stream().anyMatch(step -> !step.early() && runs(step, service))) {
            return 1;
        }
        return isJob.test(service) ? -1 : 0;
    }

    private static boolean runs(SetupStep step, String service) {
        return step.service().filter(own -> own.name().equals(service)).isPresent();
    }

    /** Whether it is a setup step, or a service of either version waits for its end. */
    boolean isJob(String service) {
        return settings.once().stream().anyMatch(step -> runs(step, service))
                || versions.names().stream()
                        .flatMap(versions::both)
                        .flatMap(other -> other.needs().stream())
                        .anyMatch(need -> need.service().equals(service)
                                && need.condition().equals(DependsOnCondition.COMPLETED));
    }

    /** The services in whose first node a command of {@code once} runs. */
    List<String> runSetupCommands() {
        return settings.once().stream()
                .filter(step -> step.service().isEmpty())
                .map(step -> step.among().get(0).name())
                .toList();
    }

    /** The services that it waits for in either version. */
    Set<String> dependsOn(String service) {
        return versions.both(service)
                .map(Service::needs)
                .flatMap(List::stream)
                .map(DependsOnCondition::service)
                .collect(Collectors.toUnmodifiableSet());
    }
}
