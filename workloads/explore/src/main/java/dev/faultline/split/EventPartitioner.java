package dev.faultline.split;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.EventLines;
import dev.faultline.checkers.history.ProcessId;
import dev.faultline.machines.Packed;
import it.unimi.dsi.fastutil.ints.Int2IntOpenHashMap;
import java.io.ByteArrayOutputStream;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;

/**
 * Assigns the events of a {@link FileChunk} to groups. A completion goes to its invocation's group, whatever its key is.
 *
 * @param groups the group of each {@linkplain Ties tie}
 * @param inherited the group of each operation that is open at the start of the piece, by its process in EDN
 * @param firstRank the position of the piece's first event among all events of the file
 */
record EventPartitioner(FileChunk piece, int[] ties, int[] groups, Map<String, Integer> inherited, long firstRank)
        implements Serializable {
    /** For an {@link Excerpt}, events are assigned to only two groups: taken or left out. */
    static final int TAKEN = 0;

    static final int LEFT = 1;

    private static final int NO_CLIENT = -1;

    /** Runs on a worker, and returns each group's lines, prefixed with the offset of the piece. */
    static final class Sorter implements Function<byte[], Map<Integer, byte[]>> {
        @Override
        public Map<Integer, byte[]> apply(byte[] packed) {
            EventPartitioner partitioner = (EventPartitioner) Packed.read(packed);
            Map<Integer, ByteArrayOutputStream> chunks = new HashMap<>();
            ToIntFunction<EventLines> groups = partitioner.inOrder();
            EventLines line = partitioner.piece.lines();
            while (line.next()) {
                // Nemesis events are not checked, but group 0 parses them so that malformed lines are found.
                int group = Math.max(0, groups.applyAsInt(line));
                line.writeTo(chunks.computeIfAbsent(group, any -> partitioner.placed()));
            }
            Map<Integer, byte[]> lines = new HashMap<>();
            chunks.forEach((group, text) -> lines.put(group, text.toByteArray()));
            return lines;
        }
    }

    /**
     * Runs on a worker, and extracts the selected events. It adds one event of each non-client process, to show that
     * the process exists.
     */
    static final class Picker implements Function<byte[], byte[]> {
        @Override
        public byte[] apply(byte[] packed) {
            EventPartitioner partitioner = (EventPartitioner) Packed.read(packed);
            ByteArrayOutputStream lines = new ByteArrayOutputStream();
            LongStream.Builder ranks = LongStream.builder();
            Set<ProcessId> others = new HashSet<>();
            ToIntFunction<EventLines> groups = partitioner.inOrder();
            EventLines line = partitioner.piece.lines();
            for (long rank = partitioner.firstRank; line.next(); rank++) {
                int group = groups.applyAsInt(line);
                if (group == TAKEN || (group == NO_CLIENT && others.add(line.process()))) {
                    line.writeTo(lines);
                    ranks.add(rank);
                }
            }
            return Packed.of(new Excerpt(lines.toByteArray(), ranks.build().toArray(), true));
        }
    }

    private ByteArrayOutputStream placed() {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        lines.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(piece.from()).array());
        return lines;
    }

    /** Maps each event to its group. The function must be called in file order. */
    private ToIntFunction<EventLines> inOrder() {
        Int2IntOpenHashMap byTie = new Int2IntOpenHashMap(ties, groups);
        Map<ProcessId, Integer> last = new HashMap<>();
        inherited.forEach((process, group) -> last.put(new ProcessId(Edn.parse(process)), group));
        return line -> {
            ProcessId process = line.process();
            if (!piece.ties().isClient(process)) {
                return NO_CLIENT;
            }
            if (!line.isInvocation()) {
                return Objects.requireNonNull(last.get(process), "the history changed while it was read");
            }
            int group = byTie.get(piece.ties().of(line)[0]);
            last.put(process, group);
            return group;
        };
    }
}
