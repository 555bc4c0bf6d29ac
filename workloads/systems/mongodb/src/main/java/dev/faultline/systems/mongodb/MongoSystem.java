package dev.faultline.systems.mongodb;

import dev.faultline.checkers.sanity.LogPatterns;
import dev.faultline.harness.client.ReadGuarantee;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Sets;
import dev.faultline.harness.client.Transactions;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.HasLeader;
import dev.faultline.harness.system.HasLogPatterns;
import dev.faultline.harness.system.Killable;
import dev.faultline.harness.system.NodeRange;
import dev.faultline.harness.system.Pausable;
import dev.faultline.harness.system.SystemUnderTest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What a replica set and a sharded cluster of MongoDB have in common. Each client stays with one node. */
abstract class MongoSystem
        implements SystemUnderTest,
                Killable,
                Pausable,
                HasLeader,
                HasLogPatterns,
                Registers.Offered,
                Sets.Offered,
                Transactions.Offered {
    static final int PORT = 27017;
    static final Duration PROBE_TIMEOUT = Duration.ofMillis(900);
    static final Duration SET_UP_TIMEOUT = Duration.ofSeconds(60);

    private final MongoClients clients = new MongoClients(node -> node.fromHere(PORT));

    /** Starts a server. The words of its command are separated by spaces. */
    static void launch(Node node, String log, String command) {
        String common = " --bind_ip_all --quiet --slowms 2000 --setParameter diagnosticDataCollectionEnabled=false";
        node.shell().daemon(log, List.of((command + common).split(" +")));
    }

    static boolean answers(Node node, int port) {
        return new AdminCommands(node, port, PROBE_TIMEOUT).hello().isPresent();
    }

    @Override
    public Optional<String> image() {
        return Optional.of("mongodb");
    }

    @Override
    public List<Option> options() {
        return MongoClients.options();
    }

    /** A replica set has at most seven voting members. */
    @Override
    public NodeRange nodes() {
        return new NodeRange(3, 7, 3);
    }

    @Override
    public boolean dialsEndpoints() {
        return true;
    }

    /** The output begins with a line such as {@code db version v8.3.7}. */
    @Override
    public String version(Node node) {
        return node.shell().exec("mongod", "--version").orThrow().replaceFirst("(?s)db version v(\\S+).*", "$1");
    }

    @Override
    public Duration startsWithin() {
        return Duration.ofMinutes(4);
    }

    @Override
    public Optional<Duration> usualFaultHold() {
        return Optional.of(Duration.ofSeconds(12));
    }

    @Override
    public Optional<Duration> usualOpTimeout() {
        return Optional.of(Duration.ofSeconds(3));
    }

    /** A server logs with the severity F before it aborts. */
    @Override
    public LogPatterns logPatterns(LogPatterns common) {
        return common.alarm("\"s\":\"F\",");
    }

    /** MongoDB guarantees linearizable reads only of single documents, and a set has many. */
    @Override
    public ReadGuarantee readGuarantee(Options options) {
        return ReadGuarantee.MAY_BE_STALE;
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
    public Transactions transactions(Node node, Options options, Duration timeout) throws Exception {
        return clients.transactions(node, options, timeout);
    }
}
