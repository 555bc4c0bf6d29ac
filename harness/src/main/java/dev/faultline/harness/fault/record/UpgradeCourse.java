package dev.faultline.harness.fault.record;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.support.JsonMappers;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How the upgrade of a stack with two versions went. It is one of the measurements in the fault's proof.
 *
 * @param oldVersion the name of that version in messages
 * @param hasReplicas whether several members of one group have changed
 * @param periods the times in which no container was being replaced, in their order
 * @param failures of containers, while no other fault was active
 */
public record UpgradeCourse(
        String oldVersion,
        String newVersion,
        boolean hasReplicas,
        boolean claimsSideBySide,
        boolean claimsRollback,
        List<Period> periods,
        List<Failure> failures) {
    /** The name of the measurement. */
    public static final String MEASUREMENT = "course";

    private static final ObjectMapper MAPPER = JsonMappers.forStoredFiles().build();

    public UpgradeCourse {
        periods = List.copyOf(periods);
        failures = List.copyOf(failures);
    }

    /** A part of an upgrade. */
    public enum Stage {
        JOB,
        /** The new version starts. */
        START,
        SIDE_BY_SIDE,
        /** Only the new version runs. */
        NEW_VERSION,
        ROLLBACK
    }

    /**
     * A time under load.
     *
     * @param fromNanos since the beginning of the proof
     * @param oldNodes those of the changed nodes that ran the old version; side by side, only of the group that was rolling
     * @param loggedError an error that the version under test has logged for the first time, with its container; may be
     *     empty. That version is the new one in {@link Stage#NEW_VERSION}, and otherwise the old one
     */
    public record Period(
            Stage stage,
            long fromNanos,
            long toNanos,
            List<String> oldNodes,
            List<String> newNodes,
            String loggedError) {}

    /** @param sentence such as {@code api-2 exited with 1; its log says: no such column} */
    public record Failure(Stage stage, String sentence) {}

    /** Empty for any other fault, and for an upgrade that had nothing to change. */
    public static Optional<UpgradeCourse> of(Window fault) {
        return Optional.ofNullable(fault.proof())
                .filter(proof -> fault.kind().equals("upgrade"))
                .map(proof -> proof.measurements().get(MEASUREMENT))
                .map(stored -> MAPPER.convertValue(stored, UpgradeCourse.class));
    }

    /** As JSON-compatible values. */
    public Map<?, ?> asMeasurement() {
        return MAPPER.convertValue(this, Map.class);
    }

    public List<Period> periodsOf(Stage stage) {
        return periods.stream().filter(period -> period.stage() == stage).toList();
    }
}
