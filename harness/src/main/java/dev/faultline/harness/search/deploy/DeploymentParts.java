package dev.faultline.harness.search.deploy;

import dev.faultline.harness.search.frame.OnDemandOperations;
import dev.faultline.harness.search.frame.SearchEnded;
import dev.faultline.harness.search.frame.SearchProgress;
import dev.faultline.harness.search.frame.SearchTimer;
import dev.faultline.harness.system.version.Deployment;
import dev.faultline.harness.system.version.StackVersion;
import java.time.Duration;
import java.util.List;

/**
 * What both searches of a deployment work with.
 *
 * @param entry the nodes that clients connect to, in the order of their threads
 */
record DeploymentParts(
        Deployment deployment,
        DeployedStack stack,
        ServingContainers containers,
        List<String> entry,
        OnDemandOperations operations,
        SearchFault fault,
        Duration recoveryTime,
        SearchTimer timer,
        SearchProgress progress) {
    /** Such as {@code the new version (shop:2.0)}. */
    String title(StackVersion version) {
        return "the " + version.word() + " version (" + deployment.nameOf(version) + ")";
    }

    /** @throws SearchEnded if there is nothing to deploy */
    void requireChange() {
        if (stack.changed().isEmpty()) {
            throw new SearchEnded("both versions have the same images and settings, so there is nothing to deploy");
        }
    }
}
