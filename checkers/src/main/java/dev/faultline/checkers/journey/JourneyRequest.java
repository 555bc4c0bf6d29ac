package dev.faultline.checkers.journey;

import org.jspecify.annotations.Nullable;

/**
 * The argument of an operation that sends one step.
 *
 * @param journey the number of the replay, which is also its {@code {fresh}}
 * @param subject the write that this replay is about; 0 if there is none
 * @param trap the fault that has hit the subject, once it is proved
 * @param expected the signature of the healthy reply
 * @param late whether the system has had its recovery time since the fault
 * @param skipped the steps that this replay does not send
 * @param waitedMillis for a poll or a late request of a trial, the time since the system recovered from the fault; otherwise zero
 * @param lease for such a request, what the subject had stored before the fault
 * @param race its place among the replays of a pair
 */
public record JourneyRequest(
        int journey,
        Role role,
        int subject,
        JourneyTrap trap,
        int position,
        Purpose purpose,
        ReplySignature expected,
        boolean late,
        SkippedSteps skipped,
        long waitedMillis,
        Lease lease,
        RacePart race) {
    /**
     * The number of the first replay. It has six digits, and is no usual ID. Later replays count down, so that the first page of a list
     * that is sorted by name has the newest.
     */
    public static final int FIRST_JOURNEY = 739_999;

    /** Why a journey is replayed. */
    public enum Role {
        /** Its replies decide nothing. */
        REHEARSAL,
        HEALTHY,
        /** A healthy replay with the delays of a trial, which shows what time alone changes. */
        CONTROL,
        /** It sends an identical copy of the subject, and goes on with the IDs of the copy. */
        COPY,
        /** The same with the IDs of the original. */
        COPY_IGNORED,
        /** It sends the subject again from a new form, because an identical copy is refused. */
        RETRY,
        /** It leaves out the subject. */
        WITHOUT,
        TRIAL,
        /** It sends the writes of a pair in sequence, and then the reads. */
        SERIAL,
        /** It holds one write of a pair while the other runs, and then sends the reads. */
        RACE,
        /** It runs during a deployment, or across one. */
        DEPLOYMENT
    }

    /** Why a step is sent. Only the replies of the first two purposes are compared with those of healthy replays. */
    public enum Purpose {
        STEP,
        /** The step does not replace the values that it has captured before. */
        STEP_KEEPING_VALUES,
        /** A form or a login is loaded again. */
        RELOAD,
        /** The same after the cookies were dropped. */
        NEW_SESSION,
        /** A read is searched for the values that the subject captures. */
        LOOKUP,
        /** It belongs to a pair or its start, so only its status and its captures count. */
        OF_PAIR,
        /** A read shows the result of a pair. It captures only what the replay lacks. */
        VIEW
    }

    public boolean isCompared() {
        return purpose == Purpose.STEP || purpose == Purpose.STEP_KEEPING_VALUES;
    }

    /** Whether it repeats a read whose reply was wrong, before the recovery time is over. */
    public boolean isPoll() {
        return !late && waitedMillis > 0;
    }

    public Object toData() {
        return new StoredFields()
                .with("journey", journey)
                .with("position", position)
                .with("role", role)
                .with("subject", subject)
                .with("trap", trap.toData())
                .with("purpose", purpose)
                .with("expected", expected.toData())
                .with("late", late)
                .with("skipped", skipped.toData())
                .with("waited-ms", waitedMillis)
                .with("lease", lease.toData())
                .with("race", race.toData())
                .data();
    }

    public static JourneyRequest of(@Nullable Object data) {
        StoredFields fields = StoredFields.of(data);
        return new JourneyRequest(
                fields.number("journey"),
                fields.constant("role", Role.class),
                fields.number("subject"),
                JourneyTrap.fromData(fields.part("trap")),
                fields.number("position"),
                fields.constant("purpose", Purpose.class),
                ReplySignature.fromData(fields.part("expected")),
                fields.flag("late"),
                SkippedSteps.fromData(fields.list("skipped")),
                fields.number("waited-ms"),
                Lease.fromData(fields.part("lease")),
                RacePart.fromData(fields.part("race")));
    }
}
