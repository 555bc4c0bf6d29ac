package dev.faultline.harness.search.deploy;

import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.search.record.DeploymentSeen.WrongField;
import dev.faultline.harness.system.version.StartOutcome;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What an interrupted migration has left behind.
 *
 * @param clause what showed it, such as {@code api exited with 1 in each further start}
 */
record Remains(Kind kind, String clause, List<WrongField> differences, List<String> log) {
    private static final Pattern LOCK = Pattern.compile("(?i)\\block(s|ed)?\\b");

    /** The second part of a finding's symptom. */
    enum Kind {
        WRONG_DATA("wrong data", "wrong data"),
        HALF_APPLIED("half-applied change", "a half-applied change"),
        STUCK_LOCK("stuck lock", "a stuck lock");

        final String symptom;
        final String remainder;

        Kind(String symptom, String remainder) {
            this.remainder = remainder;
            this.symptom = symptom;
        }
    }

    /**
     * A start that waits while none of its calls fails is waiting for a lock. One that exits says itself whether a lock was the reason.
     *
     * @param wasRejected whether a call got an error that an undisturbed upgrade does not get
     * @param latestCall the last new call of the start; empty if it made none
     */
    static Remains of(StartOutcome start, boolean wasRejected, String latestCall) {
        Optional<String> error = StartOutcome.errorIn(start.log());
        String quoted = error.map(line -> "; its log says: " + line).orElse("");
        boolean hangs = start.exitCode().isEmpty();
        boolean isLock =
                (hangs && !wasRejected) || error.filter(LOCK.asPredicate()).isPresent();
        String ending = hangs
                ? " was not ready within "
                        + Excerpts.seconds(start.timeout())
                        + (latestCall.isEmpty() ? "" : ", and got no further than " + latestCall)
                : " exited with " + start.exitCode().getAsInt() + " in each further start";
        return new Remains(
                isLock ? Kind.STUCK_LOCK : Kind.HALF_APPLIED,
                start.container() + ending + quoted,
                List.of(),
                start.log());
    }

    /** @param log the errors that the new version has logged while it served */
    static Remains of(WrongReply reply, List<String> log) {
        if (reply.isInBody()) {
            return new Remains(
                    Kind.WRONG_DATA, "the new version started, but " + reply.clause(), reply.fields(), List.of());
        }
        String error =
                StartOutcome.errorIn(log).map(line -> "; its log says: " + line).orElse("");
        Kind kind = reply.reply().isAnswered() ? Kind.WRONG_DATA : Kind.HALF_APPLIED;
        return new Remains(kind, "the new version started, but " + reply.clause() + error, reply.fields(), log);
    }

    static Remains ofExit(StartOutcome exit) {
        return new Remains(Kind.HALF_APPLIED, "the new version started, but " + exit.sentence(), List.of(), exit.log());
    }
}
