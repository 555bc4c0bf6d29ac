package dev.faultline.node.sim;

import java.util.ArrayList;
import java.util.List;

/**
 * An undo log of unsynced changes, which leads from the volatile state back to the durable one. A completed sync
 * removes the changes before it, so the log stays short in a program that syncs.
 */
final class UnsyncedUndoLog {
    /** A change that can be undone. */
    interface Change {
        void undo();
    }

    /** A change at time {@code at}, or a sync that lasts from {@code at} to {@code ends}. */
    private record Entry(long at, long ends, Change change) {
        boolean isSync() {
            return change == SYNC;
        }
    }

    private static final Change SYNC = () -> {};

    private final ArrayList<Entry> entries = new ArrayList<>();
    /**
     * The number of sync entries. When fsync is ignored, the log is long and has none, and this avoids rescanning it.
     */
    private int syncs;

    void add(long at, Change change) {
        entries.add(new Entry(at, at, change));
    }

    /** Records a sync, which makes all earlier changes durable when it ends. */
    void sync(long began, long ends) {
        if (!entries.isEmpty()) {
            entries.add(new Entry(began, ends, SYNC));
            syncs++;
        }
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Whether a sync of pending changes is in progress. */
    boolean awaitsSync(long now) {
        return syncs > 0 && entries.stream().anyMatch(e -> e.isSync() && e.at() <= now && e.ends() > now);
    }

    /** Whether a change has been made by now that is not durable yet. */
    boolean hasUnsynced(long now) {
        settle(now);
        return entries.stream().anyMatch(e -> !e.isSync() && e.at() <= now);
    }

    /** Drops the changes that are durable by now. */
    void settle(long now) {
        int found = 0;
        for (int i = entries.size() - 1; i >= 0 && found < syncs; i--) {
            if (entries.get(i).isSync()) {
                found++;
                if (entries.get(i).ends() <= now) {
                    entries.subList(0, i + 1).clear();
                    syncs = found - 1;
                    return;
                }
            }
        }
    }

    /** Undoes the changes dated after {@code now}, because the process died before it got to them. */
    void withdraw(long now) {
        while (!entries.isEmpty() && entries.get(entries.size() - 1).at() > now) {
            undoLast();
        }
    }

    /** The unsynced changes, oldest first. */
    List<Change> changes() {
        return entries.stream().filter(e -> !e.isSync()).map(Entry::change).toList();
    }

    /** The changes after the last sync, even if that has yet to end, oldest first. */
    List<Change> sinceLastSync() {
        int from = entries.size();
        while (from > 0 && !entries.get(from - 1).isSync()) {
            from--;
        }
        return entries.stream().skip(from).map(Entry::change).toList();
    }

    /** Undoes all but the first {@code kept} changes, and treats those as durable. */
    void cutTo(int kept) {
        int changes = (int) entries.stream().filter(e -> !e.isSync()).count();
        while (changes > kept) {
            if (undoLast()) {
                changes--;
            }
        }
        entries.clear();
        syncs = 0;
    }

    /** Undoes the last entry, and returns false if it was a sync. */
    private boolean undoLast() {
        Entry last = entries.remove(entries.size() - 1);
        last.change().undo();
        if (last.isSync()) {
            syncs--;
            return false;
        }
        return true;
    }
}
