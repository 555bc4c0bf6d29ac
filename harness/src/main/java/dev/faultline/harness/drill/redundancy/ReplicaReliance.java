package dev.faultline.harness.drill.redundancy;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The steps that make a cluster depend on one replica, whatever state its catch-up has left. It only decides which member goes and
 * comes when. Not thread-safe.
 */
public final class ReplicaReliance {
    private final ReplicaGroup group;
    private final Members members;
    private boolean hasLed;

    /** What the steps do to the members of a group. */
    public interface Members {
        /** The member that leads among those that are not away, if the system says so. */
        Optional<String> leader();

        /** Those that a fault keeps down or cut off. */
        Set<String> away();

        void kill(List<String> nodes);

        /** Heals the faults of these members, and does not wait until they serve. */
        void bringBack(Collection<String> nodes);

        /** Gets a few writes acknowledged by the members that are not away. */
        void write();

        /** Reads the acknowledged writes from each member that is not away. */
        void read();

        /** The members that are not away must serve, although the quorum has been away. */
        void expectService();

        /** Brings all members back, waits for the recovery, reads and writes. */
        void settle();
    }

    public ReplicaReliance(ReplicaGroup group, Members members) {
        this.group = group;
        this.members = members;
    }

    /** The first laggards are still behind when the other peers go. */
    public boolean canLetLead(int mostHit) {
        return Math.min(2 * group.spares(), group.peers().size()) <= mostHit;
    }

    /** The peers that are not away, with the leader last. */
    public List<String> followersFirst() {
        Optional<String> leader = members.leader();
        return group.peers().stream()
                .filter(node -> !members.away().contains(node))
                .sorted(Comparator.comparing(node -> leader.equals(Optional.of(node))))
                .toList();
    }

    /**
     * The restart comes last, because it may repair what is wrong only in memory.
     *
     * @param mostHit how many members may be down or behind at the same time
     */
    public void dependOnReplica(int mostHit) {
        members.read();
        members.write();
        if (canLetLead(mostHit)) {
            letLead();
        }
        if (mostHit < group.members().size()
                && (canLetLead(mostHit) || !members.away().isEmpty())) {
            members.settle();
        }
        restartReplica();
    }

    public void restartReplica() {
        members.kill(List.of(group.replica()));
        members.settle();
    }

    /**
     * Leaves the replica as the only member with the latest writes, so that it must lead and the others must copy from it. Once that
     * has worked, it must work after every catch-up.
     */
    private void letLead() {
        members.kill(followersFirst().subList(0, group.spares() - members.away().size()));
        List<String> behind = List.copyOf(members.away());
        members.write();
        List<String> current = followersFirst();
        members.kill(current.subList(Math.max(0, current.size() - group.spares()), current.size()));
        members.bringBack(behind);
        if (hasLed) {
            members.expectService();
        }
        members.read();
        hasLed = true;
    }
}
