package dev.faultline.checkers.txn;

import dev.faultline.checkers.history.Transactions;

/**
 * Finds the step that appended an element to a list, or wrote a value to a register. Each key has its own region of one
 * open-addressed table, which holds only steps: keys are used for a while and then left, so lookups stay in the cache.
 */
final class WriteIndex {
    /** Stands for no step. */
    static final int NONE = -1;

    private final Transactions transactions;

    /** For each key, the start of its region. The size of a region is a power of two. */
    private final int[] regions;

    /** Steps plus 1; 0 is a free slot. */
    private final int[] slots;

    WriteIndex(Transactions transactions) {
        this.transactions = transactions;
        this.regions = new int[transactions.keys() + 1];
        for (int key = 0; key < transactions.keys(); key++) {
            regions[key + 1] = regions[key] + Integer.highestOneBit(3 * transactions.writes(key) + 1);
        }
        this.slots = new int[regions[transactions.keys()]];
    }

    /** Enters a step, and returns the one with the same key and value that it replaces, or {@link #NONE}. */
    int put(int step) {
        int slot = slot(transactions.key(step), transactions.thing(step));
        int other = slots[slot] - 1;
        slots[slot] = step + 1;
        return other;
    }

    /** The step that wrote this to the key; {@link #NONE} where none did. */
    int get(int key, int value) {
        return slots[slot(key, value)] - 1;
    }

    private int slot(int key, int value) {
        int begin = regions[key];
        int mask = regions[key + 1] - begin - 1;
        int at = (int) ((value * 0x9E3779B97F4A7C15L) >>> 32) & mask;
        while (slots[begin + at] != 0 && transactions.thing(slots[begin + at] - 1) != value) {
            at = (at + 1) & mask;
        }
        return begin + at;
    }
}
