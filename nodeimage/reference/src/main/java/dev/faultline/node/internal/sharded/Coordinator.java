package dev.faultline.node.internal.sharded;

import dev.faultline.node.Bug;
import dev.faultline.node.internal.sharded.data.Answer;
import dev.faultline.node.internal.sharded.data.Answer.Outcome;
import dev.faultline.node.internal.sharded.data.Request;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The leader of the coordinator's group. It logs each transaction and saga, and runs the protocol for it. */
final class Coordinator implements Group.Service {

    /** The coordinator's side of one transaction or saga. */
    interface Protocol {

        /** Starts it. Its beginning is already in the log. */
        void run();

        /** Completes it after the coordinator that started it has failed without logging a decision. */
        void recover();

        /** Carries out a logged decision. This may have been done before, in part or in full. */
        void complete(Outcome decision);
    }

    private final Term term;
    private final CoordinatorLog log;
    private final Router router;
    private final ShardedOptions options;
    private final Map<Long, Consumer<Answer>> waiting = new HashMap<>();

    Coordinator(Term term, CoordinatorLog log, Router router, ShardedOptions options) {
        this.term = term;
        this.log = log;
        this.router = router;
        this.options = options;
    }

    @Override
    public void takeOver() {
        for (Request.Begin begin : log.open()) {
            Protocol protocol = protocol(begin);
            Optional<Outcome> decision = log.decision(begin.id());
            if (decision.isPresent() && begin instanceof Request.BeginSaga && options.has(Bug.COMPENSATION_LOST)) {
                end(begin.id());
            } else {
                decision.ifPresentOrElse(protocol::complete, protocol::recover);
            }
        }
    }

    @Override
    public void serve(Request request, Consumer<Answer> reply) {
        if (request instanceof Request.Begin begin) {
            log.decision(begin.id()).ifPresentOrElse(reply, () -> begin(begin, reply));
        } else {
            term.whenCurrent(() -> reply.accept(new Answer.Ids(log.open().stream()
                    .filter(Request.BeginSaga.class::isInstance)
                    .map(Request.Begin::id)
                    .toList())));
        }
    }

    private void begin(Request.Begin begin, Consumer<Answer> reply) {
        waiting.put(begin.id(), reply);
        term.propose(begin, isNew -> {
            if (isNew == Outcome.OK) {
                protocol(begin).run();
            }
        });
    }

    private Protocol protocol(Request.Begin begin) {
        if (begin instanceof Request.BeginSaga saga) {
            return new Saga(this, term, router, saga, options);
        }
        Request.BeginTransaction transaction = (Request.BeginTransaction) begin;
        return switch (options.commit()) {
            case TWO_PHASE -> new TwoPhaseCommit(this, term, transaction, options);
            case THREE_PHASE -> new ThreePhaseCommit(this, term, transaction, options);
        };
    }

    /** The commit point. The router and the participants learn of a decision only when it is durable. */
    void decide(long id, Outcome outcome, Consumer<Outcome> then) {
        term.log(new Request.Decision(id, outcome), decision -> {
            Consumer<Answer> reply = waiting.remove(id);
            if (reply != null) {
                reply.accept(decision);
            }
            then.accept((Outcome) decision);
        });
    }

    /** From now on, no later coordinator has anything to do for it. */
    void end(long id) {
        term.log(new Request.End(id), ended -> {});
    }
}
