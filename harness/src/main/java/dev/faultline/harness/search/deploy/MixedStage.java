package dev.faultline.harness.search.deploy;

import dev.faultline.harness.search.deploy.JourneyReplays.Cut;
import dev.faultline.harness.search.deploy.ReplayJudge.Sample;
import dev.faultline.harness.search.deploy.ReplayJudge.Situation;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.StackVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Replays a journey while old and new replicas run side by side. The replies are judged later, when those of the new version are known. */
final class MixedStage {
    private static final int CUTS_MAX = 2;
    private static final Situation ANY_REPLICA =
            new Situation("while old and new replicas served side by side", JourneyReplays.FIRST_NODE);
    private static final Situation OLD_ALONE =
            new Situation("on an old replica, once the new version had started", JourneyReplays.FIRST_NODE);

    private final DeploymentParts parts;
    private final JourneyReplays replays;
    private final JourneyReplays.Patience patience;
    private final List<Sample> samples = new ArrayList<>();
    private final List<Cut> cuts = new ArrayList<>();
    private List<String> oldLog = List.of();

    MixedStage(DeploymentParts parts, JourneyReplays replays, JourneyReplays.Patience patience) {
        this.parts = parts;
        this.replays = replays;
        this.patience = patience;
    }

    /** Call it once one replica of each changed service is new. */
    void replay() {
        OptionalInt old = entryNodeOf(StackVersion.OLD);
        OptionalInt next = entryNodeOf(StackVersion.NEW);
        if (old.isPresent() && next.isPresent()) {
            situations(old.getAsInt(), next.getAsInt()).forEach(each -> samples.addAll(twice(each)));
            parts.containers().requireRunning();
        } else {
            replayBehindBalancer();
        }
        oldLog = parts.containers().logWithError(StackVersion.OLD);
    }

    private OptionalInt entryNodeOf(StackVersion version) {
        return parts.stack().replicas().stream()
                .filter(container -> container.version() == version)
                .flatMap(container -> container.node().stream())
                .mapToInt(node -> parts.entry().indexOf(node.name()))
                .filter(index -> index >= 0)
                .findFirst();
    }

    private List<Situation> situations(int old, int next) {
        IntPredicate reads = position -> replays.outline().at(position).isRead();
        String alternating = "when the requests alternated between an old and a new replica";
        return List.of(
                new Situation(OLD_ALONE.words(), position -> old),
                new Situation(
                        "when an old replica wrote and a new one read", position -> reads.test(position) ? next : old),
                new Situation(
                        "when a new replica wrote and an old one read", position -> reads.test(position) ? old : next),
                new Situation(alternating, position -> position % 2 == 0 ? old : next),
                new Situation(alternating, position -> position % 2 == 0 ? next : old));
    }

    /** No client can choose a replica there, and a balancer may hide a failing one. So the old ones also have to serve alone. */
    private void replayBehindBalancer() {
        samples.addAll(twice(ANY_REPLICA));
        List<Cut> ofBoth = cutTwice();
        List<DeployedContainer> upgraded = parts.stack().tiers().stream()
                .filter(tier -> !tier.startsTogether())
                .flatMap(tier -> tier.changed().stream())
                .filter(container -> container.version() == StackVersion.NEW
                        && parts.stack().replicas().contains(container))
                .toList();
        parts.containers().without(upgraded, () -> {
            samples.addAll(twice(OLD_ALONE));
            Situation reading =
                    new Situation("when an old replica read what both versions had written", OLD_ALONE.nodeOf());
            ofBoth.forEach(cut ->
                    samples.add(new Sample(reading, replays.finish(cut, reading.nodeOf(), patience), cut.write())));
            cuts.addAll(cutTwice());
        });
    }

    private List<Cut> cutTwice() {
        return replays.cutPoints(CUTS_MAX).stream()
                .flatMap(write -> Stream.of(write, write))
                .flatMap(write -> replays.tryCut(write).stream())
                .toList();
    }

    private List<Sample> twice(Situation situation) {
        return IntStream.range(0, 2)
                .mapToObj(any -> new Sample(situation, replays.replay(situation.nodeOf(), patience), 0))
                .toList();
    }

    /** Call it once all replicas are new. They read what the old ones have written on the new schema. */
    void finishCuts() {
        Situation reading = new Situation(
                "when the new version read what an old replica had written beside it", JourneyReplays.FIRST_NODE);
        cuts.forEach(
                cut -> samples.add(new Sample(reading, replays.finish(cut, reading.nodeOf(), patience), cut.write())));
    }

    List<Sample> samples() {
        return samples;
    }

    /** Sends the requests of an alarm to the same nodes again, which all run the new version now. */
    List<Sample> control(Situation situation) {
        return twice(situation);
    }

    /** The errors that an old replica has logged during the stage. */
    List<String> oldLog() {
        return oldLog;
    }
}
