package dev.faultline.workloads.txn;

import dev.faultline.harness.client.Workload;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;

/**
 * The option {@code write-nodes}, which keeps writes away from read-only replicas.
 *
 * @param count only the clients of this many nodes write, starting with the first node; 0 if all clients write
 * @param nodes how many nodes the cluster has
 */
record WriteNodesOption(long count, int nodes) {
    static final Option OPTION = Option.number(
            "write-nodes",
            "only the clients of the first N nodes write, and the others only read; with 0, all" + " clients write",
            0,
            0);

    static WriteNodesOption of(Workload.Shape shape, Options options) {
        return new WriteNodesOption(options.number(OPTION.name()), shape.nodes());
    }

    static boolean allWrite(Options options) {
        return options.number(OPTION.name()) == 0;
    }

    boolean isRestricted() {
        return count > 0;
    }

    boolean mayWrite(int thread) {
        return !isRestricted() || thread % nodes < count;
    }
}
