package dev.faultline.compose;

import dev.faultline.compose.file.VersionPair;
import dev.faultline.compose.service.Service;
import dev.faultline.harness.system.version.StackVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The two versions that a test deploys, for all its clusters.
 *
 * @param fileNames the versions' names if no image's name tells them apart
 */
record UpgradePlan(
        VersionPair versions,
        DeploymentOrder order,
        Map<StackVersion, StackStarter> starters,
        Map<StackVersion, String> fileNames) {

    StackStarter starter(StackVersion version) {
        return Objects.requireNonNull(starters.get(version));
    }

    /** The image of the last service whose image has another name in each version, if possible not that of a job. */
    String nameOf(StackVersion version) {
        return order.services().stream()
                .filter(this::hasTwoImageNames)
                .sorted(Comparator.comparing(name -> !order.isJob(name)))
                .reduce((earlier, later) -> later)
                .flatMap(name -> versions.service(name, version))
                .filter(service -> !service.image().isBuilt())
                .map(service -> service.image().name())
                .orElseGet(() -> Objects.requireNonNull(fileNames.get(version)));
    }

    private boolean hasTwoImageNames(String name) {
        List<Service> both = versions.both(name).toList();
        return both.size() == 2
                && !both.get(0).image().name().equals(both.get(1).image().name());
    }
}
