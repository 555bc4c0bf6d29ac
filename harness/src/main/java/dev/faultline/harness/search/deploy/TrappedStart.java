package dev.faultline.harness.search.deploy;

import dev.faultline.harness.fault.call.CallEffect;
import dev.faultline.harness.fault.call.CallTraffic;
import dev.faultline.harness.fault.call.CallTrap;
import dev.faultline.harness.fault.call.DurableCalls;
import dev.faultline.harness.relay.HeldMessage;
import dev.faultline.harness.system.version.DeployedContainer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
/** Springs the trap of one trial while the new version starts, and tells a start that hangs from one that is slow. */
final class TrappedStart implements DeployedStack.StartWatch {
    /** How long a start must have made no new call before it counts as waiting. */
    private static final Duration STALL = Duration.ofSeconds(2);

    private final DeploymentParts parts;
    private final CallTrap trap;
    private final CompletableFuture<HeldMessage> caught;
    private final StartCalls calls;
    private final Duration slowStart;
    private final Set<String> knownHangs;
    private boolean hasSprung;

    /**
     * @param usualStart how long an undisturbed upgrade takes
     * @param knownHangs the calls after which a start has waited for all its time in vain, so that no other start need do so
     */
    TrappedStart(
            DeploymentParts parts,
            CallTrap trap,
            CallTraffic traffic,
            StartCalls calls,
            Duration usualStart,
            Set<String> knownHangs) {
        this.parts = parts;
        this.trap = trap;
        this.calls = calls;
        this.knownHangs = knownHangs;
        slowStart = usualStart.multipliedBy(2).plus(STALL);
        caught = traffic.arm(trap.point(), DurableCalls.counter());
    }

    @Override
    public void starts(DeployedContainer container) {
        calls.beginStart();
    }

    @Override
    public boolean givesUp(Duration waited) {
        return !springIfCaught()
                && waited.compareTo(slowStart) > 0
                && knownHangs.contains(calls.latestNewCall())
                && calls.isStalledFor(slowStart);
    }

    /** Waits for a call that follows the readiness. Returns whether the trap has sprung now. */
    boolean awaitLateCall(Duration limit) {
        if (!hasSprung) {
            parts.timer().await(limit, caught);
        }
        return springIfCaught();
    }

    private boolean springIfCaught() {
        if (hasSprung || !caught.isDone()) {
            return false;
        }
        hasSprung = true;
        HeldMessage held = caught.join();
        if (trap.effect() == CallEffect.KILL) {
            parts.stack().callerOf(held.message().link()).orElseThrow().kill();
            held.close();
        } else {
            startSecondReplica();
            held.deliver();
        }
        return true;
    }

    /** It runs until it is ready, has exited, or waits for the first. */
    private void startSecondReplica() {
        DeployedContainer second =
                parts.stack().secondReplicaOf(trap.point().caller()).orElseThrow();
        calls.beginStart();
        second.start();
        long began = parts.timer().now();
        while (!second.isReady()
                && second.exitCode().isEmpty()
                && !parts.timer().hasPassed(slowStart, began)) {
            if (!calls.latestNewCall().isEmpty() && calls.isStalledFor(STALL)) {
                return;
            }
            parts.timer().pause(DeployedStack.POLL);
        }
    }

    boolean hasSprung() {
        return hasSprung;
    }

    /** Removes the trap, and lets a message pass that it still holds. */
    void disarm() {
        if (!caught.cancel(false)) {
            caught.join().deliver();
        }
    }
}
