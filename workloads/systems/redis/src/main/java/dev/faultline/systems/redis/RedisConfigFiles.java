package dev.faultline.systems.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Options;

/**
 * The initial configuration of a server and a sentinel. They announce the node's own address, by which all other nodes
 * know it.
 *
 * @param durable whether a primary accepts writes only while it forms a majority with its replicas
 * @param appendfsync Redis's setting for when the append-only file is synced
 */
record RedisConfigFiles(Node node, Cluster cluster, boolean durable, String appendfsync) {
    static final String FOLDER = "/var/lib/faultline/redis";
    static final String SERVER = FOLDER + "/redis.conf";
    static final String SENTINEL = FOLDER + "/sentinel.conf";

    /** The name under which sentinels monitor the primary and its replicas. */
    static final String GROUP = "faultline";

    static RedisConfigFiles of(Node node, Cluster cluster, Options options) {
        return new RedisConfigFiles(
                node, cluster, options.get("durability").equals("wait"), options.get("appendfsync"));
    }

    void write() {
        node.shell().upload(server().getBytes(UTF_8), SERVER, 0644);
        node.shell().upload(sentinel().getBytes(UTF_8), SENTINEL, 0644);
    }

    private Node first() {
        return cluster.nodes().get(0);
    }

    /** How many replicas make a majority together with the primary. */
    private int followers() {
        return cluster.nodes().size() / 2;
    }

    String server() {
        String role = node.equals(first()) ? "" : "replicaof %s %d\n".formatted(first().address(), Redis.PORT);
        return anyServer(node, Redis.PORT, FOLDER, appendfsync, durable ? followers() : 0) + role;
    }

    /**
     * The server settings that Sentinel and Cluster share. Runs are short, so the replication timeout is five seconds
     * instead of Redis's sixty.
     *
     * @param replicasMin the number of replicas that a primary needs to accept writes
     */
    static String anyServer(Node node, int port, String folder, String appendfsync, int replicasMin) {
        String common = """
                port %d
                bind 0.0.0.0
                protected-mode no
                dir %s
                appendonly yes
                appendfsync %s
                save ""
                replica-announce-ip %s
                replica-announce-port %d
                repl-diskless-sync-delay 0
                repl-ping-replica-period 1
                repl-timeout 5
                """.formatted(port, folder, appendfsync, node.address(), port);
        String safety =
                replicasMin > 0 ? "min-replicas-to-write %d\nmin-replicas-max-lag 2\n".formatted(replicasMin) : "";
        return common + safety;
    }

    /** A failover begins 1.5 s after the primary was last heard of, so that it fits into a fault of five seconds. */
    String sentinel() {
        return """
                port %1$d
                protected-mode no
                dir /var/lib/faultline/redis
                sentinel announce-ip %2$s
                sentinel announce-port %1$d
                sentinel monitor %3$s %4$s %5$d %6$d
                sentinel down-after-milliseconds %3$s 1500
                sentinel failover-timeout %3$s 3000
                sentinel parallel-syncs %3$s %7$d
                """.formatted(
                        Redis.SENTINEL_PORT,
                        node.address(),
                        GROUP,
                        first().address(),
                        Redis.PORT,
                        followers() + 1,
                        cluster.nodes().size());
    }

    /**
     * Starts a sentinel once the first primary has all its replicas, or after ten seconds. A sentinel that started
     * earlier would know no replica to promote until its next poll, ten seconds later.
     */
    String sentinelOnceReplicated(RedisFlavor programs) {
        return """
                for i in $(seq 100); do
                  [ "$(%s -h %s -p %d info replication | grep -c state=online)" -ge %d ] && break
                  sleep 0.1
                done
                exec %s %s
                """.formatted(
                        programs.cli(),
                        first().address(),
                        Redis.PORT,
                        cluster.nodes().size() - 1,
                        programs.sentinel(),
                        SENTINEL);
    }
}
