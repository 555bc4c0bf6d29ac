package dev.faultline.node.gossip;

import dev.faultline.node.Env;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Evicts a member that has been down or faulted for too long, and adds a spare. It acts only while a majority is up, so
 * at most one side of a partition evicts the other.
 */
record DeadMemberReplacer(
        Env env,
        GossipOptions options,
        DurableMembership membership,
        LivenessTracker detection,
        MemberStatusUpdater statuses) {
    /** Runs once per gossip round. */
    void tick() {
        Integer unfit = options.evictMillis() == 0 ? null : detection.unfit(options.evictNanos());
        MemberStatus status = unfit == null ? null : membership.standing(unfit);
        int members = membership.members().size();
        if (unfit == null || status == null || 2 * (members - detection.down().size()) <= members) {
            return;
        }
        SortedMap<Integer, MemberStatus> update = new TreeMap<>(Map.of(unfit, status.left()));
        Integer spare = membership.spare();
        if (spare != null) {
            update.put(spare, membership.joining(spare));
        }
        if (statuses.keep(update)) {
            env.tell(new Env.Event("evicts", "n" + unfit + (spare == null ? "" : ", and adds n" + spare), unfit, 0));
        }
    }
}
