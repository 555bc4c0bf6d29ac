package dev.faultline.node.gossip;

import dev.faultline.node.Bug;
import dev.faultline.node.Env;
import dev.faultline.node.gossip.Message.Entry;
import dev.faultline.node.gossip.Message.News;
import dev.faultline.node.part.Port;
import dev.faultline.node.wire.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Persists local and gossiped membership changes, and passes them to the network and the failure detector. */
final class MemberStatusUpdater {
    private final Port port;
    private final Env env;
    private final DurableMembership membership;
    private final LivenessTracker detection;
    private final Set<Bug> bugs;
    /** Whether this node has caught up, but a full disk has kept it from recording that. */
    private boolean caughtUp;

    MemberStatusUpdater(Port port, DurableMembership membership, LivenessTracker detection, Set<Bug> bugs) {
        this.port = port;
        this.env = port.env();
        this.membership = membership;
        this.detection = detection;
        this.bugs = bugs;
    }

    /** Activates the stored membership after a start. */
    void follow() {
        follow(membership.standings());
    }

    private void follow(Map<Integer, MemberStatus> standings) {
        standings.forEach((id, status) -> {
            if (status.member() && id != env.self() && !status.address().isEmpty()) {
                env.locate(id, status.address());
            }
        });
        detection.follow(membership.members());
    }

    /** Persists and activates new standings. It returns false if the disk is full. */
    boolean keep(Map<Integer, MemberStatus> standings) {
        List<ByteWriter> kept = new ArrayList<>();
        standings.forEach((id, status) -> kept.add(DurableMembership.standing(id, status)));
        if (!port.keep(kept)) {
            return false;
        }
        follow(standings);
        return true;
    }

    void learn(News news) {
        if (news.standings() && news.version() != membership.version()) {
            learn(news.entries());
        }
        if (bugs.contains(Bug.LEFT_MEMBER_RESURRECTED) && news.number() == 0) {
            resurrect(news.entries());
        }
    }

    private void learn(List<Entry> entries) {
        SortedMap<Integer, MemberStatus> newer = new TreeMap<>();
        for (Entry entry : entries) {
            MemberStatus received = entry.standing();
            if (received != null && membership.isFresh(entry.id(), received)) {
                newer.put(entry.id(), received);
            }
        }
        if (!newer.isEmpty()) {
            keep(newer);
        }
    }

    /** The seeded bug that treats stale gossip about a former member as a rejoin. */
    private void resurrect(List<Entry> entries) {
        for (Entry entry : entries) {
            MemberStatus known = membership.standing(entry.id());
            boolean member = entry.standing() == null || entry.standing().member();
            if (member && known != null && !known.member()) {
                keep(Map.of(entry.id(), known.again(known.address()).serving()));
            }
        }
    }

    /** Marks this node as serving, now that it has all of its data. */
    void caughtUp() {
        MemberStatus status = membership.standing(env.self());
        caughtUp = status != null && status.member() && !status.serves() && !keep(Map.of(env.self(), status.serving()));
    }

    /** Retries, once per round, a change to serving that failed on a full disk. */
    void tick() {
        if (caughtUp) {
            caughtUp();
        }
    }
}
