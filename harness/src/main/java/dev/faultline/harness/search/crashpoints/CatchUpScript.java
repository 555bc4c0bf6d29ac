package dev.faultline.harness.search.crashpoints;

import dev.faultline.harness.drill.redundancy.ReplicaGroup;
import dev.faultline.harness.drill.redundancy.ReplicaReliance;
import dev.faultline.harness.fault.trap.Lag;
import dev.faultline.harness.fault.trap.Lag.Feature;
import dev.faultline.harness.fault.trap.SecondFault;
import java.util.List;
import java.util.function.Consumer;

/**
 * The steps before and after a catch-up: those that make the replica lag, and those that then depend on it. It only decides which member
 * goes and comes when. Not thread-safe.
 */
final class CatchUpScript {
    /** An estimate, on the high side, of the writes that the steps of one trial add to those of its lag. */
    static final int WRITES_BESIDES_LAG = 20 * TrialSteps.WRITES;

    private final ReplicaGroup group;
    private final Members members;
    private final ReplicaReliance reliance;
    private int mostHit;

    /** What the script does to the members of a group. */
    interface Members extends ReplicaReliance.Members {
        void stopGracefully(String node);

        /** Breaks the replica's connections until it is brought back. */
        void cutOffReplica();

        /** Gets this many writes acknowledged by the members that are not away. */
        void write(int count);

        @Override
        default void write() {
            write(TrialSteps.WRITES);
        }
    }

    /**
     * A replica that is about to catch up.
     *
     * @param source the leader, or else a peer that is not away
     * @param laggards the members that are to stay away until the replica leads
     */
    record Behind(String source, List<String> laggards) {}

    CatchUpScript(ReplicaGroup group, Members members) {
        this.group = group;
        this.members = members;
        this.reliance = new ReplicaReliance(group, members);
        this.mostHit = group.mostHit();
    }

    /** From now on, the script allows nothing that takes the quorum away. */
    void keepQuorum() {
        mostHit = Math.min(mostHit, group.spares());
    }

    /** Whether {@link #keepQuorum} has forbidden something. */
    boolean keepsQuorum() {
        return mostHit < group.mostHit();
    }

    /** A replica counts as hit until it has caught up. A quorum must take the writes that a second laggard misses. */
    boolean allows(Lag lag, SecondFault fault) {
        int laggards = lag.has(Feature.LAGGARD) ? 1 : 0;
        int absent = lag.has(Feature.ALONE) ? group.spares() : laggards;
        return laggards < group.spares()
                && absent < group.peers().size()
                && 1 + absent + (fault.killsSource() ? 1 : 0) <= mostHit
                && (!(lag.has(Feature.RESTART) || lag.has(Feature.CRASH)) || 2 + laggards <= mostHit);
    }

    boolean canLetLead() {
        return reliance.canLetLead(mostHit);
    }

    /**
     * Makes the replica lag, and leaves it away.
     *
     * @param afterWrites is run when the peers have the missed writes, after their crash and before their graceful restart
     */
    Behind fallBehind(Lag lag, Runnable afterWrites) {
        List<String> laggards =
                lag.has(Feature.LAGGARD) ? reliance.followersFirst().subList(0, 1) : List.of();
        if (!laggards.isEmpty()) {
            members.kill(laggards);
            members.write(TrialSteps.WRITES);
        }
        if (lag.has(Feature.CUT)) {
            members.cutOffReplica();
        } else {
            members.kill(List.of(group.replica()));
        }
        members.write(lag.writes());
        if (lag.has(Feature.CRASH)) {
            restartPeers(members::kill);
        }
        afterWrites.run();
        if (lag.has(Feature.RESTART)) {
            restartPeers(some -> some.forEach(members::stopGracefully));
        }
        List<String> peers = reliance.followersFirst();
        if (lag.has(Feature.ALONE)) {
            members.kill(peers.subList(0, group.spares() - laggards.size()));
        }
        return new Behind(peers.get(peers.size() - 1), laggards);
    }

    /** A restart of all peers at once costs only one election. A leader that stops first would wait for a successor. */
    private void restartPeers(Consumer<List<String>> stop) {
        List<String> peers = reliance.followersFirst();
        int together = mostHit - members.away().size();
        for (int from = 0; from < peers.size(); from += together) {
            List<String> some = peers.subList(from, Math.min(peers.size(), from + together));
            stop.accept(some);
            members.bringBack(some);
            members.write(TrialSteps.WRITES);
        }
    }

    /**
     * Makes the cluster rely on the replica, whatever state its catch-up has left. A source that was killed stays away at first, because it
     * would repair the replica.
     */
    void dependOn(Behind behind) {
        members.bringBack(members.away().stream()
                .filter(node ->
                        !node.equals(behind.source()) && !behind.laggards().contains(node))
                .toList());
        if (members.away().size() > group.spares()) {
            members.bringBack(behind.laggards());
        }
        reliance.dependOnReplica(mostHit);
    }

    void restartReplica() {
        reliance.restartReplica();
    }
}
