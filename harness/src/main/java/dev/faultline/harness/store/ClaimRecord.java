package dev.faultline.harness.store;

import java.util.List;
import java.util.Locale;

/**
 * One claim of a verdict. If it is violated or not shown, {@code problems} says why.
 *
 * @param code such as {@code recovery}; it stays the same in later releases
 * @param statement such as {@code the system returned to normal}
 * @param evidence the observations that support it; empty unless it is shown
 * @param notChecked why the claim, or a part of it, was not checked
 * @param seenToFail the names of the user's checks that their controls made false
 */
public record ClaimRecord(
        String code,
        String statement,
        State state,
        List<String> evidence,
        List<String> problems,
        List<String> notChecked,
        List<String> seenToFail) {
    public ClaimRecord {
        seenToFail = seenToFail == null ? List.of() : seenToFail;
        if (code == null
                || statement == null
                || state == null
                || evidence == null
                || problems == null
                || notChecked == null) {
            throw new IllegalArgumentException(
                    "a claim needs code, statement, state, evidence, problems and notChecked");
        }
    }

    /** What became of a claim. Of the states that its rules give, the first in this order applies. */
    public enum State {
        /** The run is INVALID. */
        VIOLATED,
        /** The run is UNKNOWN, unless another claim is violated. */
        NOT_SHOWN,
        SHOWN,
        /** The user did not ask for it, no client can reach it, or an old release did not store its evidence. */
        NOT_CHECKED;

        /** Such as {@code not shown}. */
        public String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }
}
