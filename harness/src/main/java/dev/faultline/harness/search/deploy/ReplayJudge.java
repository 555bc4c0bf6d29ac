package dev.faultline.harness.search.deploy;

import dev.faultline.checkers.journey.ExpectedReply;
import dev.faultline.checkers.journey.ExpectedReply.Difference;
import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.checkers.journey.VersionComparison;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.search.deploy.JourneyReplays.Replay;
import dev.faultline.harness.system.version.StackVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the replays of a stage with the healthy replays of both versions. */
final class ReplayJudge {
    private final JourneyReplays replays;
    private final HealthyReplies old;
    private final HealthyReplies next;
    private final Map<List<Integer>, Set<String>> changedByTime = new HashMap<>();
    private final Set<String> unfilled = new TreeSet<>();
    private final Set<String> extraFields = new TreeSet<>();
    private final Set<String> fullPages = new TreeSet<>();

    /**
     * A replay that is to be judged.
     *
     * @param cut the write after which it was interrupted; 0 if it ran in one piece
     */
    record Sample(Situation situation, Replay replay, int cut) {}

    /**
     * Which versions a replay has met.
     *
     * @param words such as {@code when the old replica wrote and the new one read}
     * @param nodeOf the number of the entry node that gets each position
     */
    record Situation(String words, IntUnaryOperator nodeOf) {}

    /** The wrong reply of a sample. */
    record Alarm(Sample sample, int position, WrongReply reply) {
        String sentence() {
            return sample.situation.words + ", " + reply.clause();
        }
    }

    ReplayJudge(JourneyReplays replays, HealthyReplies old, HealthyReplies next) {
        this.replays = replays;
        this.old = old;
        this.next = next;
    }

    /** The alarms of all samples, each in the order of its requests. */
    List<Alarm> alarms(List<Sample> samples) {
        List<Alarm> alarms = new ArrayList<>();
        for (Sample sample : samples) {
            sample.replay
                    .replies()
                    .forEach((position, reply) -> WrongReply.of(
                                    titleAt(position), reply, differences(sample.cut, position, reply))
                            .ifPresent(wrong -> alarms.add(new Alarm(sample, position, wrong))));
        }
        return alarms;
    }

    /** The first alarm that another sample has too. */
    static Optional<Alarm> firstRecurring(List<Alarm> alarms) {
        return alarms.stream()
                .filter(alarm -> alarms.stream()
                        .anyMatch(other -> other.sample.replay.walk().number()
                                        != alarm.sample.replay.walk().number()
                                && other.reply.resembles(alarm.reply)))
                .findFirst();
    }

    private List<Difference> differences(int cut, int position, JourneyReply reply) {
        List<Difference> all = differencesOnAnyPage(cut, position, reply);
        List<Difference> wrong = cut == 0 ? all : replays.pages().unexplained(position, reply, all);
        if (wrong.size() < all.size()) {
            fullPages.add(titleAt(position));
        }
        return wrong;
    }

    /** The wrong fields, including those of rows that a full page may have hidden. */
    List<Difference> differencesOnAnyPage(int cut, int position, JourneyReply reply) {
        Optional<ExpectedReply> ofOld = old.at(position).map(healthy -> healthy.ignoring(changedByTime(cut, position)));
        Optional<ExpectedReply> ofNew = next.at(position);
        if (ofOld.isEmpty() || ofNew.isEmpty()) {
            return List.of();
        }
        VersionComparison comparison = VersionComparison.of(ofOld.get(), ofNew.get(), reply);
        if (comparison.wrong().isEmpty()) {
            comparison.extra().stream()
                    .filter(extra -> !extra.field().startsWith(JourneyReply.TEXT))
                    .forEach(extra -> extraFields.add(extra.field() + " of "
                            + replays.outline().at(position).name()));
        }
        WrongReply.of(titleAt(position), reply, comparison.unfilled()).ifPresent(wrong -> unfilled.add(wrong.clause()));
        return comparison.wrong();
    }

    /**
     * Leaves out what time alone changes, as a replay has shown that one version has begun and, after a pause, finished. The rows that a
     * full page has hidden are left to each sample.
     */
    void addControl(int cut, Replay control, StackVersion version) {
        HealthyReplies healthy = version == StackVersion.OLD ? old : next;
        control.replies()
                .forEach((position, reply) -> replays.pages()
                        .unexplained(position, reply, healthy.differences(position, reply))
                        .forEach(difference -> changedByTime(cut, position).add(difference.field())));
    }

    private Set<String> changedByTime(int cut, int position) {
        return changedByTime.computeIfAbsent(List.of(cut, position), any -> new HashSet<>());
    }

    /** Whether some cut replay has read what it had written before its cut. Silence is no evidence. */
    boolean showsEarlierWrites(List<Sample> samples) {
        return samples.stream()
                .anyMatch(sample -> sample.cut > 0 && old.showEarlierWrites(replays.outline(), sample.replay));
    }

    /** The first new field that has taken the place of another, but is empty for earlier data. */
    Optional<String> unfilledField() {
        return unfilled.stream().findFirst();
    }

    private String titleAt(int position) {
        return replays.outline().at(position).title();
    }

    /** How many fields are stable in both versions, or in the only one that has them. */
    int fieldsCompared() {
        return replays.outline().comparedAfter(0).stream()
                .mapToInt(position -> (int) Stream.of(old, next)
                        .flatMap(version -> version.at(position).stream())
                        .flatMap(reply -> reply.fields().keySet().stream())
                        .distinct()
                        .filter(field -> !old.unstableAt(position).contains(field)
                                && !next.unstableAt(position).contains(field))
                        .count())
                .sum();
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        replays.outline().steps().stream()
                .flatMap(step -> changeAt(step.number()).stream())
                .findFirst()
                .ifPresent(change -> warnings.add(
                        "the versions reply differently, which fails no claim: on the new one, " + change.clause()));
        if (!extraFields.isEmpty()) {
            warnings.add("extra fields match neither version's healthy replay: " + some(extraFields));
        }
        if (!fullPages.isEmpty()) {
            warnings.add("newer rows may have pushed the earlier ones off the full page of " + some(fullPages)
                    + ", so that list was not compared; filter it by a fresh name");
        }
        return warnings;
    }

    private Optional<WrongReply> changeAt(int position) {
        JourneyReply reply = next.samples().get(0).replies().get(position);
        return old.at(position)
                .flatMap(ofOld -> next.at(position).map(ofNew -> VersionComparison.changes(ofOld, ofNew)))
                .flatMap(changes -> WrongReply.of(titleAt(position), Objects.requireNonNull(reply), changes));
    }

    private static String some(Set<String> names) {
        return Excerpts.line(names.stream().limit(3).collect(Collectors.joining(", ")))
                + (names.size() > 3 ? " and " + (names.size() - 3) + " more" : "");
    }
}
