package dev.faultline.harness.store.internal;

import static dev.faultline.harness.internal.JsonMappers.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.TestRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code load.json}: how the load ended. Times are nanoseconds of the history's clock.
 *
 * @param extendedTo when the load ended, if it went on past the time limit for a missing fault
 * @param missingFaults the requested faults that did not come although the load could be extended for them
 * @param kinds how each kind of operation was served in the end; null if the run could have no closing load
 */
public record LoadRecord(
        @Nullable Long extendedTo,
        List<String> missingFaults,
        @Nullable List<Kind> kinds) {
    /** The step of the history that waits for recovery before a closing load. The step {@code recover} ends that load. */
    public static final String RESUME = "resume";

    /** How the name of a missing final restart begins. */
    public static final String FINAL_RESTART = "the final restart of ";

    public LoadRecord {
        missingFaults = missingFaults == null ? List.of() : List.copyOf(missingFaults);
        kinds = kinds == null ? null : List.copyOf(kinds);
    }

    /** Whether a kind of operation was served again after the last heal. */
    public enum State {
        SERVED,
        /** No client sent such an operation. */
        NOT_SENT,
        NOT_SERVED
    }

    /**
     * A kind of operation that was served at some time.
     *
     * @param before its attempts before the first fault
     * @param lately its attempts since it last kept up with half of its earlier share, or since the last heal
     * @param lastError how the last failed attempt ended
     */
    public record Kind(
            String name,
            State state,
            Attempts before,
            Attempts lately,
            @Nullable String lastError) {
        public Kind {
            if (name == null || state == null || before == null || lately == null) {
                throw new IllegalArgumentException("a kind needs name, state, before and lately");
            }
        }
    }

    /** How many operations were sent, and how many of them were served. */
    public record Attempts(long served, long sent) {
        /** No operations. */
        public static final Attempts NONE = new Attempts(0, 0);

        /** With one more operation. */
        public Attempts plus(boolean wasServed) {
            return new Attempts(served + (wasServed ? 1 : 0), sent + 1);
        }
    }

    /**
     * The record of a run. A run without the file, such as one of release 0.3, was neither extended nor closed.
     *
     * @throws IllegalArgumentException if the file is damaged, in one line
     */
    public static LoadRecord read(RunFolder folder) {
        return Files.exists(file(folder))
                ? Json.read(file(folder), LoadRecord.class)
                : new LoadRecord(null, List.of(), null);
    }

    /** Stores this record in the run's directory. */
    public void write(RunFolder folder) {
        Json.write(file(folder), this);
    }

    /** The test with the end of an extended load as its time limit. */
    public TestRecord extend(TestRecord test) {
        if (extendedTo == null) {
            return test;
        }
        ObjectNode fields = JSON.valueToTree(test);
        fields.put("timeLimitSeconds", Math.max(test.timeLimitSeconds(), extendedTo / 1e9));
        return JSON.convertValue(fields, TestRecord.class);
    }

    private static Path file(RunFolder folder) {
        return folder.path().resolve("load.json");
    }
}
