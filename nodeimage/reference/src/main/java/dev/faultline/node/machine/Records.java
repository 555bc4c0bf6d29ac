package dev.faultline.node.machine;

import dev.faultline.node.Bug;
import dev.faultline.node.protocol.RecordOperation;
import dev.faultline.node.protocol.Response;
import dev.faultline.node.protocol.Response.Ok;
import dev.faultline.node.protocol.Value;
import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import dev.faultline.node.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Named lists of numbers with atomic multi-record commits. Versions provide optimistic concurrency control. */
final class Records {
    private final TreeMap<String, VersionedValues> records = new TreeMap<>();
    private final boolean comparesReads;

    /** The last commit's deferred writes. It is empty unless {@link Bug#HALF_A_COMMIT_SEEN} is on. */
    private final TreeMap<String, List<Long>> late = new TreeMap<>();

    private final int writtenAtOnce;

    private record VersionedValues(long version, List<Long> values) {
        static final VersionedValues NOTHING = new VersionedValues(0, List.of());
    }

    Records(Set<Bug> bugs) {
        comparesReads = !bugs.contains(Bug.READS_NOT_COMPARED);
        writtenAtOnce = bugs.contains(Bug.HALF_A_COMMIT_SEEN) ? 1 : Integer.MAX_VALUE;
    }

    Response apply(RecordOperation operation) {
        if (operation instanceof RecordOperation.Read read) {
            return new Ok(new Value.Rows(read.names().stream().map(this::row).toList()));
        }
        RecordOperation.Commit commit = (RecordOperation.Commit) operation;
        boolean asSeen = commit.versions().entrySet().stream()
                .filter(seen -> comparesReads || commit.changes().containsKey(seen.getKey()))
                .allMatch(seen -> held(seen.getKey()).version() == seen.getValue());
        if (asSeen) {
            late.putAll(commit.changes());
            write(writtenAtOnce);
        }
        return Ok.of(asSeen ? 1 : 0);
    }

    private Value.Numbers row(String name) {
        VersionedValues held = held(name);
        List<Long> row = new ArrayList<>(List.of(held.version()));
        row.addAll(held.values());
        return new Value.Numbers(row);
    }

    private VersionedValues held(String name) {
        return records.getOrDefault(name, VersionedValues.NOTHING);
    }

    /** Completes the last commit's deferred writes before the next command. */
    void settle() {
        write(Integer.MAX_VALUE);
    }

    private void write(int max) {
        for (int written = 0; written < max; written++) {
            Map.Entry<String, List<Long>> next = late.pollFirstEntry();
            if (next == null) {
                return;
            }
            String name = next.getKey();
            records.put(name, new VersionedValues(held(name).version() + 1, next.getValue()));
        }
    }

    boolean isEmpty() {
        return records.isEmpty();
    }

    void save(ByteWriter to) {
        settle();
        to.varint(records.size());
        records.forEach((name, held) -> {
            to.text(name).varint(held.version()).varint(held.values().size());
            held.values().forEach(to::signed);
        });
    }

    void clear() {
        records.clear();
        late.clear();
    }

    void load(ByteReader from) {
        clear();
        int count = from.count();
        if (count == 0 && from.remaining() == 0) {
            throw new MalformedException("records where there are none");
        }
        for (int left = count; left > 0; left--) {
            String name = from.text();
            long version = from.varint();
            List<Long> values = new ArrayList<>();
            for (int more = from.count(); more > 0; more--) {
                values.add(from.signed());
            }
            records.put(name, new VersionedValues(version, List.copyOf(values)));
        }
    }
}
