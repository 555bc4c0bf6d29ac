package dev.faultline.node.store;

import dev.faultline.node.CorruptStorageException;
import dev.faultline.node.Storage;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Prefixes a checksum to files that are replaced atomically. A crash cannot explain damage to such a file. */
final class ChecksumEnvelope {
    private ChecksumEnvelope() {}

    static byte[] seal(ByteBuffer content) {
        return ByteBuffer.allocate(Integer.BYTES + content.remaining())
                .putInt(checksum(content))
                .put(content.duplicate())
                .array();
    }

    /**
     * Reads a file's content.
     *
     * @param checked whether to verify the checksum
     * @throws CorruptStorageException if the checksum is wrong, or the content is shorter than {@code min} bytes
     */
    static ByteBuffer open(Storage storage, String file, int min, boolean checked) {
        ByteBuffer bytes = ByteBuffer.wrap(storage.read(file, 0, Math.toIntExact(storage.size(file))));
        if (bytes.remaining() < Integer.BYTES + min) {
            throw new CorruptStorageException(file + " at 0: ends after " + bytes.remaining() + " bytes");
        }
        int expected = bytes.getInt();
        ByteBuffer content = bytes.slice();
        if (checked && checksum(content) != expected) {
            throw new CorruptStorageException(file + " at 0: its checksum differs");
        }
        return content;
    }

    static int checksum(ByteBuffer content) {
        CRC32C crc = new CRC32C();
        crc.update(content.duplicate());
        return (int) crc.getValue();
    }
}
