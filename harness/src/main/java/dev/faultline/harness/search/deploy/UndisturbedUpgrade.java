package dev.faultline.harness.search.deploy;

import dev.faultline.checkers.journey.ExpectedReply;
import dev.faultline.checkers.journey.ExpectedReply.Difference;
import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.harness.fault.call.CallPoint;
import dev.faultline.harness.fault.call.DurableCall;
import dev.faultline.harness.search.deploy.StoredData.Question;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What two upgrades of the same data agree on, if nothing disturbs them.
 *
 * @param startTime how long the slower of them took until all containers were ready
 * @param rejected the calls that got an error all the same
 */
record UndisturbedUpgrade(
        List<DurableCall> calls, Duration startTime, Set<String> rejected, Map<Question, ExpectedReply> replies) {
    /** One upgrade. */
    record Sample(
            List<DurableCall> calls, Duration startTime, Set<String> rejected, Map<Question, JourneyReply> replies) {}

    static UndisturbedUpgrade of(Sample first, Sample second, Function<Question, Set<String>> varying) {
        Set<CallPoint> again = second.calls.stream().map(DurableCall::after).collect(Collectors.toSet());
        Map<Question, ExpectedReply> replies = new HashMap<>();
        first.replies.forEach((question, reply) -> {
            JourneyReply other = second.replies.get(question);
            if (other != null) {
                replies.put(
                        question,
                        ExpectedReply.agreedBy(List.of(reply, other))
                                .orElseThrow()
                                .ignoring(varying.apply(question)));
            }
        });
        return new UndisturbedUpgrade(
                first.calls.stream()
                        .filter(call -> again.contains(call.after()))
                        .toList(),
                Collections.max(List.of(first.startTime, second.startTime)),
                Stream.concat(first.rejected.stream(), second.rejected.stream()).collect(Collectors.toSet()),
                replies);
    }

    /** The same, without the fields in which these replies of another undisturbed upgrade differ. */
    UndisturbedUpgrade ignoringChangesIn(Map<Question, JourneyReply> later) {
        Map<Question, ExpectedReply> stable = new HashMap<>(replies);
        later.forEach((question, reply) -> stable.computeIfPresent(
                question,
                (any, expected) -> expected.ignoring(expected.differences(reply).stream()
                        .map(Difference::field)
                        .toList())));
        return new UndisturbedUpgrade(calls, startTime, rejected, stable);
    }

    List<Difference> differences(Question question, JourneyReply reply) {
        ExpectedReply expected = replies.get(question);
        return expected == null ? List.of() : expected.differences(reply);
    }

    Optional<WrongReply> firstWrong(Map<Question, JourneyReply> actual) {
        return actual.entrySet().stream()
                .flatMap(
                        sent -> WrongReply.of(
                                sent.getKey().title(), sent.getValue(), differences(sent.getKey(), sent.getValue()))
                                .stream())
                .findFirst();
    }

    int fieldsCompared() {
        return replies.values().stream()
                .mapToInt(reply -> reply.fields().size())
                .sum();
    }
}
