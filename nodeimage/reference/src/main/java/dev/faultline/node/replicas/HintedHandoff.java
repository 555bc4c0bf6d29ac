package dev.faultline.node.replicas;

import dev.faultline.node.Bug;
import dev.faultline.node.Env;
import dev.faultline.node.datum.Datum;
import dev.faultline.node.gossip.Roster;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Hinted handoff (Dynamo 4.6): delivers hints to owners that are up again, and deletes them once acknowledged. */
final class HintedHandoff {
    private static final long EVERY_NANOS = 1_000_000_000;
    private static final int KEYS_AT_ONCE = 100;

    private final Env env;
    private final ReplicaStore store;
    private final Function<String, List<Integer>> owners;
    private final Roster roster;
    private final PreferenceList.Wire wire;
    private final Set<Bug> bugs;
    private final Map<Integer, ReplicaMessage.Put> underWay = new TreeMap<>();
    private boolean moved = true;

    /** IDs start at random like those of {@link Coordinator}, but are negative so that the two never collide. */
    private long lastId;

    HintedHandoff(
            Env env,
            ReplicaStore store,
            Function<String, List<Integer>> owners,
            Roster roster,
            PreferenceList.Wire wire,
            Set<Bug> bugs) {
        this.env = env;
        this.store = store;
        this.owners = owners;
        this.roster = roster;
        this.wire = wire;
        this.bugs = bugs;
        this.lastId = env.random().nextLong() | Long.MIN_VALUE;
    }

    /** Periodically delivers hints to the owners that are up. */
    void start() {
        env.after(EVERY_NANOS, this::start);
        if (moved) {
            moved = !store.hinted().stream().allMatch(this::readdress);
        }
        store.hinted().stream().filter(roster::up).forEach(this::give);
    }

    /** Notes a change of ownership, after which hints must be readdressed. */
    void moved() {
        moved = true;
    }

    /** Reassigns a former owner's hints to the current owners. It returns false if the disk is full. */
    private boolean readdress(int owner) {
        SortedMap<String, Datum> stray = new TreeMap<>(store.of(owner));
        stray.keySet().removeIf(key -> owners.apply(key).contains(owner));
        for (Map.Entry<String, Datum> each : stray.entrySet()) {
            for (int heir : owners.apply(each.getKey())) {
                if (!store.put(heir, Map.of(each.getKey(), each.getValue()))) {
                    return false;
                }
            }
        }
        return store.drop(owner, stray);
    }

    private void give(int owner) {
        SortedMap<String, Datum> some = new TreeMap<>();
        store.of(owner).entrySet().stream()
                .limit(KEYS_AT_ONCE)
                .forEach(each -> some.put(each.getKey(), each.getValue()));
        ReplicaMessage.Put put = new ReplicaMessage.Put(++lastId, owner, some);
        underWay.put(owner, put);
        wire.tell(owner, put);
        if (bugs.contains(Bug.HANDED_BACK_UNACKNOWLEDGED)) {
            store.drop(owner, some);
        }
    }

    void take(int peer, ReplicaMessage.Reply reply) {
        ReplicaMessage.Put put = underWay.get(peer);
        if (put != null && put.id() == reply.id() && reply.done()) {
            underWay.remove(peer);
            store.drop(peer, put.copies());
            if (!store.of(peer).isEmpty()) {
                give(peer);
            }
        }
    }
}
