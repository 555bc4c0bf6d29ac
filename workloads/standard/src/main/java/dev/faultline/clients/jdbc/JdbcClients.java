package dev.faultline.clients.jdbc;

import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Sets;
import dev.faultline.harness.client.Transactions;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.function.Function;

/** Clients of any SQL database. Each connection is to one node, and each statement is sent once. */
public final class JdbcClients implements Registers.Offered, Sets.Offered, Transactions.Offered {
    /** Distributed databases can be slow to create a table. */
    private static final Duration SCHEMA_TIMEOUT = Duration.ofSeconds(30);

    private final Function<Node, String> url;
    private final Demarcation demarcation;
    private final Function<Node, Properties> login;
    private final boolean upsertsByDefault;

    /** @param url returns the JDBC URL at which this process reaches a node's server */
    public JdbcClients(Function<Node, String> url) {
        this(url, Demarcation.PLAIN);
    }

    /** Creates clients whose transactions begin or commit differently. */
    public JdbcClients(Function<Node, String> url, Demarcation demarcation) {
        this(url, demarcation, node -> new Properties(), false);
    }

    private JdbcClients(
            Function<Node, String> url, Demarcation demarcation, Function<Node, Properties> login, boolean upserts) {
        this.url = url;
        this.demarcation = demarcation;
        this.login = login;
        this.upsertsByDefault = upserts;
    }

    /** The same clients, but they pass these properties, such as {@code user} and {@code password}, to the driver. */
    public JdbcClients with(Properties properties) {
        Properties copy = (Properties) properties.clone();
        return withEach(node -> copy);
    }

    /** Like {@link #with}, for properties that depend on the node. */
    public JdbcClients withEach(Function<Node, Properties> properties) {
        return new JdbcClients(url, demarcation, properties, upsertsByDefault);
    }

    /** The same clients, but their transactions write with upserts unless the option {@code upsert} is {@code no}. */
    public JdbcClients upserting() {
        return new JdbcClients(url, demarcation, login, true);
    }

    @Override
    public List<Option> storageOptions() {
        return List.of(Upsert.option(upsertsByDefault), TableLayout.TABLES, TableLayout.COLUMNS);
    }

    /** Whether a driver on the class path accepts this URL. */
    public static boolean hasDriver(String url) {
        return DriverManager.drivers().anyMatch(driver -> {
            try {
                return driver.acceptsURL(url);
            } catch (SQLException e) {
                return false;
            }
        });
    }

    @Override
    public boolean deletes() {
        return true;
    }

    @Override
    public Registers registers(Node node, Options options, Duration timeout) throws SQLException {
        return new JdbcRegisters(connect(node, options, timeout));
    }

    @Override
    public Sets sets(Node node, Options options, Duration timeout) throws SQLException {
        return new JdbcSets(connect(node, options, timeout));
    }

    @Override
    public boolean offersQueries() {
        return true;
    }

    @Override
    public Transactions transactions(Node node, Options options, Duration timeout) throws SQLException {
        return new JdbcTransactions(
                connect(node, options, timeout),
                TableLayout.of(options),
                Upsert.of(options, upsertsByDefault, url.apply(node)));
    }

    private TransactedConnection connect(Node node, Options options, Duration timeout) throws SQLException {
        String server = url.apply(node);
        Properties properties = timeLimits(server, timeout);
        if (server.startsWith("jdbc:postgresql:")) {
            // Named prepared statements belong to a session, which a pooler does not keep.
            properties.setProperty("prepareThreshold", "0");
        }
        properties.putAll(login.apply(node));
        Connection connection = DriverManager.getConnection(server, properties);
        try {
            TransactedConnection.limit(connection, SCHEMA_TIMEOUT);
            TableDefinitions.makeUnlessThere(connection, TableLayout.of(options));
        } catch (SQLException | RuntimeException e) {
            abandon(connection, e);
            throw e;
        }
        return new TransactedConnection(connection, Isolation.of(options), timeout, demarcation);
    }

    private static void abandon(Connection connection, Exception cause) {
        try {
            connection.close();
        } catch (SQLException e) {
            cause.addSuppressed(e);
        }
    }

    /**
     * The driver's connect timeouts, because JDBC can set a per-connection timeout only after connecting. Settings in
     * the URL take precedence.
     */
    static Properties timeLimits(String url, Duration timeout) {
        Properties properties = new Properties();
        if (url.startsWith("jdbc:postgresql:")) {
            String seconds = Long.toString(Math.max(1, timeout.plusMillis(999).toSeconds()));
            properties.setProperty("connectTimeout", seconds);
            properties.setProperty("loginTimeout", seconds);
        } else if (url.startsWith("jdbc:mysql:") || url.startsWith("jdbc:mariadb:")) {
            properties.setProperty("connectTimeout", Long.toString(Math.max(1, timeout.toMillis())));
        }
        return properties;
    }
}
