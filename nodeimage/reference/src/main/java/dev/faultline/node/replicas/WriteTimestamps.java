package dev.faultline.node.replicas;

import dev.faultline.node.Bug;
import dev.faultline.node.Env;
import dev.faultline.node.datum.Datum;
import dev.faultline.node.datum.Register;
import dev.faultline.node.datum.Stamp;
import dev.faultline.node.datum.Whole;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Assigns timestamps to writes. A process never repeats one. After a restart, a node may reuse the timestamp of a write
 * that reached no quorum. All nodes then break the tie by value, which is safe because no order between the two writes
 * was acknowledged.
 */
final class WriteTimestamps {
    private final Env env;
    private final ReplicaOptions.Versions versions;
    private final Set<Bug> bugs;

    private long last;

    WriteTimestamps(Env env, ReplicaOptions.Versions versions, Set<Bug> bugs) {
        this.env = env;
        this.versions = versions;
        this.bugs = bugs;
    }

    /**
     * Returns the timestamp for a new write.
     *
     * @param found the value read from a quorum, or null
     * @param seen the highest timestamp that the client has seen for any key
     */
    Stamp next(@Nullable Datum found, long seen) {
        long base = versions == ReplicaOptions.Versions.QUORUM
                ? time(found) + 1
                : Math.max(env.wallNanos(), bugs.contains(Bug.CLIENT_TIME_IGNORED) ? 0 : seen + 1);
        last = Math.max(base, last + 1);
        return new Stamp(last, env.self());
    }

    /** From now on all stamps are later than that time. */
    void after(long time) {
        last = Math.max(last, time);
    }

    /** The timestamp of a value, or 0 for types without one. */
    static long time(@Nullable Datum datum) {
        return datum instanceof Register register
                ? register.stamp().time()
                : datum instanceof Whole whole ? whole.stamp().time() : 0;
    }
}
