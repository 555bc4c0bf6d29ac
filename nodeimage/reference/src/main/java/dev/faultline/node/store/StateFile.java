package dev.faultline.node.store;

import dev.faultline.node.Storage;
import dev.faultline.node.raft.HardState;
import java.nio.ByteBuffer;

/** The file with the term and vote. It also holds a {@link SyncedMark}, at no cost because it is synced anyway. */
final class StateFile {
    static final String NAME = "state";
    private static final int BYTES = Integer.BYTES + Long.BYTES + Integer.BYTES + 2 * Long.BYTES;
    private static final int VERSION = 1;

    private StateFile() {}

    record Content(HardState state, SyncedMark mark) {}

    static void write(Storage storage, HardState state, SyncedMark mark) {
        ByteBuffer content = ByteBuffer.allocate(BYTES)
                .putInt(VERSION)
                .putLong(state.term())
                .putInt(state.vote())
                .putLong(mark.segment())
                .putLong(mark.length())
                .flip();
        AtomicFile.write(storage, NAME, ChecksumEnvelope.seal(content));
    }

    static Content read(Storage storage, boolean checked) {
        ByteBuffer content = ChecksumEnvelope.open(storage, NAME, BYTES, checked);
        FormatVersionCheck.require(NAME, VERSION, content.getInt());
        HardState state = new HardState(content.getLong(), content.getInt());
        return new Content(state, new SyncedMark(content.getLong(), content.getLong()));
    }
}
