package dev.faultline.harness.run.internal.crashimages;

import dev.faultline.harness.run.internal.crashimages.FileChange.Name;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The changes and syncs that {@code faultline-disk} has recorded. The disk says what each sync made durable. This class adds the order
 * in which the other changes can survive: the writes to one page in their order, the journal in its order, and a write that needs a new
 * block or size only with the journal before it. On a strict disk, each file and directory has a journal of its own.
 */
final class DiskRecording {
    final List<FileChange> changes = new ArrayList<>();

    /** The first is the start of the recording, which makes the existing files durable. The last is its end. */
    final List<Sync> syncs = new ArrayList<>();

    private final boolean strict;
    private final Map<Integer, Inode> inodes = new LinkedHashMap<>();
    private final List<Integer> durableBy = new ArrayList<>();
    private final BitSet withinWrite = new BitSet();

    /** Writes that ext4 completes before it commits its journal again. */
    private final List<Integer> ordered = new ArrayList<>();

    private int lastEntry = -1;
    private String ending = "";
    private boolean hasAttributes;
    private boolean hasMappedWrites;

    /**
     * @param position the number of changes before it
     * @param file empty unless the server has asked for it
     * @param held whether the disk delayed it
     */
    record Sync(long nanos, int position, String file, boolean held) {}

    private static final class Inode {
        /** The mode, the owner and a link's target, by the number of earlier changes. */
        final NavigableMap<Integer, String> statuses = new TreeMap<>();

        final NavigableMap<Integer, List<Integer>> dirtyPages = new TreeMap<>();
        final BitSet allocated = new BitSet();
        String path = "a file without a name";
        long size;
        int lastEntry = -1;
        int lastWrite = -1;
    }

    DiskRecording(List<String> lines, boolean strict) {
        this.strict = strict;
        lines.forEach(line -> read(line.split(" ", -1)));
        if (ending.isEmpty()) {
            throw new IllegalStateException("the recording is incomplete, so the node's disk may be full");
        }
    }

    private void read(String[] words) {
        long nanos = Long.parseLong(words[0]);
        switch (words[1]) {
            case "write", "writeback" -> write(nanos, words);
            case "resize" -> resize(nanos, Integer.parseInt(words[2]), Long.parseLong(words[3]));
            case "create", "rename", "delete" -> name(nanos, words);
            case "status" ->
                inode(Integer.parseInt(words[2]))
                        .statuses
                        .put(changes.size(), String.join(" ", List.of(words).subList(3, words.length)));
            case "ordered" ->
                inode(Integer.parseInt(words[2])).dirtyPages.values().forEach(ordered::addAll);
            case "sync", "held-sync" ->
                syncs.add(new Sync(nanos, changes.size(), FileChange.decode(words[2]), words[1].equals("held-sync")));
            case "durable" ->
                sync(nanos, inode(Integer.parseInt(words[2])), Long.parseLong(words[3]), Long.parseLong(words[4]));
            case "commit" -> makeDurable(nanos, lastEntry);
            case "attribute" -> hasAttributes = true;
            case "begin" -> {
                syncs.add(new Sync(nanos, changes.size(), "", false));
                Collections.fill(durableBy, 0);
            }
            case "end" -> {
                syncs.add(new Sync(nanos, changes.size(), "", false));
                ending = words[2];
            }
            default -> throw new IllegalStateException("the recording has the unknown event " + words[1]);
        }
    }

    private Inode inode(int id) {
        return inodes.computeIfAbsent(id, any -> new Inode());
    }

    private void write(long nanos, String[] words) {
        int id = Integer.parseInt(words[2]);
        long start = Long.parseLong(words[3]);
        long end = Long.parseLong(words[4]);
        hasMappedWrites |= words[1].equals("writeback");
        Inode inode = inode(id);
        for (long from = start, to; from < end; from = to) {
            int page = Math.toIntExact(from / FileChange.PAGE);
            to = Math.min(end, (page + 1L) * FileChange.PAGE);
            if (continues(inode.lastWrite, from, words[1].equals("writeback"))) {
                withinWrite.set(inode.lastWrite + 1, changes.size() + 1);
            }
            boolean appends = to > inode.size;
            boolean journaled = !strict && (appends || !inode.allocated.get(page));
            List<Integer> ofPage = inode.dirtyPages.computeIfAbsent(page, any -> new ArrayList<>());
            ordered.removeIf(write -> !isPending(write));
            List<Integer> needs = new ArrayList<>(journaled ? ordered : List.of());
            needs.add(journaled ? lastEntry : inode.lastEntry);
            needs.add(ofPage.isEmpty() ? -1 : ofPage.get(ofPage.size() - 1));
            long source = Long.parseLong(words[5]) + from - start;
            inode.lastWrite = add(new FileChange(
                    nanos, "write", id, inode.path, from, to, source, appends, List.of(), pending(needs)));
            ofPage.add(inode.lastWrite);
            inode.allocated.set(page);
            inode.size = Math.max(inode.size, to);
        }
    }

    /** FUSE splits a write at a page boundary, even a synchronous one, and writes mapped pages back in an order that is not the program's. */
    private boolean continues(int earlier, long from, boolean mapped) {
        boolean adjacent = earlier >= 0
                && from % FileChange.PAGE == 0
                && changes.get(earlier).to() == from;
        return isPending(earlier)
                ? adjacent || mapped
                : adjacent && changes.get(earlier).from() % FileChange.PAGE != 0;
    }

    private void resize(long nanos, int id, long size) {
        Inode inode = inode(id);
        inode.size = size;
        inode.allocated.clear(Math.toIntExact((size + FileChange.PAGE - 1) / FileChange.PAGE), Integer.MAX_VALUE);
        add(new FileChange(nanos, "resize", id, inode.path, size, size, 0, false, List.of(), journal(List.of(inode))));
    }

    private void name(long nanos, String[] words) {
        List<Name> names = new ArrayList<>();
        List<Inode> changed = new ArrayList<>();
        for (int i = 2; i < words.length; i += 3) {
            Name name = new Name(Integer.parseInt(words[i]), Integer.parseInt(words[i + 1]), words[i + 2]);
            names.add(name);
            changed.add(inode(name.directory()));
            inode(name.inode()).path = FileChange.decode(name.path());
        }
        add(new FileChange(
                nanos,
                words[1],
                names.get(0).inode(),
                FileChange.decode(words[4]),
                0,
                0,
                0,
                false,
                names,
                journal(changed)));
    }

    /** Makes the next change an entry of the journal, and returns what it needs. */
    private List<Integer> journal(List<Inode> changed) {
        ordered.add(lastEntry);
        List<Integer> needs =
                pending(strict ? changed.stream().map(inode -> inode.lastEntry).toList() : ordered);
        ordered.clear();
        lastEntry = changes.size();
        changed.forEach(inode -> inode.lastEntry = lastEntry);
        return needs;
    }

    private int add(FileChange change) {
        changes.add(change);
        durableBy.add(Integer.MAX_VALUE);
        return changes.size() - 1;
    }

    private boolean isPending(int change) {
        return change >= 0 && durableBy.get(change) == Integer.MAX_VALUE;
    }

    private List<Integer> pending(List<Integer> some) {
        return some.stream().filter(this::isPending).toList();
    }

    private void sync(long nanos, Inode inode, long from, long to) {
        makeDurable(nanos, inode.lastEntry);
        if (from < to) {
            Map<Integer, List<Integer>> pages = inode.dirtyPages.subMap(
                    (int) (from / FileChange.PAGE), true, (int) ((to - 1) / FileChange.PAGE), true);
            pages.values().forEach(writes -> writes.forEach(write -> makeDurable(nanos, write)));
            pages.clear();
        }
    }

    private void makeDurable(long nanos, int first) {
        for (Deque<Integer> due = new ArrayDeque<>(List.of(first)); !due.isEmpty(); ) {
            int change = due.pop();
            if (isPending(change)) {
                if (syncs.get(lastSync()).position() < changes.size()) {
                    syncs.add(new Sync(nanos, changes.size(), "", false));
                }
                durableBy.set(change, lastSync());
                due.addAll(changes.get(change).needs());
            }
        }
    }

    int lastSync() {
        return syncs.size() - 1;
    }

    /** The last sync before whose completion a power failure can drop this change. */
    int durableBy(int change) {
        return Math.min(durableBy.get(change), lastSync());
    }

    /** Whether an image that has only the changes before this one may have half of a write. */
    boolean isWithinWrite(int change) {
        return withinWrite.get(change);
    }

    int root() {
        return inodes.keySet().iterator().next();
    }

    /** The mode, the user, the group and a link's target after this many changes, separated by spaces. */
    String status(int inode, int position) {
        return Objects.requireNonNull(inode(inode).statuses.floorEntry(position))
                .getValue();
    }

    boolean coversWholeLoad() {
        return ending.equals("complete");
    }

    /** Whether a file has extended attributes, which are not recorded. */
    boolean hasAttributes() {
        return hasAttributes;
    }

    boolean hasMappedWrites() {
        return hasMappedWrites;
    }
}
