package dev.faultline.node.replicas;

import dev.faultline.node.gossip.Roster;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A key's preference list: its owners, followed by the fallback nodes. */
final class PreferenceList {
    private final List<Integer> owners;
    private final List<Integer> others;
    private final int self;
    private final Roster roster;
    private final Wire wire;

    /** Sends a message to a node, which may be this one. */
    interface Wire {
        void tell(int node, Message message);
    }

    /** Splits a preference list of all members into the first {@code copies} owners and the fallback nodes. */
    PreferenceList(List<Integer> preference, int copies, int self, Roster roster, Wire wire) {
        int owning = Math.min(copies, preference.size());
        this.owners = preference.subList(0, owning);
        this.others = preference.subList(owning, preference.size());
        this.self = self;
        this.roster = roster;
        this.wire = wire;
    }

    private PreferenceList(PreferenceList all) {
        this.owners = all.owners.subList(0, 1);
        this.others = List.of();
        this.self = all.self;
        this.roster = all.roster;
        this.wire = all.wire;
    }

    /** Returns a list with only the first owner. */
    PreferenceList first() {
        return new PreferenceList(this);
    }

    List<Integer> owners() {
        return owners;
    }

    void send(int node, Message message) {
        wire.tell(node, message);
    }

    /** The nodes in {@code some} that are considered down. */
    List<Integer> down(List<Integer> some) {
        List<Integer> down = new ArrayList<>();
        for (Integer node : some) {
            if (!roster.up(node)) {
                down.add(node);
            }
        }
        return down;
    }

    /** The number of live owners, plus the live fallback nodes unless {@code owning} is true. */
    int reachable(boolean owning) {
        return owners.size()
                - down(owners).size()
                + (owning ? 0 : others.size() - down(others).size());
    }

    List<Integer> selfLast(List<Integer> some) {
        List<Integer> ordered = new ArrayList<>(some);
        if (ordered.remove((Integer) self)) {
            ordered.add(self);
        }
        return ordered;
    }

    /** Assigns each missing owner the next live fallback node on the ring, while any are left. */
    Map<Integer, Integer> standIns(List<Integer> missing) {
        Map<Integer, Integer> standIns = new TreeMap<>();
        Iterator<Integer> next = others.stream().filter(roster::up).iterator();
        for (int owner : missing) {
            if (next.hasNext()) {
                standIns.put(owner, next.next());
            }
        }
        return standIns;
    }
}
