package dev.faultline.checkers.history;

import it.unimi.dsi.fastutil.Hash;
import it.unimi.dsi.fastutil.HashCommon;
import it.unimi.dsi.fastutil.objects.Object2IntOpenCustomHashMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Interns values as int codes, so that a column of values is an int array. Two codes are equal exactly if their values
 * are. The two lowest bits are a tag for the rest, which is either a small integer itself or an index into the table of
 * pairs, of longs, or of vectors or other objects.
 *
 * <p>A small integer takes no space outside the column, a distinct pair such as {@code [key v]} takes 8 bytes, and a
 * longer vector 4 bytes per element. A list in parentheses is stored as the equal vector.
 */
final class ValueInterner {
    /** The code of nil. */
    static final int NIL = 2;

    private static final int SMALL = 0;
    private static final int PAIR = 1;
    private static final int OBJECT = 2;
    private static final int LONG = 3;

    /** A third tag bit that, combined with {@link #OBJECT}, marks an index into the table of vectors. */
    private static final int VECTOR = 4;

    private static final long SMALL_MIN = -(1L << 29);
    private static final long SMALL_MAX = (1L << 29) - 1;

    private final LongInterner pairs;
    private final LongInterner longs;
    private final VectorInterner vectors;
    private final List<@Nullable Object> objects;
    private final Object2IntOpenCustomHashMap<@Nullable Object> objectNumbers =
            new Object2IntOpenCustomHashMap<>(new Spread());

    /**
     * Ordinary equality with a better hash for maps. {@link Map#hashCode} sums the hashes of the entries, so maps of
     * balances with a constant total collide.
     */
    static final class Spread implements Hash.Strategy<@Nullable Object> {
        @Override
        public int hashCode(@Nullable Object value) {
            if (!(value instanceof Map<?, ?> map)) {
                return Objects.hashCode(value);
            }
            int sum = map.size();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                // A product alone would cancel out where one balance rises by what another falls.
                sum += HashCommon.murmurHash3(31 * HashCommon.murmurHash3(Objects.hashCode(entry.getKey()))
                        + Objects.hashCode(entry.getValue()));
            }
            return sum;
        }

        @Override
        public boolean equals(@Nullable Object one, @Nullable Object other) {
            return Objects.equals(one, other);
        }
    }

    ValueInterner() {
        this(new VectorInterner());
    }

    /** Creates an instance that stores its vectors in the given empty table. */
    ValueInterner(VectorInterner vectors) {
        this(new LongInterner(), new LongInterner(), vectors, new ArrayList<>());
        objectNumbers.defaultReturnValue(-1);
        object(null);
    }

    private ValueInterner(
            LongInterner pairs, LongInterner longs, VectorInterner vectors, List<@Nullable Object> objects) {
        this.pairs = pairs;
        this.longs = longs;
        this.vectors = vectors;
        this.objects = objects;
    }

    /** The code of a value, which must be normalized as by {@link Edn#normal}. */
    int of(@Nullable Object value) {
        if (value instanceof Long number) {
            return of(number.longValue());
        }
        if (!(value instanceof List<?> list)) {
            return object(value);
        }
        int[] codes = new int[list.size()];
        int next = 0;
        for (Object element : list) {
            codes[next++] = of(element);
        }
        return vector(codes, 0, codes.length);
    }

    int of(long number) {
        return number >= SMALL_MIN && number <= SMALL_MAX ? small((int) number) : longs.number(number) << 2 | LONG;
    }

    /** The code of a number that is known to have at most 29 bits. */
    static int small(int number) {
        return number << 2 | SMALL;
    }

    /** The code of a pair, given the codes of its elements. */
    int pair(int first, int second) {
        return pairs.number(((long) first << 32) | (second & 0xffffffffL)) << 2 | PAIR;
    }

    /** The code of a vector, given the codes of its elements as a slice of an array. */
    int vector(int[] codes, int offset, int length) {
        return length == 2
                ? pair(codes[offset], codes[offset + 1])
                : (vectors.number(codes, offset, length) << 3) | VECTOR | OBJECT;
    }

    private int object(@Nullable Object value) {
        int number = objectNumbers.getInt(value);
        if (number < 0) {
            number = objects.size();
            objectNumbers.put(value, number);
            objects.add(value);
        }
        return number << 3 | OBJECT;
    }

    @Nullable
    Object value(int code) {
        int rest = code >>> 2;
        return switch (code & 3) {
            case SMALL -> (long) (code >> 2);
            case PAIR -> new EdnVector(value(first(code)), value(second(code)));
            case LONG -> longs.entry(rest);
            default -> (code & VECTOR) == 0 ? objects.get(rest >>> 1) : vectorValue(rest >>> 1);
        };
    }

    private Object vectorValue(int number) {
        @Nullable Object[] elements = new Object[vectors.length(number)];
        Arrays.setAll(elements, i -> value(vectors.code(number, i)));
        return new EdnVector(elements);
    }

    /** Prints the value as EDN. */
    void print(int code, StringBuilder out) {
        switch (code & 3) {
            case SMALL -> out.append(code >> 2);
            case PAIR -> {
                out.append('[');
                print(first(code), out);
                out.append(' ');
                print(second(code), out);
                out.append(']');
            }
            default -> EdnPrinter.print(value(code), out);
        }
    }

    /** The size in bytes of the tables of pairs, vectors and longs. */
    long bytes() {
        return pairs.bytes() + longs.bytes() + vectors.bytes();
    }

    static boolean isPair(int code) {
        return (code & 3) == PAIR;
    }

    static boolean isSmall(int code) {
        return (code & 3) == SMALL;
    }

    /** Whether it is a vector, pairs included. */
    static boolean isVector(int code) {
        return (code & 3) == PAIR || ((code & 3) == OBJECT && (code & VECTOR) != 0);
    }

    /** How many elements a vector has. */
    int length(int vector) {
        return isPair(vector) ? 2 : vectors.length(vector >>> 3);
    }

    /** The code of an element of a vector. */
    int element(int vector, int number) {
        if (isPair(vector)) {
            return number == 0 ? first(vector) : second(vector);
        }
        return vectors.code(vector >>> 3, number);
    }

    /** Whether some element of a vector has that code. */
    boolean contains(int vector, int element) {
        return isPair(vector)
                ? first(vector) == element || second(vector) == element
                : vectors.contains(vector >>> 3, element);
    }

    /** Whether the longer vector begins with all elements of the other. */
    boolean isBeginning(int vector, int longer) {
        int length = length(vector);
        if (length > length(longer)) {
            return false;
        }
        if (!isPair(vector) && !isPair(longer)) {
            return vectors.isBeginning(vector >>> 3, longer >>> 3);
        }
        for (int i = 0; i < length; i++) {
            if (element(vector, i) != element(longer, i)) {
                return false;
            }
        }
        return true;
    }

    /** The code of the first part of a pair. */
    int first(int pair) {
        return (int) (pairs.entry(pair >>> 2) >> 32);
    }

    /** The code of the second part of a pair. */
    int second(int pair) {
        return (int) pairs.entry(pair >>> 2);
    }

    /** Copies the codes of a vector's elements into an array. */
    void copyElements(int vector, int[] to, int offset) {
        if (isPair(vector)) {
            to[offset] = first(vector);
            to[offset + 1] = second(vector);
        } else {
            vectors.copy(vector >>> 3, to, offset);
        }
    }

    /** A number above every code that is not that of a small number. */
    int codeLimit() {
        return Math.max(Math.max(pairs.size(), longs.size()) << 2, Math.max(vectors.size(), objects.size()) << 3);
    }

    /** The vectors that are not pairs. */
    VectorInterner vectors() {
        return vectors;
    }

    /** Reserves capacity for {@code factor} times the current number of vectors. */
    void reserve(double factor) {
        vectors.reserve(factor);
    }

    /** Returns a compact, read-only copy with the same codes. */
    ValueInterner frozen() {
        return frozen(false);
    }

    /**
     * Returns a read-only copy with the same codes.
     *
     * @param last whether no more values will be added, so that large arrays can be shared
     */
    ValueInterner frozen(boolean last) {
        return new ValueInterner(pairs.frozen(), longs.frozen(), vectors.frozen(last), new ArrayList<>(objects));
    }
}
