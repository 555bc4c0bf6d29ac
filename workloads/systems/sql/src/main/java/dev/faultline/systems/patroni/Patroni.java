package dev.faultline.systems.patroni;

import com.fasterxml.jackson.databind.JsonNode;
import dev.faultline.clients.jdbc.Demarcation;
import dev.faultline.clients.jdbc.Isolation;
import dev.faultline.clients.jdbc.JdbcClients;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.Processes;
import dev.faultline.systems.sql.Member;
import dev.faultline.systems.sql.PrimaryAndReplicas;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * PostgreSQL under Patroni, which keeps the leader key in etcd. Process faults affect Patroni and its server together.
 * The etcd member on the same node keeps running, but partitions affect it too.
 */
public final class Patroni extends PrimaryAndReplicas {
    private static final String ETCD_LOG = "/var/log/faultline/etcd.log";
    private static final Option VERSION = Option.oneOf(
            "version",
            "the PostgreSQL version; 15: Debian's package, with Patroni 3.0; 18:"
                    + " with Patroni 4.1 (building its image needs micromamba and pip3)",
            "15",
            "18");
    private static final Option REPLICATION = Option.oneOf(
            "replication",
            "synchronous: a commit waits for a standby, and only that standby can be"
                    + " promoted; asynchronous (Patroni's default): a commit does not wait",
            "synchronous",
            "asynchronous");
    private static final Option ETCD_API = Option.oneOf(
            "etcd-api",
            "the etcd API version that Patroni uses; with 3, Debian's"
                    + " Patroni can overwrite the leader key of a newer leader",
            "2",
            "3");
    private static final Option CANCEL = Option.number(
            "cancel-commit",
            "seconds after which a client cancels a waiting commit (must be less than --op-timeout); 0: never",
            0,
            0);

    @Override
    public Optional<String> image() {
        return Optional.of(name());
    }

    @Override
    public Optional<String> image(Options options) {
        String version = options.get(VERSION.name());
        return version.equals(VERSION.preset()) ? image() : Optional.of(name() + "-" + version);
    }

    @Override
    public List<Option> options() {
        return List.of(VERSION, REPLICATION, ETCD_API, READS, CANCEL, Isolation.option());
    }

    @Override
    public void requireConsistent(Options options) {
        if (replicasAnswer(options) && Isolation.of(options) == Isolation.SERIALIZABLE) {
            throw new IllegalArgumentException(
                    "isolation: must be repeatable-read or read-committed with reads=any, since a standby refuses serializable");
        }
    }

    @Override
    public Optional<Duration> usualFaultHold() {
        return Optional.of(Duration.ofSeconds(45));
    }

    @Override
    public Optional<Duration> usualRecoveryTime() {
        return Optional.of(Duration.ofMinutes(2));
    }

    @Override
    public Ports ports() {
        return Ports.client(PatroniNode.PORT, AGENT_PORT).peer(PatroniNode.PORT, AGENT_PORT, PatroniNode.ETCD_PORT);
    }

    /** The server reports its version as a number, such as 150018 for 15.18. */
    @Override
    public String version(Node node) {
        return ask(node, "/patroni", Duration.ofSeconds(10))
                .map(json -> {
                    int server = json.path("server_version").asInt();
                    return json.at("/patroni/version").asText() + " with PostgreSQL " + server / 10_000 + "."
                            + server % 10_000;
                })
                .orElseGet(() -> super.version(node));
    }

    @Override
    public void start(Node node, Cluster cluster, Options options, boolean fresh) {
        PatroniNode here = new PatroniNode(node, cluster.nodes());
        if (fresh) {
            here.writeSettings(
                    AGENT_PORT,
                    options.get(REPLICATION.name()).equals("synchronous"),
                    options.get(ETCD_API.name()).equals("3"));
        }
        if (Processes.named(node, "etcd").isEmpty()) {
            node.shell().daemon(ETCD_LOG, here.etcd());
        }
        launch(node, here.patroni(fresh));
    }

    /** The postmaster is not a child process of Patroni. */
    @Override
    public List<Process> others(Node node, Process patroni) {
        return processes(node, "pgrep -u postgres")
                .filter(process -> !process.equals(patroni))
                .toList();
    }

    @Override
    protected Optional<Member> member(Node node, Duration timeout) {
        return ask(node, "/patroni", timeout).flatMap(json -> member(node, json));
    }

    /** Before version 4 the primary is called master. */
    static Optional<Member> member(Node node, JsonNode json) {
        if (!json.path("state").asText().equals("running")) {
            return Optional.empty();
        }
        boolean primary = Set.of("primary", "master").contains(json.path("role").asText());
        return Optional.of(new Member(
                node,
                primary,
                json.path("timeline").asLong(),
                json.path("xlog")
                        .path(primary ? "location" : "replayed_location")
                        .asLong(),
                !json.path("cluster_unlocked").asBoolean() && (!primary || json.has("replication"))));
    }

    @Override
    public Optional<String> recovered(Cluster cluster, Duration timeout) {
        return super.recovered(cluster, timeout)
                .or(() -> mayPromote(cluster.nodes().get(0), timeout)
                        ? Optional.empty()
                        : Optional.of("no standby is synchronous"));
    }

    private static boolean mayPromote(Node node, Duration timeout) {
        return ask(node, "/config", timeout)
                        .filter(json -> !json.path("synchronous_mode").asBoolean())
                        .isPresent()
                || ask(node, "/cluster", timeout)
                        .filter(json -> json.findValuesAsText("role").contains("sync_standby"))
                        .isPresent();
    }

    @Override
    public List<String> logs() {
        return List.of(super.logs().get(0), ETCD_LOG);
    }

    @Override
    protected JdbcClients clients(Options options) {
        return new JdbcClients(
                node -> "jdbc:postgresql://" + node.endpoint(PatroniNode.PORT)
                        + "/postgres?user=postgres&sslmode=disable&gssEncMode=disable",
                new Demarcation(replicasAnswer(options) ? null : "SELECT pg_is_in_recovery()", (int)
                        Math.min(Integer.MAX_VALUE, options.number(CANCEL.name()))));
    }
}
