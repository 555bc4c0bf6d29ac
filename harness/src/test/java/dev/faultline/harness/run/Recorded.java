package dev.faultline.harness.run;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.EventType;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.ProcessId;
import dev.faultline.harness.fault.kind.action.ActionKind;
import dev.faultline.harness.store.FaultTraits;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Proof;
import dev.faultline.harness.store.FaultsRecord.Recovery;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.RecordFixtures;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.system.Action;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A run as its files have it, made by hand: three nodes, process p on node p mod 3, times in milliseconds. Its fault, F1, cuts n3
 * off from 1000 to 2000, proved from 1100 to 1900; by 2500 the cluster has recovered.
 */
public final class Recorded {
    public static final List<String> NODES = List.of("n1", "n2", "n3");
    public static final Proof PROOF = new Proof(
            true,
            nanos(1100),
            nanos(1900),
            "numbered datagrams",
            "0 of 80 probe datagrams crossed the partition",
            Map.of());
    public static final Recovery RECOVERY = new Recovery(nanos(2000), nanos(2500), "every node answers", "seen");

    private final List<Event> events = new ArrayList<>();

    public static long nanos(long millis) {
        return millis * 1_000_000;
    }

    public Recorded ok(
            long process, long from, long to, String function, @Nullable Object argument, @Nullable Object result) {
        add(Event.invoke(process, function, argument), process, from);
        return add(Event.ok(process, function, result), process, to);
    }

    public Recorded write(long process, long from, long to, String key, long value) {
        List<Object> keyed = List.of(key, value);
        return ok(process, from, to, "write", keyed, keyed);
    }

    public Recorded read(long process, long from, long to, String key, @Nullable Long value) {
        return ok(process, from, to, "read", Arrays.asList(key, null), Arrays.asList(key, value));
    }

    public Recorded failed(long process, long from, long to, String function, Object value) {
        add(Event.invoke(process, function, value), process, from);
        return add(Event.fail(process, function, value).withError("refused"), process, to);
    }

    public Recorded unknown(long process, long from, long to, String function, @Nullable Object value) {
        return unknown(process, from, to, function, value, "no answer");
    }

    public Recorded unknown(long process, long from, long to, String function, @Nullable Object value, String error) {
        add(Event.invoke(process, function, value), process, from);
        return add(Event.info(process, function, value).withError(error), process, to);
    }

    public Recorded open(long process, long from, String function, @Nullable Object value) {
        return add(Event.invoke(process, function, value), process, from);
    }

    /** A step of the fault thread, such as {@code recover}. */
    public Recorded step(long at, String function, @Nullable Object value) {
        events.add(Event.of(EventType.INFO, ProcessId.NEMESIS, function, value).at(nanos(at)));
        return this;
    }

    private Recorded add(Event event, long process, long millis) {
        events.add(event.at(nanos(millis)).with("node", NODES.get((int) process % NODES.size())));
        return this;
    }

    /** Events in the order of their times. */
    public History history() {
        List<Event> sorted = new ArrayList<>(events);
        sorted.sort(java.util.Comparator.comparingLong(Event::time));
        return History.of(sorted);
    }

    /** Every kind of operation succeeds, before, during and after the fault. */
    public static Recorded healthy() {
        return new Recorded()
                .write(0, 100, 110, "a", 1)
                .read(1, 200, 210, "a", 1L)
                .write(0, 1200, 1210, "a", 2)
                .read(1, 1300, 1310, "a", 2L)
                .read(2, 2600, 2610, "a", 2L);
    }

    /** As {@link #healthy}, but the node that is cut off answers a read with what was overwritten. */
    public static Recorded stale() {
        return healthy().read(2, 1500, 1510, "a", 1L);
    }

    public static Window window(
            @Nullable Proof proof, @Nullable Long healEnd, List<String> majority, @Nullable String error) {
        return RecordFixtures.window(
                "F1",
                "partition",
                "one",
                "cut n3 | n1 n2",
                List.of("n3"),
                List.of(List.of("n1", "n3"), List.of("n2", "n3"), List.of("n3", "n1"), List.of("n3", "n2")),
                List.of(List.of("n3"), List.of("n1", "n2")),
                List.of("n3"),
                majority,
                nanos(1000),
                nanos(1050),
                nanos(1900),
                healEnd,
                1,
                proof,
                error);
    }

    public static Window proved() {
        return window(PROOF, nanos(2000), List.of("n1", "n2"), null);
    }

    /** An action at the times of the usual fault. */
    public static Window actionWithoutHeal() {
        ActionKind kind = new ActionKind(Action.maintenance("swap", (node, cluster, timeout) -> "done"));
        FaultTraits traits = new FaultTraits(
                kind.noun(), kind.pluralNoun(), kind.processEffect(), false, false, List.of(), kind.effects("nodes"));
        return new Window(
                "F1",
                "swap",
                "one",
                "swap on n3",
                List.of("n3"),
                List.of(),
                List.of(),
                List.of(),
                NODES,
                nanos(1000),
                nanos(1050),
                nanos(1900),
                nanos(2000),
                1,
                PROOF,
                null,
                null,
                traits,
                List.of());
    }

    public static FaultsRecord faults(Window... windows) {
        return RecordFixtures.faults(List.of(windows), RECOVERY, List.of());
    }

    public static TestRecord test(String... faults) {
        return lasting(3, faults);
    }

    public static TestRecord lasting(double seconds, String... faults) {
        return RecordFixtures.test(
                42,
                "0.1.0",
                "staged",
                "1",
                "registers",
                "memory",
                NODES,
                3,
                100,
                seconds,
                List.of(faults),
                1,
                1,
                60,
                Map.of(),
                "2026-11-22T12:00:00Z",
                0,
                Map.of("host", "memory"),
                "./faultline run --seed 42",
                null);
    }
}
