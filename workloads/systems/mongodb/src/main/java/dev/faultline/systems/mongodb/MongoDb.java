package dev.faultline.systems.mongodb;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.Processes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A MongoDB replica set. Only the clients of the primary can write. */
public final class MongoDb extends MongoSystem {
    /** Workloads create their data through the first node, so it must be the primary at first. */
    private static final ReplicaSet SET = new ReplicaSet("rs", PORT, "", 0);

    @Override
    public String name() {
        return "mongodb";
    }

    @Override
    public Ports ports() {
        return Ports.client(PORT).peer(PORT);
    }

    @Override
    public void start(Node node, Cluster cluster, Options options, boolean fresh) {
        SET.start(node);
    }

    @Override
    public boolean ready(Node node) {
        return answers(node, PORT);
    }

    @Override
    public void onceUp(Cluster cluster, Options options) throws Exception {
        if (!SET.form(cluster)) {
            throw new IOException("the replica set is still forming");
        }
    }

    @Override
    public Optional<Process> process(Node node) {
        return Processes.oldest(node, SET.program());
    }

    @Override
    public List<String> logs() {
        return List.of(SET.log());
    }

    @Override
    public Optional<Node> leader(Cluster cluster) {
        return SET.primary(cluster);
    }

    @Override
    public String recoveryCriterion() {
        return "all members follow one primary";
    }

    @Override
    public Optional<String> recovered(Cluster cluster, Duration timeout) {
        return SET.problem(cluster, timeout);
    }
}
