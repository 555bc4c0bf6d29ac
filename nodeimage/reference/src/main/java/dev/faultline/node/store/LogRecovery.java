package dev.faultline.node.store;

import dev.faultline.node.Bug;
import dev.faultline.node.CorruptStorageException;
import dev.faultline.node.Env;
import dev.faultline.node.Storage;
import dev.faultline.node.raft.Entry;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Replays the log segments at startup. It truncates a torn tail, and rejects any other damage. */
final class LogRecovery {
    private final Storage storage;
    private final SyncedMark synced;
    private final Set<Bug> bugs;
    private final Consumer<Env.Event> events;
    private final InMemoryLog entries = new InMemoryLog();
    private @Nullable LogRecord latest;

    LogRecovery(Storage storage, SyncedMark synced, Set<Bug> bugs, Consumer<Env.Event> events) {
        this.storage = storage;
        this.synced = synced;
        this.bugs = bugs;
        this.events = events;
    }

    RecoveredLog recover(List<Segment> segments) {
        long last = segments.isEmpty() ? 0 : segments.get(segments.size() - 1).number();
        if (last < synced.segment()) {
            throw new CorruptStorageException("log segment " + synced.segment() + " at 0: is gone");
        }
        for (Segment segment : segments) {
            replay(segment, segment.number() == last);
        }
        return latest == null
                ? RecoveredLog.nothing()
                : new RecoveredLog(
                        entries, segments, latest.end(), latest.checksum(), latest.type() == LogRecord.Type.SEAL);
    }

    private void replay(Segment segment, boolean last) {
        String file = segment.name();
        ByteBuffer bytes = ByteBuffer.wrap(storage.read(file, 0, Math.toIntExact(storage.size(file))));
        RecordFormat format = new RecordFormat(segment.number(), !bugs.contains(Bug.CORRUPTION_ACCEPTED));
        int at = 0;
        LogRecord record = format.read(bytes, at);
        if (record == null || !record.type().isFirst() || record.index() != segment.first()) {
            throw new CorruptStorageException(file + " at 0: is not the beginning of a segment");
        }
        while (record != null) {
            perform(segment, record, at);
            at = record.end();
            record = format.read(bytes, at);
        }
        long known = segment.number() == synced.segment() ? synced.length() : 0;
        if (at < bytes.limit() || at < known) {
            if (!last) {
                throw new CorruptStorageException(
                        file + " at " + at + ": a record is damaged, and newer segments are there");
            }
            TornTailDetector.requireCrash(segment, bytes, at, known);
            reportTorn(file, at, bytes.limit());
        }
        if (last && (at > known || at < bytes.limit())) {
            writeAgain(segment, bytes, at);
        }
    }

    private void reportTorn(String file, int at, int size) {
        String detail = file + " at " + at + ": " + (size - at) + " bytes that were not synced are cut off";
        events.accept(new Env.Event("torn-tail", detail, 0, 0));
    }

    /**
     * Makes the intact part of the last segment durable by rewriting it as a new file. After a kill or a failed sync,
     * readable data may not be on disk, and another sync may not write it. See A. Rebello et al., "Can Applications
     * Recover from fsync Failures?" (ATC 2020).
     */
    private void writeAgain(Segment segment, ByteBuffer bytes, int good) {
        byte[] torn = bugs.contains(Bug.TORN_TAIL_ACCEPTED) ? acceptTorn(segment, bytes, good) : new byte[0];
        ByteBuffer content = ByteBuffer.allocate(good + torn.length);
        content.put(bytes.slice(0, good)).put(torn);
        AtomicFile.write(storage, segment.name(), content.array());
    }

    /** The seeded bug that accepts a partial record as complete. It returns the record padded with zeros. */
    private byte[] acceptTorn(Segment segment, ByteBuffer bytes, int at) {
        RecordFormat format = new RecordFormat(segment.number(), true);
        LogRecord torn = format.guess(bytes, at, 1 << 24);
        if (torn == null || torn.index() != entries.last() + 1 || latest == null) {
            return new byte[0];
        }
        ByteBuffer again = ByteBuffer.allocate(RecordFormat.bytes(torn.data()));
        int checksum = format.put(again, latest.checksum(), torn.type(), torn.index(), torn.term(), torn.data());
        entries.add(torn.entry());
        latest = new LogRecord(torn.type(), torn.index(), torn.term(), torn.data(), checksum, 0, at + again.capacity());
        return again.array();
    }

    private void perform(Segment segment, LogRecord record, int at) {
        boolean fits = follows(segment, record) && (record.type().isFirst() == (at == 0));
        fits = fits
                && switch (record.type()) {
                    case BEGIN -> begin(record);
                    case RESTART -> restart(record);
                    case TRUNCATE -> truncate(record);
                    case SEAL -> record.index() == entries.last();
                    case NOOP, COMMAND, CONFIGURATION -> add(record.entry());
                };
        if (!fits) {
            throw new CorruptStorageException(
                    segment.name() + " at " + at + ": a record does not fit those before it, one is missing");
        }
        latest = record;
    }

    private boolean follows(Segment segment, LogRecord record) {
        if (latest == null) {
            return segment.number() > 1 || record.previous() == 0;
        }
        return record.previous() == latest.checksum() || bugs.contains(Bug.CORRUPTION_ACCEPTED);
    }

    private boolean begin(LogRecord record) {
        if (latest == null) {
            return restart(record);
        }
        return record.index() == entries.last() + 1 && record.term() == entries.term(entries.last());
    }

    private boolean restart(LogRecord record) {
        entries.restart(record.index() - 1, record.term());
        return true;
    }

    private boolean truncate(LogRecord record) {
        if (record.index() <= entries.base()) {
            // The truncation reaches into segments that have since been deleted.
            return restart(record);
        }
        if (record.index() > entries.last()) {
            return false;
        }
        entries.truncateFrom(record.index());
        return record.term() == entries.term(entries.last());
    }

    private boolean add(Entry entry) {
        if (entry.index() != entries.last() + 1) {
            return false;
        }
        entries.add(entry);
        return true;
    }
}
