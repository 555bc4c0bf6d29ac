package dev.faultline.harness.system.version;

import dev.faultline.harness.system.version.record.VersionTimeline;
import java.util.List;
import java.util.Set;

/** The services of one cluster, each of which can run in either version. */
public interface Deployment {
    /** All services of both versions, each after those that it depends on or calls. */
    List<Service> services();

    /** A short name for messages, such as {@code shop:2.0}, or the override file if no image differs. */
    String nameOf(StackVersion version);

    /** From now on, each service that is no node and has exited with 0 counts as a job. Call it before anything is stopped. */
    default void noteCompletedServices() {}

    /** What a user may expect to change or to run again, but the deployment leaves as it is, as phrases for the line "not checked". */
    default List<String> leftOut() {
        return List.of();
    }

    /** The versions of its containers so far, with the times of the clock that it began with. */
    VersionTimeline timeline();

    /**
     * A service of either version.
     *
     * @param isJob whether it runs once and exits, as a migration does
     * @param isChanged whether the versions differ in it, or only one of them has it
     * @param dependsOn the services that it waits for in either version
     */
    record Service(
            String name, boolean isJob, boolean isChanged, Set<String> dependsOn, List<DeployedContainer> containers) {}
}
