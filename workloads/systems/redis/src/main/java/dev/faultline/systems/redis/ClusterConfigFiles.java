package dev.faultline.systems.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.systems.redis.Shard.Server;
import java.util.List;

/** The initial configuration of a node's two servers, and the scripts that start them and join them to the cluster. */
record ClusterConfigFiles(RedisFlavor programs, Node node, List<Node> nodes, Options options) {
    static final Option FAILOVER = Option.oneOf(
            "failover",
            "yes: a replica replaces an unreachable primary; no: the"
                    + " primary's slots are unavailable until it returns",
            "yes",
            "no");
    static final Option NODE_TIMEOUT = Option.number(
            "node-timeout-millis",
            "how long a server may be silent before it counts as failed; Redis's own default is 15000",
            3000,
            500);
    static final Option DURABILITY = Option.oneOf(
            "durability",
            "when a write is acknowledged; none: once the primary has it; wait:"
                    + " once its replica has it too (WAIT and min-replicas-to-write)",
            "none",
            "wait");
    static final String STANDBY_LOG = "/var/log/faultline/standby.log";

    static boolean waits(Options options) {
        return options.get(DURABILITY.name()).equals("wait");
    }

    void write() {
        for (Server server : Server.on(node)) {
            node.shell().upload(settings(server.port()).getBytes(UTF_8), file(server.port()), 0644);
        }
    }

    private static String folder(int port) {
        return RedisConfigFiles.FOLDER + "/" + port;
    }

    private static String file(int port) {
        return folder(port) + "/redis.conf";
    }

    /** Full coverage is not required, so the other shards keep serving while one is down. */
    String settings(int port) {
        String cluster = """
                cluster-enabled yes
                cluster-announce-ip %s
                cluster-node-timeout %d
                cluster-replica-no-failover %s
                cluster-require-full-coverage no
                """.formatted(
                        node.address(),
                        options.number(NODE_TIMEOUT.name()),
                        options.get(FAILOVER.name()).equals("yes") ? "no" : "yes");
        return RedisConfigFiles.anyServer(node, port, folder(port), "always", waits(options) ? 1 : 0) + cluster;
    }

    /** The second server is a child of the first, and the kernel kills it when that one ends. */
    String start() {
        return """
                setpriv --pdeathsig KILL %1$s %2$s >> %3$s 2>&1 &
                exec %1$s %4$s
                """.formatted(programs.server(), file(Shard.STANDBY_PORT), STANDBY_LOG, file(Redis.PORT));
    }

    /** Takes the node's share of the slots, meets the node before it in the ring, and replicates that one. */
    String join() {
        int place = nodes.indexOf(node);
        Node before = nodes.get(Math.floorMod(place - 1, nodes.size()));
        return """
                ask() { until %1$s -e "$@" 2>/dev/null; do sleep 0.2; done; }
                ask -p %2$d cluster addslotsrange %4$d %5$d
                id=$(ask -h %6$s -p %2$d cluster myid)
                ask -p %2$d cluster meet %6$s %2$d
                ask -p %3$d cluster meet %6$s %2$d
                ask -p %3$d cluster replicate $id
                """.formatted(
                        programs.cli(),
                        Redis.PORT,
                        Shard.STANDBY_PORT,
                        UsedHashSlots.first(place, nodes.size()),
                        UsedHashSlots.first(place + 1, nodes.size()) - 1,
                        before.address());
    }
}
