package dev.faultline.harness.search.record;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a search of a deployment has observed. It either replays a journey at each stage, or interrupts the migration.
 *
 * @param oldVersion the name of that version in messages
 * @param claims what has become of each claim; empty if the migration was searched
 * @param migration null unless the migration was searched
 * @param fieldsCompared how many fields of replies the undisturbed samples agreed on
 * @param failures those that have recurred, each with a symptom of its own
 * @param doubts why the search cannot pass, such as a failure that did not recur
 * @param warnings differences that fail no claim, such as extra fields
 */
public record DeploymentSeen(
        String oldVersion,
        String newVersion,
        List<ClaimResult> claims,
        @Nullable Migration migration,
        int fieldsCompared,
        List<Failure> failures,
        List<String> doubts,
        List<String> warnings)
        implements Observed {
    /** What a deployment may promise. */
    public enum Claim {
        /** The new version starts on what the old one has stored, reads it right, and accepts writes. */
        KEEPS_DATA,
        SIDE_BY_SIDE,
        ROLLBACK
    }

    /** What has become of a claim. */
    public enum State {
        HELD,
        FAILED,
        /** It was to be tried, but the search ended earlier or a control failed. */
        UNDECIDED,
        NOT_CLAIMED,
        /** No changed service has several replicas. */
        NOT_APPLICABLE
    }

    /** @param detail what was seen, in a clause; may be empty */
    public record ClaimResult(Claim claim, State state, String detail) {}

    /**
     * An undisturbed upgrade.
     *
     * @param calls its durable calls, in their order
     * @param startMillis how long the jobs and the start of the new version took
     * @param hasReplicas whether a service that migrates has a second replica, which can start at the same time
     */
    public record Migration(List<DurableCall> calls, long startMillis, boolean hasReplicas) {}

    /**
     * A call that makes a change permanent.
     *
     * @param point as in {@link Trial#point}, such as {@code after api/db COMMIT 3}
     * @param pointBefore that of its request, at which a race holds it; its number may be another
     * @param statement what it makes permanent, such as {@code COMMIT of UPDATE notes}
     */
    public record DurableCall(String point, String pointBefore, String statement) {}

    /**
     * Something that went wrong in the same way each time.
     *
     * @param checker the first part of its symptom: {@code deploy} or {@code migration}
     * @param symptom the second part, such as {@code stuck lock}
     * @param traps the values of {@code --trap} of its trials, first the one that was repeated; empty for a claim
     * @param differences the fields that were wrong, the clearest first
     * @param logLines the end of the log of the container that failed
     */
    public record Failure(
            String checker,
            String symptom,
            String sentence,
            List<String> traps,
            List<WrongField> differences,
            List<String> logLines) {}

    /** @param request such as {@code step list-notes (GET /notes)} */
    public record WrongField(String request, String field, String expected, String actual) {}
}
