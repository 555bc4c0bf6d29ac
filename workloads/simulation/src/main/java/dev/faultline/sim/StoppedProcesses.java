package dev.faultline.sim;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.time.Await;
import dev.faultline.node.sim.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Tracks the processes that a fault stops, and their replacements. */
final class StoppedProcesses {
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Field field;
    private final World world;
    private final SortedMap<String, Long> incarnations = new TreeMap<>();
    private final List<String> survivors = new ArrayList<>();

    StoppedProcesses(Field field, SimulatedCluster cluster, Collection<String> names) {
        this.field = field;
        this.world = cluster.world();
        for (String name : names) {
            if (!world.runs(SimulatedCluster.number(name))) {
                throw new IllegalStateException(
                        "there is no process to stop: no " + field.system().name() + " runs on " + name);
            }
            incarnations.put(name, world.incarnation(SimulatedCluster.number(name)));
        }
    }

    /** Records the targets that are running although they should be down. */
    void look() {
        incarnations.keySet().stream()
                .filter(name -> world.runs(SimulatedCluster.number(name)))
                .forEach(survivors::add);
    }

    /** Starts the system where it does not run, and returns once it answers there, or runs if other faults are active. */
    void revive() {
        incarnations.keySet().forEach(this::start);
        for (String name : incarnations.keySet()) {
            if (!Await.until(field.clock(), REPLY_TIMEOUT, POLL, () -> isBack(name))) {
                throw new IllegalStateException(field.system().name() + " was started on " + name
                        + " but does not run: "
                        + world.death(SimulatedCluster.number(name)).orElse("it ended"));
            }
        }
    }

    /** Starts the system on one target, unless it runs there. */
    void start(String name) {
        if (!world.runs(SimulatedCluster.number(name))) {
            field.system().start(node(name), field.cluster(), field.options(), false);
        }
    }

    private boolean isBack(String name) {
        return (field.others().active().isEmpty() && !field.others().isAnotherDue())
                ? field.system().ready(node(name))
                : world.runs(SimulatedCluster.number(name));
    }

    private Node node(String name) {
        return field.cluster().node(name);
    }

    /** Whether all targets stayed down throughout the fault and have been restarted since. */
    boolean replaced() {
        return survivors.isEmpty()
                && incarnations.entrySet().stream()
                        .allMatch(e -> world.incarnation(SimulatedCluster.number(e.getKey())) > e.getValue());
    }

    /** Describes what happened to the process of one target. */
    String told(String name) {
        long now = world.incarnation(SimulatedCluster.number(name));
        return "on " + name + ", process " + incarnations.get(name)
                + (survivors.contains(name) ? " was NOT down throughout the fault" : " was stopped")
                + ", and process " + now + " took its place";
    }
}
