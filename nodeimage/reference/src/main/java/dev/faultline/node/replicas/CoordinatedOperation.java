package dev.faultline.node.replicas;

import dev.faultline.node.datum.Datum;
import dev.faultline.node.part.Service;
import dev.faultline.node.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * One client operation at its coordinator. It reads from the key's owners if necessary, and then writes to them. An
 * operation that ends before the write phase definitely had no effect.
 */
final class CoordinatedOperation {
    /** The number of attempts before the operation times out. */
    static final int TIMES = 5;

    private final Coordinator coordinator;
    private final OperationPlan plan;
    private final long seen;
    private final Service.Answer answer;
    private final long deadline;

    /** The merged result of a read, kept for read repair. */
    private @Nullable Datum found;

    /** The value being written, or null before the write phase. */
    private @Nullable Datum put;

    /** The current quorum request, or null while the owners are uncertain. */
    private @Nullable QuorumRequest poll;

    private int times;
    private boolean answered;

    /**
     * Nothing is sent after {@code deadline}, because after a long pause this operation may hold a value that has since
     * been deleted.
     */
    CoordinatedOperation(Coordinator coordinator, OperationPlan plan, long seen, Service.Answer answer, long deadline) {
        this.coordinator = coordinator;
        this.plan = plan;
        this.seen = seen;
        this.answer = answer;
        this.deadline = deadline;
    }

    void begin() {
        coordinator.later(this::again);
        send();
    }

    /** Discards the replies so far and restarts the current phase, because ownership has changed. */
    void move() {
        coordinator.close(poll);
        poll = null;
        if (!answered) {
            send();
        }
    }

    /** Resumes the operation if it waits for an epoch change. */
    void open() {
        if (poll == null && !answered) {
            send();
        }
    }

    private void send() {
        PreferenceList holders = coordinator.holders(plan.key());
        if (holders == null) {
            return;
        }
        String obstacle = put != null ? null : coordinator.obstacle(plan, holders);
        if (obstacle != null) {
            answer(new Response.Refused(obstacle), 0);
        } else if (put != null) {
            put(put, holders);
        } else if (plan.looks()) {
            read(holders);
        } else {
            write(null, holders);
        }
    }

    private void read(PreferenceList holders) {
        send(coordinator.read(plan, holders, deadline, new QuorumRequest.Listener() {
            @Override
            public void enough(QuorumRequest read) {
                found(read, holders);
            }

            @Override
            public void late(int owner, @Nullable Datum copy) {
                repair(owner, copy);
            }
        }));
    }

    private void send(QuorumRequest next) {
        coordinator.close(poll);
        poll = next;
        next.ask();
    }

    private void found(QuorumRequest read, PreferenceList holders) {
        Datum merged = read.merged();
        if (plan.writes()) {
            write(merged, holders);
            return;
        }
        found = merged;
        if (merged != null && coordinator.writesBack(read, merged)) {
            put(merged, holders);
        } else {
            succeed(merged);
            read.answers().forEach(this::repair);
        }
    }

    private void write(@Nullable Datum merged, PreferenceList holders) {
        Datum next;
        try {
            next = coordinator.write(plan, merged);
        } catch (ArithmeticException e) {
            answer(new Response.Refused(plan.key() + " would be too great"), 0);
            return;
        }
        if (next == null) {
            answer(new Response.Refused("no room on the disk"), 0);
        } else {
            put(next, holders);
        }
    }

    private void put(Datum datum, PreferenceList holders) {
        put = datum;
        send(coordinator.put(plan, datum, holders, deadline, enough -> succeed(datum)));
    }

    private void succeed(@Nullable Datum datum) {
        answer(new Response.Ok(plan.answer().apply(datum)), WriteTimestamps.time(datum));
    }

    private void repair(int owner, @Nullable Datum copy) {
        if (found != null) {
            coordinator.repair(plan.key(), owner, copy, found);
        }
    }

    /**
     * Retries periodically. A write is retried even after the client has its response, until every owner has it or has
     * a hint stored for it.
     */
    private void again() {
        times++;
        if (answered && (put == null || poll == null || coordinator.done(poll))) {
            end();
        } else if (times < TIMES && !coordinator.over(deadline)) {
            if (poll != null) {
                poll.ask();
            }
            coordinator.later(this::again);
        } else {
            if (put != null && poll != null && !coordinator.over(deadline)) {
                poll.hintSilent();
            }
            String reason = poll == null ? "it is being decided who owns " + plan.key() : poll.shortfall();
            answer(plan.writes() && put != null ? new Response.Unknown(reason) : new Response.Refused(reason), 0);
            end();
        }
    }

    private void end() {
        coordinator.close(poll);
        coordinator.end(this);
    }

    private void answer(Response response, long time) {
        if (!answered) {
            answered = true;
            answer.give(response, Math.max(seen, time));
        }
    }
}
