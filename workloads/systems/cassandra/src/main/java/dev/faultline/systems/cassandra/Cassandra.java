package dev.faultline.systems.cassandra;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.harness.client.Counters;
import dev.faultline.harness.client.ReadGuarantee;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Sets;
import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.HasClock;
import dev.faultline.harness.system.HasDisk;
import dev.faultline.harness.system.Killable;
import dev.faultline.harness.system.NodeRange;
import dev.faultline.harness.system.Pausable;
import dev.faultline.harness.system.Processes;
import dev.faultline.harness.system.Stoppable;
import dev.faultline.harness.system.SystemUnderTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;

/** Cassandra, with a replica of everything on each node: any majority of the nodes has a quorum for every row. */
public final class Cassandra
        implements SystemUnderTest,
                Killable,
                Stoppable,
                Pausable,
                HasClock,
                HasDisk,
                Registers.Offered,
                Sets.Offered,
                Counters.Offered {
    private static final String PROGRAM = "/opt/cassandra";
    private static final String LOG = "/var/log/faultline/cassandra.log";
    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(700);
    private static final Duration SCHEMA_TIMEOUT = Duration.ofSeconds(20);

    /** Whether to repair the tables after faults. It is false until they exist. */
    private volatile boolean repairs;

    @Override
    public String name() {
        return "cassandra";
    }

    @Override
    public List<Option> options() {
        return List.of(
                Level.OPTION,
                Schema.READ_REPAIR,
                TimestampSource.OPTION,
                RingConfiguration.COMMIT_LOG_SYNC,
                RingConfiguration.PAXOS,
                FullReadRepair.OPTION,
                ServerJars.OPTION);
    }

    /** Rejects the workload option {@code cas} at levels without compare-and-set, and {@code resend} at every level. */
    @Override
    public void requireConsistent(Options options) {
        ServerJars.requireName(options);
        if (Level.of(options) != Level.SERIAL && Objects.equals(options.all().get("cas"), "yes")) {
            throw new IllegalArgumentException("cas: must be no with level=" + options.get(Level.OPTION.name())
                    + ", because only level=serial has compare-and-set");
        }
        if (Objects.equals(options.all().get("resend"), "yes")) {
            throw new IllegalArgumentException("resend: must be no, because Cassandra would count a retried add twice");
        }
        if (FullReadRepair.isEnabled(options) && !Schema.repairsOnRead(options)) {
            throw new IllegalArgumentException(
                    "repair: must be no with read-repair=none, because the repair relies on read repair");
        }
    }

    @Override
    public Ports ports() {
        return Ports.client(RingConfiguration.CLIENT_PORT).peer(RingConfiguration.PEER_PORT);
    }

    /**
     * The default is the smallest cluster that keeps a majority when one node fails, because each node needs half a
     * gigabyte.
     */
    @Override
    public NodeRange nodes() {
        return new NodeRange(1, 20, 3);
    }

    @Override
    public Optional<String> image() {
        return Optional.of("cassandra");
    }

    @Override
    public boolean dialsEndpoints() {
        return true;
    }

    @Override
    public String version(Node node) {
        return ServerJars.version(node);
    }

    @Override
    public void start(Node node, Cluster cluster, Options options, boolean fresh) {
        if (fresh) {
            repairs = false;
            ServerJars.bring(node, options);
            RingConfiguration ring = RingConfiguration.of(cluster.nodes(), options);
            node.shell()
                    .upload(
                            ring.configuration(node).getBytes(UTF_8),
                            RingConfiguration.FOLDER + "/cassandra.yaml",
                            0644);
        }
        List<String> command = new ArrayList<>(List.of("java", "@" + PROGRAM + "/java.options"));
        command.addAll(ServerJars.javaOptions(options));
        command.addAll(List.of(
                "-Dcassandra.config=file://" + RingConfiguration.FOLDER + "/cassandra.yaml",
                "-Dcassandra.storagedir=" + RingConfiguration.DATA,
                // Else it stops writing its log as soon as it has started.
                "-Dcassandra-foreground=yes",
                "org.apache.cassandra.service.CassandraDaemon"));
        node.shell().daemon(LOG, command);
    }

    /**
     * Each node needs several seconds of CPU time, on a machine that may be busy. A node that exits is detected
     * earlier.
     */
    @Override
    public Duration startsWithin() {
        return Duration.ofMinutes(10);
    }

    /** Three servers on one small machine complete few lightweight transactions, above all while their JVMs are cold. */
    @Override
    public OptionalDouble usualRate() {
        return OptionalDouble.of(20);
    }

    @Override
    public Optional<Duration> usualOpTimeout() {
        return Optional.of(Duration.ofSeconds(5));
    }

    @Override
    public void onceUp(Cluster cluster, Options options) {
        try (CassandraSession session = session(cluster.nodes().get(0), SCHEMA_TIMEOUT)) {
            session.define(Schema.statements(cluster.nodes().size(), options));
        }
        repairs = FullReadRepair.isEnabled(options);
    }

    @Override
    public boolean ready(Node node) {
        return ReadinessProbe.isAnswered(node, PROBE_TIMEOUT);
    }

    @Override
    public Optional<Process> process(Node node) {
        return Processes.named(node, "java");
    }

    @Override
    public String recoveryCriterion() {
        return HealthCheck.CRITERION;
    }

    @Override
    public Optional<String> recovered(Cluster cluster, Duration timeout) {
        List<Node> nodes = cluster.nodes();
        return AllAtOnce.map(nodes, node -> new HealthCheck(node, nodes.size()).problem(timeout)).stream()
                .flatMap(Optional::stream)
                .findFirst()
                .or(() -> repairs ? FullReadRepair.through(nodes.get(0)) : Optional.empty());
    }

    @Override
    public String dataDirectory() {
        return RingConfiguration.DATA;
    }

    @Override
    public List<String> logs() {
        return List.of(LOG);
    }

    @Override
    public Registers registers(Node node, Options options, Duration timeout) {
        Level level = Level.of(options);
        CassandraSession session = session(node, timeout);
        return level == Level.SERIAL
                ? new LwtRegisters(session)
                : new LastWriteWinsRegisters(session, level.plain(), TimestampSource.of(options));
    }

    @Override
    public Sets sets(Node node, Options options, Duration timeout) {
        return new CassandraSets(session(node, timeout), Level.of(options).plain(), TimestampSource.of(options));
    }

    /**
     * Read and write quorums overlap. A write that timed out may be on only some replicas, so a later read can miss
     * what an earlier read returned, unless the earlier read repaired its quorum before it responded.
     */
    @Override
    public ReadGuarantee readGuarantee(Options options) {
        if (Level.of(options) == Level.ONE) {
            return ReadGuarantee.MAY_BE_STALE;
        }
        return Schema.repairsOnRead(options) ? ReadGuarantee.LINEARIZABLE : ReadGuarantee.FRESH;
    }

    @Override
    public Counters counters(Node node, Options options, Duration timeout) {
        return new CassandraCounters(session(node, timeout), Level.of(options).plain());
    }

    private static CassandraSession session(Node node, Duration timeout) {
        return new CassandraSession(node.fromHere(RingConfiguration.CLIENT_PORT), timeout);
    }
}
