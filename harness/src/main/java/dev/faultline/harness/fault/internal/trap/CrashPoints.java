package dev.faultline.harness.fault.internal.trap;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code crash-points.json}: the file calls that the nodes made. A point is a kind of call and a file name whose numbers are folded.
 *
 * @param beforeLoad the points of the first start and of the workload's preparation
 * @param underLoad the points from the start of the load to the end of the run
 * @param firstStart what the traps of the first start did, one sentence each
 */
public record CrashPoints(List<Seen> beforeLoad, List<Seen> underLoad, List<String> firstStart) {
    /** The measurement in a trap's proof that names its point. */
    public static final String MEASUREMENT = "point";

    /** Those of a run without disk faults. */
    public static final CrashPoints NONE = new CrashPoints(List.of(), List.of(), List.of());

    public CrashPoints {
        beforeLoad = List.copyOf(beforeLoad);
        underLoad = List.copyOf(underLoad);
        firstStart = List.copyOf(firstStart);
    }

    /**
     * @param point such as {@code first-write log.#}
     * @param calls the most calls that one node made
     * @param firstMillis under load, when a node first made such a call
     */
    public record Seen(String point, long calls, long firstMillis) {}

    /** The points that the nodes' helpers have seen since they were last asked. */
    public static List<Seen> ask(Cluster cluster) {
        Map<String, Seen> seen = new TreeMap<>();
        cluster
                .map(
                        cluster.nodes(),
                        node -> DiskHelper.of(cluster, node)
                                .map(disk -> disk.command("points"))
                                .orElse(""))
                .stream()
                .flatMap(String::lines)
                .map(line -> line.split("\t", -1))
                .map(words -> new Seen(words[0] + " " + words[1], Long.parseLong(words[2]), Long.parseLong(words[3])))
                .forEach(one -> seen.merge(
                        one.point(),
                        one,
                        (a, b) -> new Seen(
                                a.point(),
                                Math.max(a.calls(), b.calls()),
                                Math.min(a.firstMillis(), b.firstMillis()))));
        return List.copyOf(seen.values());
    }

    /** @throws IllegalArgumentException if the file is damaged, in one line */
    public static CrashPoints read(RunFolder folder) {
        return Files.exists(file(folder)) ? Json.read(file(folder), CrashPoints.class) : NONE;
    }

    public void write(RunFolder folder) {
        Json.write(file(folder), this);
    }

    private static Path file(RunFolder folder) {
        return folder.path().resolve("crash-points.json");
    }
}
