package dev.faultline.systems.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * One connection to one node, plus the driver's control connection. The session ignores the other nodes and never
 * retries a statement.
 */
final class CassandraSession implements AutoCloseable {
    private final CqlSession session;

    CassandraSession(InetSocketAddress node, Duration timeout) {
        this.session = CqlSession.builder()
                .withConfigLoader(configuration(timeout))
                .addContactPoint(node)
                .withNodeDistanceEvaluator((other, datacenter) ->
                        other.getEndPoint().resolve().equals(node) ? NodeDistance.LOCAL : NodeDistance.IGNORED)
                .build();
    }

    private static DriverConfigLoader configuration(Duration timeout) {
        return DriverConfigLoader.programmaticBuilder(CassandraSession.class.getClassLoader())
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, timeout)
                .withDuration(DefaultDriverOption.CONNECTION_CONNECT_TIMEOUT, timeout)
                .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, timeout)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, timeout)
                .withString(DefaultDriverOption.PROTOCOL_VERSION, "V5")
                .withString(DefaultDriverOption.LOAD_BALANCING_POLICY_CLASS, "BasicLoadBalancingPolicy")
                .withClass(DefaultDriverOption.RETRY_POLICY_CLASS, SentOnce.class)
                .withString(DefaultDriverOption.TIMESTAMP_GENERATOR_CLASS, "ServerSideTimestampGenerator")
                // Sessions must be cheap: each client has one, and opens another after each unknown outcome.
                .withString(DefaultDriverOption.METRICS_FACTORY_CLASS, "NoopMetricsFactory")
                .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                .withBoolean(DefaultDriverOption.METADATA_TOKEN_MAP_ENABLED, false)
                .withInt(DefaultDriverOption.SESSION_LEAK_THRESHOLD, 0)
                .withBoolean(DefaultDriverOption.NETTY_DAEMON, true)
                .withInt(DefaultDriverOption.NETTY_IO_SIZE, 1)
                .withInt(DefaultDriverOption.NETTY_ADMIN_SIZE, 1)
                .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
                .build();
    }

    /**
     * Executes a statement with this node as the coordinator.
     *
     * @param level the consistency level; for a lightweight transaction, the level of its commit phase
     * @return all rows, which the driver fetches in pages of a few thousand
     * @throws dev.faultline.harness.client.DefiniteFailure if the response shows that the statement had no effect
     */
    List<Row> execute(StatementKind effect, ConsistencyLevel level, SimpleStatement statement) throws Exception {
        try {
            return session.execute(statement.setConsistencyLevel(level)).all();
        } catch (DriverException e) {
            throw effect.judge(e);
        }
    }

    /** Executes schema changes in order. The driver waits for schema agreement after each one. */
    void define(List<String> statements) {
        statements.forEach(session::execute);
    }

    @Override
    public void close() {
        session.forceCloseAsync();
    }
}
