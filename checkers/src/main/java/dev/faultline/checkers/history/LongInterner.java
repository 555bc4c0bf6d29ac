package dev.faultline.checkers.history;

import java.util.Arrays;

/**
 * Interns longs and numbers them in order of first occurrence. It uses open addressing on two arrays, so an entry costs
 * about 16 bytes while the table is built, and 8 once it is {@link #frozen}.
 */
final class LongInterner {
    private static final int FREE = -1;

    private long[] entries;
    private int size;
    private int[] slots;

    LongInterner() {
        this(new long[8], 0, newSlots(16));
    }

    private LongInterner(long[] entries, int size, int[] slots) {
        this.entries = entries;
        this.size = size;
        this.slots = slots;
    }

    private static int[] newSlots(int count) {
        int[] slots = new int[count];
        Arrays.fill(slots, FREE);
        return slots;
    }

    int number(long entry) {
        int mask = slots.length - 1;
        int slot = slot(entry, mask);
        while (slots[slot] != FREE) {
            if (entries[slots[slot]] == entry) {
                return slots[slot];
            }
            slot = slot + 1 & mask;
        }
        slots[slot] = size;
        if (size == entries.length) {
            entries = Arrays.copyOf(entries, size + (size >> 1) + 8);
        }
        entries[size++] = entry;
        if (size > slots.length * 0.6) {
            widen();
        }
        return size - 1;
    }

    long entry(int number) {
        return entries[number];
    }

    int size() {
        return size;
    }

    /** The size of the arrays in bytes. */
    long bytes() {
        return (long) Long.BYTES * entries.length + (long) Integer.BYTES * slots.length;
    }

    private void widen() {
        int[] wider = newSlots(slots.length * 2);
        int mask = wider.length - 1;
        for (int number = 0; number < size; number++) {
            int slot = slot(entries[number], mask);
            while (wider[slot] != FREE) {
                slot = slot + 1 & mask;
            }
            wider[slot] = number;
        }
        slots = wider;
    }

    /** Spreads adjacent values with a multiplicative hash whose upper half is folded into the lower. */
    private static int slot(long entry, int mask) {
        long mixed = entry * 0x9E3779B97F4A7C15L;
        return (int) (mixed ^ mixed >>> 32) & mask;
    }

    /** Returns a copy without the hash index, which supports only lookup by number. */
    LongInterner frozen() {
        return new LongInterner(Arrays.copyOf(entries, size), size, new int[0]);
    }
}
