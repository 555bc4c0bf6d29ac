package dev.faultline.node.paxos;

import dev.faultline.node.Bug;
import dev.faultline.node.StorageException;
import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Generates increasing numbers that are unique on this node, even across restarts. Only a count of starts is persisted,
 * which forms the high bits of each number. A joining node may have been a member before and lost its disk, so its
 * count starts at a random value far above those of the initial members.
 */
final class DurableSequence {
    private static final int BITS_OF_ONE_PROCESS = 32;
    private static final long JOINED_MIN = 1L << 24;
    private static final long JOINED_MAX = 1L << 30;

    private final boolean remembering;
    private long processes;
    private long last;

    DurableSequence(Set<Bug> bugs) {
        remembering = !bugs.contains(Bug.BALLOT_REUSED);
    }

    /**
     * Records this start. Call it once, before generating numbers.
     *
     * @param keep persists a record for {@link #apply}, and returns false if the disk is full
     */
    void start(Predicate<ByteWriter> keep) {
        if (remembering && !keep.test(new ByteWriter().varint(processes + 1))) {
            throw new StorageException("no room to tell this process from the one before", true);
        }
        last = processes << BITS_OF_ONE_PROCESS;
    }

    /** A node that joins an existing cluster must call this before {@link #start}. */
    void join(RandomGenerator dice) {
        if (processes == 0) {
            processes = dice.nextLong(JOINED_MIN, JOINED_MAX);
        }
    }

    /** Whether this node's storage was created by joining an existing cluster. */
    boolean joined() {
        return processes >= JOINED_MIN;
    }

    /** Whether {@code other} is {@code number} or a later number of the same process. */
    static boolean drawnSince(long other, long number) {
        return other >= number && other >>> BITS_OF_ONE_PROCESS == number >>> BITS_OF_ONE_PROCESS;
    }

    long draw() {
        return ++last;
    }

    void apply(ByteReader change) {
        processes = change.varint();
    }

    void save(ByteWriter to) {
        to.varint(processes);
    }
}
