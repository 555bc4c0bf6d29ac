package dev.faultline.harness.run.stage;

import dev.faultline.checkers.support.ServiceReads;
import dev.faultline.harness.client.Invoker;
import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Mixes {@link ServiceReads} into the writes of a workload, one at a time and on each node in turn. They become rarer as the list grows,
 * and stop before it takes a timeout to read it.
 *
 * @param writesToGo how many writes must come before the next read
 */
record ServiceReadMixer(Setup setup, Generator writes, int writesToGo, boolean reading, long stored, Pace pace)
        implements Generator {
    private static final Operation READ = new Operation(ServiceReads.FUNCTION, ServiceReads.ARGUMENT);

    private static final int WRITES_BETWEEN_READS = 5;

    /** The first read comes after this many acknowledged writes. */
    private static final int STORED_MIN = 10;

    /** Each node is read at most this often, unless its last read has failed. */
    private static final long INTERVAL_NANOS = 2_000_000_000L;

    private static final long AFTER_FAILURE_NANOS = 500_000_000;

    /** Reads take at most a twentieth of the time, and return at most 5,000 elements a second. */
    private static final int INTERVAL_IN_READS = 20;

    private static final long NANOS_PER_ELEMENT = 200_000;

    /** Reads stop if this many in a row took a quarter of the timeout, and the length of the list explains that. */
    private static final int LONG_READS_MAX = 2;

    /** @param quiet whether no fault is active, or only an upgrade, during which both versions must serve reads */
    record Setup(int nodes, BooleanSupplier quiet, Supplier<Duration> timeout) {}

    /**
     * @param due when each node may be read again
     * @param nanosPerElement of the quickest read so far; infinite before the first success
     * @param hanging whether the latest reads timed out, and the length of the list did not explain the first of them
     */
    record Pace(List<Long> due, double nanosPerElement, int longReads, boolean hanging) {}

    static Generator of(Generator writes, Setup setup) {
        Pace first = new Pace(Collections.nCopies(setup.nodes, 0L), Double.POSITIVE_INFINITY, 0, false);
        return new ServiceReadMixer(setup, writes, 0, false, 0, first);
    }

    /** Clients get an ordinary read, because the mark is only for the history. */
    static Invoker unmarking(Invoker clients) {
        return (call, done) -> clients.invoke(
                ServiceReads.is(call.function(), call.value())
                        ? new Invocation(call.nanos(), call.thread(), call.process(), call.function(), null)
                        : call,
                done);
    }

    @Override
    public Next next(Context context) {
        boolean mayRead = writesToGo == 0 && !reading && stored >= STORED_MIN && pace.longReads < LONG_READS_MAX;
        int reader = mayRead && setup.quiet.getAsBoolean() ? reader(context) : -1;
        if (reader >= 0) {
            return new Next.Ready(
                    READ, reader, new ServiceReadMixer(setup, writes, WRITES_BETWEEN_READS, true, stored, pace));
        }
        return writes.next(context)
                .within(
                        rest -> new ServiceReadMixer(setup, rest, Math.max(0, writesToGo - 1), reading, stored, pace),
                        rest -> new ServiceReadMixer(setup, rest, writesToGo, reading, stored, pace));
    }

    /** A free thread of the node that has been due for longest; -1 if there is none. */
    private int reader(Context context) {
        int reader = -1;
        long earliest = context.now();
        for (int rank = 0; rank < context.free().size(); rank++) {
            int thread = context.free().nth(rank);
            if (thread != Context.FAULTS && pace.due.get(thread % setup.nodes) < earliest) {
                reader = thread;
                earliest = pace.due.get(thread % setup.nodes);
            }
        }
        return reader;
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        if (ServiceReads.is(invocation.function(), invocation.value())) {
            return new ServiceReadMixer(
                    setup, writes, writesToGo, false, stored, paceAfter(invocation, completion, context.now()));
        }
        long more = completion.outcome() == Completion.Outcome.OK ? 1 : 0;
        return new ServiceReadMixer(
                setup, writes.completed(context, invocation, completion), writesToGo, reading, stored + more, pace);
    }

    private Pace paceAfter(Invocation read, Completion completion, long now) {
        boolean ok = completion.outcome() == Completion.Outcome.OK;
        long took = now - read.nanos();
        long elements = completion.value() instanceof Collection<?> all ? all.size() : 0;
        long cost = setup.nodes * Math.max(INTERVAL_IN_READS * took, NANOS_PER_ELEMENT * elements);
        List<Long> due = new ArrayList<>(pace.due);
        due.set(read.thread() % setup.nodes, now + (ok ? Math.max(INTERVAL_NANOS, cost) : AFTER_FAILURE_NANOS));

        long limit = setup.timeout.get().toNanos() / 4;
        // No length of the list explains a failure while no read has succeeded.
        boolean measured = ok || Double.isFinite(pace.nanosPerElement);
        boolean tooLong =
                measured && took > limit && !pace.hanging && pace.nanosPerElement * (double) stored > (double) limit;
        double quickest = ok ? Math.min(pace.nanosPerElement, (double) took / (double) stored) : pace.nanosPerElement;
        return new Pace(
                due, quickest, tooLong ? pace.longReads + 1 : 0, !ok && !tooLong && (pace.hanging || took > limit));
    }
}
