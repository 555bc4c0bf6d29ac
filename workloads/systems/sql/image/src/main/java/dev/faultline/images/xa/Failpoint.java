package dev.faultline.images.xa;

import java.util.Base64;
import javax.transaction.xa.Xid;

/** Crashes the manager between the two commits of a transaction. A random kill seldom hits that moment. */
final class Failpoint {
    /** The exit code of a process that SIGKILL ended. */
    private static final int KILLED = 137;

    private static volatile boolean armed;

    private Failpoint() {}

    /** Returns after this time, unless the process has crashed by then. */
    static void arm(long millis) {
        armed = true;
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            armed = false;
        }
    }

    /** Logs the transaction under the name that PostgreSQL's driver gives it, and stops without running any shutdown hook. */
    static synchronized void reach(Xid xid) {
        if (armed) {
            System.out.println("crashing between the commits of "
                    + Base64.getEncoder().encodeToString(xid.getGlobalTransactionId()));
            Runtime.getRuntime().halt(KILLED);
        }
    }
}
