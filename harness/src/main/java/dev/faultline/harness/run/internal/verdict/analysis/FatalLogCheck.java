package dev.faultline.harness.run.internal.verdict.analysis;

import dev.faultline.checkers.internal.DamageWords;
import dev.faultline.checkers.sanity.LogPatterns;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.internal.FileTrees;
import dev.faultline.harness.run.internal.legacy.DamageExcuses;
import dev.faultline.harness.run.internal.legacy.ReleaseBehavior;
import dev.faultline.harness.run.internal.verdict.analysis.CrashSignScanner.Kind;
import dev.faultline.harness.run.internal.verdict.analysis.CrashSignScanner.Sign;
import dev.faultline.harness.secret.Placeholders;
import dev.faultline.harness.store.FaultEffect;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.internal.DiskErrorReactions;
import dev.faultline.harness.store.internal.PanicMessages;
import dev.faultline.harness.system.HasLogPatterns;
import dev.faultline.harness.system.NodeLogs;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.internal.RunsUserImages;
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
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Searches the nodes' logs for fatal messages. */
public final class FatalLogCheck {
    /** How etcd reports that its replicas differ. */
    static final Pattern INCONSISTENT_REPLICAS = Pattern.compile(
            "(?i)(?<!\\bno )\\b(?:found data inconsistency|data inconsistency (?:detected|with peers))");

    private static final LogPatterns WITH_SANITIZERS = withSanitizers(LogPatterns.DEFAULT);

    private static final LogPatterns WITHOUT_WORDS = new LogPatterns(
            Stream.concat(WITH_SANITIZERS.alarms().stream(), Stream.of(INCONSISTENT_REPLICAS))
                    .filter(alarm -> !DamageWords.ALL.contains(alarm))
                    .toList(),
            WITH_SANITIZERS.ignored());

    private static final LogPatterns ANY_LINE = new LogPatterns(List.of(), List.of()).alarm(".");

    /** Chooses the fatal lines of a log, counted from 0. */
    interface LineSelector {
        BitSet select(String node, Path log) throws IOException;
    }

    private final FaultsRecord faults;
    private final ReleaseBehavior behavior;
    private final Map<String, String> clues = new TreeMap<>();

    public FatalLogCheck(FaultsRecord faults, ReleaseBehavior behavior) {
        this.faults = faults;
        this.behavior = behavior;
    }

    /** Also matches the reports of Go's race detector and of the sanitizers, after which a process may keep running. */
    static LogPatterns withSanitizers(LogPatterns patterns) {
        return patterns.alarm("WARNING: DATA RACE\\s*$")
                .alarm("(?:==ERROR|SUMMARY): \\w+Sanitizer: ")
                // UndefinedBehaviorSanitizer prints no summary under GCC. A recovered panic of Go has no column number.
                .alarm("\\.(?:c|cc|cpp|cxx|h|hh|hpp|tcc|inc):\\d+:\\d+: runtime error: ");
    }

    /**
     * Ignores the lines that the run's faults are expected to cause. A disk fault causes them only on its targets.
     *
     * @param ofSystem adds the system's own patterns
     */
    public Finding judge(RunFolder folder, UnaryOperator<LogPatterns> ofSystem) {
        return search(folder, commonPatterns(), ofSystem, null);
    }

    /** The same for lines that are chosen by more than their text. */
    Finding judge(RunFolder folder, LineSelector selector) {
        return search(folder, ANY_LINE, UnaryOperator.identity(), selector);
    }

    /** After {@link #judge}, a sentence for each node on its first line about damaged data that no fault explains. */
    public Stream<String> clues() {
        return clues.entrySet().stream().map(clue -> clue(clue.getKey(), clue.getValue()));
    }

    static String clue(String node, String excerpt) {
        return node + " logged \"" + Excerpts.line(excerpt) + "\", which is only a clue";
    }

    private LogPatterns commonPatterns() {
        if (behavior.takesLogWordsForClues()) {
            return WITHOUT_WORDS;
        }
        return behavior.readsLogsStrictly() ? WITH_SANITIZERS : LogPatterns.DEFAULT;
    }

    /** The lines of a log as they are checked. */
    Stream<String> asChecked(Stream<String> lines) {
        return behavior.takesLogWordsForClues() ? PanicMessages.joined(lines) : lines;
    }

    private Finding search(
            RunFolder folder, LogPatterns base, UnaryOperator<LogPatterns> ofSystem, @Nullable LineSelector selector) {
        Predicate<Window> everywhere = fault -> !behavior.readsLogsStrictly() || !fault.includes("disk");
        LogPatterns common = ofSystem.apply(patterns(base, everywhere));
        DiskErrorReactions reactions = DiskErrorReactions.read(folder);
        Map<String, Iterable<String>> logs = new TreeMap<>();
        List<Stream<String>> opened = new ArrayList<>();
        try {
            for (Path file : FileTrees.files(folder.logs())) {
                // ISO 8859-1 decodes any byte, and a log may contain binary data.
                @SuppressWarnings("StreamResourceLeak") // The finally block closes it.
                Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1);
                opened.add(lines);
                lines = asChecked(lines);
                Path name = folder.logs().relativize(file);
                String node = name.getName(0).toString();
                if (selector != null) {
                    lines = keep(lines, selector.select(node, file)::get);
                } else if (behavior.takesLogWordsForClues()) {
                    lines = notingClue(node, lines, ofSystem.apply(patterns(base, reaching(node))));
                }
                Predicate<Window> onlyHere =
                        everywhere.negate().and(fault -> fault.targets().contains(node));
                if (faults.faults().stream().anyMatch(onlyHere)) {
                    LogPatterns own = ofSystem.apply(patterns(base, everywhere.or(onlyHere)));
                    boolean hadErrors =
                            faults.faults().stream().anyMatch(onlyHere.and(fault -> fault.has(FaultEffect.FAILS_IO)));
                    BitSet stops = hadErrors ? DiskErrorExits.linesIn(file) : new BitSet();
                    lines = keep(lines, number -> !stops.get(number))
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

    /** Notes the clue while the search reads the lines. */
    private Stream<String> notingClue(String node, Stream<String> lines, LogPatterns patterns) {
        LogPatterns words = new LogPatterns(DamageWords.ALL, patterns.ignored());
        return lines.map(line -> {
            if (!clues.containsKey(node) && words.alarms(line) && !patterns.alarms(line)) {
                String text = new String(line.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
                clues.put(node, CrashSignScanner.find(DamageWords.ALL, text).orElse(text));
            }
            return line;
        });
    }

    /** Blank lines keep the numbers of the others. */
    private static Stream<String> keep(Stream<String> lines, IntPredicate numbers) {
        AtomicInteger number = new AtomicInteger();
        return lines.map(line -> numbers.test(number.getAndIncrement()) ? line : "");
    }

    /**
     * The fatal ones among a node's lines, after the faults so far. For a user's image, it leaves out those that depend on an exit or a kill.
     *
     * @param mayExit whether a restart policy may excuse an exit of the node
     */
    public Stream<String> fatalAmong(List<String> log, SystemUnderTest system, String node, boolean mayExit) {
        List<String> lines = asChecked(log.stream()).toList();
        Optional<LogPatterns> declared = RunsUserImages.patternsOf(system);
        if (declared.isEmpty()) {
            LogPatterns common = patterns(commonPatterns(), reaching(node));
            return lines.stream()
                    .filter((system instanceof HasLogPatterns own ? own.logPatterns(common) : common)::alarms);
        }
        List<Sign> signs = new ArrayList<>();
        scanner(declared.get(), node)
                .scan(lines.stream().map(Placeholders::revealed).iterator(), signs::add);
        return signs.stream()
                .filter(sign -> sign.kind() == Kind.DEFECT || (sign.kind() == Kind.DEATH && !mayExit))
                .map(sign -> lines.get(sign.index()))
                .filter(patterns(ANY_LINE, reaching(node))::alarms);
    }

    /** A scanner that knows the lines that the faults are expected to cause on the node. */
    CrashSignScanner scanner(LogPatterns declared, String node) {
        return new CrashSignScanner(declared, patterns(ANY_LINE, reaching(node)).ignored(), behavior);
    }

    private static Predicate<Window> reaching(String node) {
        return fault -> !fault.includes("disk") || fault.targets().contains(node);
    }

    private LogPatterns patterns(LogPatterns base, Predicate<Window> applies) {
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
        return torn && !behavior.takesLogWordsForClues() ? patterns.ignore(DamageExcuses.TORN_WRITE) : patterns;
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
