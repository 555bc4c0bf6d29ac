package dev.faultline.harness.search.deploy;

import dev.faultline.checkers.journey.ExpectedReply;
import dev.faultline.checkers.journey.ExpectedReply.Difference;
import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.search.record.DeploymentSeen.WrongField;
import java.util.List;
import java.util.Optional;

/**
 * A reply with fields that are not the expected ones.
 *
 * @param request such as {@code step list-notes (GET /notes)}
 * @param differences the clearest first; never empty
 */
record WrongReply(String request, JourneyReply reply, List<Difference> differences) {
    private static final int FIELDS_KEPT = 10;

    static Optional<WrongReply> of(String request, JourneyReply reply, List<Difference> differences) {
        return differences.isEmpty() ? Optional.empty() : Optional.of(new WrongReply(request, reply, differences));
    }

    /** Whether the request was served, and only its data is wrong. */
    boolean isInBody() {
        return differences.get(0).isInBody();
    }

    /** Whether both are wrong in a field of the same request. */
    boolean resembles(WrongReply other) {
        return request.equals(other.request)
                && differences.stream()
                        .anyMatch(one -> other.differences.stream()
                                .anyMatch(two -> one.field().equals(two.field())));
    }

    /** Such as {@code step list (GET /notes) had $[*].euros 300.0 instead of 3.0}. */
    String clause() {
        Difference first = differences.get(0);
        String values = Excerpts.line(first.actual()) + " instead of " + Excerpts.line(first.expected());
        if (first.field().equals(JourneyReply.STATUS)) {
            String problem =
                    reply.isAnswered() || reply.problem().isEmpty() ? "" : " (" + Excerpts.line(reply.problem()) + ")";
            return request + " got " + values + problem;
        } else if (first.actual().equals(ExpectedReply.ABSENT)) {
            return request + " lacked " + Excerpts.line(first.field());
        }
        return request + " had " + Excerpts.line(first.field()) + " = " + values;
    }

    List<WrongField> fields() {
        return differences.stream()
                .limit(reply.isAnswered() ? FIELDS_KEPT : 1)
                .map(one -> new WrongField(
                        request,
                        Excerpts.line(one.field()),
                        Excerpts.line(one.expected()),
                        Excerpts.line(one.actual())))
                .toList();
    }
}
