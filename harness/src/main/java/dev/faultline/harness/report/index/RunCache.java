package dev.faultline.harness.report.index;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Caches checked runs whose directories have not changed. The files that the index reads are renamed into place, which
 * updates the directory's modification time.
 */
public final class RunCache {
    /** A change within the resolution of the file system's timestamps could be missed. */
    private static final Duration GRAIN = Duration.ofSeconds(2);

    private final Map<Path, CachedRun> runs = new ConcurrentHashMap<>();

    private record CachedRun(Instant modified, IndexedRun run) {}

    /**
     * @param modified when the folder was changed last, as found before it is read
     * @param now the time by the same clock
     */
    IndexedRun run(Path folder, Instant modified, Instant now, Function<Path, IndexedRun> read) {
        CachedRun seen = runs.get(folder);
        if (seen != null && seen.modified().equals(modified)) {
            return seen.run();
        }
        IndexedRun run = read.apply(folder);
        if (run.state().hasVerdict() && modified.plus(GRAIN).isBefore(now)) {
            runs.put(folder, new CachedRun(modified, run));
        }
        return run;
    }

    /** Evicts all other runs. */
    void keep(Collection<Path> folders) {
        runs.keySet().retainAll(Set.copyOf(folders));
    }
}
