package dev.faultline.systems.cassandra;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The initial configuration of a cluster. Each node has a fixed token and lists all nodes as seeds, so that they can
 * start together. By default, Cassandra admits one node at a time.
 *
 * @param commitLogSync Cassandra's {@code commitlog_sync}, which decides when a write is synced to disk
 * @param paxos the Paxos variant for lightweight transactions
 */
record RingConfiguration(List<Node> nodes, String commitLogSync, String paxos) {
    static final int CLIENT_PORT = 9042;
    static final int PEER_PORT = 7000;
    static final String FOLDER = "/etc/faultline/cassandra";
    static final String DATA = "/var/lib/faultline/cassandra";

    static final Option COMMIT_LOG_SYNC = Option.oneOf(
            "commitlog-sync",
            "batch: a write is synced to disk before it is acknowledged; periodic: every ten seconds"
                    + " (Cassandra's default), so a killed node may lose its latest acknowledged writes",
            "batch",
            "periodic");
    static final Option PAXOS = Option.oneOf(
            "paxos",
            "the Paxos variant for lightweight transactions; v2: needs fewer round trips; v1: Cassandra's default",
            "v2",
            "v1");

    RingConfiguration {
        nodes = List.copyOf(nodes);
    }

    static RingConfiguration of(List<Node> nodes, Options options) {
        return new RingConfiguration(nodes, options.get(COMMIT_LOG_SYNC.name()), options.get(PAXOS.name()));
    }

    /** The node's place: the ring of 2^64 tokens is divided evenly. */
    private BigInteger token(Node node) {
        int index = nodes.indexOf(node);
        if (index < 0) {
            throw new IllegalArgumentException("node: " + node + " is not one of " + nodes);
        }
        return BigInteger.ONE
                .shiftLeft(64)
                .multiply(BigInteger.valueOf(index))
                .divide(BigInteger.valueOf(nodes.size()))
                .add(BigInteger.valueOf(Long.MIN_VALUE));
    }

    /**
     * The node's {@code cassandra.yaml}. A node whose disk fails exits, so that it can be restarted. Otherwise its
     * process would keep running without accepting connections.
     */
    String configuration(Node node) {
        String seeds = nodes.stream().map(Node::address).collect(Collectors.joining(","));
        String sync = commitLogSync.equals("batch") ? "batch" : "periodic\ncommitlog_sync_period: 10s";
        return """
                cluster_name: faultline
                num_tokens: 1
                initial_token: '%s'
                auto_bootstrap: false
                partitioner: org.apache.cassandra.dht.Murmur3Partitioner
                endpoint_snitch: SimpleSnitch
                seed_provider: [{class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{seeds: '%s'}]}]
                listen_address: %s
                rpc_address: %s
                storage_port: %d
                native_transport_port: %d
                commitlog_sync: %s
                commitlog_segment_size: 8MiB
                paxos_variant: %s
                memtable_heap_space: 64MiB
                memtable_offheap_space: 64MiB
                file_cache_size: 32MiB
                hints_flush_period: 100ms
                disk_failure_policy: die
                commit_failure_policy: die
                """.formatted(token(node), seeds, node.address(), node.address(), PEER_PORT, CLIENT_PORT, sync, paxos);
    }
}
