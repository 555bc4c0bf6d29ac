package dev.faultline.node.replicas;

import dev.faultline.node.datum.Datum;
import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import dev.faultline.node.wire.MalformedException;
import java.util.SortedMap;
import java.util.SortedSet;

/** A message for changing epochs, or for transferring data after a change. */
sealed interface EpochMessage extends Message {

    /** Only announces the sender's epoch, which every message's header carries. */
    record Greet(boolean asks) implements EpochMessage {
        static final int KIND = 10;

        @Override
        public int kind() {
            return KIND;
        }

        @Override
        public void encode(ByteWriter to) {
            to.bool(asks);
        }

        @Override
        public String toString() {
            return asks ? "which epoch?" : "this epoch";
        }
    }

    /** Announces a later epoch. */
    record Follow(Epoch epoch) implements EpochMessage {
        static final int KIND = 11;

        @Override
        public int kind() {
            return KIND;
        }

        @Override
        public void encode(ByteWriter to) {
            epoch.encode(to);
        }

        @Override
        public String toString() {
            return "follow to " + epoch;
        }
    }

    /** Paxos phase 1: requests a promise to reject all lower ballots. */
    record Prepare(long ballot) implements EpochMessage {
        static final int KIND = 12;

        @Override
        public int kind() {
            return KIND;
        }

        @Override
        public void encode(ByteWriter to) {
            to.varint(ballot);
        }

        @Override
        public String toString() {
            return "prepare " + ReconfigurationPaxos.text(ballot);
        }
    }

    /**
     * The reply to {@link Prepare}.
     *
     * @param promised the requested ballot, or a higher one that preempts it
     * @param accepted the ballot with which {@code members} was accepted, or 0 for none
     */
    record Promise(long promised, long accepted, SortedSet<Integer> members) implements EpochMessage {
        static final int KIND = 13;

        @Override
        public int kind() {
            return KIND;
        }

        @Override
        public void encode(ByteWriter to) {
            Epoch.encode(members, to.varint(promised).varint(accepted));
        }

        @Override
        public String toString() {
            return "promise " + ReconfigurationPaxos.text(promised)
                    + (accepted == 0 ? "" : ", accepted " + members + " by " + ReconfigurationPaxos.text(accepted));
        }
    }

    /** Paxos phase 2: proposes the members of the next epoch. */
    record Accept(long ballot, SortedSet<Integer> members) implements EpochMessage {
        static final int KIND = 14;

        @Override
        public int kind() {
            return KIND;
        }

        @Override
        public void encode(ByteWriter to) {
            Epoch.encode(members, to.varint(ballot));
        }

        @Override
        public String toString() {
            return "accept " + members + " by " + ReconfigurationPaxos.text(ballot);
        }
    }

    /** Answers {@link Accept}. */
    record Accepted(long ballot) implements EpochMessage {
        static final int KIND = 15;

        @Override
        public int kind() {
            return KIND;
        }

        @Override
        public void encode(ByteWriter to) {
            to.varint(ballot);
        }

        @Override
        public String toString() {
            return "accepted by " + ReconfigurationPaxos.text(ballot);
        }
    }

    /**
     * Requests a page of the keys that the sender now owns.
     *
     * @param all whether to include the keys that it owned in the previous epoch
     * @param after the key after which the page starts; empty for the first page
     */
    record Fetch(boolean all, String after) implements EpochMessage {
        static final int KIND = 16;

        @Override
        public int kind() {
            return KIND;
        }

        @Override
        public void encode(ByteWriter to) {
            to.bool(all).text(after);
        }

        @Override
        public String toString() {
            return "fetch after \"" + after + "\"";
        }
    }

    /**
     * Answers {@link Fetch} with the next copies in the order of their keys.
     *
     * @param after the same key as in the request
     * @param last whether there are no more
     */
    record Page(String after, boolean last, SortedMap<String, Datum> copies) implements EpochMessage {
        static final int KIND = 17;

        @Override
        public int kind() {
            return KIND;
        }

        @Override
        public void encode(ByteWriter to) {
            ReplicaMessage.write(copies, to.text(after).bool(last));
        }

        @Override
        public String toString() {
            return copies.size() + " copies after \"" + after + "\"" + (last ? ", the last" : "");
        }
    }

    static EpochMessage decode(int kind, ByteReader from) {
        return switch (kind) {
            case Greet.KIND -> new Greet(from.bool());
            case Follow.KIND -> new Follow(Epoch.decode(from));
            case Prepare.KIND -> new Prepare(from.varint());
            case Promise.KIND -> new Promise(from.varint(), from.varint(), Epoch.nodes(from));
            case Accept.KIND -> new Accept(from.varint(), Epoch.nodes(from));
            case Accepted.KIND -> new Accepted(from.varint());
            case Fetch.KIND -> new Fetch(from.bool(), from.text());
            case Page.KIND -> new Page(from.text(), from.bool(), ReplicaMessage.copies(from));
            default -> throw new MalformedException("no message of kind " + kind);
        };
    }
}
