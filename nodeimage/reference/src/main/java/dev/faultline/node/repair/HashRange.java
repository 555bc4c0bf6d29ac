package dev.faultline.node.repair;

import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import dev.faultline.node.wire.MalformedException;

/**
 * All keys whose hashes begin with the same hexadecimal digits.
 *
 * @param start the least of the hashes
 * @param digits how many digits are the same: 0 for all keys, at most 16
 */
record HashRange(long start, int digits) implements Comparable<HashRange> {
    static final int PARTS = 16;
    static final int DIGITS_MAX = 16;
    static final HashRange ALL = new HashRange(0, 0);

    private static final int BITS = 4;

    HashRange part(int digit) {
        return new HashRange(start | (long) digit << shift(digits), digits + 1);
    }

    boolean holds(long hash) {
        return digits == 0 || (hash ^ start) >>> shift(digits - 1) == 0;
    }

    /** The hexadecimal digit of a hash at index {@code before}, counted from the most significant. */
    static int digit(long hash, int before) {
        return (int) (hash >>> shift(before)) & (PARTS - 1);
    }

    private static int shift(int before) {
        return Long.SIZE - BITS * (before + 1);
    }

    void encode(ByteWriter to) {
        to.u8(digits).varint(digits == 0 ? 0 : start >>> shift(digits - 1));
    }

    static HashRange decode(ByteReader from) {
        int digits = from.u8();
        long start = from.varint();
        if (digits > DIGITS_MAX) {
            throw new MalformedException("a hash has 16 digits, not " + digits);
        }
        HashRange range = new HashRange(digits == 0 ? 0 : start << shift(digits - 1), digits);
        if ((digits == 0 && start != 0) || (digits > 0 && range.start >>> shift(digits - 1) != start)) {
            throw new MalformedException("more than " + digits + " digits");
        }
        return range;
    }

    @Override
    public int compareTo(HashRange other) {
        return digits != other.digits
                ? Integer.compare(digits, other.digits)
                : Long.compareUnsigned(start, other.start);
    }

    @Override
    public String toString() {
        return String.format("%016x", start).substring(0, digits) + "*";
    }
}
