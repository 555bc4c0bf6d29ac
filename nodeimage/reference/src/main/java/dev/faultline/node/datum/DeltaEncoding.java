package dev.faultline.node.datum;

import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import dev.faultline.node.wire.MalformedException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Delta-encoded ascending numbers: the first number, then each difference as a varint, usually one byte. They are
 * written as a block, decoded eight deltas at a time, and searched from the end, where new numbers arrive and replicas
 * differ.
 *
 * @param bytes the deltas in their shortest encoding, so equal sequences have equal bytes
 */
record DeltaEncoding(long first, byte[] bytes, long last) {
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = ONES << 7;
    private static final long EVEN_BYTES = 0x00FF00FF00FF00FFL;

    /** An element, and the offset of the delta that follows it. */
    record Place(long number, int offset) {}

    static DeltaEncoding of(long number) {
        return new DeltaEncoding(number, new byte[0], number);
    }

    Place start() {
        return new Place(first, 0);
    }

    /** The position of the greatest element that is at most {@code number}, or the start if there is none. */
    Place floor(long number) {
        return lastUpTo(number, bytes.length);
    }

    /** The end of the common prefix with a sequence that has the same first element. */
    Place lastShared(DeltaEncoding other) {
        int differs = Arrays.mismatch(bytes, other.bytes);
        return lastUpTo(last, differs < 0 ? bytes.length : differs);
    }

    private Place lastUpTo(long numberMax, int offsetMax) {
        long number = last;
        int offset = bytes.length;
        while (offset > 0 && (number > numberMax || offset > offsetMax)) {
            long step = bytes[--offset];
            while (offset > 0 && bytes[offset - 1] < 0) {
                step = step << 7 | (bytes[--offset] & 0x7F);
            }
            number -= step;
        }
        return new Place(number, offset);
    }

    /** Decodes the elements from this position on, inclusive. */
    long[] from(Place place) {
        ByteReader steps = new ByteReader(bytes, place.offset);
        long[] numbers = new long[1 + steps.remaining()];
        numbers[0] = place.number;
        int count = 1;
        for (; steps.remaining() > 0; count++) {
            numbers[count] = numbers[count - 1] + steps.varint();
        }
        return count == numbers.length ? numbers : Arrays.copyOf(numbers, count);
    }

    /** Replaces the tail with {@code numbers}, which must ascend and begin with the element at {@code place}. */
    DeltaEncoding continued(Place place, long[] numbers) {
        ByteWriter steps = new ByteWriter();
        for (int i = 1; i < numbers.length; i++) {
            steps.varint(numbers[i] - numbers[i - 1]);
        }
        byte[] all = Arrays.copyOf(bytes, place.offset + steps.length());
        System.arraycopy(steps.toBytes(), 0, all, place.offset, steps.length());
        return new DeltaEncoding(first, all, numbers[numbers.length - 1]);
    }

    void encode(ByteWriter to) {
        to.signed(first).raw(bytes);
    }

    /** Decodes {@code count} numbers, which must be at least 1. */
    static DeltaEncoding decode(ByteReader from, int count) {
        long first = from.signed();
        long last = first;
        ByteBuffer steps = from.ahead();
        int left = count - 1;
        while (left > 0) {
            long eight = left >= 8 && steps.remaining() >= 8 ? steps.getLong(steps.position()) : 0;
            long before = last;
            // Whether each of the eight bytes is 1 to 127.
            if (((eight | (eight - ONES)) & HIGH_BITS) == 0) {
                last += sumOfBytes(eight);
                steps.position(steps.position() + 8);
                left -= 8;
            } else {
                last += step(steps);
                left--;
            }
            if (last <= before) {
                throw new MalformedException("numbers of a set that do not ascend");
            }
        }
        return new DeltaEncoding(first, from.raw(steps.position()), last);
    }

    private static long sumOfBytes(long eight) {
        long pairs = (eight & EVEN_BYTES) + ((eight >>> 8) & EVEN_BYTES);
        return (pairs * 0x0001000100010001L) >>> 48;
    }

    private static long step(ByteBuffer steps) {
        long step = 0;
        for (int shift = 0; shift < 64 && steps.hasRemaining(); shift += 7) {
            long next = steps.get();
            step |= (next & 0x7F) << shift;
            if (next >= 0) {
                if ((next == 0 && shift > 0) || step >>> shift != next) {
                    break;
                }
                return step;
            }
        }
        throw new MalformedException("a number of a set that is cut short or too long");
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DeltaEncoding steps && first == steps.first && Arrays.equals(bytes, steps.bytes);
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(first) + Arrays.hashCode(bytes);
    }
}
