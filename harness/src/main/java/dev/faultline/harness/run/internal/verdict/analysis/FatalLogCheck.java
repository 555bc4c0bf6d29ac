package dev.faultline.harness.run.internal.verdict.analysis;

import dev.faultline.checkers.sanity.LogPatterns;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.harness.internal.FileTrees;
import dev.faultline.harness.store.FaultEffect;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.internal.DiskErrorReactions;
import dev.faultline.harness.system.NodeLogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Searches the nodes' logs for fatal messages. */
public final class FatalLogCheck {
    /** Also matches the reports of Go's race detector and of the sanitizers, after which a process may keep running. */
    private static final LogPatterns WITH_SANITIZERS = LogPatterns.DEFAULT
            .alarm("WARNING: DATA RACE\\s*$")
            .alarm("(?:==ERROR|SUMMARY): \\w+Sanitizer: ")
            // UndefinedBehaviorSanitizer prints no summary under GCC. A recovered panic of Go has no column number.
            .alarm("\\.(?:c|cc|cpp|cxx|h|hh|hpp|tcc|inc):\\d+:\\d+: runtime error: ");

    /** A sound store detects a torn write by its checksum, says so, and cuts it off. A line with a sign of a crash still counts. */
    private static final String REPAIRED =
            "(?i)^(?!.*(?:panic|fatal|emerg|assert|terminate|sig(?:segv|abrt|bus)| C \\| |not repair|cannot|failed to))"
                    + "(?=.*(?:corrupt|checksum|crc)).*\\b(?:truncat|discard|drop|skip|ignor|repair)";

    private FatalLogCheck() {}

    /**
     * Ignores the lines that the run's faults are expected to cause. A disk fault causes them only on its targets.
     *
     * @param ofSystem adds the system's own patterns
     * @param strict whether sanitizers count, and a disk fault excuses lines only on its own nodes
     */
    public static Finding judge(
            RunFolder folder, FaultsRecord faults, UnaryOperator<LogPatterns> ofSystem, boolean strict) {
        Predicate<Window> everywhere = fault -> !strict || !fault.includes("disk");
        LogPatterns base = strict ? WITH_SANITIZERS : LogPatterns.DEFAULT;
        LogPatterns common = ofSystem.apply(patterns(base, faults, everywhere));
        DiskErrorReactions reactions = DiskErrorReactions.read(folder);
        Map<String, Iterable<String>> logs = new TreeMap<>();
        List<Stream<String>> opened = new ArrayList<>();
        try {
            for (Path file : FileTrees.files(folder.logs())) {
                // ISO 8859-1 decodes any byte, and a log may contain binary data.
                @SuppressWarnings("StreamResourceLeak") // The finally block closes it.
                Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1);
                opened.add(lines);
                Path name = folder.logs().relativize(file);
                String node = name.getName(0).toString();
                Predicate<Window> onlyHere =
                        everywhere.negate().and(fault -> fault.targets().contains(node));
                if (faults.faults().stream().anyMatch(onlyHere)) {
                    LogPatterns own = ofSystem.apply(patterns(base, faults, everywhere.or(onlyHere)));
                    boolean hadErrors =
                            faults.faults().stream().anyMatch(onlyHere.and(fault -> fault.has(FaultEffect.FAILS_IO)));
                    BitSet stops = hadErrors ? DiskErrorExits.linesIn(file) : new BitSet();
                    AtomicInteger number = new AtomicInteger();
                    // Blank lines keep the numbers of the others.
                    lines = lines.map(line -> stops.get(number.getAndIncrement()) ? "" : line)
                            .map(line -> own.alarms(line) && !reactions.excuses(node, line) ? line : "");
                }
                // Logs can be larger than the heap, and the search reads each once.
                Iterator<String> once = lines.iterator();
                logs.put(name.toString(), () -> once);
            }
            return common.find(logs);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the logs in " + folder.logs() + ": " + e.getMessage(), e);
        } finally {
            opened.forEach(Stream::close);
        }
    }

    /** The patterns for one node's log after the faults so far. */
    public static LogPatterns patterns(String node, FaultsRecord faults) {
        return patterns(
                WITH_SANITIZERS,
                faults,
                fault -> !fault.includes("disk") || fault.targets().contains(node));
    }

    private static LogPatterns patterns(LogPatterns base, FaultsRecord faults, Predicate<Window> applies) {
        LogPatterns patterns = base;
        List<String> expected = faults.faults().stream()
                .filter(applies)
                .flatMap(window -> window.traits().expectedLogLines().stream())
                .distinct()
                .toList();
        for (String line : expected) {
            patterns = patterns.ignore(line);
        }
        boolean torn = faults.faults().stream().anyMatch(applies.and(fault -> fault.has(FaultEffect.TEARS_WRITES)));
        return torn ? patterns.ignore(REPAIRED) : patterns;
    }

    /** Names the nodes whose log is missing or empty, since such a log cannot show that no fatal error occurred. */
    public static Optional<String> missing(RunFolder folder, TestRecord test, List<String> logs) {
        List<String> without = test.nodes().stream()
                .filter(node -> logs.stream()
                        .anyMatch(log -> folder.logs(node)
                                        .resolve(NodeLogs.fileName(test.topology(), node, log))
                                        .toFile()
                                        .length()
                                == 0))
                .toList();
        return without.isEmpty()
                ? Optional.empty()
                : Optional.of("no log, or an empty one, was collected from " + String.join(" ", without));
    }
}
