package dev.faultline.node.gossip;

import dev.faultline.node.gossip.Message.Entry;
import dev.faultline.node.part.Service;
import dev.faultline.node.protocol.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Adds and removes members in two phases. It first reads the views of a majority, so that it sees every change that was
 * acknowledged earlier. It then makes the change locally, and responds once a majority has it. Without the first
 * majority nothing changes, so the minority side of a partition cannot alter the membership.
 */
final class TwoPhaseMemberChange {
    private final Desk desk;
    private final List<Change> changes = new ArrayList<>();
    private long numbers;

    /** The node's services that membership changes need. */
    interface Desk {
        int self();

        long now();

        SortedSet<Integer> members();

        @Nullable
        MemberStatus standing(int id);

        /** Persists and publishes a member's status. It returns false if the disk is full. */
        boolean keep(int id, MemberStatus status);

        /** Sends this node's view to other nodes, and requests theirs. */
        void ask(long number, Iterable<Integer> nodes);
    }

    private static final class Change {
        final long number;
        final int id;
        /** The address of the node to add, or null for a removal. */
        final @Nullable String address;

        final long deadline;
        final Service.Answer answer;
        /** The nodes that have responded in the current phase. */
        final SortedSet<Integer> answered = new TreeSet<>();

        boolean applied;

        Change(long number, int id, @Nullable String address, long deadline, Service.Answer answer) {
            this.number = number;
            this.id = id;
            this.address = address;
            this.deadline = deadline;
            this.answer = answer;
        }
    }

    TwoPhaseMemberChange(Desk desk) {
        this.desk = desk;
    }

    /** Starts adding a node, or removing it if {@code address} is null. */
    void begin(int id, @Nullable String address, long deadline, Service.Answer answer) {
        Change change = new Change(++numbers, id, address, deadline, answer);
        changes.add(change);
        go(change);
    }

    /** Handles a response, whose entries have already been merged unless the disk is full. */
    void answered(int peer, long number, List<Entry> entries) {
        for (Change change : List.copyOf(changes)) {
            if (change.number == number && counts(change, status(change.id, entries))) {
                change.answered.add(peer);
                proceed(change);
            }
        }
    }

    private static @Nullable MemberStatus status(int id, List<Entry> entries) {
        return entries.stream()
                .filter(entry -> entry.id() == id)
                .map(Entry::standing)
                .findFirst()
                .orElse(null);
    }

    /**
     * Whether a response counts. In phase 1, this node must have all that the peer knows. In phase 2, the peer must
     * have the change.
     */
    private boolean counts(Change change, @Nullable MemberStatus remote) {
        MemberStatus here = desk.standing(change.id);
        if (remote == null || here == null) {
            return remote == null && (here == null || !change.applied);
        }
        return change.applied ? here.sameStay(remote) : !remote.supersedes(here);
    }

    /** Runs once per gossip round. */
    void tick() {
        List.copyOf(changes).forEach(this::go);
    }

    /** Advances the change as far as possible, and then queries the nodes that have not responded. */
    private void go(Change change) {
        proceed(change);
        if (!changes.contains(change)) {
            return;
        }
        if (desk.now() >= change.deadline) {
            end(
                    change,
                    change.applied
                            ? new Response.Unknown(waitsFor(change))
                            : new Response.Refused("no majority answers"));
            return;
        }
        SortedSet<Integer> others = new TreeSet<>(desk.members());
        others.add(change.id);
        others.remove(desk.self());
        others.removeAll(change.answered);
        desk.ask(change.number, others);
    }

    private String waitsFor(Change change) {
        return hasMajority(change)
                ? "n" + change.id + " does not serve yet"
                : "n" + change.id + " is known to too few members";
    }

    private void proceed(Change change) {
        if (hasMajority(change) && !isSo(change)) {
            // This also redoes a change that a concurrent request undid, so the last response is the one that holds.
            change.answered.clear();
            if (!make(change) && !change.applied) {
                end(change, new Response.Refused("the disk is full"));
                return;
            }
            change.applied = true;
        }
        if (hasMajority(change) && isSo(change) && (change.address == null || serves(change))) {
            end(change, Response.Ok.NOTHING);
        }
    }

    private boolean hasMajority(Change change) {
        SortedSet<Integer> members = desk.members();
        long answered = members.stream()
                .filter(id -> id == desk.self() || change.answered.contains(id))
                .count();
        return 2 * answered > members.size();
    }

    private boolean isSo(Change change) {
        MemberStatus now = desk.standing(change.id);
        return (now != null && now.member()) == (change.address != null);
    }

    private boolean serves(Change change) {
        MemberStatus now = desk.standing(change.id);
        return now != null && now.serves();
    }

    private boolean make(Change change) {
        MemberStatus now = desk.standing(change.id);
        if (change.address == null) {
            return now == null || desk.keep(change.id, now.left());
        }
        return desk.keep(change.id, now == null ? MemberStatus.newcomer(change.address) : now.again(change.address));
    }

    private void end(Change change, Response response) {
        changes.remove(change);
        change.answer.give(response);
    }
}
