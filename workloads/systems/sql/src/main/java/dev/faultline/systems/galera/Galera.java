package dev.faultline.systems.galera;

import dev.faultline.clients.jdbc.Isolation;
import dev.faultline.clients.jdbc.JdbcClients;
import dev.faultline.harness.client.ReadGuarantee;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.HasClock;
import dev.faultline.systems.mariadb.MariaDbServer;
import dev.faultline.systems.sql.SqlCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * MariaDB Galera Cluster. Every node accepts writes. At commit, a transaction is sent to all nodes in a total order. It
 * is aborted if an earlier, concurrent transaction from another node wrote one of its rows. The other nodes apply it
 * after it has been acknowledged.
 */
public final class Galera extends SqlCluster implements HasClock {
    private static final int GROUP_PORT = 4567;
    private static final int INCREMENT_PORT = 4568;
    private static final int SNAPSHOT_PORT = 4444;

    /**
     * A member is suspected after 3 s instead of 5 s. One that starts without a primary component waits for one instead
     * of exiting.
     */
    private static final String PROVIDER = "gcache.size=16M;evs.suspect_timeout=PT3S;pc.wait_prim_timeout=PT2H";

    private static final Option SYNC_WAIT = Option.oneOf(
            "sync-wait",
            "sets wsrep_sync_wait; 7: a node catches up before it"
                    + " reads or writes; 0 (Galera's default): it does not",
            "7",
            "0");
    private static final Option FLUSH = Option.oneOf(
            "flush-log",
            "sets innodb_flush_log_at_trx_commit; 1: the log is synced at each commit; 0: once a second",
            "1",
            "0");

    @Override
    public Optional<String> image() {
        return Optional.of(MariaDbServer.IMAGE);
    }

    @Override
    public List<Option> options() {
        return List.of(SYNC_WAIT, FLUSH, Isolation.option(), MariaDbServer.SNAPSHOTS);
    }

    /** Without waiting, a node answers from what it has applied so far. */
    @Override
    public boolean promisesFreshReads(Options options) {
        return !options.get(SYNC_WAIT.name()).equals("0");
    }

    /**
     * A node that waits applies everything that the cluster has committed, whether or not it was acknowledged to a
     * client.
     */
    @Override
    public ReadGuarantee readGuarantee(Options options) {
        return promisesFreshReads(options) ? ReadGuarantee.LINEARIZABLE : ReadGuarantee.MAY_BE_STALE;
    }

    /** Galera compares only the rows that transactions write, so read locks have no effect on other nodes. */
    @Override
    public boolean serializesAcrossNodes() {
        return false;
    }

    @Override
    public Optional<Duration> usualFaultHold() {
        return Optional.of(Duration.ofSeconds(10));
    }

    @Override
    public Optional<Duration> usualRecoveryTime() {
        return Optional.of(Duration.ofMinutes(2));
    }

    @Override
    public Ports ports() {
        return Ports.client(MariaDbServer.PORT).peer(GROUP_PORT, INCREMENT_PORT, SNAPSHOT_PORT);
    }

    @Override
    public String version(Node node) {
        return MariaDbServer.version(node);
    }

    @Override
    public void start(Node node, Cluster cluster, Options options, boolean fresh) {
        String atFirst = node.equals(cluster.nodes().get(0)) ? "found" : "join";
        launch(
                node,
                List.of(
                        "sh",
                        "/opt/mariadb/start-galera",
                        fresh ? atFirst : "again",
                        "--wsrep-on",
                        "--wsrep-provider=/usr/lib/galera/libgalera_smm.so",
                        "--wsrep-provider-options=" + PROVIDER,
                        "--wsrep-cluster-address=gcomm://"
                                + cluster.nodes().stream().map(Node::address).collect(Collectors.joining(",")),
                        "--wsrep-node-name=" + node.name(),
                        "--wsrep-node-address=" + node.address(),
                        "--wsrep-sync-wait=" + options.get(SYNC_WAIT.name()),
                        "--innodb-flush-log-at-trx-commit=" + options.get(FLUSH.name()),
                        MariaDbServer.snapshots(options)));
    }

    @Override
    public boolean ready(Node node) {
        return WsrepStatus.of(node, GLANCE).serves();
    }

    @Override
    public String recoveryCriterion() {
        return "all nodes are in one primary component, and synced";
    }

    @Override
    public Optional<String> recovered(Cluster cluster, Duration timeout) {
        List<Node> nodes = cluster.nodes();
        return cluster
                .map(
                        nodes,
                        node -> WsrepStatus.of(node, timeout)
                                .amiss(nodes.size())
                                .map(why -> node + " " + why))
                .stream()
                .flatMap(Optional::stream)
                .findFirst();
    }

    @Override
    protected JdbcClients clients(Options options) {
        return new JdbcClients(MariaDbServer::url);
    }
}
