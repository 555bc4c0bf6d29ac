package dev.faultline.harness.search.journey;

import dev.faultline.checkers.journey.ExpectedReply;
import dev.faultline.checkers.journey.JourneyOracle;
import dev.faultline.checkers.journey.JourneyOutline;
import dev.faultline.checkers.journey.JourneyOutline.Kind;
import dev.faultline.checkers.journey.JourneyOutline.Step;
import dev.faultline.checkers.journey.JourneyReplay;
import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.checkers.journey.JourneyRequest;
import dev.faultline.checkers.journey.JourneyRequest.Purpose;
import dev.faultline.checkers.journey.JourneyRequest.Role;
import dev.faultline.checkers.journey.JourneyTrap;
import dev.faultline.checkers.journey.Lease;
import dev.faultline.checkers.journey.RacePart;
import dev.faultline.checkers.journey.ReplySignature;
import dev.faultline.checkers.journey.SkippedSteps;
import dev.faultline.checkers.journey.TrialAssessment;
import dev.faultline.checkers.journey.TrialAssessment.State;
import dev.faultline.harness.operation.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** One replay under way. A trial stops at its first wrong reply, so that no later write changes what that reply has shown. */
public final class JourneyWalk {
    /** The pauses before an unexpected reply is requested again. */
    private static final List<Duration> PAUSES =
            List.of(Duration.ofMillis(50), Duration.ofMillis(200), Duration.ofMillis(400));

    private static final Duration POLL = Duration.ofMillis(250);
    private static final Set<Integer> NOT_LOGGED_IN = Set.of(401, 403, 419, 440);

    private final JourneyClient client;
    private final JourneyOutline outline;
    private final int number;
    private final Role role;
    private final int subject;
    private final SkippedSteps skipped;
    private JourneyOracle oracle;
    private JourneyTrap trap = JourneyTrap.NONE;
    private Lease lease = Lease.NONE;
    private long recoveredAt;
    private boolean polling;
    private boolean late;

    /** Whether a step has waited in vain for the application, so that no other step waits again. */
    private boolean unavailable;

    /** The latest position that is done. */
    private int reached;

    JourneyWalk(JourneyClient client, int number, Role role, int subject, SkippedSteps skipped) {
        this.client = client;
        this.number = number;
        this.role = role;
        this.subject = subject;
        this.skipped = skipped;
        outline = client.log().outline();
        oracle = JourneyOracle.without(client.log(), number);
    }

    public int number() {
        return number;
    }

    /** Another walk that goes on from here, with the same names and values. Each restored copy of a stack can finish one. */
    public JourneyWalk branch() {
        JourneyWalk branch = new JourneyWalk(client, number, role, subject, skipped);
        branch.reached = reached;
        return branch;
    }

    JourneyReplay replay() {
        return client.log().replay(number);
    }

    /** The operation that sends this position, for a caller that sends it itself. */
    public Operation operation(int position) {
        return operation(position, Purpose.STEP, subject);
    }

    private Operation operation(int position, Purpose purpose, int about) {
        return new Operation(
                outline.at(position).function(),
                request(position, purpose, about).toData());
    }

    private JourneyRequest request(int position, Purpose purpose, int about) {
        ReplySignature expected =
                oracle.healthy(position).map(ExpectedReply::signature).orElse(ReplySignature.UNKNOWN);
        long waitedMillis = trap.isProved() && (late || polling) ? waited().toMillis() : 0;
        return new JourneyRequest(
                number,
                role,
                about,
                trap,
                position,
                purpose,
                expected,
                late,
                skipped,
                waitedMillis,
                waitedMillis > 0 ? lease : Lease.NONE,
                RacePart.NONE);
    }

    private JourneyReplay.Exchange send(int position, Purpose purpose) {
        client.transport().perform(operation(position, purpose, subject));
        return replay().latest();
    }

    /** Sends a step until it reaches the application, or the recovery time is over. */
    private JourneyReplay.Exchange deliver(int position, Purpose purpose) {
        long deadline = client.transport().nanos() + client.recoveryTime().toNanos();
        JourneyReplay.Exchange sent = send(position, purpose);
        while (sent.reply().isUnavailable() && !sent.isUsual() && !unavailable) {
            client.transport().pause(POLL);
            sent = send(position, purpose);
            unavailable = client.transport().nanos() > deadline;
        }
        return sent;
    }

    /** The positions that are still to be sent. */
    public List<Integer> remaining() {
        return outline.positions(skipped).stream()
                .filter(position -> position > reached)
                .filter(position -> outline.at(position).kind() != Kind.ONCE || client.isFirst(number))
                .toList();
    }

    /** Sends the steps before this position. Returns whether each of their writes has succeeded as usual, and was sent only once. */
    public boolean advanceTo(int end) {
        boolean usual = true;
        for (int position : remaining()) {
            if (position < end) {
                take(position);
                usual &= outline.at(position).kind() != Kind.WRITE
                        || (replay().at(position).stream().anyMatch(JourneyReplay.Exchange::isUsual)
                                && replay().executions(position) <= 1);
            }
        }
        return usual;
    }

    /** Sends all steps that are left, whatever they get. */
    public void finish() {
        remaining().forEach(this::take);
    }

    /** Whether each reply so far is like those of the healthy replays. */
    public boolean isHealthy() {
        return outline.positions(skipped).stream()
                .flatMap(position -> replay().at(position).stream())
                .allMatch(sent -> oracle.healthy(sent.request().position()).stream()
                        .allMatch(expected -> expected.differences(sent.reply()).isEmpty()));
    }

    /** Sends a later read now, which captures nothing. */
    JourneyReply preview(int read) {
        return deliver(read, Purpose.STEP_KEEPING_VALUES).reply();
    }

    /** Goes on without this step. */
    void skip(int position) {
        reached = position;
    }

    /** Sends one step, and tries what a user would if its reply is not the right one. */
    public JourneyReply take(int position) {
        Step step = outline.at(position);
        JourneyReplay.Exchange sent = deliver(position, Purpose.STEP);
        boolean loggedIn = false;
        for (int attempt = 0; attempt < PAUSES.size() && needsRepeating(sent); attempt++) {
            client.transport().pause(PAUSES.get(attempt));
            if (sent.reply().isAnswered() && step.kind() != Kind.LOGIN) {
                // Some servers show a page for strangers with the status 200.
                boolean stranger = looksLoggedOut(sent) || (step.isRead() && attempt == PAUSES.size() - 1);
                loggedIn =
                        refresh(step, stranger && (attempt > 0 || step.forms().isEmpty()), loggedIn);
            }
            sent = deliver(position, Purpose.STEP);
        }
        if (!outline.isClosing(position) && sent.isAcknowledged()) {
            client.transport().settle(step.number());
        }
        reached = Math.max(reached, position);
        return sent.reply();
    }

    /** The fields matter only where the whole reply is known: in a trial after its fault, and in a healthy replay after the first ones. */
    private boolean needsRepeating(JourneyReplay.Exchange sent) {
        int position = sent.request().position();
        Step step = outline.at(position);
        if (sent.reply().isUnsendable() || (!step.isRead() && sent.isAcknowledged())) {
            return false;
        } else if (sent.reply().fields().containsKey(JourneyReply.UNTIL) && !looksLoggedOut(sent)) {
            return false;
        } else if (!sent.reply().isAnswered()) {
            return !sent.isUsual() && role != Role.REHEARSAL;
        } else if (late && looksLoggedOut(sent)) {
            return true;
        } else if (trap.isProved() && step.kind() != Kind.LOGIN) {
            TrialAssessment assessment = assess();
            return assessment.position() == position && (assessment.isAlarm() || assessment.state() == State.UNJUDGED);
        } else if (role == Role.CONTROL || (role == Role.HEALTHY && client.log().hasTrials())) {
            return oracle.healthy(position).stream()
                    .anyMatch(expected -> !expected.differences(sent.reply()).isEmpty());
        }
        boolean precedesSubject = position < subject || role == Role.HEALTHY || role == Role.DEPLOYMENT;
        return precedesSubject && sent.request().expected().isKnown() && !sent.isUsual();
    }

    private static boolean looksLoggedOut(JourneyReplay.Exchange sent) {
        int status = sent.reply().status();
        return !sent.isUsual() && (NOT_LOGGED_IN.contains(status) || status / 100 == 3);
    }

    /**
     * Loads the step's forms again, and logs in first if that is asked for or a form shows the need.
     *
     * @return whether it has logged in for this step, now or earlier
     */
    private boolean refresh(Step step, boolean logIn, boolean loggedIn) {
        boolean needed = logIn || reloadForms(step).stream().anyMatch(JourneyWalk::looksLoggedOut);
        List<Step> logins = outline.all(Kind.LOGIN).stream()
                .filter(login -> login.number() <= Math.max(reached, step.number()))
                .toList();
        boolean logsIn = needed && !loggedIn && !logins.isEmpty();
        for (int i = 0; logsIn && i < logins.size(); i++) {
            deliver(logins.get(i).number(), i == 0 ? Purpose.NEW_SESSION : Purpose.RELOAD);
        }
        if (logsIn || logIn) {
            reloadForms(step);
        }
        return loggedIn || logsIn;
    }

    private List<JourneyReplay.Exchange> reloadForms(Step step) {
        return step.forms().stream().map(form -> deliver(form, Purpose.RELOAD)).toList();
    }

    /** Sends the subject and an identical copy of it, or for {@link Role#RETRY} a copy from a new form. */
    void sendSubjectTwice() {
        take(subject);
        if (role == Role.RETRY) {
            reloadForms(outline.at(subject));
        }
        Purpose purpose = role == Role.COPY_IGNORED ? Purpose.STEP_KEEPING_VALUES : Purpose.STEP;
        if (deliver(subject, purpose).isAcknowledged()) {
            client.transport().settle(subject);
        }
    }

    /** Lets each read say whether it shows the values that this write has captured, or gives them to a trial that lacks them. */
    public void lookUpValuesOf(int write) {
        if (outline.at(write).captures().isEmpty()) {
            return;
        }
        Operation question = new Operation(
                JourneyOutline.SHOWING_READS,
                request(write, Purpose.LOOKUP, write).toData());
        if (client.transport().ask(question).value() instanceof List<?> reads) {
            for (Object read : reads) {
                int step = ((Number) read).intValue();
                if (outline.at(step).isRead() && !client.skippedFor(write).contains(outline.at(step))) {
                    client.transport().perform(operation(step, Purpose.LOOKUP, write));
                }
            }
        }
    }

    /** Repeats the subject, which this proved fault has hit, unless it has succeeded. */
    public void recoverFrom(JourneyTrap provedTrap, Lease taken) {
        trap = provedTrap;
        lease = taken;
        reached = subject;
        repeatSubject();
        recoveredAt = client.transport().nanos();
    }

    /** What the subject of this trial had stored before its fault. */
    public Lease lease() {
        return lease;
    }

    /** The time since this trial recovered from its fault, rounded up to milliseconds. */
    public Duration waited() {
        return Duration.ofMillis(
                Duration.ofNanos(client.transport().nanos() - recoveredAt).toMillis() + 1);
    }

    /** Sends a read of this trial once more, because its reply was wrong. Returns how the trial has ended so far. */
    public TrialAssessment poll(int position) {
        oracle = JourneyOracle.without(client.log(), number);
        List<JourneyReplay.Exchange> earlier = replay().at(position);
        // The session may have expired during the wait, or a later trial's kill may have ended it.
        if (looksLoggedOut(sendPoll(position)) && !looksLoggedOut(earlier.get(earlier.size() - 1))) {
            refresh(outline.at(position), true, false);
            sendPoll(position);
        }
        return assess();
    }

    private JourneyReplay.Exchange sendPoll(int position) {
        polling = true;
        JourneyReplay.Exchange sent = send(position, Purpose.STEP);
        polling = false;
        return sent;
    }

    private void repeatSubject() {
        Step step = outline.at(subject);
        boolean loggedIn = false;
        boolean reloaded = false;
        for (int attempt = 0; attempt < PAUSES.size() && !replay().isAcknowledged(subject); attempt++) {
            JourneyReplay.Exchange sent = deliver(subject, Purpose.STEP);
            if (!sent.reply().isAnswered()) {
                client.transport().pause(PAUSES.get(attempt));
            } else if (!sent.isAcknowledged() && !reloaded && !step.forms().isEmpty()) {
                reloaded = true;
                loggedIn = refresh(step, false, loggedIn);
            } else if (looksLoggedOut(sent)
                    && !loggedIn
                    && !outline.all(Kind.LOGIN).isEmpty()) {
                loggedIn = refresh(step, true, false);
            } else if (sent.isAcknowledged()) {
                client.transport().settle(subject);
            } else {
                break;
            }
        }
    }

    /** Sends the rest of a trial, as far as it is right, and stops before this position at the latest. */
    public TrialAssessment goOn(int end) {
        oracle = JourneyOracle.without(client.log(), number);
        if (reached == subject && !replay().hasValuesOf(subject)) {
            lookUpValuesOf(subject);
        }
        for (int position : remaining()) {
            boolean over = replay().trap().isProved() && assess().state() != State.UNFINISHED;
            if (position >= end || over) {
                break;
            }
            take(position);
        }
        return assess();
    }

    /** How this trial has ended so far. */
    private TrialAssessment assess() {
        return TrialAssessment.of(replay(), oracle);
    }

    /**
     * Sends this position again, because the recovery time has passed. A trial whose subject has never succeeded tries that first, unless
     * it has written since.
     */
    public void repeatLate(int position) {
        late = true;
        oracle = JourneyOracle.without(client.log(), number);
        boolean wroteSince = outline.all(Kind.WRITE).stream()
                .anyMatch(write -> write.number() >= subject && replay().isAcknowledged(write.number()));
        if (role == Role.TRIAL && !wroteSince) {
            repeatSubject();
            if (position == subject && !replay().hasValuesOf(subject)) {
                lookUpValuesOf(subject);
            }
            if (position == subject || replay().isAcknowledged(subject)) {
                outline.comparedAfter(subject, skipped).stream()
                        .takeWhile(later -> later <= Math.max(position, reached))
                        .toList()
                        .forEach(this::take);
                return;
            }
        }
        if (position != subject && (outline.at(position).isRead() || !replay().isAcknowledged(position))) {
            take(position);
        }
    }

    /** Sends the closing reads again, because the recovery time has passed. */
    public void readAgainLate() {
        late = true;
        oracle = JourneyOracle.without(client.log(), number);
        outline.positions(skipped).stream().filter(outline::isClosing).forEach(this::take);
    }
}
