package dev.faultline.node.replicas;

import dev.faultline.node.Bug;
import dev.faultline.node.Env;
import dev.faultline.node.gossip.Roster;
import dev.faultline.node.part.Port;
import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reassigns keys safely when the membership changes. Quorums of the old and new owners need not intersect, so a node
 * that has missed a change could read stale data. These rules prevent that:
 *
 * <ul>
 *   <li>Each numbered {@link Epoch} adds or removes one member, and is decided by a majority of the previous members
 *       ({@link ReconfigurationPaxos}).
 *   <li>Every message carries its sender's epoch, and is ignored in any other epoch. The node that is behind is sent
 *       the new epoch, and retries.
 *   <li>A coordinator uses a key's new owners only after so many old owners have entered the epoch that the rest cannot
 *       form a quorum.
 *   <li>A new owner of a key accepts writes at once. It serves reads only after fetching the key from enough old owners
 *       to intersect every write quorum ({@link NewKeyFetcher}).
 *   <li>The next change waits until enough owners of each key have entered the epoch and caught up.
 * </ul>
 *
 * <p>During a change, client requests are delayed by about one round trip.
 */
final class EpochTransitions {
    private static final long TICK_NANOS = 500_000_000;

    /** Receives epoch changes. */
    interface Listener {
        /** Key ownership has changed. */
        void moved();

        /** More nodes have entered the epoch, so blocked operations may be able to continue. */
        void open();
    }

    private final Port port;
    private final Env env;
    private final int self;
    private final ReplicaOptions options;
    private final Roster roster;
    private final PreferenceList.Wire wire;
    private final Runnable caughtUp;
    private final Listener listener;
    private final DurableEpochState own;
    final ReconfigurationPaxos succession;
    private final NewKeyFetcher catchUp;
    private final MembershipProposer pending;

    /** The nodes known to be in this epoch, including this one. Those in {@code whole} have also caught up. */
    private final SortedSet<Integer> here = new TreeSet<>();

    private final SortedSet<Integer> whole = new TreeSet<>();

    EpochTransitions(
            Port port,
            ReplicaOptions options,
            Roster roster,
            ReplicaStore store,
            PreferenceList.Wire wire,
            Runnable caughtUp,
            Listener listener,
            Set<Bug> bugs) {
        this.port = port;
        this.env = port.env();
        this.self = env.self();
        this.options = options;
        this.roster = roster;
        this.wire = wire;
        this.caughtUp = caughtUp;
        this.listener = listener;
        this.own = new DurableEpochState(self, options.copies(), store, bugs);
        this.succession = new ReconfigurationPaxos(port, wire, this::decided);
        this.catchUp = new NewKeyFetcher(store, wire, self);
        this.pending = new MembershipProposer(env, roster);
    }

    /** An initial member starts serving without waiting to hear from other nodes. */
    void start() {
        if (own.epoch().number() == 0 && roster.serving().contains(self)) {
            follow(Epoch.first(roster.serving()));
        } else {
            arrive();
        }
        roster.listen(() -> {
            if (pending.changed()) {
                change();
            }
        });
        tick();
    }

    // Queries and messages.

    /** The header of every message: the epoch number, and a low bit that is set once this node has caught up. */
    long status() {
        return own.epoch().number() << 1 | (own.whole() ? 1 : 0);
    }

    /** A key's owners and fallback nodes, or null while a read quorum of the previous epoch is still possible. */
    @Nullable
    PreferenceList holders(String key) {
        Epoch epoch = own.epoch();
        EpochRings rings = own.rings();
        boolean open = epoch.number() != 0
                && (here.containsAll(epoch.before()) || EpochRings.meet(here, rings.ownersBefore(key), options.read()));
        return open ? new PreferenceList(rings.preference(key), options.copies(), self, roster, wire) : null;
    }

    List<Integer> owners(String key) {
        return own.rings().owners(key);
    }

    DurableEpochState own() {
        return own;
    }

    /** Processes a message's header, and returns whether the message is from the current epoch. */
    boolean onStatus(int peer, long status) {
        long number = status >>> 1;
        long current = own.epoch().number();
        if (number < current) {
            wire.tell(peer, new EpochMessage.Follow(own.epoch()));
        } else if (number > current) {
            wire.tell(peer, new EpochMessage.Greet(true));
        } else if (number != 0 && note(peer, (status & 1) == 1)) {
            listener.open();
            change();
        }
        return number == own.epoch().number() && number != 0;
    }

    private boolean note(int peer, boolean lacksNothing) {
        boolean isNew = here.add(peer);
        return (lacksNothing && whole.add(peer)) || isNew;
    }

    void take(int peer, EpochMessage message) {
        if (message instanceof EpochMessage.Greet greet) {
            if (greet.asks()) {
                wire.tell(peer, new EpochMessage.Greet(false));
            }
        } else if (message instanceof EpochMessage.Fetch fetch) {
            if (own.source()) {
                EpochRings rings = own.rings();
                wire.tell(
                        peer,
                        catchUp.page(
                                fetch,
                                key -> rings.owners(key).contains(peer)
                                        && (fetch.all()
                                                || !rings.ownersBefore(key).contains(peer))));
            }
        } else if (message instanceof EpochMessage.Page page) {
            if (!own.whole() && catchUp.take(peer, page)) {
                checkCaughtUp();
            }
        } else {
            succession.take(peer, message);
        }
    }

    // Epoch changes.

    /** Enters an announced epoch if it is later than the current one. */
    void follow(Epoch next) {
        ByteWriter change = new ByteWriter().u8(DurableEpochState.FOLLOWED);
        next.encode(change);
        if (next.number() > own.epoch().number() && port.keep(change)) {
            env.tell(new Env.Event("follows", next.toString(), 0, next.number()));
            arrive();
            listener.moved();
        }
    }

    private void decided(SortedSet<Integer> members) {
        Epoch next = own.epoch().next(members);
        follow(next);
        others().forEach(node -> wire.tell(node, new EpochMessage.Follow(next)));
    }

    /** Resets the volatile state for the current epoch, after a change or a restart. */
    private void arrive() {
        here.clear();
        whole.clear();
        note(self, own.whole());
        pending.begin();
        greet(others());
        catchUp.end();
        if (!own.whole()) {
            catchUp.begin(own.epoch().before(), own.lacksAll());
            checkCaughtUp();
        }
    }

    private void checkCaughtUp() {
        Set<Integer> responders = catchUp.responders();
        boolean enough = own.rings()
                .everywhere((owners, before) -> !owners.contains(self)
                        || (!own.lacksAll() && before.contains(self))
                        || EpochRings.meet(responders, before, options.write()));
        if (enough && port.keep(new ByteWriter().u8(DurableEpochState.CAUGHT_UP))) {
            catchUp.end();
            note(self, true);
            greet(others());
            serve();
        }
    }

    private void serve() {
        if (own.epoch().has(self) && own.whole() && !roster.serving().contains(self)) {
            caughtUp.run();
        }
    }

    /** The members of this epoch and the one before. */
    private SortedSet<Integer> others() {
        SortedSet<Integer> others = new TreeSet<>(own.epoch().before());
        others.addAll(own.epoch().nodes());
        others.remove(self);
        return others;
    }

    private void greet(Set<Integer> nodes) {
        nodes.forEach(node -> wire.tell(node, new EpochMessage.Greet(true)));
    }

    private void tick() {
        env.after(TICK_NANOS, this::tick);
        SortedSet<Integer> unheard = own.epoch().number() == 0 ? new TreeSet<>(roster.members()) : others();
        unheard.removeAll(here);
        greet(unheard);
        catchUp.ask();
        serve();
        change();
        if (own.leftovers() && whole.containsAll(own.epoch().nodes())) {
            port.keep(new ByteWriter().u8(DurableEpochState.SETTLED));
        }
    }

    /** Proposes the next epoch if the gossiped membership differs and this epoch is ready to end. */
    private void change() {
        Epoch epoch = own.epoch();
        SortedSet<Integer> next = epoch.has(self) ? pending.next(epoch.nodes()) : null;
        if (next == null) {
            return;
        }
        boolean ready = own.rings()
                .everywhere((owners, before) -> EpochRings.meet(whole, owners, options.write())
                        && EpochRings.meet(here, before, options.read()));
        // Additions wait for live members to catch up, because each joiner leaves some keys one readable replica short.
        // Removals do not wait.
        boolean stable = epoch.nodes().stream().allMatch(node -> whole.contains(node) || !roster.up(node));
        if (ready && (stable || next.size() < epoch.members().size())) {
            pending.proposed();
            succession.propose(next);
        }
    }

    // Persistence.

    void apply(int kind, ByteReader change) {
        if (kind >= ReconfigurationPaxos.PROMISED) {
            succession.apply(kind, change);
            return;
        }
        own.apply(kind, change);
        if (kind == DurableEpochState.FOLLOWED) {
            succession.after(own.epoch());
        }
    }

    void save(ByteWriter to) {
        own.save(to);
        succession.save(to);
    }

    void load(ByteReader from) {
        own.load(from);
        succession.after(own.epoch());
        succession.load(from);
    }
}
