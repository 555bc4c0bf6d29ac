package dev.faultline.harness.system.version;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.time.Clock;
import java.util.List;
import java.util.function.Consumer;

/** A system that can have an old and a new version, by its declaration or by the option {@code upgrade-to}. */
public interface HasTwoVersions {
    /** Whether its declaration has a second version. */
    boolean declaresUpgrade();

    /** The names of the services of either version that are no nodes, including the jobs. */
    default List<String> servicesBesideNodes() {
        return List.of();
    }

    /** Whether old and new replicas of one service must work at the same time. */
    boolean promisesSideBySide();

    /** Whether the old version must work again on what the new one has stored. */
    boolean promisesRollback();

    /**
     * Pulls and builds the images of both versions, and returns the names of those that needed a command.
     *
     * @param progress receives a line about a pull from time to time, on any thread
     */
    List<String> makeImages(UpgradeChoice choice, Consumer<String> progress);

    /** Makes a cluster that has not been started run the old version. Any other cluster runs the version of the declaration itself. */
    Deployment beginOnOld(Cluster cluster, UpgradeChoice choice, Clock clock);

    /** The deployment that {@link #beginOnOld} has returned for this cluster. */
    Deployment deployment(Cluster cluster, Options options);
}
