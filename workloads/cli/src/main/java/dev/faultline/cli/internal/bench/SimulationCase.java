package dev.faultline.cli.internal.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A cluster whose simulation is timed. */
record SimulationCase(String name, Simulation simulation) {

    private static final String FAULTS = "partition,kill,clock,pause,slow,loss,restart,disk";

    /** What is simulated. */
    interface Simulation {
        /**
         * @param folder that is not there yet, for what it leaves
         */
        Passed run(Path folder, long seed) throws IOException, InterruptedException;
    }

    /** What passed in one simulation: virtual time, and how many events there were. */
    record Passed(long nanos, long events) {
        double seconds() {
            return nanos / 1e9;
        }
    }

    static List<SimulationCase> table() {
        List<SimulationCase> cases = new ArrayList<>();
        cases.add(faulty("single-leader register", "--system", "single-leader"));
        cases.add(leaderless("register caspaxos"));
        cases.add(leaderless("register quorum", "--option", "registers=quorum", "--option", "cas=no"));
        cases.add(leaderless("register log", "--option", "registers=log"));
        cases.add(leaderless("set merge", "--workload", "set"));
        cases.add(leaderless("counter merge", "--workload", "counter", "--option", "consistency=bounds"));
        for (String workload : List.of("bank", "atomic-commit")) {
            cases.add(sharded(workload, 3));
            cases.add(sharded(workload, 5));
        }
        cases.add(new SimulationCase("gossip 100 nodes", new SimulatedGossip()));
        return cases;
    }

    private static SimulationCase leaderless(String what, String... options) {
        List<String> test = new ArrayList<>(List.of("--system", "leaderless"));
        test.addAll(List.of(options));
        return faulty("leaderless " + what, test.toArray(String[]::new));
    }

    private static SimulationCase faulty(String name, String... options) {
        List<String> test = new ArrayList<>(List.of("--faults", FAULTS + ",membership"));
        test.addAll(List.of(options));
        return new SimulationCase(name, new SimulatedTest(test));
    }

    /** Its nodes cannot join or leave, but its groups do. */
    private static SimulationCase sharded(String workload, int nodes) {
        List<String> test = List.of(
                "--system=sharded",
                "--workload=" + workload,
                "--nodes=" + nodes,
                "--faults=" + FAULTS,
                "--option=resharding=all");
        return new SimulationCase("sharded " + workload + " " + nodes + " nodes", new SimulatedTest(test));
    }
}
