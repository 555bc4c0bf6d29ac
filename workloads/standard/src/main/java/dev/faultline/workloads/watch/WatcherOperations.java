package dev.faultline.workloads.watch;

import static dev.faultline.workloads.watch.WatchOperationAdapter.tuple;

import dev.faultline.harness.client.Workload.Shape;
import dev.faultline.harness.generator.Turn;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.time.Dice;
import dev.faultline.workloads.watch.WatchStreamState.Cursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Chooses the operations of the clients that watch. With three per node, every node has each {@link Role}. */
record WatcherOperations(Shape shape, int keys, boolean progress, boolean slowWatchers) {
    enum Role {
        /** Keeps its watches until they end, and then resumes them. */
        STEADY,
        /** Often replaces its watches, starting now, in the past, or where it stopped. */
        RESTLESS,
        /** Has several watches on one stream, and alternates between falling behind and catching up. */
        SLOW
    }

    private static final int POLL_LIMIT = 1000;
    private static final int SLOW_WATCHES = 4;
    private static final int REWIND_MAX = 300;

    // The mean times between a client's decisions, in seconds.
    private static final double RESTLESS_STREAM = 1;
    private static final double SLOW_STREAM = 15;
    private static final double FALLING_BEHIND = 4;
    private static final double CATCHING_UP = 1;
    private static final double PROGRESS_REQUEST = 0.5;

    /** After one watch is canceled, the client keeps reading the others for this long. */
    private static final double PARTLY_CANCELED = 1;

    Operation next(Turn turn) {
        Dice dice = turn.dice();
        int place = turn.thread() / shape.nodes() + turn.thread() % shape.nodes();
        Role role = Role.values()[place % Role.values().length];
        boolean slow = role == Role.SLOW && slowWatchers;
        WatchStreamState state = state(turn).orElse(null);
        if (state == null) {
            return fromNow(dice, slow);
        }
        if (state.broken()
                || state.canceled() == state.cursors().size()
                || (state.canceled() > 0 && isDue(dice, PARTLY_CANCELED))) {
            return slow && dice.below(2) == 0 ? fromNow(dice, true) : state.resume(slow);
        }
        if (role != Role.STEADY && state.limit() > 0 && isDue(dice, slow ? SLOW_STREAM : RESTLESS_STREAM)) {
            return switch (dice.below(3)) {
                case 0 -> fromNow(dice, slow);
                case 1 -> state.resume(slow);
                default -> fromPast(dice, state, slow);
            };
        }
        boolean lags = slow && (state.limit() == POLL_LIMIT ? isDue(dice, CATCHING_UP) : !isDue(dice, FALLING_BEHIND));
        return state.poll(lags ? 1 : POLL_LIMIT, progress && isDue(dice, PROGRESS_REQUEST));
    }

    /** After the faults, every client polls at full speed, and resumes a watch that has ended. */
    Operation catchUp(Turn turn) {
        return state(turn)
                .map(state -> state.broken() || state.slow() || state.canceled() > 0
                        ? state.resume(false)
                        : state.poll(POLL_LIMIT, false))
                .orElseGet(() -> fromNow(turn.dice(), false));
    }

    private static Optional<WatchStreamState> state(Turn turn) {
        return turn.lastOk().map(last -> WatchStreamState.after(last.value()));
    }

    private Operation fromNow(Dice dice, boolean slow) {
        return watch(dice, null, slow);
    }

    private Operation fromPast(Dice dice, WatchStreamState state, boolean slow) {
        long reached =
                state.cursors().stream().mapToLong(Cursor::resumeAt).max().orElseThrow();
        return watch(dice, Math.max(1, reached - dice.below(REWIND_MAX)), slow);
    }

    /** One watch on a single key, and the others on all keys. */
    private Operation watch(Dice dice, @Nullable Long from, boolean slow) {
        List<Object> watches = new ArrayList<>(List.of(tuple((long) dice.below(keys), from)));
        while (watches.size() < (slow ? SLOW_WATCHES : 2)) {
            watches.add(tuple(null, from));
        }
        return WatchStreamState.watch(watches, slow);
    }

    /** True about once in so many seconds for each client, but at most at every other operation. */
    private boolean isDue(Dice dice, double seconds) {
        return dice.nextDouble() < Math.min(0.5, shape.clients() / (shape.rate() * seconds));
    }
}
