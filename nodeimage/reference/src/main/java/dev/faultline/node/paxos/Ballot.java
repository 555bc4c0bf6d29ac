package dev.faultline.node.paxos;

import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;

/**
 * A Paxos ballot. At most one value is proposed with each.
 *
 * @param round orders it after earlier ballots
 * @param node the proposer, or 0 for none
 * @param number a value from {@link DurableSequence}, which makes the ballot unique across restarts
 */
record Ballot(long round, int node, long number) implements Comparable<Ballot> {
    static final Ballot NONE = new Ballot(0, 0, 0);

    @Override
    public int compareTo(Ballot other) {
        if (round != other.round) {
            return Long.compare(round, other.round);
        }
        return node != other.node ? Integer.compare(node, other.node) : Long.compare(number, other.number);
    }

    void encode(ByteWriter to) {
        to.varint(round).varint(node).varint(number);
    }

    static Ballot decode(ByteReader from) {
        return new Ballot(from.varint(), from.natural(), from.varint());
    }

    @Override
    public String toString() {
        return round + "/n" + node;
    }
}
