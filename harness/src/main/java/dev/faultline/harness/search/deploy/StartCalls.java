package dev.faultline.harness.search.deploy;

import dev.faultline.harness.fault.call.DurableCall;
import dev.faultline.harness.fault.call.DurableCalls;
import dev.faultline.harness.relay.CallMessage;
import dev.faultline.harness.relay.Footprint;
import dev.faultline.harness.search.frame.SearchTimer;
import dev.faultline.harness.system.version.DeployedContainer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Follows the calls of the changed containers during one upgrade. The relay's threads add them. */
final class StartCalls {
    private final DeployedStack stack;
    private final SearchTimer timer;
    private final DurableCalls durable = new DurableCalls();
    private final Set<List<Object>> kinds = new HashSet<>();
    private final Set<String> rejected = new HashSet<>();
    private final Set<DeployedContainer> callers = new HashSet<>();
    private String latestNewCall = "";
    private boolean isUnanswered;
    private boolean repeats;
    private long newCallAt;
    private long durableAt;

    StartCalls(DeployedStack stack, SearchTimer timer) {
        this.stack = stack;
        this.timer = timer;
        newCallAt = timer.now();
        durableAt = newCallAt;
    }

    synchronized void add(CallMessage message) {
        Optional<DeployedContainer> caller = stack.callerOf(message.link());
        if (caller.isEmpty()) {
            return;
        }
        callers.add(caller.get());
        isUnanswered = !message.isReply();
        durable.add(message);
        if (DurableCalls.counter().test(message)) {
            durableAt = timer.now();
        }
        if (message.result().equals(CallMessage.ERROR)) {
            rejected.add(message.call());
        } else if (!message.isReply()) {
            repeats = !kinds.add(List.of(message.link(), message.call(), message.variant()));
        }
        if (!message.isReply() && !repeats) {
            newCallAt = timer.now();
            latestNewCall = message.footprint().equals(Footprint.NONE) && !latestNewCall.isEmpty()
                    ? latestNewCall
                    : message.call();
        }
    }

    /** A container that starts again repeats its calls, and still makes progress. */
    synchronized void beginStart(DeployedContainer container) {
        callers.remove(container);
        kinds.clear();
        isUnanswered = false;
        repeats = false;
        latestNewCall = "";
        newCallAt = timer.now();
    }

    synchronized List<DurableCall> durable() {
        return durable.all();
    }

    /** The names of the calls that have got an error. */
    synchronized Set<String> rejected() {
        return Set.copyOf(rejected);
    }

    /** The last call that touched data, and that this start had not made before; empty before the first. */
    synchronized String latestNewCall() {
        return latestNewCall;
    }

    /** Whether the start has only repeated its calls, or made none, for this long. */
    synchronized boolean isStalledFor(Duration time) {
        return timer.hasPassed(time, newCallAt);
    }

    /** The same, if it is seen to wait or to poll. A start that makes no calls may only be busy. */
    synchronized boolean isBlockedFor(Duration time) {
        return (isUnanswered || repeats) && isStalledFor(time);
    }

    /** Whether nothing new or durable has been called for this long. */
    synchronized boolean hasSettledFor(Duration time) {
        return isStalledFor(time) && timer.hasPassed(time, durableAt);
    }

    synchronized boolean lacksWorker() {
        return !callers.containsAll(stack.workers());
    }
}
