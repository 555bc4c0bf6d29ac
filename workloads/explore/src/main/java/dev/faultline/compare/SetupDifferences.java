package dev.faultline.compare;

import dev.faultline.sim.SimulationSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds differences in the test conditions that a reader must know before comparing the systems' metrics. */
final class SetupDifferences {
    private SetupDifferences() {}

    /** Returns one sentence for each difference. */
    static List<String> of(List<ComparedSystem> systems) {
        List<String> lines = new ArrayList<>();
        if (differ(systems, system -> system.provider().equals(SimulationSource.NAME))) {
            lines.add("Simulated runs use virtual time, so their times cannot be compared with those of real nodes.");
        }
        if (differ(systems, system -> system.test().shape().nodes())) {
            lines.add("The clusters differ in size, so the same seed injects faults on different nodes.");
        }
        if (differ(
                systems,
                system -> List.of(
                        system.test().shape().clients(),
                        system.test().shape().pacing(),
                        system.test().opTimeout()))) {
            lines.add("The systems were tested with different client counts, request rates or timeouts.");
        }
        if (differ(systems, system -> system.test().slowAfter())) {
            lines.add("The systems differ in how long an operation may take before it counts as down (--slow-after).");
        }
        systems.forEach(system -> system.runs().stream()
                .flatMap(run -> Stream.ofNullable(run.metrics().rate()))
                .flatMap(rate -> Stream.ofNullable(rate.warning()))
                .findFirst()
                .ifPresent(warning -> lines.add(system.name() + ": " + warning)));
        List<ComparedSystem> measured = systems.stream()
                .filter(system -> !system.measuredSeeds().isEmpty())
                .toList();
        if (differ(measured, ComparedSystem::measuredSeeds)) {
            lines.add("Not every system was measured with every seed.");
        } else if (differ(measured, SetupDifferences::faults)) {
            lines.add("The same seeds produced different faults: they differ in"
                    + " number, in shape or in how many nodes they affect.");
        }
        if (differ(systems, ComparedSystem::claim)) {
            systems.forEach(system -> lines.add("What VALID means for " + system.name() + ": " + system.claim() + "."));
        }
        return lines;
    }

    /** Omits the names of nodes, because each system chooses its own leader. */
    private static List<String> faults(ComparedSystem system) {
        return system.runs().stream()
                .flatMap(run -> run.faults().stream())
                .map(fault -> fault.kind() + " " + fault.shape() + " "
                        + fault.targets().size())
                .toList();
    }

    private static boolean differ(List<ComparedSystem> systems, Function<ComparedSystem, Object> what) {
        return systems.stream().map(what).distinct().count() > 1;
    }
}
