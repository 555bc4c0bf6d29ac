package dev.faultline.node.paxos;

import dev.faultline.node.Env;
import dev.faultline.node.machine.ReplicatedMachine;
import dev.faultline.node.protocol.Operation;
import dev.faultline.node.protocol.Response;
import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Applies chosen log entries to the state machine. Only snapshots are persisted, so after a restart the node restores
 * the last one and learns the later entries again.
 */
final class LogApplier {
    private final Env env;
    private final ReplicatedMachine machine;
    private final TreeMap<Long, byte[]> ahead = new TreeMap<>();
    private State applied = State.NOTHING;
    private long appliedNanos;
    private Snapshot saved = Snapshot.NOTHING;

    /**
     * The applied position in the log.
     *
     * @param slot the last applied slot
     * @param commands the number of commands applied; the state machine uses command numbers as session IDs
     */
    private record State(long slot, long commands) {
        static final State NOTHING = new State(0, 0);
    }

    private record Snapshot(State state, byte[] machine) {
        static final Snapshot NOTHING = new Snapshot(State.NOTHING, new byte[0]);

        void encode(ByteWriter to) {
            to.varint(state.slot).varint(state.commands).bytes(machine);
        }

        static Snapshot decode(ByteReader from) {
            return new Snapshot(new State(from.varint(), from.varint()), from.bytes());
        }
    }

    LogApplier(Env env, ReplicatedMachine machine) {
        this.env = env;
        this.machine = machine;
        appliedNanos = env.monotonicNanos();
    }

    /** The last slot that was applied. */
    long slot() {
        return applied.slot;
    }

    /** Records a chosen entry, which may be a duplicate or out of order. */
    void learn(long slot, byte[] entry) {
        if (slot > applied.slot) {
            ahead.put(slot, entry);
        }
    }

    /** Whether a missing entry blocks later entries that are already known. */
    boolean hasGap() {
        return !ahead.isEmpty() && ahead.firstKey() > applied.slot + 1;
    }

    /** The entry after the last one applied, if it is known. */
    Optional<byte[]> next() {
        return Optional.ofNullable(ahead.remove(applied.slot + 1));
    }

    /** Applies the next entry, and returns the results of its commands. */
    List<Response> apply(LogEntry entry) {
        long before = applied.commands;
        List<Response> responses = new ArrayList<>();
        for (byte[] command : entry.commands()) {
            responses.add(Response.of(machine.apply(before + responses.size() + 1, command)));
        }
        applied = new State(applied.slot + 1, before + responses.size());
        appliedNanos = env.monotonicNanos();
        return responses;
    }

    Response read(Operation operation) {
        return machine.read(operation);
    }

    /**
     * The timestamp for a new command: the state machine's time, advanced by this node's monotonic clock. It uses no
     * wall clock, so clock skew cannot expire a lease early.
     */
    long stampNanos() {
        return machine.timeNanos() + env.monotonicNanos() - appliedNanos;
    }

    // Snapshots.

    /** The last slot of the snapshot that is kept. */
    long savedSlot() {
        return saved.state.slot;
    }

    /** Writes the machine as it is now. */
    void snapshot(ByteWriter to) {
        new Snapshot(applied, machine.snapshot()).encode(to);
    }

    /** A snapshot is durable. */
    void saved(ByteReader snapshot) {
        saved = Snapshot.decode(snapshot);
    }

    void writeSaved(ByteWriter to) {
        saved.encode(to);
    }

    /** Restores the persisted snapshot. */
    void restart() {
        restore(saved);
    }

    /** Restores another node's snapshot if it is ahead of this node. */
    void restore(ByteReader snapshot) {
        restore(Snapshot.decode(snapshot));
    }

    private void restore(Snapshot snapshot) {
        if (snapshot.state.slot > applied.slot) {
            machine.restore(snapshot.machine);
            applied = snapshot.state;
            appliedNanos = env.monotonicNanos();
            ahead.headMap(applied.slot, true).clear();
        }
    }

    List<String> status() {
        return List.of(
                "log-applied=" + applied.slot,
                "log-snapshot=" + saved.state.slot,
                "log-digest=" + Long.toHexString(machine.digest()));
    }
}
