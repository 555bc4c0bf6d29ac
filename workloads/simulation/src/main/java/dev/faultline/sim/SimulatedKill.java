package dev.faultline.sim;

import dev.faultline.harness.fault.Evidence;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import dev.faultline.node.sim.CrashReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Crashes nodes as a power failure does, and reports what their disks lost. The fault is proved if the processes stayed
 * down and new ones replaced them.
 */
final class SimulatedKill implements Injection {
    private final Field field;
    private final StoppedProcesses victims;
    private final Map<String, CrashReport> reports = new TreeMap<>();
    private final long from;
    private long to;

    SimulatedKill(Field field, SimulatedCluster cluster, SortedSet<String> targets) {
        this.field = field;
        this.victims = new StoppedProcesses(field, cluster, targets);
        targets.forEach(name -> reports.put(name, cluster.world().crash(SimulatedCluster.number(name))));
        this.from = field.clock().nanos();
    }

    @Override
    public void observe() {
        victims.look();
        to = field.clock().nanos();
    }

    @Override
    public void heal() {
        victims.revive();
    }

    @Override
    public Evidence evidence() {
        Map<String, Object> numbers = new TreeMap<>();
        List<String> parts = new ArrayList<>();
        reports.forEach((name, report) -> {
            numbers.put(name, Map.of("lost", report.lost()));
            parts.add(victims.told(name) + "; " + lost(report));
        });
        return new Evidence(
                victims.replaced(),
                from,
                to,
                "the exit and restart of the process, and the unsynced data that was lost",
                String.join("; ", parts),
                numbers);
    }

    static String lost(CrashReport report) {
        if (report.lost() == 0) {
            return "the crash lost no data";
        }
        List<String> parts = new ArrayList<>();
        report.names().forEach(name -> parts.add("a directory change (" + name + ")"));
        for (CrashReport.FileLoss file : report.files()) {
            String torn = file.tornLength() == 0
                    ? ""
                    : " (a torn write damaged " + file.tornLength() + " bytes at offset " + file.tornOffset() + ")";
            parts.add((file.changes() - file.kept()) + " of " + file.changes() + " unsynced changes to the file \""
                    + file.file() + "\"" + torn);
        }
        return "the crash lost " + String.join(" and ", parts);
    }
}
