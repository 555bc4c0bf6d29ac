package dev.faultline.harness.fault.kind.version;

import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.store.view.Symptoms;
import dev.faultline.harness.support.log.LogLineClassifier;
import dev.faultline.harness.system.version.DeployedContainer;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the errors that containers log during an upgrade, and had not logged before it. */
final class NewLogErrors {
    private final Set<String> known;

    NewLogErrors(List<DeployedContainer> containers) {
        known = containers.stream()
                .filter(DeployedContainer::exists)
                .flatMap(NewLogErrors::errors)
                .map(Symptoms::folded)
                .collect(Collectors.toSet());
    }

    private static Stream<String> errors(DeployedContainer container) {
        return container.lastLines().stream()
                .filter(LogLineClassifier::isError)
                .map(line -> Excerpts.line(line.strip()));
    }

    /**
     * Such as {@code api-2 logged: no such column}; empty if there is none. A line of an access log only says that a
     * request has failed, so any other error is preferred.
     */
    String in(List<DeployedContainer> containers) {
        List<String> found = containers.stream()
                .flatMap(container -> errors(container)
                        .filter(line -> !known.contains(Symptoms.folded(line)))
                        .map(line -> container.name() + " logged: " + line))
                .toList();
        return Stream.concat(found.stream(), found.stream().filter(line -> !line.contains(" HTTP/")))
                .reduce("", (first, last) -> last);
    }
}
