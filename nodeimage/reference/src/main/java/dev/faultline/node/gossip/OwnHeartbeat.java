package dev.faultline.node.gossip;

import dev.faultline.node.Env;
import dev.faultline.node.part.Port;
import java.util.Collections;
import java.util.SortedSet;

/** This node's own heartbeat, health and incarnation. It starts a new incarnation to refute wrong gossip. */
final class OwnHeartbeat {
    private final Port port;
    private final Env env;
    private final ClockAndDiskSelfCheck check;
    private Heartbeat pulse = Heartbeat.NONE;

    OwnHeartbeat(Port port, GossipOptions options) {
        this.port = port;
        this.env = port.env();
        check = new ClockAndDiskSelfCheck(
                env, options, () -> port.keep(DurableMembership.incarnation(pulse.incarnation())));
    }

    Heartbeat pulse() {
        return pulse;
    }

    Condition condition() {
        return check.condition();
    }

    /**
     * Starts an incarnation. If the disk is full, the next process may reuse the number, and then learns from gossip
     * that it needs a higher one.
     */
    void begin(long incarnation) {
        port.keep(DurableMembership.incarnation(incarnation));
        pulse = Heartbeat.of(incarnation, 1, check.condition());
    }

    /**
     * Runs once per gossip round.
     *
     * @param serves whether this node has all of its data
     */
    void tick(boolean serves) {
        check.tick(serves);
        pulse = Heartbeat.of(pulse.incarnation(), pulse.heartbeat() + 1, check.condition());
    }

    /**
     * Starts a higher incarnation if others suspect this node, or know a later pulse than its own.
     *
     * @return the nodes to notify at once
     */
    SortedSet<Integer> refute(Heartbeat known) {
        boolean suspected = !known.doubters().isEmpty() && known.incarnation() == pulse.incarnation();
        if (!suspected && !known.isAfter(pulse)) {
            return Collections.emptySortedSet();
        }
        check.onSuspected();
        begin(known.incarnation() + 1);
        env.tell(new Env.Event("refutes", "incarnation " + pulse.incarnation(), 0, 0));
        return known.doubters();
    }
}
