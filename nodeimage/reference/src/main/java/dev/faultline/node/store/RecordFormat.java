package dev.faultline.node.store;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The layout of a log record: body length (4 bytes), checksum (4), previous record's checksum (4), and a body of type
 * (1), index (8), term (8) and data. The checksum is CRC-32C over the segment number and all other fields. A misplaced
 * record or one from another segment is thus detected, and each record can be verified on its own.
 */
final class RecordFormat {
    private static final int CHECKSUM_AT = 4;
    private static final int PREVIOUS_AT = 8;
    private static final int BODY_AT = 12;
    private static final int DATA_AT = 29;
    private static final int BODY_MIN = DATA_AT - BODY_AT;
    private static final LogRecord.Type[] TYPES = LogRecord.Type.values();

    /** The segment number as eight bytes. */
    private final byte[] segment;

    private final boolean checked;

    /** Creates the format for a segment number. Checksums are verified only if {@code checked} is true. */
    RecordFormat(long segment, boolean checked) {
        this.segment = ByteBuffer.allocate(Long.BYTES).putLong(segment).array();
        this.checked = checked;
    }

    static int bytes(byte[] data) {
        return DATA_AT + data.length;
    }

    /** Writes a record and returns its checksum. */
    int put(ByteBuffer to, int previous, LogRecord.Type type, long index, long term, byte[] data) {
        int at = to.position();
        to.putInt(BODY_MIN + data.length).putInt(0).putInt(previous);
        to.put((byte) type.ordinal()).putLong(index).putLong(term).put(data);
        int checksum = checksum(to, at, to.position() - at);
        to.putInt(at + CHECKSUM_AT, checksum);
        return checksum;
    }

    /** The record at an offset; null when there is none that is whole and undamaged. */
    @Nullable
    LogRecord read(ByteBuffer bytes, int at) {
        int left = bytes.limit() - at;
        if (left < DATA_AT || lengthAt(bytes, at) < BODY_MIN || lengthAt(bytes, at) > left - BODY_AT) {
            return null;
        }
        int length = BODY_AT + lengthAt(bytes, at);
        int type = bytes.get(at + BODY_AT);
        if (type < 0 || type >= TYPES.length) {
            return null;
        }
        if (checked && checksum(bytes, at, length) != bytes.getInt(at + CHECKSUM_AT)) {
            return null;
        }
        return record(bytes, at, length, new byte[length - DATA_AT]);
    }

    /** Reads a truncated entry as if its missing bytes were zeros. It returns null without a valid header. */
    @Nullable
    LogRecord guess(ByteBuffer bytes, int at, int lengthMax) {
        int left = bytes.limit() - at;
        if (left < DATA_AT || lengthAt(bytes, at) < BODY_MIN || lengthAt(bytes, at) > lengthMax) {
            return null;
        }
        int type = bytes.get(at + BODY_AT);
        if (type < 0 || type >= TYPES.length || !TYPES[type].isEntry()) {
            return null;
        }
        int length = BODY_AT + lengthAt(bytes, at);
        return record(bytes, at, Math.min(length, left), new byte[length - DATA_AT]);
    }

    /** The end offset that a record's header claims, which may be past the file's end, or -1 if it is invalid. */
    static long claimedEnd(ByteBuffer bytes, int at) {
        if (bytes.limit() - at < BODY_AT) {
            return Long.MAX_VALUE;
        }
        int length = lengthAt(bytes, at);
        return length < BODY_MIN ? -1 : (long) at + BODY_AT + length;
    }

    private static LogRecord record(ByteBuffer bytes, int at, int length, byte[] data) {
        bytes.get(at + DATA_AT, data, 0, length - DATA_AT);
        return new LogRecord(
                TYPES[bytes.get(at + BODY_AT)],
                bytes.getLong(at + BODY_AT + 1),
                bytes.getLong(at + BODY_AT + 9),
                data,
                bytes.getInt(at + CHECKSUM_AT),
                bytes.getInt(at + PREVIOUS_AT),
                at + length);
    }

    private static int lengthAt(ByteBuffer bytes, int at) {
        return bytes.getInt(at);
    }

    private int checksum(ByteBuffer bytes, int at, int length) {
        byte[] all = bytes.array();
        int from = bytes.arrayOffset() + at;
        CRC32C crc = new CRC32C();
        crc.update(segment);
        crc.update(all, from, CHECKSUM_AT);
        crc.update(all, from + PREVIOUS_AT, length - PREVIOUS_AT);
        return (int) crc.getValue();
    }
}
