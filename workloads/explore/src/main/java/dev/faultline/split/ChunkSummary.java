package dev.faultline.split;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.EventLines;
import dev.faultline.checkers.history.ProcessId;
import dev.faultline.machines.Packed;
import it.unimi.dsi.fastutil.ints.Int2LongOpenHashMap;
import java.io.Serializable;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The summary of a piece from the first pass, which is needed to form groups. Process names are in EDN.
 *
 * @param ties the {@linkplain Ties hashes of the keys and processes} that connect its invocations
 * @param components for each tie, the root of its component in this piece
 * @param bytes for each tie, the size of the events whose first tie it is
 * @param beginnings for each process, whether its first event is an invocation
 * @param open for each process, the first tie of the operation that is open at the end
 */
record ChunkSummary(
        long events,
        long operations,
        int[] ties,
        int[] components,
        long[] bytes,
        Map<String, Boolean> beginnings,
        Map<String, Integer> open)
        implements Serializable {
    static final String UNPAIRED = "invocations and completions of a process do not alternate";

    /** Runs on a worker, and maps a {@link FileChunk} to its summary, or to the reason why the file cannot be split. */
    static final class Worker implements Function<byte[], byte[]> {
        @Override
        public byte[] apply(byte[] piece) {
            try {
                return Packed.of(of((FileChunk) Packed.read(piece)));
            } catch (Indivisible e) {
                return Packed.of(String.valueOf(e.getMessage()));
            }
        }
    }

    private static ChunkSummary of(FileChunk piece) {
        EventLines line = piece.lines();
        try {
            return of(line, piece.ties());
        } catch (Indivisible | IllegalArgumentException e) {
            throw new Indivisible(e.getMessage() + " (at byte " + (piece.begin() + line.from()) + ")");
        }
    }

    private static ChunkSummary of(EventLines line, Ties ties) {
        ConnectedComponents components = new ConnectedComponents();
        Int2LongOpenHashMap bytes = new Int2LongOpenHashMap();
        Map<ProcessId, Boolean> beginnings = new HashMap<>();
        Map<ProcessId, Integer> open = new HashMap<>();
        long events = 0;
        long operations = 0;
        for (; line.next(); events++) {
            ProcessId process = line.process();
            if (!ties.isClient(process)) {
                continue;
            }
            boolean invokes = line.isInvocation();
            Integer underWay = open.remove(process);
            if (beginnings.putIfAbsent(process, invokes) != null && invokes == (underWay != null)) {
                throw new Indivisible(UNPAIRED);
            }
            if (invokes) {
                operations++;
                int[] own = ties.of(line);
                open.put(process, own[0]);
                bytes.addTo(own[0], line.length());
                for (int i = 1; i < own.length; i++) {
                    bytes.addTo(own[i], 0);
                    components.connect(own[0], own[i]);
                }
            } else if (underWay != null) {
                bytes.addTo(underWay, line.length());
            }
        }
        int[] all = bytes.keySet().toIntArray();
        return new ChunkSummary(
                events,
                operations,
                all,
                IntStream.of(all).map(components::of).toArray(),
                IntStream.of(all).mapToLong(bytes::get).toArray(),
                named(beginnings),
                named(open));
    }

    private static <T> Map<String, T> named(Map<ProcessId, T> byProcess) {
        Map<String, T> named = new HashMap<>();
        byProcess.forEach((process, value) -> named.put(Edn.print(process.name()), value));
        return named;
    }
}
