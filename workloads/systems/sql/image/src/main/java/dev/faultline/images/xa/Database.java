package dev.faultline.images.xa;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.XAConnection;
import javax.transaction.xa.XAResource;
import org.postgresql.xa.PGXADataSource;

/** A connection to one PostgreSQL server. It opens when it is needed, also after it was closed. */
final class Database implements AutoCloseable {
    private final PGXADataSource source = new PGXADataSource();
    private Optional<Open> open = Optional.empty();

    private record Open(XAConnection physical, Connection statements) {}

    Database(String address) {
        // Neither server sees a deadlock that spans both, so only the lock timeout ends it.
        source.setUrl("jdbc:postgresql://" + address + "/postgres?user=postgres&sslmode=disable&gssEncMode=disable"
                + "&connectTimeout=2&socketTimeout=3&options=-c%20lock_timeout=500");
    }

    private Open open() throws SQLException {
        if (open.isEmpty()) {
            XAConnection physical = source.getXAConnection();
            open = Optional.of(new Open(physical, physical.getConnection()));
        }
        return open.orElseThrow();
    }

    XAResource resource() throws SQLException {
        return open().physical().getXAResource();
    }

    /** Returns the first column of the statement's rows. */
    List<String> execute(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = open().statements().createStatement()) {
            if (statement.execute(sql)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }

    @Override
    public void close() {
        try {
            if (open.isPresent()) {
                open.orElseThrow().physical().close();
            }
        } catch (SQLException e) {
            System.out.println("cannot close a connection: " + e.getMessage());
        }
        open = Optional.empty();
    }
}
