package dev.faultline.harness.system;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A system whose members can lose their container with its volumes, and start again empty. */
public interface RebuildsMembers {
    /** How this node joins once it is empty; empty if nothing is declared for it. */
    Optional<RebuildSteps> rebuildSteps(String node);

    /**
     * Removes the node's container, which must not run, and the volumes that only it mounts. The next start is that of a new container
     * in the same version.
     *
     * @param variables they override the declared ones in every later container of the node
     */
    void wipe(Node node, Cluster cluster, Map<String, String> variables);

    /** What holds the node's files now. */
    Storage storage(Node node, Cluster cluster);

    /**
     * A container and the volumes that it may write to.
     *
     * @param volumes the names of its own
     * @param sharedAt the mount points of those that other containers mount too
     */
    record Storage(String container, List<String> volumes, List<String> sharedAt) {
        public Storage {
            volumes = List.copyOf(volumes);
            sharedAt = List.copyOf(sharedAt);
        }
    }
}
