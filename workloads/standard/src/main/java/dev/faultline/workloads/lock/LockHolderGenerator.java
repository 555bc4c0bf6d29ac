package dev.faultline.workloads.lock;

import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Completion.Outcome;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.time.Dice;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The endless generator of one client. It tries to acquire the lock, and sometimes reads instead. While it holds the
 * lock, it writes several times and renews its lease, and then it releases the lock. Sometimes it stalls before a write
 * for longer than the lease, as in a long garbage collection pause, and then writes without renewing or checking the
 * lease.
 *
 * @param settings the settings that all clients share
 * @param count how many operations it has invoked, which seeds its random choices
 * @param hold the lock that it believes it holds, or null
 */
record LockHolderGenerator(
        Settings settings, long count, @Nullable Hold hold) implements Generator {
    private static final int WRITES_MIN = 5;
    private static final int WRITES_SPREAD = 20;
    private static final int WRITES_BETWEEN_RENEWALS = 4;
    private static final int READS_OF_A_HUNDRED = 30;
    private static final Duration STALL_MIN = Duration.ofMillis(500);
    private static final int STALL_SPREAD_MILLIS = 1500;

    /**
     * How holders behave.
     *
     * @param lease the lease duration; holders renew after a third of it, and after every few writes
     * @param stalls the percentage of acquisitions after which the holder stalls
     */
    record Settings(Duration lease, long stalls) {}

    /**
     * A lock as its holder sees it.
     *
     * @param writes how many writes remain
     * @param stallBefore the value of {@code writes} at which the holder stalls; 0 for never
     * @param stallNanos the duration of the stall
     * @param resumeNanos when the holder continues; in the future only during a stall
     * @param renewedNanos when it requested its current lease
     * @param renewedWrites how many writes remained then
     */
    record Hold(
            long token,
            int writes,
            int stallBefore,
            long stallNanos,
            long resumeNanos,
            long renewedNanos,
            int renewedWrites) {

        Hold renewedAt(long nanos) {
            return new Hold(token, writes, stallBefore, stallNanos, resumeNanos, nanos, writes);
        }

        /** Whether to renew now. A holder never renews between a stall and the write that follows it. */
        boolean renews(long now, Duration lease) {
            boolean due = now - renewedNanos > lease.toNanos() / 3 || renewedWrites - writes >= WRITES_BETWEEN_RENEWALS;
            boolean resumes = writes > 0 && writes == stallBefore;
            return due && !resumes;
        }

        /** Counts a completed write, and starts the stall if it is due. */
        Hold written(long now) {
            int left = writes - 1;
            long resume = left > 0 && left == stallBefore ? now + stallNanos : resumeNanos;
            return new Hold(token, left, stallBefore, stallNanos, resume, renewedNanos, renewedWrites);
        }
    }

    /** A client that does not hold the lock yet. */
    static Generator of(Settings settings) {
        return new LockHolderGenerator(settings, 0, null);
    }

    @Override
    public Next next(Context context) {
        if (context.free().isEmpty()) {
            return Next.awaitingCompletion(this);
        }
        if (hold != null && context.now() < hold.resumeNanos()) {
            return new Next.Pending(this, hold.resumeNanos());
        }
        Operation operation = hold == null ? waiting(context) : holding(context, hold);
        return new Next.Ready(operation, context.free().nth(0), new LockHolderGenerator(settings, count + 1, hold));
    }

    private Operation waiting(Context context) {
        boolean reads = context.dice(count).below(100) < READS_OF_A_HUNDRED;
        return Operation.of(reads ? "read" : "acquire");
    }

    private Operation holding(Context context, Hold held) {
        if (held.renews(context.now(), settings.lease())) {
            return new Operation("renew", held.token());
        }
        return held.writes() > 0
                ? new Operation("write", List.of(held.token(), count))
                : new Operation("release", held.token());
    }

    /** After a refusal the client considers the lock lost. After an unknown outcome a new process replaces it. */
    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        boolean ok = completion.outcome() == Outcome.OK;
        Hold after = switch (invocation.function()) {
            case "acquire" -> ok ? acquired(context, invocation, completion) : null;
            case "write" -> ok && hold != null ? hold.written(context.now()) : null;
            case "renew" -> ok && hold != null ? hold.renewedAt(invocation.nanos()) : null;
            default -> null;
        };
        return new LockHolderGenerator(settings, count, after);
    }

    private Hold acquired(Context context, Invocation invocation, Completion completion) {
        Dice dice = context.dice(count);
        int writes = WRITES_MIN + dice.below(WRITES_SPREAD);
        boolean stalls = dice.below(100) < settings.stalls();
        int before = 1 + dice.below(writes - 1);
        Duration stall = settings.lease().plus(STALL_MIN).plusMillis(dice.below(STALL_SPREAD_MILLIS));
        long token = ((Number) Objects.requireNonNull(completion.value())).longValue();
        return new Hold(token, writes, stalls ? before : 0, stall.toNanos(), 0, invocation.nanos(), writes);
    }
}
