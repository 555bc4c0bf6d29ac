package dev.faultline.node.internal.sharded;

import dev.faultline.node.internal.sharded.data.Answer;
import dev.faultline.node.internal.sharded.data.Answer.Outcome;
import dev.faultline.node.internal.sharded.data.Request;
import java.util.List;
import java.util.function.Consumer;

/**
 * How a participant of three-phase commit decides when the coordinator has fallen silent. This is the decentralized
 * variant: each participant asks all others for their states, instead of electing a new coordinator.
 */
final class TerminationProtocol {

    private TerminationProtocol() {}

    static void run(Term term, Request.Prepare transaction, long timeoutNanos, Consumer<Outcome> decide) {
        term.within(timeoutNanos)
                .callAll(
                        transaction.participants(),
                        group -> new Request.StateRequest(transaction.id()),
                        states -> decide.accept(terminationRule(states)));
    }

    /** A participant that has not answered counts as crashed, and is ignored. */
    static Outcome terminationRule(List<Answer> states) {
        if (states.contains(Outcome.OK)) {
            return Outcome.OK;
        }
        boolean aborted = states.stream().anyMatch(state -> state instanceof Outcome outcome && outcome.isAbort());
        return !aborted && states.contains(Outcome.PRE_COMMITTED) ? Outcome.OK : Outcome.ABORTED;
    }
}
