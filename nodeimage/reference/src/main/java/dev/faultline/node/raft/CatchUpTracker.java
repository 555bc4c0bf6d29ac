package dev.faultline.node.raft;

/**
 * Decides when a new server has caught up with the leader (4.2.1). Each round replicates the entries that existed when
 * it began. The server has caught up once a round takes less than an election timeout.
 */
final class CatchUpTracker {
    private static final int ROUNDS_MAX = 10;

    enum State {
        GOES_ON,
        DONE,
        TOO_SLOW
    }

    private final Server server;
    private int rounds = 1;
    private long goal;
    private long beganNanos;

    CatchUpTracker(Server server) {
        this.server = server;
        begin();
    }

    private void begin() {
        goal = server.store.lastIndex();
        beganNanos = server.env.monotonicNanos();
    }

    State reached(long matchIndex) {
        if (matchIndex < goal) {
            return State.GOES_ON;
        }
        if (server.env.monotonicNanos() - beganNanos < server.options.electionMinNanos()) {
            return State.DONE;
        }
        if (rounds++ == ROUNDS_MAX) {
            return State.TOO_SLOW;
        }
        begin();
        // An empty round is complete at once, and no response would arrive to end it.
        return matchIndex < goal ? State.GOES_ON : State.DONE;
    }
}
