package dev.faultline.harness.junit;

import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The runs that will fail their tests unless the tests examine the verdict. {@link ChaosRun} is a record and cannot hold
 * this state. A run is identified by its directory, so a test may also read it again, on any thread.
 */
final class UnexaminedVerdicts {
    private static final Set<Path> RUNS = ConcurrentHashMap.newKeySet();

    private UnexaminedVerdicts() {}

    static void add(ChaosRun run) {
        RUNS.add(run.folder().path());
    }

    /** Returns whether the run's verdict was unexamined until now. */
    static boolean remove(ChaosRun run) {
        return !RUNS.isEmpty() && RUNS.remove(run.folder().path());
    }
}
