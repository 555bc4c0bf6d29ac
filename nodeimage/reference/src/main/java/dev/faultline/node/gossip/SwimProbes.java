package dev.faultline.node.gossip;

import dev.faultline.node.Env;
import dev.faultline.node.part.Port;
import java.util.List;

/**
 * Pings a member directly and through other members, whose links to it may work when this node's does not (SWIM,
 * section 3.1). Unlike SWIM, it sends both at once, because the member has usually been silent for a while already.
 */
final class SwimProbes {
    /** The ping timeout in gossip rounds, which allows for an indirect round trip. */
    private static final int ROUNDS = 2;

    private final Port port;
    private final Env env;
    private final GossipOptions options;
    private long pings;

    SwimProbes(Port port, GossipOptions options) {
        this.port = port;
        this.env = port.env();
        this.options = options;
    }

    /** Starts a probe, and removes the nodes that it picks for indirect pings from {@code helpers}. */
    void begin(PeerState other, List<Integer> helpers) {
        other.ping = ++pings;
        other.pingEnds = env.monotonicNanos() + ROUNDS * options.roundNanos();
        port.send(other.id, new Message.Ping(other.ping, env.self()).toBytes());
        for (int left = Math.min(options.probes(), helpers.size()); left > 0; left--) {
            int helper = helpers.remove(env.random().nextInt(helpers.size()));
            port.send(helper, new Message.PingFor(other.ping, other.id).toBytes());
        }
    }

    void receive(int peer, Message.Ping ping) {
        port.send(peer, new Message.Ack(ping.number(), ping.asker(), env.self()).toBytes());
    }

    void receive(int peer, Message.PingFor request) {
        port.send(request.target(), new Message.Ping(request.number(), peer).toBytes());
    }

    /** Returns true if the ack is for this node, and otherwise forwards it. */
    boolean isMine(Message.Ack ack) {
        if (ack.asker() != env.self()) {
            port.send(ack.asker(), ack.toBytes());
            return false;
        }
        return true;
    }
}
