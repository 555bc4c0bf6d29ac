package dev.faultline.systems.redis;

import dev.faultline.harness.client.Permissions;
import dev.faultline.harness.client.ReadGuarantee;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Sets;
import dev.faultline.harness.client.Transactions;
import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.HasClock;
import dev.faultline.harness.system.HasLeader;
import dev.faultline.harness.system.Killable;
import dev.faultline.harness.system.Pausable;
import dev.faultline.harness.system.Processes;
import dev.faultline.harness.system.SystemUnderTest;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Redis with Sentinel. Every node runs a server and a sentinel. One server is the primary and accepts writes, and the
 * others replicate it asynchronously. When a majority of the sentinels cannot reach the primary, they promote another
 * server. Each write is appended to a file and synced before it is acknowledged, so a killed server restarts with all
 * its acknowledged writes, although it may no longer be the primary.
 *
 * <p>Process faults affect only the server. Its sentinel keeps running, as it would on a separate machine. If the
 * sentinel has exited, it is restarted with the server.
 */
public class Redis
        implements SystemUnderTest,
                Killable,
                Pausable,
                HasClock,
                HasLeader,
                Registers.Offered,
                Sets.Offered,
                Transactions.Offered,
                Permissions.Offered {
    static final int PORT = 6379;
    static final int SENTINEL_PORT = 26379;
    private static final String SENTINEL_LOG = "/var/log/faultline/sentinel.log";
    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(700);

    private final RedisFlavor programs;
    private final RedisStatus status = new RedisStatus();
    private final RedisClients clients =
            new RedisClients(node -> RedisEndpoint.at(URI.create("redis://" + node.endpoint(PORT))), 0);

    public Redis() {
        this("redis");
    }

    /** @param fork the name of a fork of Redis, which is the name of its image and the prefix of its programs' names */
    protected Redis(String fork) {
        this.programs = new RedisFlavor(fork);
    }

    @Override
    public String name() {
        return programs.name();
    }

    @Override
    public Optional<String> image() {
        return Optional.of(programs.name());
    }

    @Override
    public Optional<String> image(Options options) {
        return programs.releases().image(options).or(this::image);
    }

    @Override
    public void requireConsistent(Options options) {
        programs.releases().requireSupported(options);
    }

    @Override
    public List<Option> options() {
        return List.of(
                RedisClients.READS,
                Option.oneOf(
                        "durability",
                        "when a write is acknowledged; none: once the primary has it; wait: once a majority has it"
                                + " (WAIT and min-replicas-to-write), which loses fewer writes but is no guarantee",
                        "none",
                        "wait"),
                Option.oneOf(
                        "appendfsync",
                        "always: a write is synced to disk before it is acknowledged;"
                                + " everysec: once a second (Redis's default), so a killed server"
                                + " may lose the acknowledged writes of the last two seconds",
                        "always",
                        "everysec"),
                RedisClients.ISOLATION,
                programs.versionOption());
    }

    @Override
    public Ports ports() {
        return Ports.client(PORT).peer(PORT, SENTINEL_PORT);
    }

    @Override
    public boolean dialsEndpoints() {
        return true;
    }

    @Override
    public String version(Node node) {
        return programs.version(node);
    }

    /**
     * Both programs save the cluster's state in their configuration files, so only the first start creates these files.
     */
    @Override
    public void start(Node node, Cluster cluster, Options options, boolean fresh) {
        RedisConfigFiles files = RedisConfigFiles.of(node, cluster, options);
        if (fresh) {
            files.write();
        }
        node.shell().daemon(programs.log(), List.of(programs.server(), RedisConfigFiles.SERVER));
        if (fresh) {
            node.shell().daemon(SENTINEL_LOG, List.of("sh", "-c", files.sentinelOnceReplicated(programs)));
        } else if (Processes.named(node, programs.sentinel()).isEmpty()) {
            node.shell().daemon(SENTINEL_LOG, List.of(programs.sentinel(), RedisConfigFiles.SENTINEL));
        }
    }

    @Override
    public boolean ready(Node node) {
        return status.role(node, PROBE_TIMEOUT).isPresent();
    }

    @Override
    public Optional<Process> process(Node node) {
        return Processes.named(node, programs.server());
    }

    /** The node that a majority of the sentinels names, if that node agrees that it is the primary. */
    @Override
    public Optional<Node> leader(Cluster cluster) {
        List<RedisStatus.SentinelView> views = views(cluster, PROBE_TIMEOUT);
        return cluster.nodes().stream()
                .filter(node -> views.stream()
                                .filter(view -> view.primary().equals(node.address()))
                                .count()
                        > cluster.nodes().size() / 2)
                .findFirst()
                .filter(node -> status.role(node, PROBE_TIMEOUT)
                        .filter(RedisStatus.Role::primary)
                        .isPresent());
    }

    @Override
    public String recoveryCriterion() {
        return "all sentinels name the same primary, that node is the primary, and every other node replicates it";
    }

    @Override
    public Optional<String> recovered(Cluster cluster, Duration timeout) {
        return RecoveryCheck.amiss(
                cluster.nodes(),
                views(cluster, timeout),
                AllAtOnce.map(cluster.nodes(), node -> status.role(node, timeout)).stream()
                        .flatMap(Optional::stream)
                        .toList());
    }

    private List<RedisStatus.SentinelView> views(Cluster cluster, Duration timeout) {
        return AllAtOnce.map(cluster.nodes(), node -> status.sentinel(node, timeout)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public List<String> logs() {
        return List.of(programs.log(), SENTINEL_LOG);
    }

    @Override
    public boolean deletes() {
        return true;
    }

    @Override
    public Registers registers(Node node, Options options, Duration timeout) throws Exception {
        return clients.registers(node, options, timeout);
    }

    @Override
    public Sets sets(Node node, Options options, Duration timeout) throws Exception {
        return clients.sets(node, options, timeout);
    }

    @Override
    public ReadGuarantee readGuarantee(Options options) {
        return clients.readGuarantee(options);
    }

    /** A primary applies a write before it acknowledges it, and the final reads include the primary. */
    @Override
    public Optional<Duration> writesVisibleWithin(Options options) {
        return Optional.of(Duration.ofSeconds(5));
    }

    @Override
    public Transactions transactions(Node node, Options options, Duration timeout) throws Exception {
        return clients.transactions(node, options, timeout);
    }

    @Override
    public Permissions permissions(Node node, Options options, Duration timeout) throws Exception {
        return clients.permissions(node, options, timeout);
    }

    @Override
    public boolean keepsPermissionsPerNode() {
        return clients.keepsPermissionsPerNode();
    }
}
