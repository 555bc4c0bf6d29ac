package dev.faultline.systems.cassandra;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import java.time.Duration;
import java.util.Optional;

/**
 * Makes the replicas converge by reading every row at level ALL, which triggers read repair. Hinted handoff repairs
 * most differences, but hints can be lost.
 */
final class FullReadRepair {
    static final Option OPTION = Option.oneOf(
            "repair",
            "whether to repair replicas after each fault; no: rely on hinted handoff;"
                    + " yes: also read every row from all replicas, which triggers read repair",
            "no",
            "yes");

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(20);

    private FullReadRepair() {}

    static boolean isEnabled(Options options) {
        return options.get(OPTION.name()).equals("yes");
    }

    /** Runs the repair through this node. Returns why it failed, or empty if it succeeded. */
    static Optional<String> through(Node node) {
        try (CassandraSession session =
                new CassandraSession(node.fromHere(RingConfiguration.CLIENT_PORT), READ_TIMEOUT)) {
            for (String rows : Schema.ALL_ROWS) {
                session.execute(StatementKind.READ, DefaultConsistencyLevel.ALL, SimpleStatement.newInstance(rows));
            }
            return Optional.empty();
        } catch (Exception e) {
            return Optional.of("not repaired through " + node + ": " + e.getMessage());
        }
    }
}
