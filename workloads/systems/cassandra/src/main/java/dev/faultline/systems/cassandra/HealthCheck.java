package dev.faultline.systems.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.cluster.Node;
import java.time.Duration;
import java.util.Optional;

/** Checks the health of the cluster as one node sees it. */
record HealthCheck(Node node, int nodes) {
    static final String CRITERION = "every node sees all nodes as up and in the ring, answers a"
            + " read from all replicas, and has no pending hints";

    private static final SimpleStatement GOSSIP =
            SimpleStatement.newInstance("SELECT status_with_port FROM system_views.gossip_info");

    /** Counts hint files, because Cassandra's table pending_hints omits hints that are still being written. */
    private static final String HINTS = "cd " + RingConfiguration.DATA + "/hints && find . -name '*.hints' | wc -l";

    private static final ConsistencyLevel OWN_VIEW = DefaultConsistencyLevel.ONE;

    /** Returns why the node considers the cluster unhealthy, or empty if it is healthy. */
    Optional<String> problem(Duration timeout) {
        // Try the cheap check first: opening a session takes CPU time that a starting node needs.
        if (!ReadinessProbe.isAnswered(node, timeout)) {
            return Optional.of(node + " does not accept client connections");
        }
        try (CassandraSession session = new CassandraSession(node.fromHere(RingConfiguration.CLIENT_PORT), timeout)) {
            long normal = session.execute(StatementKind.READ, OWN_VIEW, GOSSIP).stream()
                    .map(row -> String.valueOf(row.getString(0)))
                    .filter(status -> status.startsWith("NORMAL"))
                    .count();
            if (normal < nodes) {
                return Optional.of(node + " knows " + normal + " of " + nodes + " nodes in the ring");
            }
            String hints = node.shell().script(HINTS).orThrow();
            if (!hints.equals("0")) {
                return Optional.of(node + " still has undelivered hints; hint files: " + hints);
            }
            readFromAll(session);
            return Optional.empty();
        } catch (Exception e) {
            return Optional.of(node + ": " + e.getMessage());
        }
    }

    /** A node refuses this read immediately while it considers another node down. */
    private static void readFromAll(CassandraSession session) throws Exception {
        try {
            session.execute(
                    StatementKind.READ, DefaultConsistencyLevel.ALL, LastWriteWinsRegisters.reading("recovered"));
        } catch (DefiniteFailure e) {
            // The tables may not exist yet, because they are created after the nodes have found each other.
            if (!(e.getCause() instanceof InvalidQueryException)) {
                throw e;
            }
        }
    }
}
