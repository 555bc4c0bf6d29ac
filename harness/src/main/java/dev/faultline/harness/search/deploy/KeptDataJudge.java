package dev.faultline.harness.search.deploy;

import dev.faultline.checkers.journey.ExpectedReply.Difference;
import dev.faultline.checkers.journey.JourneyOutline;
import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.harness.search.deploy.JourneyReplays.Cut;
import dev.faultline.harness.search.deploy.ReplayJudge.Alarm;
import dev.faultline.harness.search.deploy.ReplayJudge.Sample;
import dev.faultline.harness.search.record.DeploymentSeen.Claim;
import dev.faultline.harness.system.version.StackVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Decides a claim about replays that one version has begun, and the present one has finished. */
record KeptDataJudge(DeploymentParts parts, JourneyReplays replays, ReplayJudge judge, ClaimOutcomes claims) {
    /** @param age how long the oldest of them was interrupted */
    void judge(Claim claim, String symptom, List<Sample> samples, Duration age, StackVersion present) {
        List<Alarm> alarms = judge.alarms(samples);
        Optional<Alarm> failedWrite = ReplayJudge.firstRecurring(alarms)
                .filter(alarm -> !alarm.reply().reply().isAnswered()
                        && !replays.outline().at(alarm.position()).isRead());
        if (failedWrite.isPresent()) {
            // The reads after it cannot turn right.
            claims.fail(claim, symptom, failedWrite.get(), parts.containers().logWithError(present));
            return;
        }
        List<Cut> controls = alarms.stream()
                .filter(alarm ->
                        alarm.reply().reply().isAnswered() && alarm.sample().cut() > 0)
                .map(alarm -> alarm.sample().cut())
                .distinct()
                .flatMap(write -> replays.tryCut(write).stream())
                .toList();
        LateReads waiting = new LateReads(parts.timer(), parts.recoveryTime());
        List<Alarm> late = alarms.stream()
                .filter(alarm -> turnsRight(alarm, alarms, waiting))
                .toList();
        controls.forEach(control -> finishAtAge(control, age, present));
        List<Alarm> lasting = judge.alarms(samples).stream()
                .filter(alarm -> late.stream()
                        .noneMatch(one -> one.sample().equals(alarm.sample()) && one.position() == alarm.position()))
                .toList();
        Optional<Alarm> recurring = ReplayJudge.firstRecurring(lasting);
        if (recurring.isPresent()) {
            claims.fail(claim, symptom, recurring.get(), parts.containers().logWithError(present));
        } else if (!lasting.isEmpty()) {
            claims.doubt(claim, lasting.get(0).sentence() + ", but no other replay showed that");
        } else if (!judge.showsEarlierWrites(samples)) {
            claims.doubt(
                    claim,
                    "no read of the journey shows what the other version had written; add one after its last write");
        } else if (claim == Claim.KEEPS_DATA && judge.unfilledField().isPresent()) {
            claims.doubt(
                    claim,
                    "for the old version's data, " + judge.unfilledField().get()
                            + ", and the new version has dropped a field beside it; if no data belongs there, ignore it in that step");
        } else if (!late.isEmpty()) {
            claims.warn(late.get(0).sentence() + ", but that turned right within the recovery time");
        }
    }

    /** A page may say how old its data is, and things expire. So a replay on the present version alone is interrupted for as long. */
    private void finishAtAge(Cut control, Duration age, StackVersion present) {
        parts.progress().begin("repeating that without a deployment");
        parts.timer().pause(age.minus(parts.timer().since(control.madeAt())));
        judge.addControl(
                control.write(),
                replays.finish(control, JourneyReplays.FIRST_NODE, JourneyReplays.Patience.NONE),
                present);
    }

    /**
     * A migration may go on in the background. So a wrong read gets the recovery time, if the same read is also wrong at the end of its
     * replay, where it can be sent again.
     */
    private boolean turnsRight(Alarm alarm, List<Alarm> all, LateReads waiting) {
        JourneyOutline outline = replays.outline();
        int closing = outline.at(alarm.position()).number() + outline.steps().size();
        boolean isWrongAtEnd =
                all.stream().anyMatch(other -> other.sample().equals(alarm.sample()) && other.position() == closing);
        if (!isWrongAtEnd) {
            return false;
        }
        parts.progress().begin("waiting for a wrong reply to turn right");
        parts.operations().preferNode(0);
        Supplier<JourneyReply> read = () -> alarm.sample().replay().walk().take(closing);
        Function<JourneyReply, List<Difference>> differences =
                reply -> judge.differencesOnAnyPage(alarm.sample().cut(), closing, reply);
        return differences
                .apply(waiting.settle(alarm.reply().request(), read.get(), differences, read))
                .isEmpty();
    }
}
