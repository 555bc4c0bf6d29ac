package dev.faultline.node.gossip;

import dev.faultline.node.Env;
import dev.faultline.node.gossip.GossipOptions.Exchange;
import dev.faultline.node.gossip.Message.Entry;
import dev.faultline.node.gossip.Message.News;
import dev.faultline.node.part.Port;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Sends gossip: to one neighbor in each round, occasionally to a member that is down, and in reply to requests. */
final class GossipSender {
    /** The mean number of rounds between messages to a down member, which reunite the sides of a healed partition. */
    private static final int ROUNDS_TO_DOWN = 4;

    private final Port port;
    private final Env env;
    private final GossipOptions options;
    private final DurableMembership membership;
    private final LivenessTracker detection;
    private final OwnHeartbeat own;
    private final ShuffledRoundRobin neighbours;
    /** The latest membership hash that each peer has sent. */
    private final Map<Integer, Long> versions = new HashMap<>();

    GossipSender(
            Port port,
            GossipOptions options,
            DurableMembership membership,
            LivenessTracker detection,
            OwnHeartbeat own) {
        this.port = port;
        this.env = port.env();
        this.options = options;
        this.membership = membership;
        this.detection = detection;
        this.own = own;
        neighbours = new ShuffledRoundRobin(env.random());
    }

    /** Recomputes the neighbors among the live members, so that the overlay routes around failures. */
    void follow() {
        SortedSet<Integer> up = new TreeSet<>(membership.members());
        up.removeAll(detection.down());
        neighbours.among(options.overlay().neighbours(env.self(), up));
    }

    /** Runs once per gossip round. */
    void tick() {
        if (!neighbours.isEmpty()) {
            push(neighbours.next());
        }
        List<Integer> down = detection.down();
        if (!down.isEmpty() && env.random().nextInt(ROUNDS_TO_DOWN) == 0) {
            push(down.get(env.random().nextInt(down.size())));
        }
    }

    void push(int peer) {
        PeerState other = detection.other(peer);
        // Always push to a joining node, because it knows no peer to pull from.
        boolean known = membership.serving().contains(peer) && other != null && !other.down();
        if (options.gossip() == Exchange.PULL && known) {
            port.send(peer, new News(true, 0, membership.version(), false, List.of()).toBytes());
        } else {
            port.send(peer, news(options.gossip() != Exchange.PUSH, 0, peer).toBytes());
        }
    }

    /** Sends this node's view and requests the peer's, with an ID that the reply repeats. */
    void request(int peer, long number) {
        port.send(peer, news(true, number, peer).toBytes());
    }

    void heard(int peer, News news) {
        versions.put(peer, news.version());
    }

    void answer(int peer, News request) {
        port.send(peer, news(false, request.number(), peer).toBytes());
    }

    /**
     * Builds a gossip message. Standings rarely change, so they are included only for a membership request, or if the
     * peer is not known to have the same ones.
     */
    private News news(boolean isRequest, long number, int peer) {
        long version = membership.version();
        Long remote = versions.get(peer);
        boolean standings = number != 0 || remote == null || remote != version;
        List<Entry> entries = new ArrayList<>(membership.standings().size());
        membership.standings().forEach((id, status) -> {
            if (standings || status.member()) {
                entries.add(new Entry(id, standings ? status : null, pulse(id)));
            }
        });
        return new News(isRequest, number, version, standings, entries);
    }

    /** The latest known pulse of a node, or {@link Heartbeat#NONE} for a non-member. */
    Heartbeat pulse(int id) {
        PeerState other = detection.other(id);
        return id == env.self() ? own.pulse() : other == null ? Heartbeat.NONE : other.pulse;
    }
}
