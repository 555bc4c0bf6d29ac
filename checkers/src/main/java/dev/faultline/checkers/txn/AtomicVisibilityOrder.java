package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.WR;
import static dev.faultline.checkers.txn.DependencyGraph.WW;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;

/**
 * Infers the write order that atomic visibility requires. If a transaction read from T2, and read register x from T1
 * although T2 also wrote x, then T2 precedes T1. The level holds if these edges form no cycle, and any topological
 * order is then a valid version order. Iterating over the smaller of T2's writes and the reader's reads makes this
 * nearly linear (Moldrup and Pavlogiannis 2025, AWDIT).
 */
final class AtomicVisibilityOrder {
    /** Transactions with more writes than this are also indexed by register. */
    private static final int WRITES_MANY = 32;

    private final RegisterReadsFrom registers;
    private final DependencyGraph graph;

    /** For each register, a read of it, and the number of that read's transaction plus 1. */
    private final int[] reads;

    private final int[] readers;

    /** The registers for which the current reader has such an entry. */
    private final IntArrayList known = new IntArrayList();

    /** For each writer, the first read that observed it, and the number of that read's transaction plus 1. */
    private final int[] firsts;

    private final int[] seenBy;
    private final LongOpenHashSet manyWrites = new LongOpenHashSet();

    private AtomicVisibilityOrder(RegisterReadsFrom registers) {
        this.registers = registers;
        int size = registers.transactions.size();
        this.graph = new DependencyGraph(size);
        this.reads = new int[registers.transactions.keys()];
        this.readers = new int[reads.length];
        this.firsts = new int[size];
        this.seenBy = new int[size];
        for (int writer = 0; writer < size; writer++) {
            int first = registers.firstVersions[writer];
            int next = registers.firstVersions[writer + 1];
            for (int version = first; next - first > WRITES_MANY && version < next; version++) {
                manyWrites.add(place(writer, registers.keys[version]));
            }
        }
    }

    private static long place(int writer, int key) {
        return ((long) writer << 32) | key;
    }

    /**
     * Builds the graph of ordering constraints.
     *
     * @param laterOnly whether observing a transaction constrains only later reads, as in monotonic atomic view
     */
    static DependencyGraph of(RegisterReadsFrom registers, boolean laterOnly) {
        AtomicVisibilityOrder seen = new AtomicVisibilityOrder(registers);
        for (int reader = 0; reader < registers.transactions.size(); reader++) {
            seen.scan(reader, laterOnly);
        }
        return seen.graph.freeze();
    }

    private void scan(int reader, boolean laterOnly) {
        int first = registers.firstReads[reader];
        int next = registers.firstReads[reader + 1];
        known.clear();
        for (int read = first; read < next; read++) {
            int writer = registers.writers[registers.reads[read]];
            if (writer != RegisterReadsFrom.NONE && seenBy[writer] != reader + 1) {
                seenBy[writer] = reader + 1;
                firsts[writer] = read;
                graph.add(writer, reader, WR, registers.readSteps[read]);
            }
            if (!laterOnly) {
                know(reader, read);
            }
        }
        for (int read = next - 1; read >= first; read--) {
            int writer = registers.writers[registers.reads[read]];
            if (writer != RegisterReadsFrom.NONE && firsts[writer] == read) {
                meet(reader, writer);
            }
            int key = registers.keys[registers.reads[read]];
            if (laterOnly && writer != RegisterReadsFrom.NONE && readers[key] == reader + 1) {
                order(reader, writer, key); // each repeated read of a register adds a constraint
            }
            if (laterOnly) {
                know(reader, read);
            }
        }
    }

    private void know(int reader, int read) {
        int key = registers.keys[registers.reads[read]];
        if (readers[key] != reader + 1) {
            readers[key] = reader + 1;
            known.add(key);
        }
        reads[key] = read;
    }

    /** Adds an edge for each register that the writer wrote and the reader read. */
    private void meet(int reader, int writer) {
        int first = registers.firstVersions[writer];
        int next = registers.firstVersions[writer + 1];
        if (next - first > WRITES_MANY && next - first > known.size()) {
            for (int i = 0; i < known.size(); i++) {
                if (manyWrites.contains(place(writer, known.getInt(i)))) {
                    order(reader, writer, known.getInt(i));
                }
            }
            return;
        }
        for (int version = first; version < next; version++) {
            if (readers[registers.keys[version]] == reader + 1) {
                order(reader, writer, registers.keys[version]);
            }
        }
    }

    private void order(int reader, int writer, int key) {
        int read = reads[key];
        int shown = registers.writers[registers.reads[read]];
        if (shown == RegisterReadsFrom.NONE) {
            graph.add(reader, writer, WW, registers.readSteps[read]);
        } else {
            graph.add(writer, shown, WW, registers.readSteps[read]);
        }
    }
}
