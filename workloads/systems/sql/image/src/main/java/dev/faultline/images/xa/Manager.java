package dev.faultline.images.xa;

import com.arjuna.ats.arjuna.recovery.RecoveryManager;
import com.arjuna.ats.internal.jta.recovery.arjunacore.XARecoveryModule;
import com.arjuna.ats.jta.recovery.XAResourceRecoveryHelper;
import java.io.IOException;
import java.net.ServerSocket;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import javax.transaction.xa.XAResource;

/** Starts Narayana with its recovery, and serves each client in a {@link Session}. */
public final class Manager {
    private Manager() {}

    /** @param arguments the port to listen on, and then the address of each database */
    public static void main(String[] arguments) throws IOException {
        List<String> addresses = Stream.of(arguments).skip(1).toList();
        RecoveryManager.manager();
        for (String address : addresses) {
            XARecoveryModule.getRegisteredXARecoveryModule().addXAResourceRecoveryHelper(new Recovery(address));
        }
        try (ServerSocket server = new ServerSocket(Integer.parseInt(arguments[0]))) {
            System.out.println("the transaction manager serves " + addresses);
            while (true) {
                new Thread(new Session(server.accept(), addresses)).start();
            }
        }
    }

    /** Gives each recovery scan a working connection to one database, or none while that database is down. */
    private static final class Recovery implements XAResourceRecoveryHelper {
        private final Database database;

        Recovery(String address) {
            this.database = new Database(address, xid -> {});
        }

        @Override
        public boolean initialise(String parameter) {
            return true;
        }

        @Override
        public XAResource[] getXAResources() {
            try {
                database.execute("SELECT 1");
                return new XAResource[] {database.resource()};
            } catch (SQLException e) {
                System.out.println("recovery skips a database: " + e.getMessage());
                database.close();
                return new XAResource[0];
            }
        }
    }
}
