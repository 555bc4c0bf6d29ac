package dev.faultline.systems.galera;

import dev.faultline.harness.cluster.Node;
import dev.faultline.systems.mariadb.MariaDbServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A server's wsrep status variables.
 *
 * @param variables empty if the server does not respond
 */
record WsrepStatus(Map<String, String> variables) {

    static WsrepStatus of(Node node, Duration timeout) {
        String limits = "&connectTimeout=" + timeout.toMillis() + "&socketTimeout=" + timeout.toMillis();
        try (Connection connection = DriverManager.getConnection(MariaDbServer.url(node) + limits);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SHOW GLOBAL STATUS LIKE 'wsrep%'")) {
            Map<String, String> variables = new HashMap<>();
            while (rows.next()) {
                variables.put(rows.getString(1), rows.getString(2));
            }
            return new WsrepStatus(variables);
        } catch (SQLException e) {
            return new WsrepStatus(Map.of());
        }
    }

    boolean serves() {
        return get("ready").equals("ON") && get("cluster_status").equals("Primary");
    }

    /** Returns why the server is not a synced member of a cluster of this size, or empty if it is one. */
    Optional<String> amiss(int nodes) {
        if (variables.isEmpty()) {
            return Optional.of("does not answer");
        }
        String state = get("local_state_comment");
        String size = get("cluster_size");
        return serves() && state.equals("Synced") && size.equals(Integer.toString(nodes))
                ? Optional.empty()
                : Optional.of("is " + state + " in a " + get("cluster_status") + " component of " + size);
    }

    private String get(String name) {
        return variables.getOrDefault("wsrep_" + name, "");
    }
}
