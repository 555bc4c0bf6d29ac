package dev.faultline.node.replicas;

import dev.faultline.node.Bug;
import dev.faultline.node.Env;
import dev.faultline.node.datum.Datum;
import dev.faultline.node.part.Service;
import dev.faultline.node.protocol.Operation;
import dev.faultline.node.protocol.Response;
import dev.faultline.node.replicas.ReplicaOptions.Level;
import dev.faultline.node.replicas.ReplicaOptions.Quorum;
import dev.faultline.node.replicas.ReplicaOptions.Sessions;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Coordinates clients' reads and writes across replicas (Dynamo 4.5). Any node can coordinate any key. */
final class Coordinator {
    private final Env env;
    private final ReplicaOptions options;
    private final long requestNanos;
    private final ReplicaStore store;
    private final Function<String, @Nullable PreferenceList> holders;
    private final PreferenceList.Wire wire;
    private final OperationPlanner plans;
    private final Set<Bug> bugs;
    private final Set<CoordinatedOperation> exchanges = new LinkedHashSet<>();
    private final Map<Long, QuorumRequest> polls = new HashMap<>();

    /** IDs start at random, so that a reply from before a restart does not match a new request. */
    private long lastId;

    /** The function {@code holders} gives a key's replicas, or null while an epoch change makes them uncertain. */
    Coordinator(
            Env env,
            ReplicaOptions options,
            long requestNanos,
            ReplicaStore store,
            Function<String, @Nullable PreferenceList> holders,
            PreferenceList.Wire wire,
            OperationPlanner plans,
            Set<Bug> bugs) {
        this.env = env;
        this.options = options;
        this.requestNanos = requestNanos;
        this.store = store;
        this.holders = holders;
        this.wire = wire;
        this.plans = plans;
        this.bugs = bugs;
        this.lastId = env.random().nextLong() >>> 2;
    }

    /** Starts an operation at a consistency level; see {@link OperationPlan#level}. */
    void serve(Operation operation, @Nullable Level level, long seen, Service.Answer answer) {
        OperationPlan plan;
        try {
            plan = plans.of(operation, seen).at(level);
        } catch (UnsupportedOperationException e) {
            answer.give(new Response.Refused(String.valueOf(e.getMessage())), seen);
            return;
        }
        // This is twice the request timeout, so only a paused process reaches it.
        long deadline = env.monotonicNanos() + 2 * requestNanos;
        CoordinatedOperation exchange = new CoordinatedOperation(this, plan, seen, answer, deadline);
        exchanges.add(exchange);
        exchange.begin();
    }

    /** Handles a reply from an owner or a fallback node. */
    void take(int peer, ReplicaMessage.Reply reply) {
        QuorumRequest poll = polls.get(reply.id());
        if (poll != null && !over(poll.deadline)) {
            poll.take(peer, reply);
        }
    }

    /** Restarts the pending quorum requests after a change of ownership. */
    void moved() {
        List.copyOf(exchanges).forEach(CoordinatedOperation::move);
    }

    /** Resumes the operations that wait for an epoch change. */
    void open() {
        List.copyOf(exchanges).forEach(CoordinatedOperation::open);
    }

    // Support for exchanges.

    void later(Runnable action) {
        env.after(requestNanos / CoordinatedOperation.TIMES, action);
    }

    boolean over(long deadline) {
        return env.monotonicNanos() > deadline;
    }

    @Nullable
    PreferenceList holders(String key) {
        return holders.apply(key);
    }

    /**
     * The reason to reject an operation at once, or null to try it. An operation that reads first is tried even if too
     * few owners seem up, because only a blind write leaves partial effects then.
     */
    @Nullable
    String obstacle(OperationPlan plan, PreferenceList all) {
        if (options.sessions() == Sessions.BOUND && all.first().reachable(true) == 0) {
            return "n" + all.owners().get(0) + ", which alone serves " + plan.key() + ", is down";
        }
        int needed = plan.written(options, all.owners().size());
        int reachable = all.reachable(!standInsCount(true));
        return plan.looks() || reachable >= needed ? null : reachable + " of " + needed + " needed owners are up";
    }

    /** Whether fallback nodes count toward the quorum. */
    private boolean standInsCount(boolean writing) {
        return options.quorum() == Quorum.SLOPPY || (writing && bugs.contains(Bug.SLOPPY_COUNTED_AS_STRICT));
    }

    QuorumRequest read(OperationPlan plan, PreferenceList all, long deadline, QuorumRequest.Listener listener) {
        boolean bound = options.sessions() == Sessions.BOUND;
        PreferenceList targets = bound ? all.first() : all;
        int needed = plan.found(options, targets.owners().size());
        boolean sloppy = standInsCount(plan.writes()) && !bound;
        QuorumRequest.Terms terms =
                new QuorumRequest.Terms(needed, false, sloppy, sloppy, bugs.contains(Bug.ANSWERS_COUNTED));
        long id = ++lastId;
        return open(new QuorumRequest(
                id,
                targets,
                terms,
                deadline,
                owner -> new ReplicaMessage.Ask(id, owner, plan.writes(), plan.key()),
                listener));
    }

    QuorumRequest put(
            OperationPlan plan, Datum datum, PreferenceList all, long deadline, QuorumRequest.Listener listener) {
        QuorumRequest.Terms terms = new QuorumRequest.Terms(
                plan.written(options, all.owners().size()),
                options.sessions() == Sessions.BOUND,
                options.hints(),
                standInsCount(true),
                bugs.contains(Bug.ANSWERS_COUNTED));
        long id = ++lastId;
        return open(new QuorumRequest(
                id, all, terms, deadline, owner -> ReplicaMessage.Put.one(id, owner, plan.key(), datum), listener));
    }

    private QuorumRequest open(QuorumRequest poll) {
        polls.put(poll.id, poll);
        return poll;
    }

    void close(@Nullable QuorumRequest poll) {
        if (poll != null) {
            polls.remove(poll.id);
        }
    }

    void end(CoordinatedOperation exchange) {
        exchanges.remove(exchange);
    }

    /** The value to send to the owners, or null if it must be persisted here first and the disk is full. */
    @Nullable
    Datum write(OperationPlan plan, @Nullable Datum found) {
        if (!plan.counts()) {
            return plan.written(found);
        }
        Datum next = plan.written(
                ReplicaStore.merge(found, store.of(ReplicaStore.WRITTEN).get(plan.key())));
        return store.put(ReplicaStore.WRITTEN, Map.of(plan.key(), next)) ? next : null;
    }

    /** Whether a read must write its result to a write quorum, so that later reads cannot return an older value. */
    boolean writesBack(QuorumRequest read, Datum found) {
        return options.writeBack()
                && options.sessions() == Sessions.FREE
                && read.holding(found) < options.write().of(read.owners());
    }

    /** Whether a write needs no further retries or hints. */
    boolean done(QuorumRequest poll) {
        return !options.hints() || poll.settled();
    }

    /** Read repair: sends the merged result of a read to an owner that is behind. */
    void repair(String key, int owner, @Nullable Datum copy, Datum found) {
        if (options.readRepair() && (copy == null || !copy.merge(found).equals(copy))) {
            // The seeded bug gives the value a new timestamp, so it can overwrite a later write.
            Datum given = bugs.contains(Bug.OLDER_VALUE_REPAIRED) ? plans.stampedAgain(found) : found;
            wire.tell(owner, ReplicaMessage.Put.one(0, owner, key, given));
        }
    }
}
