package dev.faultline.systems.mongodb;

import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bson.Document;

/**
 * A replica set with one member on each node.
 *
 * @param role the option of {@code mongod} that makes it part of a sharded cluster, or an empty string
 * @param firstPrimary the index of the node that is the primary when the clients start
 */
record ReplicaSet(String name, int port, String role, int firstPrimary) {
    private static final List<String> PARAMETERS = List.of(
            "orphanCleanupDelaySecs=1",
            "transactionLifetimeLimitSeconds=5",
            // A chunk move must outwait the transactions that lock its collection. The default is 0.5 s.
            "migrationLockAcquisitionMaxWaitMS=6000",
            // Otherwise a secondary waits for an isolated primary long after the election, and majority writes stall.
            "oplogNetworkTimeoutBufferSeconds=2",
            "oplogFetcherSteadyStateMaxFetcherRestarts=0");

    /** How the command line of a member begins. */
    String program() {
        return "mongod --replSet " + name + " --port " + port;
    }

    String log() {
        return "/var/log/faultline/mongod-" + name + ".log";
    }

    void start(Node node) {
        String data = "/var/lib/faultline/mongodb/" + name;
        node.shell().exec("mkdir", "-p", data).orThrow();
        String settings = " --wiredTigerCacheSizeGB 0.25 --oplogSize 100 --setParameter "
                + String.join(" --setParameter ", PARAMETERS);
        MongoSystem.launch(node, log(), program() + " " + role + " --dbpath " + data + settings);
    }

    /** The form in which routers and {@code addShard} name it. */
    String address(Cluster cluster) {
        return cluster.nodes().stream().map(this::address).collect(Collectors.joining(",", name + "/", ""));
    }

    private String address(Node node) {
        return node.address() + ":" + port;
    }

    /**
     * Takes the next step in forming the set. Short timeouts let a failover fit into a short run.
     *
     * @return whether no step was left
     */
    boolean form(Cluster cluster) throws DefiniteFailure, IOException {
        AdminCommands first = new AdminCommands(cluster.nodes().get(firstPrimary), port, MongoSystem.SET_UP_TIMEOUT);
        if (!isInitiated(first)) {
            List<Document> members = new ArrayList<>();
            cluster.nodes()
                    .forEach(node -> members.add(new Document("_id", members.size()).append("host", address(node))));
            Document settings = new Document("electionTimeoutMillis", 3000).append("heartbeatIntervalMillis", 1000);
            first.run(new Document(
                    "replSetInitiate",
                    new Document("_id", name).append("members", members).append("settings", settings)));
        } else if (first.hello().filter(ReplicaSet::isPrimary).isPresent()) {
            return true;
        } else {
            first.run(new Document("replSetStepUp", 1));
        }
        return false;
    }

    /** The reply to {@code hello} cannot show this, because a restarted member answers before it has loaded its configuration. */
    private static boolean isInitiated(AdminCommands member) throws DefiniteFailure, IOException {
        return !member.find("local", MemberConnection.find("system.replset", new Document()))
                .isEmpty();
    }

    /** Whether the node's member answers, and has never been part of a set. */
    boolean awaitsInitiation(Node node) {
        try {
            return !isInitiated(new AdminCommands(node, port, MongoSystem.PROBE_TIMEOUT));
        } catch (DefiniteFailure | IOException e) {
            return false;
        }
    }

    private static boolean isPrimary(Document hello) {
        return hello.getBoolean("isWritablePrimary", false);
    }

    /** Each node's reply to {@code hello}, or an empty document. */
    private List<Document> hellos(Cluster cluster, Duration timeout) {
        return cluster.map(
                cluster.nodes(),
                node -> new AdminCommands(node, port, timeout).hello().orElseGet(Document::new));
    }

    /** The member that was elected last, among those that call themselves primary. */
    Optional<Node> primary(Cluster cluster) {
        List<Document> hellos = hellos(cluster, MongoSystem.PROBE_TIMEOUT);
        return IntStream.range(0, hellos.size())
                .filter(i -> isPrimary(hellos.get(i)))
                .boxed()
                .max(Comparator.comparing(i -> hellos.get(i).getObjectId("electionId")))
                .map(cluster.nodes()::get);
    }

    /** Empty if all members follow one primary, or if the set is still to be formed; otherwise what is wrong. */
    Optional<String> problem(Cluster cluster, Duration timeout) {
        List<Document> hellos = hellos(cluster, timeout);
        if (hellos.stream().noneMatch(hello -> hello.containsKey("setName"))
                && cluster.nodes().stream().allMatch(this::awaitsInitiation)) {
            return Optional.empty();
        }
        List<Document> primaries = hellos.stream().filter(ReplicaSet::isPrimary).toList();
        if (primaries.size() != 1) {
            return Optional.of("the replica set " + name + " has " + primaries.size() + " primaries");
        }
        Document primary = primaries.get(0);
        return IntStream.range(0, hellos.size())
                .filter(i -> !isPrimary(hellos.get(i)) && !follows(hellos.get(i), primary))
                .mapToObj(i -> cluster.nodes().get(i) + " does not follow the primary of the replica set " + name)
                .findFirst();
    }

    /** A member whose last write is from an older term may still have to roll it back. */
    private static boolean follows(Document member, Document primary) {
        List<String> term = List.of("lastWrite", "opTime", "t");
        return member.getBoolean("secondary", false)
                && primary.getString("me").equals(member.getString("primary"))
                && primary.getEmbedded(term, 0L).equals(member.getEmbedded(term, 0L));
    }
}
