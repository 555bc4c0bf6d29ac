package dev.faultline.node.paxos;

import dev.faultline.node.paxos.RegisterMessage.Accept;
import dev.faultline.node.paxos.RegisterMessage.Accepted;
import dev.faultline.node.paxos.RegisterMessage.Copy;
import dev.faultline.node.paxos.RegisterMessage.Forgotten;
import dev.faultline.node.paxos.RegisterMessage.Look;
import dev.faultline.node.paxos.RegisterMessage.Promised;
import dev.faultline.node.paxos.RegisterMessage.Refused;
import dev.faultline.node.paxos.RegisterMessage.Seen;
import dev.faultline.node.paxos.RegisterMessage.Vote;
import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A Paxos acceptor, with the promised ballot and accepted value of each register. It persists before it replies. */
final class Acceptor {
    private SortedArrayMap<Slot> slots = new SortedArrayMap<>();

    /** The smallest key that has not been compacted away. */
    private String kept = "";

    private record Slot(Ballot promised, Ballot accepted, RegisterState held) {
        static final Slot NEW = new Slot(Ballot.NONE, Ballot.NONE, RegisterState.NOTHING);

        Slot merge(Slot other) {
            Slot latest = accepted.compareTo(other.accepted) < 0 ? other : this;
            return new Slot(
                    promised.compareTo(other.promised) < 0 ? other.promised : promised, latest.accepted, latest.held);
        }
    }

    /** The greatest ballot that it promised. */
    Ballot promised(String key) {
        return slots.getOrDefault(key, Slot.NEW).promised;
    }

    /**
     * Handles a batch of requests, and returns the votes in order, or no votes if the disk is full.
     *
     * @param change creates a journal record with its header
     * @param keep persists the records together, and returns false if the disk is full; {@link #apply} then receives
     *     each record without the header
     */
    List<Vote> answer(
            List<RegisterMessage.Request> requests, Supplier<ByteWriter> change, Predicate<List<ByteWriter>> keep) {
        Map<String, Slot> next = new TreeMap<>();
        List<ByteWriter> changes = new ArrayList<>();
        List<Vote> votes = new ArrayList<>();
        for (RegisterMessage.Request request : requests) {
            String key = request.key();
            Slot changed = next.get(key);
            Slot slot = changed != null ? changed : slots.getOrDefault(key, Slot.NEW);
            Slot after = after(slot, request);
            if (after != slot) {
                next.put(key, after);
                changes.add(write(change.get(), key, after));
            }
            votes.add(vote(request, after));
        }
        return changes.isEmpty() || keep.test(changes) ? votes : List.of();
    }

    private Slot after(Slot slot, RegisterMessage.Request request) {
        Ballot ballot = request.ballot();
        if (ballot.compareTo(slot.promised) < 0 || request.key().compareTo(kept) < 0) {
            return slot;
        }
        if (request instanceof Accept accept) {
            return new Slot(accept.next(), ballot, accept.held());
        }
        return ballot.equals(slot.promised) ? slot : new Slot(ballot, slot.accepted, slot.held);
    }

    private Vote vote(RegisterMessage.Request request, Slot slot) {
        String key = request.key();
        Ballot ballot = request.ballot();
        if (key.compareTo(kept) < 0) {
            return new Forgotten(key, ballot);
        }
        // Accepting this message, or an earlier duplicate, raised the promise above the message's own ballot.
        if (request instanceof Accept accept && slot.accepted.equals(ballot)) {
            return new Accepted(key, ballot, slot.promised.equals(accept.next()));
        }
        return slot.promised.equals(ballot)
                ? new Promised(key, ballot, slot.accepted, slot.held)
                : new Refused(key, ballot, slot.promised);
    }

    Seen scan(Look scan) {
        List<Copy> copies = new ArrayList<>();
        slots.forEach(
                scan.from(), scan.to(), (key, slot) -> copies.add(new Copy(key, slot.accepted, slot.held.value())));
        return new Seen(scan.id(), kept, copies);
    }

    /** Visits the accepted value of each key with this prefix, whether or not it is chosen. */
    void forEach(String prefix, BiConsumer<String, byte[]> action) {
        slots.forEach(prefix, prefix + Character.MAX_VALUE, (key, slot) -> action.accept(key, slot.held.value()));
    }

    /** Discards obsolete registers. Call it when applying a journal record. */
    void forgetBefore(String key) {
        kept = key;
        slots.removeBefore(key);
    }

    /** Merges another acceptor's higher promises and later values, in memory only. */
    void merge(Acceptor other) {
        other.slots.forEach(
                "", (key, slot) -> slots.put(key, slots.getOrDefault(key, slot).merge(slot)));
        if (!forgotAsMuchAs(other)) {
            forgetBefore(other.kept);
        }
    }

    boolean forgotAsMuchAs(Acceptor other) {
        return kept.compareTo(other.kept) >= 0;
    }

    /** The journal records that copy another acceptor's state, each with a header as in {@link #answer}. */
    List<ByteWriter> changesTo(Acceptor other, Supplier<ByteWriter> change) {
        List<ByteWriter> changes = new ArrayList<>();
        other.slots.forEach(kept, (key, slot) -> changes.add(write(change.get(), key, slot)));
        return changes;
    }

    private static ByteWriter write(ByteWriter to, String key, Slot slot) {
        to.text(key);
        slot.promised.encode(to);
        slot.accepted.encode(to);
        slot.held.encode(to);
        return to;
    }

    void apply(ByteReader change) {
        slots.put(change.text(), new Slot(Ballot.decode(change), Ballot.decode(change), RegisterState.decode(change)));
    }

    void save(ByteWriter to) {
        to.text(kept).varint(slots.size());
        slots.forEach("", (key, slot) -> write(to, key, slot));
    }

    void load(ByteReader from) {
        slots = new SortedArrayMap<>();
        kept = from.text();
        for (int left = from.count(); left > 0; left--) {
            apply(from);
        }
    }
}
