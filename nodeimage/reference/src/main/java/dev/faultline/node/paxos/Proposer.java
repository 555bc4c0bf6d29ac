package dev.faultline.node.paxos;

import dev.faultline.node.Env;
import dev.faultline.node.paxos.RegisterMessage.Accept;
import dev.faultline.node.paxos.RegisterMessage.Accepted;
import dev.faultline.node.paxos.RegisterMessage.Forgotten;
import dev.faultline.node.paxos.RegisterMessage.Prepare;
import dev.faultline.node.paxos.RegisterMessage.Promised;
import dev.faultline.node.paxos.RegisterMessage.Refused;
import dev.faultline.node.paxos.RegisterMessage.Vote;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * This node's proposer for one register (CASPaxos, section 2.2). It batches all pending changes into one proposal. In
 * phase 1, a majority promises a ballot and reports its last accepted values. In phase 2, a majority accepts the
 * changed value. If a higher ballot preempts it, the proposer retries with a new ballot after a random backoff.
 */
final class Proposer {
    private static final long BACK_OFF_NANOS = 10_000_000;
    private static final int BACK_OFF_DOUBLED_MAX = 5;

    private enum Phase {
        IDLE,
        PREPARING,
        ACCEPTING,
        BACKING_OFF
    }

    /** A pending change and its callback. */
    static final class Change {
        private final UnaryOperator<byte[]> change;
        private final Consumer<Outcome> then;
        private final long deadline;
        private boolean answered;

        /** The deadline is on the monotonic clock. */
        Change(UnaryOperator<byte[]> change, Consumer<Outcome> then, long deadline) {
            this.change = change;
            this.then = then;
            this.deadline = deadline;
        }

        private void answer(Outcome outcome) {
            if (!answered) {
                answered = true;
                then.accept(outcome);
            }
        }
    }

    private final String key;
    private final Env env;
    private final DurableSequence numbers;
    private final Acceptor own;
    private final Acceptors acceptors;
    private final long timeoutNanos;

    private List<Change> waiting = new ArrayList<>();
    private Phase phase = Phase.IDLE;
    private long sentNanos;
    private long greatestRound;

    /**
     * The changes being proposed. {@code number} is their ID in {@link RegisterState}, and {@code tried} is whether an acceptor
     * may have accepted them.
     */
    private List<Change> batch = new ArrayList<>();

    private long number;
    private boolean tried;
    private int overtaken;

    /** The current ballot, followed by the acceptors' responses to it. */
    private Ballot ballot = Ballot.NONE;

    private final TreeSet<Integer> agreed = new TreeSet<>();
    private final TreeSet<Integer> refused = new TreeSet<>();
    private Ballot newest = Ballot.NONE;
    private RegisterState held = RegisterState.NOTHING;
    private byte[] before = RegisterState.NO_VALUE;

    /** The next ballot, which acceptors promise when they accept. Their count is valid as long as {@link #held} is. */
    private Ballot next = Ballot.NONE;

    private int nextPromised;

    /** Requests are resent to the acceptors after {@code timeoutNanos}. */
    Proposer(String key, Env env, DurableSequence numbers, Acceptor own, Acceptors acceptors, long timeoutNanos) {
        this.key = key;
        this.env = env;
        this.numbers = numbers;
        this.own = own;
        this.acceptors = acceptors;
        this.timeoutNanos = timeoutNanos;
    }

    void add(Change change) {
        waiting.add(change);
        goOn();
    }

    private void goOn() {
        if (phase != Phase.IDLE || waiting.isEmpty()) {
            return;
        }
        batch = waiting;
        waiting = new ArrayList<>();
        tried = false;
        overtaken = 0;
        boolean prepared =
                nextPromised >= acceptors.majority() && own.promised(key).compareTo(next) <= 0;
        ballot = prepared ? next : greater();
        number = ballot.number();
        if (prepared) {
            propose();
        } else {
            prepare();
        }
    }

    /** A new ballot, greater than all that this node knows of. */
    private Ballot greater() {
        greatestRound = Math.max(greatestRound, own.promised(key).round()) + 1;
        return new Ballot(greatestRound, env.self(), numbers.draw());
    }

    private void prepare() {
        newest = Ballot.NONE;
        held = RegisterState.NOTHING;
        startPhase(Phase.PREPARING, new Prepare(key, ballot));
    }

    private void startPhase(Phase now, RegisterMessage.Request request) {
        phase = now;
        sentNanos = env.monotonicNanos();
        agreed.clear();
        refused.clear();
        acceptors.ask(request);
    }

    /** Starts phase 2 from the latest accepted state. */
    private void propose() {
        if (!tried) {
            batch.removeIf(change -> change.answered);
        }
        RegisterState.Mark mark = held.mark(env.self());
        if (DurableSequence.drawnSince(mark.number(), number)) {
            // An earlier attempt was accepted and may have been built on, so only make sure that it is chosen.
            before = mark.before();
        } else {
            before = held.value();
            byte[] value = before;
            for (Change change : batch) {
                value = change.change.apply(value);
            }
            RegisterState changed = held.with(value, env.self(), number);
            tried |= changed != held;
            held = changed;
        }
        next = greater();
        nextPromised = 0;
        startPhase(Phase.ACCEPTING, new Accept(key, ballot, next, held));
    }

    /** Handles a vote, which may be late or a duplicate. */
    void take(int node, Vote vote) {
        if (vote instanceof Refused refusal) {
            greatestRound = Math.max(greatestRound, refusal.promised().round());
        }
        if (!vote.ballot().equals(ballot) || phase == Phase.IDLE || phase == Phase.BACKING_OFF) {
            return;
        }
        if (vote instanceof Refused refusal) {
            // A late duplicate of Prepare conflicts with this proposer's own next ballot, which is no preemption.
            if (!refusal.promised().equals(next)) {
                refused(node);
            }
        } else if (vote instanceof Forgotten) {
            end(tried ? new Outcome.Maybe("decided long ago") : new Outcome.Never("decided long ago"));
        } else if (vote instanceof Promised promised && phase == Phase.PREPARING && agreed.add(node)) {
            if (promised.accepted().compareTo(newest) > 0) {
                newest = promised.accepted();
                held = promised.held();
            }
            if (agreed.size() == acceptors.majority()) {
                propose();
            }
        } else if (vote instanceof Accepted accepted && phase == Phase.ACCEPTING && agreed.add(node)) {
            nextPromised += accepted.next() ? 1 : 0;
            if (agreed.size() == acceptors.majority()) {
                finish();
            }
        }
    }

    private void refused(int node) {
        refused.add(node);
        if (acceptors.count() - refused.size() < acceptors.majority()) {
            backOff();
        }
    }

    private void end(Outcome outcome) {
        List<Change> ended = batch;
        rest();
        ended.forEach(change -> change.answer(outcome));
        goOn();
    }

    /** Completes all pending changes with the register's final value, without applying them. */
    void settle(byte[] value) {
        List<Change> settled = new ArrayList<>(batch);
        settled.addAll(waiting);
        waiting.clear();
        rest();
        settled.forEach(change -> change.answer(new Outcome.Done(value)));
    }

    private void finish() {
        List<Change> done = batch;
        byte[] value = before;
        rest();
        for (Change change : done) {
            byte[] was = value;
            value = change.change.apply(was);
            change.answer(new Outcome.Done(was));
        }
        goOn();
    }

    private void rest() {
        phase = Phase.IDLE;
        batch = new ArrayList<>();
    }

    /** Waits with randomized exponential backoff, so that a competing proposer can finish. */
    private void backOff() {
        phase = Phase.BACKING_OFF;
        nextPromised = 0;
        long max = BACK_OFF_NANOS << Math.min(overtaken++, BACK_OFF_DOUBLED_MAX);
        env.after(env.random().nextLong(max), () -> {
            if (phase == Phase.BACKING_OFF) {
                ballot = greater();
                prepare();
            }
        });
    }

    /**
     * Handles timeouts. Call it periodically while the proposer is busy.
     *
     * @return whether it is still busy
     */
    boolean tick() {
        long now = env.monotonicNanos();
        Outcome never = new Outcome.Never("no majority of the acceptors answered in time");
        Outcome maybe = new Outcome.Maybe("proposed, and not accepted by a majority in time");
        answerLate(waiting, now, never);
        waiting.removeIf(change -> change.answered);
        answerLate(batch, now, tried ? maybe : never);
        if (phase != Phase.IDLE && batch.stream().allMatch(change -> change.answered)) {
            nextPromised = 0;
            rest();
            goOn();
        } else if (phase != Phase.IDLE && phase != Phase.BACKING_OFF && now - sentNanos >= timeoutNanos) {
            retry();
        }
        return phase != Phase.IDLE;
    }

    private static void answerLate(List<Change> changes, long now, Outcome outcome) {
        for (Change change : changes.toArray(new Change[0])) {
            if (now >= change.deadline) {
                change.answer(outcome);
            }
        }
    }

    private void retry() {
        if (!refused.isEmpty()) {
            backOff();
        } else {
            sentNanos = env.monotonicNanos();
            acceptors.ask(phase == Phase.PREPARING ? new Prepare(key, ballot) : new Accept(key, ballot, next, held));
        }
    }
}
