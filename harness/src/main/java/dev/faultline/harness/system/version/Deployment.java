package dev.faultline.harness.system.version;

import java.util.List;

/** The services of one cluster, each of which can run in either version. */
public interface Deployment {
    /** All services of both versions, each after those that it depends on or calls. */
    List<Service> services();

    /** A short name for messages, such as {@code shop:2.0}, or the override file if no image differs. */
    String nameOf(StackVersion version);

    /**
     * A service of either version.
     *
     * @param isJob whether it runs once and exits, as a migration does
     * @param isChanged whether the versions differ in it, or only one of them has it
     */
    record Service(String name, boolean isJob, boolean isChanged, List<DeployedContainer> containers) {}
}
