package dev.faultline.checkers.history;

import java.util.Arrays;

/**
 * Interns vectors of {@link ValueInterner codes} and numbers them in order of first occurrence. All vectors are concatenated
 * in one array and indexed by an open-addressing hash table. Each slot also stores part of the hash, which avoids most
 * comparisons with colliding vectors. The table uses a well-mixed hash, because the standard list hash collides heavily
 * on the consecutive numbers that transactions contain.
 */
final class VectorInterner {
    private static final int FREE = -1;
    private static final long[] NO_SLOTS = {};
    private static final long TAG = 0x7fffffff00000000L;
    private static final double LOAD_MAX = 0.7;

    /** The most that {@link #reserve} allocates. Beyond that, the arrays grow on demand. */
    private static final int RESERVED_MAX = 1 << 28;

    private int[] codes = new int[16];
    private int[] ends = new int[8];
    private int size;

    /** Keeps the compiler from removing the reads of {@link #prefetch}. */
    @SuppressWarnings("UnusedVariable")
    private long prefetched;

    /** By slot: the upper half of the hash, and the number; -1 where there is none. */
    private long[] slots = newSlots(16);

    private static long[] newSlots(int count) {
        long[] slots = new long[count];
        Arrays.fill(slots, FREE);
        return slots;
    }

    /** Forgets all vectors, and from now on gives each vector a new number: the codes of a {@link ParsedBlock} are compared only when it is appended. */
    void clearAndStopSharing() {
        size = 0;
        slots = NO_SLOTS;
    }

    /** Interns a slice of the array and returns its number. */
    int number(int[] from, int offset, int length) {
        if (slots == NO_SLOTS) {
            append(from, offset, length);
            return size - 1;
        }
        long hash = hash(from, offset, length);
        int mask = slots.length - 1;
        long tag = hash & TAG;
        int slot = home(tag, mask);
        while (slots[slot] != FREE) {
            int number = (int) slots[slot];
            if ((slots[slot] ^ tag) >>> 32 == 0
                    && Arrays.equals(codes, start(number), ends[number], from, offset, offset + length)) {
                return number;
            }
            slot = slot + 1 & mask;
        }
        slots[slot] = tag | size;
        append(from, offset, length);
        if (size > slots.length * LOAD_MAX) {
            widen(2 * slots.length);
        }
        return size - 1;
    }

    /** The slot at which the search for that vector begins. */
    int home(int[] from, int offset, int length) {
        return home(hash(from, offset, length) & TAG, slots.length - 1);
    }

    /** Reads these slots into the processor's cache. The reads overlap here, while a search would wait for each in turn. */
    void prefetch(int[] homes, int count) {
        long all = 0;
        for (int i = 0; i < count; i++) {
            all += slots[homes[i]];
        }
        prefetched += all;
    }

    private static long hash(int[] from, int offset, int length) {
        long mixed = length;
        for (int i = offset; i < offset + length; i++) {
            mixed = (Long.rotateLeft(mixed, 23) ^ from[i]) * 0x9E3779B97F4A7C15L;
        }
        return mixed;
    }

    /** The first slot to try is given by the top bits of the hash, so that widening reads no vector and writes the slots in order. */
    private static int home(long entry, int mask) {
        return (int) (entry >>> 32) >>> (Integer.numberOfLeadingZeros(mask) - 1);
    }

    /** Reserves capacity for {@code factor} times the current number of vectors. */
    void reserve(double factor) {
        int codeCount = (int) Math.min(RESERVED_MAX, factor * start(size));
        int count = (int) Math.min(RESERVED_MAX, factor * size);
        codes = codeCount > codes.length ? Arrays.copyOf(codes, codeCount) : codes;
        ends = count > ends.length ? Arrays.copyOf(ends, count) : ends;
        if (count > slots.length * LOAD_MAX) {
            widen(2 * Integer.highestOneBit((int) (count / LOAD_MAX)));
        }
    }

    private void append(int[] from, int offset, int length) {
        int start = start(size);
        if (start + length > codes.length) {
            codes = Arrays.copyOf(codes, Math.max(start + length, codes.length + (codes.length >> 1)));
        }
        if (size == ends.length) {
            ends = Arrays.copyOf(ends, size + (size >> 1));
        }
        System.arraycopy(from, offset, codes, start, length);
        ends[size++] = start + length;
    }

    private void widen(int count) {
        long[] wider = newSlots(count);
        int mask = wider.length - 1;
        for (long entry : slots) {
            if (entry != FREE) {
                int slot = home(entry, mask);
                while (wider[slot] != FREE) {
                    slot = slot + 1 & mask;
                }
                wider[slot] = entry;
            }
        }
        slots = wider;
    }

    private int start(int number) {
        return number == 0 ? 0 : ends[number - 1];
    }

    int length(int number) {
        return ends[number] - start(number);
    }

    int size() {
        return size;
    }

    void copy(int number, int[] to, int offset) {
        System.arraycopy(codes, start(number), to, offset, length(number));
    }

    /** The code of an element. */
    int code(int number, int element) {
        return codes[start(number) + element];
    }

    boolean contains(int number, int code) {
        for (int i = start(number); i < ends[number]; i++) {
            if (codes[i] == code) {
                return true;
            }
        }
        return false;
    }

    /** Whether the first vector is a prefix of the second, which must be at least as long. */
    boolean isBeginning(int number, int longer) {
        int start = start(longer);
        return Arrays.equals(codes, start(number), ends[number], codes, start, start + length(number));
    }

    /** The size of the arrays in bytes. */
    long bytes() {
        return (long) Integer.BYTES * (codes.length + ends.length) + (long) Long.BYTES * slots.length;
    }

    /** Returns a copy without the hash index. If {@code last} is set, it shares the arrays that are mostly full. */
    VectorInterner frozen(boolean last) {
        VectorInterner frozen = new VectorInterner();
        frozen.codes = last && start(size) > 0.8 * codes.length ? codes : Arrays.copyOf(codes, start(size));
        frozen.ends = last && size > 0.8 * ends.length ? ends : Arrays.copyOf(ends, size);
        frozen.size = size;
        frozen.slots = NO_SLOTS;
        return frozen;
    }
}
