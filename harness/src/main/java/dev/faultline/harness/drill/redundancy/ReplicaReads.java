package dev.faultline.harness.drill.redundancy;

import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.drill.backup.FailureMessages;
import dev.faultline.harness.drill.backup.SettledStateReader.Connector;
import dev.faultline.harness.drill.record.RedundancyRecord.Outcome;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Reads the data on several nodes, until none of them lacks an acknowledged write. Not thread-safe. */
final class ReplicaReads {
    private static final Duration POLL = Duration.ofMillis(200);

    /** How long a node that has answered before gets after the first one. A former leader may answer no more. */
    private static final long CATCH_UP_NANOS = 5_000_000_000L;

    private final AcknowledgedData data;
    private final Connector connector;
    private final Clock clock;

    /** No read may lack a write that was acknowledged before this time. Later writes have until the end of a wait to appear. */
    private final int freshAsOf;

    private final Set<String> silent = new HashSet<>();

    /** @param detail the last error, or the read that lacked data */
    record Result(Outcome outcome, String detail) {}

    private static final class Reader {
        final Node node;
        final List<Operation> pending;
        String error = "";
        Optional<Operation> stale = Optional.empty();
        boolean lost;
        long doneAt = Long.MAX_VALUE;

        Reader(Node node, List<Operation> reads) {
            this.node = node;
            this.pending = new ArrayList<>(reads);
        }
    }

    /** @param fresh whether every read must show all writes that are acknowledged by now, and not only a late read */
    ReplicaReads(AcknowledgedData data, Connector connector, Clock clock, boolean fresh) {
        this.data = data;
        this.connector = connector;
        this.clock = clock;
        this.freshAsOf = fresh ? data.now() : 0;
    }

    Result await(List<Node> nodes, List<Operation> reads, Duration limit, BooleanSupplier stopped) {
        List<Reader> readers =
                nodes.stream().map(node -> new Reader(node, reads)).toList();
        Await.until(clock, limit, POLL, () -> {
            AllAtOnce.each(readers, reader -> read(reader, data::now));
            return stopped.getAsBoolean()
                    || stale(readers).map(reader -> reader.lost).orElseGet(() -> areAnswered(readers));
        });
        for (Reader reader : readers) {
            boolean unused =
                    reader.pending.isEmpty() ? silent.remove(reader.node.name()) : silent.add(reader.node.name());
        }
        return stale(readers)
                .map(ReplicaReads::resultOfStale)
                .orElseGet(() -> readers.stream().anyMatch(reader -> reader.pending.isEmpty())
                        ? new Result(Outcome.SERVED, "")
                        : new Result(Outcome.NO_READ, readers.get(0).error));
    }

    /** A check that a node returns the writes that are acknowledged by now, while others go on. It gives the read that is not right yet. */
    Supplier<Optional<String>> checkOf(Node node, List<Operation> reads) {
        Reader reader = new Reader(node, reads);
        int now = data.now();
        return () -> {
            read(reader, () -> now);
            if (reader.pending.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(
                    reader.error.isEmpty()
                            ? staleRead(reader) + " lacks acknowledged data"
                            : "a read fails with \"" + reader.error + "\"");
        };
    }

    private boolean areAnswered(List<Reader> readers) {
        long first = readers.stream().mapToLong(reader -> reader.doneAt).min().orElseThrow();
        return first != Long.MAX_VALUE
                && (clock.nanos() - first >= CATCH_UP_NANOS
                        || readers.stream()
                                .allMatch(reader -> reader.pending.isEmpty() || silent.contains(reader.node.name())));
    }

    private static Optional<Reader> stale(List<Reader> readers) {
        return readers.stream()
                .filter(reader -> reader.stale.isPresent())
                .max(Comparator.comparing(reader -> reader.lost));
    }

    /** A node that has stopped answering may have caught up since. */
    private static Result resultOfStale(Reader reader) {
        if (reader.lost) {
            return new Result(Outcome.LOST, staleRead(reader));
        }
        return reader.error.isEmpty()
                ? new Result(Outcome.STALE, staleRead(reader))
                : new Result(Outcome.NO_READ, reader.error);
    }

    private static String staleRead(Reader reader) {
        return (reader.stale.orElseThrow().value() instanceof List<?> keyed
                        ? "a read of key " + keyed.get(0)
                        : "a read")
                + " on " + reader.node.name();
    }

    /** Goes on until the first read that fails or lacks data. */
    @SuppressWarnings("try") // close() may be interrupted, as when the run ends
    private void read(Reader reader, IntSupplier asOf) {
        if (reader.pending.isEmpty()) {
            return;
        }
        try (ClientProcess client = connector.open(reader.node)) {
            for (Iterator<Operation> reads = reader.pending.iterator(); reads.hasNext(); reads.remove()) {
                Operation read = reads.next();
                Completion done = client.invoke(new Invocation(clock.nanos(), 0, 0, read.function(), read.value()));
                if (done.outcome() != Completion.Outcome.OK) {
                    reader.error = String.valueOf(done.error());
                    return;
                }
                reader.error = "";
                reader.stale = Optional.of(read).filter(any -> data.isMissingFrom(read, asOf.getAsInt(), done.value()));
                if (reader.stale.isPresent()) {
                    reader.lost = data.isMissingFrom(read, freshAsOf, done.value());
                    return;
                }
            }
            reader.doneAt = clock.nanos();
        } catch (Exception e) {
            reader.error = FailureMessages.of(e);
        }
    }
}
