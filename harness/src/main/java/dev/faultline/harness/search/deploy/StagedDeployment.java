package dev.faultline.harness.search.deploy;

import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.harness.search.deploy.JourneyReplays.Cut;
import dev.faultline.harness.search.deploy.JourneyReplays.Patience;
import dev.faultline.harness.search.deploy.JourneyReplays.Replay;
import dev.faultline.harness.search.deploy.ReplayJudge.Alarm;
import dev.faultline.harness.search.deploy.ReplayJudge.Sample;
import dev.faultline.harness.search.deploy.ReplayJudge.Situation;
import dev.faultline.harness.search.record.DeploySymptoms;
import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.DeploymentSeen.Claim;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import dev.faultline.harness.search.record.Trial;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.StartOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes a stack through the stages of a deployment, and replays a journey at each. It goes on after a claim has failed, if it can. */
final class StagedDeployment extends DeploymentSearch {
    private static final int CUTS_MAX = 3;

    private final ClaimOutcomes claims;
    private final DeployedStack stack;
    private final LateReads lateReads;
    private final Map<Integer, Replay> controls = new HashMap<>();
    private @Nullable Filled filled;
    private int fieldsCompared;

    /** The old version's healthy replies, and the replays that it has begun. */
    private record Filled(JourneyReplays replays, HealthyReplies healthy, List<Cut> cuts) {}

    StagedDeployment(DeploymentParts parts, boolean claimsSideBySide, boolean claimsRollback) {
        super(parts);
        stack = parts.stack();
        claims = new ClaimOutcomes(parts.progress());
        lateReads = new LateReads(parts.timer(), LateReads.BRIEF);
        if (stack.replicas().isEmpty()) {
            claims.set(Claim.SIDE_BY_SIDE, State.NOT_APPLICABLE, "no changed service has several replicas");
        } else if (!claimsSideBySide) {
            claims.set(Claim.SIDE_BY_SIDE, State.NOT_CLAIMED, "");
        }
        if (!claimsRollback) {
            claims.set(Claim.ROLLBACK, State.NOT_CLAIMED, "");
        }
    }

    @Override
    public void observe() {
        parts.requireChange();
        JourneyReplays replays = new JourneyReplays(parts);
        HealthyReplies healthy = replays.learnOld();
        List<Cut> paused =
                replays.cutPoints(CUTS_MAX).stream().map(replays::cut).toList();
        parts.timer().pause(JourneyReplays.BETWEEN_SAMPLES);
        paused.forEach(cut -> controls.put(cut.write(), replays.finish(cut, JourneyReplays.FIRST_NODE, Patience.NONE)));
        filled = new Filled(replays, healthy, cutTwice(replays));
        parts.progress()
                .report("filled", parts.title(StackVersion.OLD) + " has begun " + filled.cuts.size() + " replays");
    }

    /** A difference counts only if it recurs, and a cut replay can be finished only once. */
    private static List<Cut> cutTwice(JourneyReplays replays) {
        return replays.cutPoints(CUTS_MAX).stream()
                .flatMap(write -> Stream.of(replays.cut(write), replays.cut(write)))
                .toList();
    }

    private Filled filled() {
        return Objects.requireNonNull(filled);
    }

    private JourneyReply settle(int position, JourneyReply reply, Supplier<JourneyReply> again) {
        String step = filled().replays.outline().at(position).name();
        return lateReads.settle(step, reply, each -> filled().healthy.differences(position, each), again);
    }

    @Override
    void deploy() {
        MixedStage mixed = new MixedStage(parts, filled().replays, this::settle);
        Optional<StartOutcome> failure = upgrade(mixed);
        if (failure.isPresent()) {
            claims.fail(
                    Claim.KEEPS_DATA,
                    DeploySymptoms.DOES_NOT_START,
                    parts.title(StackVersion.NEW) + " did not start on the old version's data",
                    failure.get());
            return;
        }
        Optional<ReplayJudge> judge;
        try {
            judge = tryNewVersion(mixed);
        } catch (ServingContainers.Exit exit) {
            claims.fail(
                    Claim.KEEPS_DATA,
                    DeploySymptoms.FAILS,
                    "while " + parts.title(StackVersion.NEW) + " served the journey",
                    exit.outcome());
            return;
        }
        if (judge.isPresent()) {
            if (claims.hasNoFailure()) {
                filled().replays.serverErrors().stream()
                        .limit(1)
                        .forEach(step -> claims.warn(
                                step + " got 500 during the deployment, and succeeded when it was repeated"));
            }
            if (claims.isOpen(Claim.ROLLBACK)) {
                rollBack(judge.get());
            }
            judge.get().warnings().forEach(claims::warn);
        }
    }

    /** Returns the start that has failed, unless all containers run the new version. */
    private Optional<StartOutcome> upgrade(MixedStage mixed) {
        parts.progress().begin("starting the new version");
        if (!claims.isOpen(Claim.SIDE_BY_SIDE)) {
            return stack.change(stack.changed(), StackVersion.NEW);
        }
        parts.containers().markLogs();
        Optional<StartOutcome> beside = stack.change(stack.firstOfEachChange(), StackVersion.NEW);
        if (beside.isEmpty()) {
            parts.progress().begin("replaying on old and new replicas");
            try {
                mixed.replay();
            } catch (ServingContainers.Exit exit) {
                beside = Optional.of(exit.outcome());
            }
        }
        // If the new version runs once the old replicas are gone, they were the reason.
        parts.progress().begin("replacing the other replicas");
        Optional<StartOutcome> alone = stack.change(
                stack.changed().stream()
                        .filter(each -> each.version() == StackVersion.OLD)
                        .toList(),
                StackVersion.NEW);
        if (alone.isEmpty() && beside.isPresent()) {
            claims.fail(
                    Claim.SIDE_BY_SIDE,
                    DeploySymptoms.SIDE_BY_SIDE,
                    "while old and new replicas ran side by side",
                    beside.get());
        }
        return alone;
    }

    /** Judges the first two claims. Returns empty if the journey does not work on the new version. */
    private Optional<ReplayJudge> tryNewVersion(MixedStage mixed) {
        parts.progress().begin("replaying on the new version");
        parts.containers().markLogs();
        JourneyReplays replays = filled().replays;
        List<Sample> kept = finish(filled().cuts, "when " + parts.title(StackVersion.NEW) + " met data of the old one");
        Duration age = parts.timer().since(filled().cuts.get(0).madeAt());
        mixed.finishCuts();
        HealthyReplies healthy = replays.learnNew();
        parts.containers().requireRunning();
        if (!worksOnNewVersion(healthy)) {
            return Optional.empty();
        }
        ReplayJudge judge = new ReplayJudge(replays, filled().healthy, healthy);
        controls.forEach((cut, control) -> judge.addControl(cut, control, StackVersion.OLD));
        fieldsCompared = judge.fieldsCompared();
        new KeptDataJudge(parts, replays, judge, claims)
                .judge(Claim.KEEPS_DATA, DeploySymptoms.WRONG_DATA, kept, age, StackVersion.NEW);
        if (claims.isOpen(Claim.SIDE_BY_SIDE)) {
            judgeMixed(mixed, judge);
        }
        if (claims.isOpen(Claim.KEEPS_DATA) && !startsAgain()) {
            return Optional.empty();
        }
        claims.hold(
                Claim.KEEPS_DATA, "the new version finished " + kept.size() + " replays that the old one had begun");
        return Optional.of(judge);
    }

    /** A migration may leave something behind that only the next start rejects. */
    private boolean startsAgain() {
        parts.progress().begin("restarting the new version");
        stack.stop(stack.firstOfEachChange());
        Optional<StartOutcome> failure = stack.startAll(stack.undisturbed);
        String situation = parts.title(StackVersion.NEW) + " did not start a second time";
        failure.ifPresent(outcome -> claims.fail(Claim.KEEPS_DATA, DeploySymptoms.DOES_NOT_START, situation, outcome));
        return failure.isEmpty();
    }

    private List<Sample> finish(List<Cut> cuts, String words) {
        Situation situation = new Situation(words, JourneyReplays.FIRST_NODE);
        return cuts.stream()
                .map(cut -> new Sample(
                        situation, filled().replays.finish(cut, situation.nodeOf(), this::settle), cut.write()))
                .toList();
    }

    /** A server error is the new version's failure. A refusal may only mean that its API has changed. */
    private boolean worksOnNewVersion(HealthyReplies healthy) {
        Situation situation = new Situation("on " + parts.title(StackVersion.NEW), JourneyReplays.FIRST_NODE);
        List<Alarm> alarms = healthy.samples().stream()
                .flatMap(replay -> firstFailure(new Sample(situation, replay, 0)).stream())
                .toList();
        Optional<Alarm> crash = ReplayJudge.firstRecurring(alarms)
                .filter(alarm -> !alarm.reply().reply().isAnswered());
        if (crash.isPresent()) {
            claims.fail(
                    Claim.KEEPS_DATA,
                    DeploySymptoms.FAILS,
                    crash.get(),
                    parts.containers().logWithError(StackVersion.NEW));
        } else if (!alarms.isEmpty()) {
            claims.doubt(
                    Claim.KEEPS_DATA,
                    alarms.get(0).sentence() + ", also with new data; the journey must work on both versions");
        }
        return alarms.isEmpty();
    }

    private Optional<Alarm> firstFailure(Sample sample) {
        return sample.replay().replies().entrySet().stream()
                .flatMap(sent -> filled()
                        .healthy
                        .failureOf(filled().replays.outline(), sent.getKey(), sent.getValue())
                        .map(wrong -> new Alarm(sample, sent.getKey(), wrong))
                        .stream())
                .findFirst();
    }

    private void judgeMixed(MixedStage mixed, ReplayJudge judge) {
        List<Alarm> alarms = judge.alarms(mixed.samples());
        Optional<Alarm> recurring = ReplayJudge.firstRecurring(alarms);
        if (recurring.isPresent()) {
            parts.progress().begin("repeating that on new replicas");
            List<Alarm> ofControl =
                    judge.alarms(mixed.control(recurring.get().sample().situation()));
            if (ofControl.isEmpty()) {
                claims.fail(Claim.SIDE_BY_SIDE, DeploySymptoms.SIDE_BY_SIDE, recurring.get(), mixed.oldLog());
            } else {
                claims.doubt(
                        Claim.SIDE_BY_SIDE,
                        recurring.get().sentence() + ", but two new replicas disagree too, where "
                                + ofControl.get(0).reply().clause()
                                + "; the replicas may not share their sessions or caches");
            }
        } else if (!alarms.isEmpty()) {
            claims.doubt(Claim.SIDE_BY_SIDE, alarms.get(0).sentence() + ", but no other replay showed that");
        }
        claims.hold(
                Claim.SIDE_BY_SIDE,
                "old and new replicas served " + mixed.samples().size() + " replays side by side");
    }

    private void rollBack(ReplayJudge judge) {
        List<Cut> cuts = cutTwice(filled().replays);
        parts.progress().begin("rolling back");
        String situation = "after the rollback to " + parts.title(StackVersion.OLD);
        Optional<StartOutcome> failure = stack.change(stack.changed(), StackVersion.OLD);
        try {
            if (failure.isEmpty()) {
                replayAfterRollback(cuts, situation, judge);
            }
        } catch (ServingContainers.Exit exit) {
            failure = Optional.of(exit.outcome());
        }
        if (failure.isPresent()) {
            claims.fail(Claim.ROLLBACK, DeploySymptoms.ROLLBACK, situation, failure.get());
            // The end of the run would otherwise wait for a recovery that cannot come.
            stack.change(stack.changed(), StackVersion.NEW)
                    .ifPresent(again -> claims.warn("after that, " + again.sentence()));
        }
    }

    private void replayAfterRollback(List<Cut> cuts, String situation, ReplayJudge judge) {
        parts.containers().markLogs();
        List<Sample> samples = new ArrayList<>(finish(cuts, situation));
        for (int copy = 0; copy < 2; copy++) {
            samples.add(new Sample(
                    samples.get(0).situation(), filled().replays.replay(JourneyReplays.FIRST_NODE, this::settle), 0));
        }
        parts.containers().requireRunning();
        new KeptDataJudge(parts, filled().replays, judge, claims)
                .judge(
                        Claim.ROLLBACK,
                        DeploySymptoms.ROLLBACK,
                        samples,
                        parts.timer().since(cuts.get(0).madeAt()),
                        StackVersion.OLD);
        claims.hold(
                Claim.ROLLBACK,
                "the old version started again, and finished " + cuts.size() + " replays that the new one had begun");
    }

    @Override
    DeploymentSeen seen() {
        return claims.record(parts.deployment(), fieldsCompared);
    }

    @Override
    List<Trial> trials() {
        return List.of();
    }
}
