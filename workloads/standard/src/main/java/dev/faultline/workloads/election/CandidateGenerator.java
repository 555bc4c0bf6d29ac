package dev.faultline.workloads.election;

import dev.faultline.checkers.election.Heartbeat;
import dev.faultline.checkers.election.Plan;
import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Completion.Outcome;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The endless generator of one client. It joins, then sends heartbeats and occasionally reads the plan. Once elected,
 * it announces that, reads its predecessor's plan, and assigns the tasks after each heartbeat. Eventually it stalls
 * between a heartbeat and an assignment, as in a long garbage collection pause, and continues without confirming its
 * leadership again.
 *
 * @param count how many operations it has invoked, which numbers its plans
 * @param function the function of its next operation
 * @param reign null unless it believes that it is the leader
 */
record CandidateGenerator(
        Stalls stalls,
        long count,
        String function,
        @Nullable LeaderState reign) implements Generator {
    private static final int HEARTBEATS_A_READ = 3;
    private static final long ABOVE_ALL_COUNTS = 1_000_000_000;

    /**
     * When leaders stall.
     *
     * @param after how long a leader works before it stalls; zero for never
     */
    record Stalls(Duration after, Duration length) {}

    /** A candidate that has not joined yet. */
    static Generator of(Stalls stalls) {
        return new CandidateGenerator(stalls, 0, "join", null);
    }

    /**
     * A candidate for the final phase, which never stalls. It keeps its session if that is alive, because a new session
     * would unblock a stuck election and hide the bug.
     */
    static Generator resumed() {
        return new CandidateGenerator(new Stalls(Duration.ZERO, Duration.ZERO), ABOVE_ALL_COUNTS, "heartbeat", null);
    }

    @Override
    public Next next(Context context) {
        if (context.free().isEmpty()) {
            return Next.awaitingCompletion(this);
        }
        if (reign != null && context.now() < reign.sinceNanos()) {
            return new Next.Pending(this, reign.sinceNanos());
        }
        Operation operation = switch (function) {
            case "announce" ->
                new Operation(function, Objects.requireNonNull(reign).epoch());
            case "assign" ->
                new Operation(
                        function, Objects.requireNonNull(reign).plan(count).value());
            default -> Operation.of(function);
        };
        return new Next.Ready(
                operation, context.free().nth(0), new CandidateGenerator(stalls, count + 1, function, reign));
    }

    /**
     * After any failure the candidate stops acting as the leader. After an unknown outcome a new process replaces it.
     */
    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        if (completion.outcome() != Outcome.OK) {
            boolean out = completion.outcome() == Outcome.INFO
                    || function.equals("join")
                    || ElectionClient.NO_SESSION.equals(completion.error());
            return goOn(out ? "join" : "heartbeat", null);
        }
        if (function.equals("heartbeat")) {
            return confirmed(context, Heartbeat.of(completion.value()));
        }
        if (reign == null) {
            return goOn("heartbeat", null);
        }
        return switch (function) {
            case "announce" -> goOn("read", reign);
            case "read" -> goOn("assign", reign.after(Plan.of(completion.value())));
            default -> goOn("heartbeat", reign.after(Plan.of(invocation.value())));
        };
    }

    private Generator confirmed(Context context, Heartbeat heartbeat) {
        Long epoch = heartbeat.epoch();
        if (epoch == null) {
            return goOn(context.dice(count).below(HEARTBEATS_A_READ) == 0 ? "read" : "heartbeat", null);
        }
        if (reign == null || reign.epoch() != epoch) {
            return goOn("announce", new LeaderState(epoch, context.now(), heartbeat.candidates(), List.of()));
        }
        LeaderState current = reign.among(heartbeat.candidates());
        boolean due = !stalls.after().isZero()
                && context.now() - current.sinceNanos() >= stalls.after().toNanos();
        return goOn(
                "assign", due ? current.since(context.now() + stalls.length().toNanos()) : current);
    }

    private Generator goOn(String next, @Nullable LeaderState believed) {
        return new CandidateGenerator(stalls, count, next, believed);
    }
}
