package dev.faultline.node.store;

import dev.faultline.node.CorruptStorageException;
import java.nio.ByteBuffer;

/**
 * Distinguishes crash damage in the last segment from corruption. Doubtful cases count as corruption. Truncating an
 * acknowledged entry could lose it everywhere, because a server with a shorter log votes for others that lack it too.
 *
 * <p>Damage is attributed to a crash only if it is not before the {@link SyncedMark}, and is one of these:
 *
 * <ul>
 *   <li>A torn write. It reaches the file's last sector, and no intact record follows it (a {@code SEAL} follows all
 *       data that was about to be synced).
 *   <li>An unwritten range, left by a failed or interrupted sync. It is zeros up to the end of the file, or up to
 *       records of the same sync. Any record after that sync's {@code SEAL} proves that the sync succeeded.
 * </ul>
 *
 * <p>If the whole end of the log is corrupted or lost along with all of its marks, it looks like a torn tail. See R.
 * Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage" (FAST 2018), section 3.3.
 */
final class TornTailDetector {
    /** The largest common sector size. */
    private static final int SECTOR = 4096;

    private final String file;
    private final ByteBuffer bytes;
    private final RecordFormat format;
    private final int at;

    private TornTailDetector(Segment segment, ByteBuffer bytes, int at) {
        this.file = segment.name();
        this.bytes = bytes;
        this.format = new RecordFormat(segment.number(), true);
        this.at = at;
    }

    /**
     * Throws unless a crash explains the damage.
     *
     * @param at the offset of the first damaged record
     * @param synced the number of bytes of this segment that are known to be synced
     */
    static void requireCrash(Segment segment, ByteBuffer bytes, int at, long synced) {
        TornTailDetector damage = new TornTailDetector(segment, bytes, at);
        if (at < synced) {
            throw damage.corruption("a record is damaged or missing before " + synced + ", which was synced");
        }
        int next = damage.nextRecord(at + 1);
        if (damage.zeros(next)) {
            damage.requireSameSync(next);
        } else {
            damage.requireTorn(next);
        }
    }

    private void requireTorn(int next) {
        if (next < bytes.limit()) {
            throw corruption("a record is damaged, and one at " + next + " after it is not");
        }
        int sector = bytes.limit() - SECTOR;
        if (at < sector && RecordFormat.claimedEnd(bytes, at) < sector) {
            throw corruption(
                    "a record is damaged, and not by a crash: it is " + (bytes.limit() - at) + " bytes before the end");
        }
    }

    private void requireSameSync(int next) {
        boolean sealed = false;
        LogRecord record = format.read(bytes, next);
        while (record != null) {
            if (sealed) {
                throw corruption("records are missing that were synced, for others were written later");
            }
            sealed = record.type() == LogRecord.Type.SEAL;
            record = format.read(bytes, nextRecord(record.end()));
        }
    }

    /** Where the next whole record begins, at {@code from} or later; the end if there is none. */
    private int nextRecord(int from) {
        int next = Math.min(from, bytes.limit());
        while (next < bytes.limit() && format.read(bytes, next) == null) {
            next++;
        }
        return next;
    }

    private boolean zeros(int end) {
        for (int i = at; i < end; i++) {
            if (bytes.get(i) != 0) {
                return false;
            }
        }
        return true;
    }

    private CorruptStorageException corruption(String what) {
        return new CorruptStorageException(file + " at " + at + ": " + what);
    }
}
