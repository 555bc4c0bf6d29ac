package dev.faultline.harness.search.deploy;

import dev.faultline.checkers.journey.JourneyOutline;
import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.harness.search.deploy.JourneyReplays.Cut;
import dev.faultline.harness.search.deploy.JourneyReplays.Replay;
import dev.faultline.harness.search.deploy.StoredData.Question;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The old version begins replays of a journey. The new one finishes them, and serves another from its beginning. */
final class JourneyData implements StoredData {
    /** Each trial finishes them all. */
    private static final int CUTS_MAX = 2;

    private final Supplier<JourneyReplays> opening;
    private final List<Replay> finished = new ArrayList<>();
    private @Nullable Filled filled;
    private @Nullable Replay latest;

    private record Filled(JourneyReplays replays, HealthyReplies healthy, List<Cut> cuts) {}

    JourneyData(Supplier<JourneyReplays> opening) {
        this.opening = opening;
    }

    @Override
    public String fill() {
        JourneyReplays replays = opening.get();
        HealthyReplies healthy = replays.learnOld();
        List<Cut> cuts = new ArrayList<>(
                replays.cutPoints(CUTS_MAX).stream().map(replays::cut).toList());
        // The last one only reads, so it comes before the others add rows.
        Collections.reverse(cuts);
        filled = new Filled(replays, healthy, cuts);
        return (healthy.samples().size() + 1 + cuts.size()) + " replays";
    }

    private Filled filled() {
        return Objects.requireNonNull(filled);
    }

    @Override
    public Map<Question, JourneyReply> exercise(Patience patience) {
        Map<Question, JourneyReply> replies = new LinkedHashMap<>();
        JourneyReplays replays = filled().replays;
        finished.clear();
        for (Cut cut : filled().cuts) {
            Replay rest = replays.finish(cut, JourneyReplays.FIRST_NODE, inRound(cut.write(), patience));
            add(replies, cut.write(), rest);
            finished.add(rest);
        }
        Replay whole = replays.replay(JourneyReplays.FIRST_NODE, inRound(0, patience));
        add(replies, 0, whole);
        latest = whole;
        return replies;
    }

    private JourneyReplays.Patience inRound(int round, Patience patience) {
        return (position, reply, again) -> patience.settle(question(round, position), reply, again);
    }

    private void add(Map<Question, JourneyReply> replies, int round, Replay replay) {
        replay.replies().forEach((position, reply) -> replies.put(question(round, position), reply));
    }

    private Question question(int round, int position) {
        return new Question(
                round, position, filled().replays.outline().at(position).title());
    }

    @Override
    public Optional<WrongReply> firstFailure(Map<Question, JourneyReply> replies) {
        JourneyOutline outline = filled().replays.outline();
        return replies.entrySet().stream()
                .flatMap(sent ->
                        filled().healthy.failureOf(outline, sent.getKey().position(), sent.getValue()).stream())
                .findFirst();
    }

    @Override
    public boolean showsFill(Map<Question, JourneyReply> replies) {
        return finished.stream()
                .anyMatch(replay ->
                        filled().healthy.showEarlierWrites(filled().replays.outline(), replay));
    }

    @Override
    public Function<Question, Set<String>> learnVaryingFields() {
        HealthyReplies ofNew = new HealthyReplies(List.of(
                Objects.requireNonNull(latest),
                filled().replays.replay(JourneyReplays.FIRST_NODE, JourneyReplays.Patience.NONE)));
        return question -> Stream.of(filled().healthy, ofNew)
                .flatMap(version -> version.unstableAt(question.position()).stream())
                .collect(Collectors.toSet());
    }
}
