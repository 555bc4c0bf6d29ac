package dev.faultline.node.gossip;

import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;

/**
 * A node's membership status, which cycles through joining, serving and left. Each transition raises a counter and the
 * higher counter always wins, so stale gossip never brings back a node that has left. This is a causal length (Yu and
 * Rostad, PaPoC 2020) with one more state.
 *
 * @param step 3 for each earlier membership, plus 0 for joining, 1 for serving or 2 for left
 * @param address the node's {@code host:port}
 */
record MemberStatus(long step, String address) {
    private static final int STEPS = 3;
    private static final int JOINS = 0;
    private static final int SERVES = 1;
    private static final int LEFT = 2;

    /** The status of an initial member. */
    static MemberStatus initial(String address) {
        return new MemberStatus(SERVES, address);
    }

    /** The status of a node that joins for the first time. */
    static MemberStatus newcomer(String address) {
        return new MemberStatus(JOINS, address);
    }

    boolean member() {
        return step % STEPS != LEFT;
    }

    boolean serves() {
        return step % STEPS == SERVES;
    }

    /** The status of a node that rejoins after leaving. */
    MemberStatus again(String address) {
        return new MemberStatus(step + 1, address);
    }

    MemberStatus serving() {
        return new MemberStatus(step - step % STEPS + SERVES, address);
    }

    MemberStatus left() {
        return new MemberStatus(step - step % STEPS + LEFT, address);
    }

    /**
     * Whether this status replaces the other. The address breaks ties, so that views converge if a node is added
     * concurrently at two addresses.
     */
    boolean supersedes(MemberStatus other) {
        return step > other.step || (step == other.step && address.compareTo(other.address) > 0);
    }

    /** Whether both refer to the same period of membership, and agree on whether it has ended. */
    boolean sameStay(MemberStatus other) {
        return step / STEPS == other.step / STEPS && member() == other.member();
    }

    void encode(ByteWriter to) {
        to.varint(step).text(address);
    }

    static MemberStatus decode(ByteReader from) {
        return new MemberStatus(from.varint(), from.text());
    }
}
