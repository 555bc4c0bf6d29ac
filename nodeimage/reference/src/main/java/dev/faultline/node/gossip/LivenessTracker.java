package dev.faultline.node.gossip;

import dev.faultline.node.Bug;
import dev.faultline.node.Env;
import dev.faultline.node.gossip.GossipOptions.DetectorKind;
import dev.faultline.node.part.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which other members are alive. A member that is silent for too long is pinged, directly and through other
 * members. If it does not respond, this node adds itself to the member's doubters and gossips that. With enough
 * doubters, the member counts as down until it refutes the suspicion.
 */
final class LivenessTracker {
    private final Env env;
    private final GossipOptions options;
    private final Set<Bug> bugs;
    private final SwimProbes probes;
    private final ShuffledRoundRobin turns;
    private final SortedMap<Integer, PeerState> others = new TreeMap<>();
    private List<Integer> down = List.of();

    LivenessTracker(Port port, GossipOptions options, Set<Bug> bugs) {
        this.env = port.env();
        this.options = options;
        this.bugs = bugs;
        probes = new SwimProbes(port, options);
        turns = new ShuffledRoundRobin(env.random());
    }

    SwimProbes probes() {
        return probes;
    }

    /** Updates the set of monitored members. */
    void follow(SortedSet<Integer> members) {
        others.keySet().retainAll(members);
        for (int id : members) {
            if (id != env.self() && !others.containsKey(id)) {
                long now = env.monotonicNanos();
                others.put(id, new PeerState(id, options.listen(now), now));
            }
        }
        turns.among(List.copyOf(others.keySet()));
        others.values().forEach(this::evaluate);
        countDown();
    }

    /** Returns null for this node and for non-members. */
    @Nullable
    PeerState other(int id) {
        return others.get(id);
    }

    /** The members that count as down. Each change produces a new list. */
    List<Integer> down() {
        return down;
    }

    /** Merges gossip about a member. */
    void learn(int id, Heartbeat pulse) {
        PeerState other = others.get(id);
        if (other == null) {
            return;
        }
        Heartbeat before = other.pulse;
        boolean alive = pulse.isAfter(before);
        if (!alive && pulse.hasDoubtersOf(before)) {
            return;
        }
        other.pulse = before.with(pulse);
        if (alive) {
            onHeartbeat(other);
        }
        if (!other.pulse.hasDoubtersOf(before) || other.pulse.condition() != before.condition()) {
            evaluate(other);
        }
    }

    void receive(Message.Ack ack) {
        PeerState other = probes.isMine(ack) ? others.get(ack.target()) : null;
        if (other != null && other.ping == ack.number()) {
            onHeartbeat(other);
        }
    }

    private void onHeartbeat(PeerState other) {
        if (!bugs.contains(Bug.HEARTBEATS_UNREAD)) {
            other.ping = 0;
            other.heardAt = env.monotonicNanos();
            other.detector.heard(other.heardAt);
        }
    }

    /** Discounts a stall of this node, during which silence was no evidence about the others. */
    void excuse(long nanos) {
        for (PeerState other : others.values()) {
            other.heardAt += nanos;
            other.detector.excuse(nanos);
            other.pingEnds += nanos;
        }
    }

    /** Runs once per gossip round. */
    void tick() {
        long now = env.monotonicNanos();
        boolean inTurn = options.detector() == DetectorKind.PROBES;
        for (PeerState other : others.values()) {
            // Doubting a member that is already down would only cause more gossip.
            if (other.down() || other.pulse.doubters().contains(env.self())) {
                continue;
            }
            if (other.ping != 0 && now >= other.pingEnds) {
                suspect(other);
            } else if (!inTurn && other.ping == 0 && other.detector.silent(now)) {
                if (options.probes() == 0) {
                    suspect(other);
                } else {
                    probe(other);
                }
            }
        }
        if (inTurn && !turns.isEmpty()) {
            PeerState next = others.get(turns.next());
            if (next != null && next.ping == 0) {
                probe(next);
            }
        }
    }

    private void probe(PeerState other) {
        List<Integer> helpers = new ArrayList<>(others.keySet());
        helpers.removeAll(down);
        helpers.remove((Integer) other.id);
        probes.begin(other, helpers);
    }

    private void suspect(PeerState other) {
        other.ping = 0;
        other.pulse = other.pulse.suspectedBy(env.self());
        env.tell(new Env.Event("doubts", "hears nothing of n" + other.id, other.id, 0));
        evaluate(other);
    }

    private void evaluate(PeerState other) {
        SortedSet<Integer> doubters = other.pulse.doubters();
        boolean down = !doubters.isEmpty() && count(doubters) >= Math.min(options.confirm(), others.size());
        if (down != other.down()) {
            other.downSince = down ? env.monotonicNanos() : PeerState.NEVER;
            String detail = "n" + other.id + (down ? ", of which " + doubters + " hear nothing" : " is heard again");
            env.tell(new Env.Event(down ? "suspects" : "trusts", detail, other.id, 0));
            countDown();
        }
        boolean faulted = other.pulse.condition() == Condition.FAULTED;
        if (faulted != (other.faultedSince != PeerState.NEVER)) {
            other.faultedSince = faulted ? env.monotonicNanos() : PeerState.NEVER;
        }
    }

    /** Counts the doubters that are still members. */
    private long count(SortedSet<Integer> doubters) {
        return doubters.stream()
                .filter(id -> id == env.self() || others.containsKey(id))
                .count();
    }

    private void countDown() {
        down = others.values().stream()
                .filter(PeerState::down)
                .map(other -> other.id)
                .toList();
    }

    /**
     * Returns a member that is down and has been silent for {@code nanos}, or has reported a fault for that long, or
     * null if there is none.
     */
    @Nullable
    Integer unfit(long nanos) {
        long latest = env.monotonicNanos() - nanos;
        return others.values().stream()
                .filter(other -> other.faultedSince <= latest || (other.heardAt <= latest && isSuspected(other)))
                .map(other -> other.id)
                .findFirst()
                .orElse(null);
    }

    private boolean isSuspected(PeerState other) {
        return bugs.contains(Bug.EVICTED_UNCONFIRMED) ? !other.pulse.doubters().isEmpty() : other.down();
    }
}
