package dev.faultline.harness.client;

import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.time.Answers;
import dev.faultline.harness.time.Scheduler;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Clients without threads, on virtual time: blocking code is rerun from its start whenever an answer arrives (see
 * {@link Answers}). Callers and failures are treated as in {@link ThreadedClients}.
 */
public final class SteppedClients implements Clients {
    private final ClientProcess.Factory factory;
    private final Duration timeout;
    private final Duration grace;
    private final Scheduler scheduler;
    private final Answers answers;
    private final SortedMap<Integer, VirtualTimeProcess> processes = new TreeMap<>();

    /**
     * @param timeout the time limit of an operation, which the client should enforce itself
     * @param grace how much longer to wait for a client that exceeds the timeout
     * @param answers the mechanism through which the clients' connections wait for replies
     */
    public SteppedClients(
            ClientProcess.Factory factory, Duration timeout, Duration grace, Scheduler scheduler, Answers answers) {
        this.factory = factory;
        this.timeout = timeout;
        this.grace = grace;
        this.scheduler = scheduler;
        this.answers = answers;
    }

    @Override
    public void invoke(Invocation invocation, Consumer<Completion> done) {
        VirtualTimeProcess carrier = carrier(invocation);
        InvocationAttempt attempt = new InvocationAttempt(invocation, done);
        long end = scheduler.nanos() + timeout.plus(grace).toNanos();
        scheduler.at(end, () -> giveUp(attempt, carrier));
        carrier.perform(attempt);
    }

    private VirtualTimeProcess carrier(Invocation invocation) {
        VirtualTimeProcess present = processes.get(invocation.thread());
        if (present != null && present.carries(invocation)) {
            return present;
        }
        if (present != null) {
            present.end();
        }
        VirtualTimeProcess fresh = new VirtualTimeProcess(invocation, factory, scheduler, answers);
        processes.put(invocation.thread(), fresh);
        return fresh;
    }

    private void giveUp(InvocationAttempt attempt, VirtualTimeProcess carrier) {
        if (attempt.settleSent()) {
            carrier.end();
            attempt.deliver(FailureClassifier.timedOut(attempt.invocation(), timeout));
        }
    }

    @Override
    public void close() {
        processes.values().forEach(VirtualTimeProcess::end);
        processes.clear();
    }
}
