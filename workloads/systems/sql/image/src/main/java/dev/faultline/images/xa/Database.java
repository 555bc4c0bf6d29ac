package dev.faultline.images.xa;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.postgresql.core.BaseConnection;
import org.postgresql.xa.PGXAConnection;
import org.postgresql.xa.PGXADataSource;

/** A connection to one PostgreSQL server. It opens when it is needed, also after it was closed. */
final class Database implements AutoCloseable {
    private final PGXADataSource source = new PGXADataSource();
    private final Consumer<Xid> afterCommit;
    private Optional<Open> open = Optional.empty();

    private record Open(XAConnection physical, Connection statements) {}

    /** @param afterCommit is called when this server has committed its branch of a transaction */
    Database(String address, Consumer<Xid> afterCommit) {
        this.afterCommit = afterCommit;
        // Neither server sees a deadlock that spans both, so only the lock timeout ends it.
        source.setUrl("jdbc:postgresql://" + address + "/postgres?user=postgres&sslmode=disable&gssEncMode=disable"
                + "&connectTimeout=2&socketTimeout=3&options=-c%20lock_timeout=500");
    }

    private Open open() throws SQLException {
        if (open.isEmpty()) {
            XAConnection physical = new PGXAConnection(source.getConnection().unwrap(BaseConnection.class)) {
                @Override
                public void commit(Xid xid, boolean onePhase) throws XAException {
                    super.commit(xid, onePhase);
                    afterCommit.accept(xid);
                }
            };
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
