package dev.faultline.harness.client;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Options;
import java.time.Duration;
import java.util.Set;

/**
 * A user's permissions to read and write numbered keys, as one node serves them. An administrator changes the
 * permissions, and the user reads and writes. Methods throw {@link DefiniteFailure} if the operation had no effect, as
 * after an expired token; any other exception means that its outcome is unknown.
 */
public interface Permissions extends Service {
    /** The workload's option whose value is {@code node} if each node gets every change, and otherwise {@code cluster}. */
    String SCOPE = "scope";

    /**
     * Describes what exists before the run, in any words that {@link #restore} understands. It is called once, before {@link #setUp},
     * on a cluster that outlives the run. If it fails, the run does not start. Default: nothing.
     */
    default Set<String> snapshot() throws Exception {
        return Set.of();
    }

    /**
     * Undoes what the other methods did, even if they did only a part of it. It is called at the end of a run that took a
     * {@link #snapshot}, on a new connection: on every node if nodes keep their own permissions, and otherwise on one. After a failure it
     * is called again. Default: does nothing.
     */
    default void restore(Set<String> snapshot) throws Exception {}

    /** Makes the system enforce permissions. It is called once, on one node, before any client starts. */
    void setUp() throws Exception;

    /**
     * Gives the user the permission for the keys below {@code keys}, if the node does not learn of users from other
     * nodes. It is called on every node before any client starts. Default: does nothing.
     */
    default void setUpNode(int keys) throws Exception {}

    /** Allows the user to read and write this key, and returns when the change will survive a restart. */
    void grant(long key) throws Exception;

    /** Takes that permission away, and returns when the change will survive a restart. It need not have been granted. */
    void revoke(long key) throws Exception;

    /** Reads the key as the user. Returns false if the system denied that for lack of permission. */
    boolean read(long key) throws Exception;

    /** Writes the key as the user. Returns false if the system denied that for lack of permission. */
    boolean write(long key) throws Exception;

    /** A system whose users have permissions. */
    interface Offered {

        /**
         * Opens a connection to that node only. It sends each request at most once, and gives up on a request after
         * {@code timeout}.
         */
        Permissions permissions(Node node, Options options, Duration timeout) throws Exception;

        /** Whether each node keeps its own permissions instead of replicating them. Default: no. */
        default boolean keepsPermissionsPerNode() {
            return false;
        }

        /** Whether, with these options, a read must follow every acknowledged change of a permission. Default: yes. */
        default boolean authorizesReadsFreshly(Options options) {
            return true;
        }

        /**
         * Checks, before anything starts, that the clients can log in as an administrator.
         *
         * @throws IllegalArgumentException with a one-line message that names the missing setting
         */
        default void requireAdministrator() {}
    }
}
