package dev.faultline.node.gossip;

import dev.faultline.node.Env;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Detects local faults that other nodes cannot see: a frozen wall clock and a full disk. */
final class ClockAndDiskSelfCheck {
    /** The number of rounds between test writes to the disk. */
    private static final int ROUNDS_TO_WRITE = 25;

    private final Env env;
    private final GossipOptions options;
    private final BooleanSupplier write;
    private Condition condition = Condition.RECOVERING;
    private long since;
    private long wall;
    private long wallMovedAt;
    private int rounds;
    private boolean full;

    /** The function {@code write} makes a small test write, and returns false if the disk is full. */
    ClockAndDiskSelfCheck(Env env, GossipOptions options, BooleanSupplier write) {
        this.env = env;
        this.options = options;
        this.write = write;
        since = env.monotonicNanos();
        wallMovedAt = since;
        wall = env.wallNanos();
    }

    Condition condition() {
        return condition;
    }

    /** Records that other nodes suspected this one. */
    void onSuspected() {
        if (condition == Condition.NORMAL) {
            become(Condition.RECOVERING, "was doubted");
        }
        since = env.monotonicNanos();
    }

    /**
     * Checks this node, once per gossip round.
     *
     * @param serves whether it has all of its data
     */
    void tick(boolean serves) {
        long now = env.monotonicNanos();
        String wrong = options.selfReport() ? wrong(now) : null;
        if (wrong != null) {
            become(Condition.FAULTED, wrong);
        } else if (condition == Condition.FAULTED) {
            become(Condition.RECOVERING, "nothing is wrong any more");
        } else if (condition == Condition.RECOVERING && serves && now - since >= options.suspectNanos()) {
            become(Condition.NORMAL, "nothing was wrong for a while");
        }
    }

    private @Nullable String wrong(long now) {
        long shown = env.wallNanos();
        if (shown != wall) {
            wall = shown;
            wallMovedAt = now;
        }
        if (++rounds % ROUNDS_TO_WRITE == 0) {
            full = !write.getAsBoolean();
        }
        return full ? "the disk is full" : now - wallMovedAt > options.roundNanos() ? "the clock stands still" : null;
    }

    private void become(Condition next, String why) {
        if (next != condition) {
            if (next == Condition.FAULTED || condition == Condition.FAULTED) {
                env.tell(new Env.Event(next == Condition.FAULTED ? "faulted" : "recovers", why, env.self(), 0));
            }
            condition = next;
            since = env.monotonicNanos();
        }
    }
}
