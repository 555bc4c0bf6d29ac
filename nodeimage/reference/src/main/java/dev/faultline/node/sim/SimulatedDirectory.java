package dev.faultline.node.sim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A disk's files by name, and the unsynced changes to the directory. */
final class SimulatedDirectory {
    /** A hash map, because every write looks up a file. Use {@link #names} for a deterministic order. */
    final Map<String, SimulatedFile> files = new HashMap<>();

    final UnsyncedUndoLog unsynced = new UnsyncedUndoLog();

    private record Entry(String words, Runnable undoing) implements UnsyncedUndoLog.Change {
        @Override
        public void undo() {
            undoing.run();
        }
    }

    /** The names of the files, in order. */
    List<String> names() {
        return files.keySet().stream().sorted().toList();
    }

    SimulatedFile create(long at, String name) {
        SimulatedFile file = new SimulatedFile();
        files.put(name, file);
        log(at, "made " + name, () -> files.remove(name));
        return file;
    }

    void rename(long at, String from, String to, SimulatedFile file) {
        if (from.equals(to)) {
            return;
        }
        files.remove(from);
        SimulatedFile replaced = files.put(to, file);
        log(at, "renamed " + from + " to " + to, () -> {
            files.put(from, file);
            putBack(to, replaced);
        });
    }

    void delete(long at, String name, SimulatedFile file) {
        files.remove(name);
        log(at, "deleted " + name, () -> files.put(name, file));
    }

    /** Keeps a random prefix of the unsynced changes, and returns descriptions of the lost ones. */
    List<String> crash(PowerLoss loss, Dice dice) {
        List<UnsyncedUndoLog.Change> changes = unsynced.changes();
        int kept = changes.isEmpty() || loss == PowerLoss.TOTAL ? 0 : dice.nextInt(changes.size() + 1);
        unsynced.cutTo(kept);
        return changes.stream()
                .skip(kept)
                .map(change -> "not " + ((Entry) change).words())
                .toList();
    }

    private void putBack(String name, @Nullable SimulatedFile file) {
        if (file == null) {
            files.remove(name);
        } else {
            files.put(name, file);
        }
    }

    private void log(long at, String words, Runnable undo) {
        unsynced.add(at, new Entry(words, undo));
    }
}
