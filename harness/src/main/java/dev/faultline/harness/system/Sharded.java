package dev.faultline.harness.system;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.store.ShardMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A system that divides its keys among groups of nodes. A run measures its shards and draws them in the report. */
public interface Sharded {

    /**
     * What one node knows at this moment. It is called a few times a second, and must let no simulated time pass.
     *
     * @throws Exception if the node does not answer
     */
    Status shardStatus(Node node) throws Exception;

    /** How many of the nodes may fail to answer while the others still report every waiting transaction. Default: 0. */
    default int spareNodes(int nodes, Options options) {
        return 0;
    }

    /** Where a workload's key (a row, a list or an account) lies in the {@link ShardMap}: the key itself, or its hash. */
    long position(long key, Options options);

    /**
     * The state of one node. Faultline times each name from the first status that lists it to the last, so a name must
     * be unique in the run and the same on all nodes. A replica that may be out of date should list no names.
     *
     * @param map the newest map that the node knows, or null; the highest version among all nodes counts
     * @param inDoubt the transactions that the node has prepared and whose outcome it does not know
     * @param blocked the transactions that are waiting for a lock on the node
     */
    record Status(@Nullable ShardMap map, Set<String> inDoubt, Set<String> blocked) {
        public Status {
            inDoubt = Set.copyOf(inDoubt);
            blocked = Set.copyOf(blocked);
        }
    }
}
