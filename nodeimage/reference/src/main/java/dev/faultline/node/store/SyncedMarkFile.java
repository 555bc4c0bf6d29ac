package dev.faultline.node.store;

import dev.faultline.node.Storage;
import java.nio.ByteBuffer;

/**
 * Records a mark after each sync of the log, in a separate file that is not synced each time. Losing marks is harmless,
 * because each states only what was already durable. They reveal the loss of a synced tail, which the log itself cannot
 * show.
 */
final class SyncedMarkFile {
    static final String NAME = "synced";
    private static final int BYTES = Integer.BYTES + 2 * Long.BYTES;
    private static final int SIZE_MAX = 1024 * BYTES;

    private final Storage storage;
    private long size;
    private SyncedMark latest;

    private SyncedMarkFile(Storage storage, long size, SyncedMark latest) {
        this.storage = storage;
        this.size = size;
        this.latest = latest;
    }

    /** Reads the marks up to the first damaged record. */
    static SyncedMarkFile read(Storage storage) {
        long size = Math.max(0, storage.size(NAME));
        ByteBuffer bytes = ByteBuffer.wrap(size == 0 ? new byte[0] : storage.read(NAME, 0, Math.toIntExact(size)));
        SyncedMark latest = SyncedMark.NONE;
        while (bytes.remaining() >= BYTES) {
            int checksum = bytes.getInt();
            if (ChecksumEnvelope.checksum(bytes.slice(bytes.position(), 2 * Long.BYTES)) != checksum) {
                break;
            }
            SyncedMark mark = new SyncedMark(bytes.getLong(), bytes.getLong());
            latest = latest.compareTo(mark) < 0 ? mark : latest;
        }
        return new SyncedMarkFile(storage, size, latest);
    }

    SyncedMark latest() {
        return latest;
    }

    void note(SyncedMark mark) {
        latest = mark;
        if (size >= SIZE_MAX) {
            rewrite(mark);
            return;
        }
        byte[] bytes = encode(mark);
        storage.append(NAME, bytes);
        size += bytes.length;
    }

    /** Replaces the file with one mark, which is durable on return. */
    void rewrite(SyncedMark mark) {
        latest = mark;
        AtomicFile.write(storage, NAME, encode(mark));
        size = BYTES;
    }

    private static byte[] encode(SyncedMark mark) {
        ByteBuffer content = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(mark.segment())
                .putLong(mark.length())
                .flip();
        return ChecksumEnvelope.seal(content);
    }
}
