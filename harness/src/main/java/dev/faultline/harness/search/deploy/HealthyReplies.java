package dev.faultline.harness.search.deploy;

import dev.faultline.checkers.journey.ExpectedReply;
import dev.faultline.checkers.journey.ExpectedReply.Difference;
import dev.faultline.checkers.journey.JourneyOutline;
import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.checkers.journey.ReplySignature;
import dev.faultline.harness.search.deploy.JourneyReplays.Replay;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What the undisturbed replays of one version agree on. */
final class HealthyReplies {
    private final List<Replay> samples;
    private final Map<Integer, Optional<ExpectedReply>> agreed = new HashMap<>();

    HealthyReplies(List<Replay> samples) {
        this.samples = samples;
    }

    List<Replay> samples() {
        return samples;
    }

    /** Empty if no sample has sent this position. */
    Optional<ExpectedReply> at(int position) {
        return agreed.computeIfAbsent(
                position,
                any -> ExpectedReply.agreedBy(samples.stream()
                        .flatMap(sample -> Stream.ofNullable(sample.replies().get(position)))
                        .toList()));
    }

    /** The fields at this position that differ from one replay to the next, such as IDs. */
    Set<String> unstableAt(int position) {
        return at(position).map(ExpectedReply::unstable).orElse(Set.of());
    }

    /** The fields in which a reply differs from the healthy ones. */
    List<Difference> differences(int position, JourneyReply reply) {
        return at(position).map(expected -> expected.differences(reply)).orElse(List.of());
    }

    /** Whether the rest of a cut replay has read what its beginning had written, before it wrote again. */
    boolean showEarlierWrites(JourneyOutline outline, Replay rest) {
        return rest.replies().entrySet().stream()
                .takeWhile(sent -> outline.at(sent.getKey()).kind() != JourneyOutline.Kind.WRITE)
                .anyMatch(sent -> showsOwnData(outline.at(sent.getKey()), sent.getValue(), unstableAt(sent.getKey())));
    }

    private static boolean showsOwnData(JourneyOutline.Step step, JourneyReply reply, Set<String> unstable) {
        boolean asksForIt = !step.flow().related().isEmpty() || step.kind() == JourneyOutline.Kind.EFFECT;
        return step.isRead()
                && reply.status() / 100 == 2
                && reply.fields().entrySet().stream()
                        .filter(field -> !unstable.contains(field.getKey()))
                        .filter(field -> !(field.getKey().endsWith(".length")
                                && field.getValue().equals("0")))
                        .anyMatch(field -> asksForIt
                                || field.getKey().contains(JourneyReply.FRESH)
                                || field.getValue().contains(JourneyReply.FRESH));
    }

    /** Present if the journey cannot count this reply as served, although these replays were. A read may get another status. */
    Optional<WrongReply> failureOf(JourneyOutline outline, int position, JourneyReply reply) {
        ReplySignature usual = at(position).map(ExpectedReply::signature).orElse(ReplySignature.UNKNOWN);
        JourneyOutline.Step step = outline.at(position);
        boolean served = reply.signature().equals(usual)
                || reply.acknowledges(usual)
                || (reply.isAnswered() && (step.isRead() || !usual.isKnown()));
        if (served && !reply.stopsReplay()) {
            return Optional.empty();
        }
        String actual = reply.signature().text()
                + (reply.isAnswered() && !reply.problem().isEmpty() ? " (" + reply.problem() + ")" : "");
        return WrongReply.of(step.title(), reply, List.of(new Difference(JourneyReply.STATUS, usual.text(), actual)));
    }
}
