package dev.faultline.harness.search.deploy;

import dev.faultline.checkers.journey.FullPages;
import dev.faultline.checkers.journey.JourneyOutline;
import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.checkers.journey.JourneyRequest;
import dev.faultline.checkers.journey.JourneyRequest.Role;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.search.frame.OnDemandOperations;
import dev.faultline.harness.search.frame.OnDemandOperations.Request;
import dev.faultline.harness.search.frame.SearchEnded;
import dev.faultline.harness.search.frame.SearchProgress;
import dev.faultline.harness.search.frame.SearchTimer;
import dev.faultline.harness.search.journey.JourneyClient;
import dev.faultline.harness.search.journey.JourneyWalk;
import dev.faultline.harness.search.journey.RepeatableSteps;
import dev.faultline.harness.support.PhaseCounter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Sends the replays of a journey during a deployment. A replay can be cut after a write, and be finished on another version. */
final class JourneyReplays implements JourneyClient.Transport {
    /** Sends every step to the first entry node. */
    static final IntUnaryOperator FIRST_NODE = position -> 0;

    /** Replays that are this far apart disagree on a field that counts seconds. */
    static final Duration BETWEEN_SAMPLES = Duration.ofMillis(1100);

    private static final Duration SLOW_STEP = Duration.ofMillis(100);
    private static final int SERVER_ERROR = 500;
    private static final int HEALTHY_SAMPLES = 3;

    private final OnDemandOperations operations;
    private final SearchTimer timer;
    private final SearchProgress progress;
    private final ServingContainers containers;
    private final JourneyClient client;
    private final Set<String> serverErrors = new LinkedHashSet<>();
    private boolean latestHasFailed;

    /**
     * What was sent of a replay.
     *
     * @param replies the last one at each position
     */
    record Replay(JourneyWalk walk, SortedMap<Integer, JourneyReply> replies) {}

    /** A replay that has been sent up to a write, with its number and its time. */
    record Cut(JourneyWalk walk, int write, long madeAt) {}

    /** Says whether a read is to be sent again. */
    interface Patience {
        Patience NONE = (position, reply, again) -> reply;

        /** Returns the reply that counts. */
        JourneyReply settle(int position, JourneyReply reply, Supplier<JourneyReply> again);
    }

    /** It asks the client for the outline, so only the search's thread may create it. */
    JourneyReplays(DeploymentParts parts) {
        operations = parts.operations();
        timer = parts.timer();
        progress = parts.progress();
        containers = parts.containers();
        Completion outline = ask(new Operation(JourneyOutline.FUNCTION, null));
        client = new JourneyClient(JourneyOutline.of(outline.value()), this, parts.recoveryTime());
    }

    JourneyOutline outline() {
        return client.log().outline();
    }

    FullPages pages() {
        return client.log().pages();
    }

    /** Replays the journey on the old version. The first replay meets an empty system, so it is no sample. */
    HealthyReplies learnOld() {
        requireWhole(finish(client.begin(Role.REHEARSAL, 0), FIRST_NODE, Patience.NONE));
        HealthyReplies healthy = sample(Role.HEALTHY);
        healthy.samples().forEach(this::requireWhole);
        List<JourneyOutline.Step> reads = readsAmongPosts();
        if (reads.isEmpty()) {
            return healthy;
        }
        client.startOver(outline().corrected(reads));
        return sample(Role.HEALTHY);
    }

    /** A journey that sends every request with POST, as with GraphQL, has no known read. The experiment is too slow for other journeys. */
    private List<JourneyOutline.Step> readsAmongPosts() {
        List<JourneyOutline.Step> fromFirstWrite = outline().steps().stream()
                .dropWhile(step -> step.kind() != JourneyOutline.Kind.WRITE)
                .toList();
        if (fromFirstWrite.stream().anyMatch(JourneyOutline.Step::isRead)) {
            return List.of();
        }
        try (PhaseCounter replays = progress.phase("read experiment", 2)) {
            return new RepeatableSteps(client, replays)
                    .among(fromFirstWrite.stream()
                            .filter(step -> step.kind() == JourneyOutline.Kind.WRITE
                                    && step.basis() == JourneyOutline.Basis.ASSUMED)
                            .toList());
        }
    }

    private void requireWhole(Replay replay) {
        replay.replies.forEach((position, reply) -> {
            if (reply.stopsReplay()) {
                throw new SearchEnded("the journey fails on the old version, where "
                        + outline().at(position).title() + " got "
                        + reply.signature().text()
                        + ": " + Excerpts.line(reply.problem()));
            }
        });
    }

    /** Replays it on the new version. */
    HealthyReplies learnNew() {
        return sample(Role.DEPLOYMENT);
    }

    /** The last sample is slow, so that a field which lags behind a write is seen to be unstable. */
    private HealthyReplies sample(Role role) {
        List<Replay> samples = new ArrayList<>();
        while (samples.size() < HEALTHY_SAMPLES - 1) {
            samples.add(finish(client.begin(role, 0), FIRST_NODE, Patience.NONE));
        }
        timer.pause(BETWEEN_SAMPLES);
        samples.add(finish(
                client.begin(role, 0),
                position -> {
                    timer.pause(outline().at(Math.max(1, position - 1)).isRead() ? Duration.ZERO : SLOW_STEP);
                    return 0;
                },
                Patience.NONE));
        return new HealthyReplies(samples);
    }

    /**
     * The writes after which replays are cut: the last, the one before the first deletion, and others at even distances. A finished
     * replay alone would leave nothing behind of what it deletes.
     */
    List<Integer> cutPoints(int most) {
        List<JourneyOutline.Step> writes = outline().all(JourneyOutline.Kind.WRITE);
        if (writes.isEmpty()) {
            throw new SearchEnded("the journey has no write, so the old version stores nothing");
        }
        Set<Integer> indexes = new LinkedHashSet<>(List.of(writes.size() - 1));
        IntStream.range(1, writes.size())
                .filter(index -> writes.get(index).request().startsWith("DELETE "))
                .findFirst()
                .ifPresent(index -> indexes.add(index - 1));
        indexes.addAll(EvenOrder.of(writes.size() - 1));
        return indexes.stream()
                .limit(most)
                .sorted()
                .map(index -> writes.get(index).number())
                .toList();
    }

    /** Empty unless each write so far has succeeded as usual. */
    Optional<Cut> tryCut(int write) {
        operations.preferNode(0);
        JourneyWalk walk = client.begin(Role.DEPLOYMENT, 0);
        return walk.advanceTo(write + 1) ? Optional.of(new Cut(walk, write, timer.now())) : Optional.empty();
    }

    Cut cut(int write) {
        return tryCut(write)
                .orElseThrow(() -> new SearchEnded(outline().at(write).title()
                        + " or a write before it fails once an unfinished replay has left its data behind;"
                        + " put {fresh} into its names"));
    }

    /** @param nodeOf the number of the entry node that gets each position */
    Replay replay(IntUnaryOperator nodeOf, Patience patience) {
        return finish(client.begin(Role.DEPLOYMENT, 0), nodeOf, patience);
    }

    Replay finish(Cut cut, IntUnaryOperator nodeOf, Patience patience) {
        return finish(cut.walk.branch(), nodeOf, patience);
    }

    private Replay finish(JourneyWalk walk, IntUnaryOperator nodeOf, Patience patience) {
        SortedMap<Integer, JourneyReply> replies = new TreeMap<>();
        for (int position : walk.remaining()) {
            operations.preferNode(nodeOf.applyAsInt(position));
            JourneyReply reply = walk.take(position);
            boolean mayRepeat = outline().at(position).isRead() && !reply.isUnsendable();
            replies.put(position, mayRepeat ? patience.settle(position, reply, () -> walk.take(position)) : reply);
            if (latestHasFailed && !outline().at(position).isRead()) {
                break; // What follows a failed write shows nothing more, and each wrong read would be awaited.
            }
        }
        return new Replay(walk, replies);
    }

    @Override
    public void perform(Operation operation) {
        JourneyReply reply = client.record(operation, ask(operation));
        JourneyRequest request = JourneyRequest.of(operation.value());
        latestHasFailed = !reply.isAnswered()
                && request.expected().isKnown()
                && !reply.signature().equals(request.expected());
        if (latestHasFailed && reply.status() == SERVER_ERROR) {
            serverErrors.add(outline().at(request.position()).title());
        }
        if (!reply.isAnswered()) {
            containers.requireRunning();
        }
    }

    /** The steps that have got a server error unlike their healthy replies. A repetition may have cured it. */
    Set<String> serverErrors() {
        return serverErrors;
    }

    @Override
    public Completion ask(Operation operation) {
        return timer.join(operations.send(Request.of(operation)));
    }

    /** A read whose reply is wrong is polled instead. */
    @Override
    public void settle(int step) {}

    @Override
    public void pause(Duration time) {
        timer.pause(time);
    }

    @Override
    public long nanos() {
        return timer.now();
    }
}
