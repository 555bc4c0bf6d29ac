package dev.faultline.harness.search.deploy;

import dev.faultline.harness.fault.call.CallEffect;
import dev.faultline.harness.fault.call.CallTraffic;
import dev.faultline.harness.fault.call.CallTrap;
import dev.faultline.harness.fault.call.DurableCalls;
import dev.faultline.harness.relay.HeldMessage;
import dev.faultline.harness.system.version.DeployedContainer;
import java.time.Duration;
import java.util.Optional;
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
    private final Duration patience;
    private final boolean waitsForLock;
    private boolean hasSprung;
    private long sprangAt;
    private boolean wasLate;

    /**
     * @param usualStart how long an undisturbed upgrade takes
     * @param suspect what an earlier attempt has left behind. A start then gets the recovery time, in which a lock's lease may end
     */
    TrappedStart(
            DeploymentParts parts,
            CallTrap trap,
            CallTraffic traffic,
            StartCalls calls,
            Duration usualStart,
            Optional<Remains> suspect) {
        this.parts = parts;
        this.trap = trap;
        this.calls = calls;
        slowStart = usualStart.multipliedBy(2).plus(STALL);
        patience = suspect.isPresent() ? slowStart.plus(parts.recoveryTime()) : slowStart;
        waitsForLock = suspect.filter(remains -> remains.kind() == Remains.Kind.STUCK_LOCK)
                .isPresent();
        caught = traffic.arm(trap.point(), DurableCalls.counter());
    }

    @Override
    public void starts(DeployedContainer container) {
        calls.beginStart(container);
    }

    @Override
    public boolean givesUp(Duration waited) {
        if (!hasSprung) {
            return parts.stack().undisturbed.givesUp(waited);
        }
        wasLate |= waited.compareTo(slowStart) > 0;
        return waited.compareTo(patience) > 0
                && (calls.isStalledFor(slowStart) || parts.stack().undisturbed.givesUp(waited));
    }

    /** A killed job runs again too, because the deployment would be repeated. */
    @Override
    public boolean startsAgain(DeployedContainer container, int starts) {
        if (!hasSprung) {
            return parts.stack().undisturbed.startsAgain(container, starts);
        } else if (starts < DeployedStack.STARTS_MAX) {
            return true;
        } else if (!waitsForLock || parts.timer().hasPassed(patience, sprangAt)) {
            return false;
        }
        wasLate = true;
        parts.timer().pause(STALL);
        return true;
    }

    /** Whether a start has needed more time or more attempts than a first attempt gives it. */
    boolean wasLate() {
        return wasLate;
    }

    @Override
    public boolean disturbs() {
        if (hasSprung || !caught.isDone()) {
            return false;
        }
        hasSprung = true;
        sprangAt = parts.timer().now();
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
        calls.beginStart(second);
        second.start();
        long began = parts.timer().now();
        while (!second.isReady()
                && second.exitCode().isEmpty()
                && !parts.timer().hasPassed(slowStart, began)) {
            if (calls.isBlockedFor(STALL)) {
                return;
            }
            parts.timer().pause(DeployedStack.POLL);
        }
    }

    /** Whether the trap has caught its call, and waits for {@link #disturbs}. */
    boolean holdsCall() {
        return !hasSprung && caught.isDone();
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
