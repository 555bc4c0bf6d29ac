package dev.faultline.checkers.linear;

import java.util.Arrays;

/**
 * The configurations that a search has visited, stored in flat arrays.
 *
 * <p>A configuration consists of an event position, a state, the open operations that are linearized, those that may
 * have been overwritten, and the number of uses of each class of crashed operations. A configuration <em>dominates</em>
 * another with the same position and state if
 *
 * <ul>
 *   <li>it has linearized every read-only operation that the other has,
 *   <li>each blind write is either free in it (it can count as overwritten, or still be applied), or has the same
 *       status in both and is free in neither,
 *   <li>every other operation is linearized in both or in neither, and
 *   <li>it has used no class more often.
 * </ul>
 *
 * <p>The hash key is therefore the position, the state and the mask of those other operations. The remaining fields
 * form a <em>vector</em>, and each key stores the antichain of its undominated vectors. A dominated configuration
 * counts as visited.
 */
final class VisitedConfigurations {
    private static final int NONE = -1;

    private final int words;
    private final int classes;

    /** The words in each of a vector's two blind-write masks, linearized and free, which follow the read-only mask. */
    private final int blindWords;

    private final int firstCount;

    /** The ints per vector: two for each mask word, then the counts, then a link to the entry's next vector. */
    private final int stride;

    private final long bytesMax;

    /** The user's total memory limit, which error messages report. */
    private final long bytesLimit;

    /** Hash table of entry numbers, plus one; zero is empty. */
    private int[] table = new int[1 << 10];

    /** For each entry, one word with the position and state, followed by the mask. */
    private long[] keys = new long[1 << 8];

    /** For each entry, its first vector. */
    private int[] heads = new int[1 << 8];

    private int entries;

    private int[] vectors = {};

    /** The vector being added, without its link. */
    private final int[] fresh;

    private final long[] key;

    private int vectorCount;
    private int freeVector = NONE;

    /** The number of vector comparisons, which dominate the cost when many operations crashed. */
    long comparisons;

    VisitedConfigurations(int words, boolean writes, int classes, long bytesMax, long bytesLimit) {
        this.words = words;
        this.blindWords = writes ? words : 0;
        this.classes = classes;
        this.firstCount = 2 * words + 4 * blindWords;
        this.stride = firstCount + classes + 1;
        this.fresh = new int[firstCount + classes];
        this.key = new long[words];
        this.bytesMax = bytesMax;
        this.bytesLimit = bytesLimit;
    }

    long bytes() {
        return 4L * table.length + 8L * keys.length + 4L * heads.length + 4L * vectors.length;
    }

    /**
     * Adds the walk's configuration. Returns false if an equal or dominating one was already visited.
     *
     * @throws OutOfBudget if adding it would exceed the memory limit
     */
    boolean add(SearchCursor walk) throws OutOfBudget {
        for (int w = 0; w < words; w++) {
            long linearized = walk.linearized[w];
            key[w] = linearized & ~(walk.idle[w] | walk.blind[w]);
            put(w, linearized & walk.idle[w]);
            if (blindWords > 0) {
                put(words + w, linearized & walk.blind[w]);
                put(words + blindWords + w, walk.free[w]);
            }
        }
        System.arraycopy(walk.used, 0, fresh, firstCount, classes);
        long first = (long) walk.position << 32 | walk.state;
        int slot = find(first, key);
        if (table[slot] != 0) {
            return addVector(table[slot] - 1);
        }
        int entry = newEntry();
        if (2 * entries > table.length) {
            rehash();
            slot = find(first, key);
        }
        int at = entry * (words + 1);
        keys[at] = first;
        System.arraycopy(key, 0, keys, at + 1, words);
        heads[entry] = NONE;
        table[slot] = entry + 1;
        return addVector(entry);
    }

    private void put(int word, long bits) {
        fresh[2 * word] = (int) bits;
        fresh[2 * word + 1] = (int) (bits >>> 32);
    }

    private int find(long first, long[] mask) {
        long hash = first;
        for (int w = 0; w < words; w++) {
            hash = mix(hash) ^ mask[w];
        }
        int slot = (int) mix(hash) & table.length - 1;
        while (table[slot] != 0 && !matches(table[slot] - 1, first, mask)) {
            slot = slot + 1 & table.length - 1;
        }
        return slot;
    }

    private boolean matches(int entry, long first, long[] mask) {
        int at = entry * (words + 1);
        if (keys[at] != first) {
            return false;
        }
        for (int w = 0; w < words; w++) {
            if (keys[at + 1 + w] != mask[w]) {
                return false;
            }
        }
        return true;
    }

    /** The finalizer of SplitMix64 (Steele, Lea and Flood 2014). */
    private static long mix(long x) {
        long z = (x ^ x >>> 30) * 0xbf58476d1ce4e5b9L;
        z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
        return z ^ z >>> 31;
    }

    private boolean addVector(int entry) throws OutOfBudget {
        int previous = NONE;
        int vector = heads[entry];
        while (vector != NONE) {
            int next = vectors[link(vector)];
            comparisons++;
            if (storedIsAsGood(vector)) {
                return false;
            }
            if (storedIsNoBetter(vector)) {
                unlink(entry, previous, vector, next);
            } else {
                previous = vector;
            }
            vector = next;
        }
        int added = newVector();
        System.arraycopy(fresh, 0, vectors, added * stride, stride - 1);
        vectors[link(added)] = heads[entry];
        heads[entry] = added;
        return true;
    }

    private int link(int vector) {
        return vector * stride + stride - 1;
    }

    private void unlink(int entry, int previous, int vector, int next) {
        if (previous == NONE) {
            heads[entry] = next;
        } else {
            vectors[link(previous)] = next;
        }
        vectors[link(vector)] = freeVector;
        freeVector = vector;
    }

    private boolean storedIsAsGood(int vector) {
        int at = vector * stride;
        int writes = 2 * blindWords;
        int done = 2 * words;
        for (int i = 0; i < done; i++) {
            if ((fresh[i] & ~vectors[at + i]) != 0) {
                return false;
            }
        }
        for (int i = done; i < done + writes; i++) {
            int free = vectors[at + i + writes];
            if ((((fresh[i] ^ vectors[at + i]) | fresh[i + writes]) & ~free) != 0) {
                return false;
            }
        }
        for (int i = firstCount; i < fresh.length; i++) {
            if (vectors[at + i] > fresh[i]) {
                return false;
            }
        }
        return true;
    }

    private boolean storedIsNoBetter(int vector) {
        int at = vector * stride;
        int writes = 2 * blindWords;
        int done = 2 * words;
        for (int i = 0; i < done; i++) {
            if ((vectors[at + i] & ~fresh[i]) != 0) {
                return false;
            }
        }
        for (int i = done; i < done + writes; i++) {
            int free = fresh[i + writes];
            if ((((fresh[i] ^ vectors[at + i]) | vectors[at + i + writes]) & ~free) != 0) {
                return false;
            }
        }
        for (int i = firstCount; i < fresh.length; i++) {
            if (vectors[at + i] < fresh[i]) {
                return false;
            }
        }
        return true;
    }

    private int newEntry() throws OutOfBudget {
        if (entries == heads.length) {
            int capacity = capacity(heads.length, words + 1);
            allow(4L * (capacity - heads.length) + 8L * (capacity * (long) (words + 1) - keys.length));
            heads = Arrays.copyOf(heads, capacity);
            keys = Arrays.copyOf(keys, capacity * (words + 1));
        } else if (keys.length < (entries + 1) * (words + 1)) {
            keys = Arrays.copyOf(keys, heads.length * (words + 1));
        }
        return entries++;
    }

    private int newVector() throws OutOfBudget {
        if (freeVector != NONE) {
            int reused = freeVector;
            freeVector = vectors[link(reused)];
            return reused;
        }
        if ((vectorCount + 1) * (long) stride > vectors.length) {
            int capacity = capacity(Math.max(64, vectorCount), stride);
            allow(4L * (capacity * (long) stride - vectors.length));
            vectors = Arrays.copyOf(vectors, capacity * stride);
        }
        return vectorCount++;
    }

    /** Doubles the capacity, up to the maximum length of an array. */
    private static int capacity(int current, int stride) throws OutOfBudget {
        long doubled = Math.min(2L * current, (Integer.MAX_VALUE - 8L) / stride);
        if (doubled <= current) {
            throw new OutOfBudget(Cause.BYTES, "the search visited more states than it can store");
        }
        return (int) doubled;
    }

    private void rehash() throws OutOfBudget {
        if (table.length == 1 << 30) {
            throw new OutOfBudget(Cause.BYTES, "the search visited more states than it can store");
        }
        allow(4L * table.length);
        int[] old = table;
        table = new int[old.length * 2];
        long[] mask = new long[words];
        for (int value : old) {
            if (value != 0 && (value - 1) < entries) {
                int at = (value - 1) * (words + 1);
                System.arraycopy(keys, at + 1, mask, 0, words);
                table[find(keys[at], mask)] = value;
            }
        }
    }

    private void allow(long moreBytes) throws OutOfBudget {
        if (bytes() + moreBytes > bytesMax) {
            throw new OutOfBudget(Cause.BYTES, "the search needs more than its " + bytesLimit + " bytes");
        }
    }
}
