package dev.faultline.harness.report.index;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A run or a hunt as the index shows it.
 *
 * @param folder relative to the results directory, with forward slashes
 * @param expect the verdict that was expected; null if none was given, which means valid
 * @param sentence the verdict's reason, or what the run lacks
 * @param test the name of its test; empty if it has none
 * @param seed null when it is not recorded
 * @param faults how many of each kind
 * @param unproved how many of the faults have no proof
 * @param measured what was measured; none when the run is not over
 * @param page the file in its folder that explains the verdict; empty if there is none
 */
record IndexedRun(
        String folder,
        Instant started,
        RunState state,
        @Nullable String expect,
        String sentence,
        String system,
        String workload,
        String test,
        @Nullable Long seed,
        Map<String, Integer> faults,
        int unproved,
        Measured measured,
        String page) {
    static final Comparator<IndexedRun> NEWEST_FIRST = Comparator.comparing(IndexedRun::started)
            .reversed()
            .thenComparing(IndexedRun::folder, Comparator.reverseOrder());

    private static final String UNRESERVED = "-._~/";

    IndexedRun {
        faults = Collections.unmodifiableMap(new TreeMap<>(faults));
    }

    /**
     * @param ok the number of successful operations; null if not counted
     * @param recoveryNanos the longest recovery from a fault, or the recovery from the last heal if faults were not
     *     measured separately; null without faults
     * @param recovered false if recovery was not observed after some fault or at the end; {@code recoveryNanos} is then
     *     a lower bound
     * @param lost acknowledged writes known to be lost; null if not measured
     * @param lostExactly false if more may have been lost
     * @param durationNanos how long operations ran, as far as recorded
     */
    record Measured(
            @Nullable Long ok,
            @Nullable Long recoveryNanos,
            boolean recovered,
            @Nullable Long lost,
            boolean lostExactly,
            @Nullable Long durationNanos) {
        static final Measured NOTHING = new Measured(null, null, true, null, true, null);
    }

    /** Whether the verdict is unexpected, which includes a pass where a failure was expected. */
    boolean unexpected() {
        return state.judged() && !asExpected();
    }

    boolean expectedFailure() {
        return state.judged() && state != RunState.VALID && asExpected();
    }

    private boolean asExpected() {
        return state.word().equals(expect == null ? RunState.VALID.word() : expect);
    }

    /** The report at the place that explains the verdict, relative to the index; the folder where there is no report. */
    String link() {
        return "./" + encoded(folder) + "/" + page;
    }

    /** Percent-encodes a path, so that it cannot name a scheme or a host, or escape the attribute. */
    private static String encoded(String path) {
        StringBuilder out = new StringBuilder();
        for (byte b : path.getBytes(StandardCharsets.UTF_8)) {
            int c = b & 0xff;
            boolean letterOrDigit = c < 0x80 && Character.isLetterOrDigit(c);
            if (letterOrDigit || UNRESERVED.indexOf(c) >= 0) {
                out.append((char) c);
            } else {
                out.append(String.format("%%%02X", c));
            }
        }
        return out.toString();
    }
}
