package dev.faultline.harness.system.version.record;

import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Proof;
import dev.faultline.harness.system.version.record.VersionTimeline.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A node has got the program of another image. The proof of its upgrade lists these, because only a stack has a {@code versions.json}.
 *
 * @param before the earlier image; like {@code after}, it is empty for the node's built-in program
 * @param millis the time since the proof began
 */
public record ProgramSwitch(String node, String before, String after, long millis) {
    /** The measurement of a proof that lists them. */
    public static final String MEASUREMENT = "switches";

    /** The form that a proof stores. */
    public Map<String, Object> fields() {
        return new TreeMap<>(Map.of("node", node, "before", before, "after", after, "millis", millis));
    }

    /** The versions of the nodes that these faults have upgraded; empty if there is none. */
    public static Optional<VersionTimeline> timelineOf(FaultsRecord faults) {
        Map<String, String> firstImages = new HashMap<>();
        List<Change> starts = new ArrayList<>();
        List<Change> later = new ArrayList<>();
        for (FaultsRecord.Window fault : faults.faults()) {
            Proof proof = fault.proof();
            if (proof == null) {
                continue;
            }
            for (ProgramSwitch one : in(proof)) {
                if (firstImages.putIfAbsent(one.node, one.before) == null) {
                    starts.add(one.change(false, one.before, 0));
                }
                boolean isNew = !one.after.equals(firstImages.get(one.node));
                later.add(one.change(isNew, one.after, proof.from() + one.millis * 1_000_000));
            }
        }
        if (later.isEmpty()) {
            return Optional.empty();
        }
        starts.addAll(later);
        return Optional.of(
                new VersionTimeline(starts.get(0).image(), later.get(0).image(), starts));
    }

    private static List<ProgramSwitch> in(Proof proof) {
        List<ProgramSwitch> switches = new ArrayList<>();
        if (proof.measurements().get(MEASUREMENT) instanceof List<?> stored) {
            for (Object one : stored) {
                if (one instanceof Map<?, ?> fields
                        && fields.get("node") instanceof String node
                        && fields.get("before") instanceof String before
                        && fields.get("after") instanceof String after
                        && fields.get("millis") instanceof Number millis) {
                    switches.add(new ProgramSwitch(node, before, after, millis.longValue()));
                }
            }
        }
        return switches;
    }

    private Change change(boolean isNew, String image, long nanos) {
        return new Change(node, node, node, false, true, isNew, image.isEmpty() ? "built-in program" : image, nanos);
    }
}
