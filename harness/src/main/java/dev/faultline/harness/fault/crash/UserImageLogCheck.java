package dev.faultline.harness.fault.crash;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.checkers.sanity.LogPatterns;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.harness.fault.crash.CrashSignScanner.Sign;
import dev.faultline.harness.fault.kind.membership.RebuildOutcome;
import dev.faultline.harness.fault.record.ExitTimes;
import dev.faultline.harness.fault.record.FailedStarts;
import dev.faultline.harness.secret.Placeholders;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.view.PanicMessages;
import dev.faultline.harness.support.log.TimestampedLogWriter;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides which {@linkplain CrashSignScanner signs} in the logs of a user's images count, by what happened to their processes. */
public final class UserImageLogCheck {
    /** A process may clean up or dump its core between its last message and its exit. */
    private static final long BEFORE_EXIT_MILLIS = 5000;

    /** The engine stamps a line when it reads it. */
    private static final long AFTER_EXIT_MILLIS = 500;

    private static final long NO_TIME = Long.MAX_VALUE;
    private static final int PATTERN_LENGTH_MAX = 50;

    private final RunFolder folder;
    private final FaultsRecord faults;

    private final LogPatterns declared;
    private final Optional<LogRulesRecord> stored;
    private final List<ExitTimes.Exit> exits;
    private final List<FailedStarts.Failure> failedStarts;
    private final Map<String, Sign> clues = new TreeMap<>();

    /** @param declared the user's patterns, for a run that has not {@linkplain LogRulesRecord stored} them */
    public UserImageLogCheck(RunFolder folder, FaultsRecord faults, LogPatterns declared) {
        this.folder = folder;
        this.faults = faults;

        this.stored = LogRulesRecord.read(folder);
        this.declared = stored.map(LogRulesRecord::patterns).orElse(declared);
        this.exits = ExitTimes.read(folder).exits();
        this.failedStarts = FailedStarts.read(folder).nodes();
    }

    public Finding judge() {
        return new FatalLogCheck(faults).judge(folder, this::fatalLines);
    }

    /** After {@link #judge}, a sentence for each node on its most serious line that does not count. */
    public Stream<String> clues() {
        return clues.entrySet().stream()
                .map(clue -> FatalLogCheck.clue(clue.getKey(), clue.getValue().excerpt()));
    }

    /** The setting that ignores this line, which was decoded as ISO 8859-1, and those that differ from it only in numbers. */
    public String settingToIgnore(String line) {
        StringBuilder words = new StringBuilder();
        new CrashSignScanner(declared, List.of()).scan(List.of(line).iterator(), sign -> words.append(sign.excerpt()));
        String text = words.isEmpty() ? line : words.toString();
        // The pattern is applied to the line as it was logged.
        String open = Placeholders.withoutNames(text).replace(Secrets.MASK, "\0");
        String regex = open.substring(0, Math.min(open.length(), PATTERN_LENGTH_MAX))
                .replaceAll("[\\\\^.|?*+()\\[{]", "\\\\$0")
                .replaceAll("[0-9]+", "\\\\d+")
                .replaceAll("[^ -~]+|['$]", ".+")
                .replaceAll(" {2,}", " +");
        return "logs: {ignore: ['" + regex + "']}";
    }

    private BitSet fatalLines(String node, Path log) throws IOException {
        long[] times = epochMillis(log);

        BitSet fatal = new BitSet();
        List<Sign> signs = new ArrayList<>();
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(Files.newInputStream(log), UTF_8))) {
            new FatalLogPatterns(faults)
                    .scanner(declared, node)
                    .scan(PanicMessages.joined(reader.lines()).iterator(), signs::add);
        }
        for (Sign sign : stored.isPresent() ? stored.get().corrected(log, signs) : signs) {
            long time = sign.index() < times.length ? times[sign.index()] : NO_TIME;
            if (counts(node, sign, time)) {
                fatal.set(sign.index());
            } else {
                clues.merge(node, sign, (first, next) -> next.kind().compareTo(first.kind()) < 0 ? next : first);
            }
        }
        return fatal;
    }

    private boolean counts(String node, Sign sign, long time) {
        if (RebuildOutcome.hasFailed(faults, node)) {
            return false; // Some servers refuse to join with a panic. The failed rebuild keeps the run from being
            // VALID.
        }
        return switch (sign.kind()) {
            case DEFECT -> true;
            case DEATH -> !isAtExit(node, time, true) || isAtExit(node, time, false);
            case CLUE -> precedesCrash(node, sign, time);
        };
    }

    /** If the time of a crash is not known, any line of the node may belong to it. */
    private boolean precedesCrash(String node, Sign sign, long time) {
        boolean crashed =
                faults.crashes().stream().anyMatch(crash -> crash.node().equals(node));
        return (crashed && (time == NO_TIME || exitsOf(node, false).findAny().isEmpty() || isAtExit(node, time, false)))
                || failedStarts.stream()
                        .filter(start -> start.node().equals(node))
                        .flatMap(start -> start.log().stream())
                        .anyMatch(line -> line.contains(sign.excerpt()));
    }

    private Stream<ExitTimes.Exit> exitsOf(String node, boolean excused) {
        return exits.stream().filter(exit -> exit.node().equals(node) && exit.excused() == excused);
    }

    private boolean isAtExit(String node, long time, boolean excused) {
        return exitsOf(node, excused)
                .anyMatch(exit -> time >= exit.epochMillis() - BEFORE_EXIT_MILLIS
                        && time <= exit.epochMillis() + AFTER_EXIT_MILLIS);
    }

    /** The time of each line. The engine does not end a line at a carriage return, but the readers of a log do. */
    private static long[] epochMillis(Path log) throws IOException {
        Optional<Path> file = TimestampedLogWriter.timesOf(log).filter(Files::isRegularFile);
        if (file.isEmpty()) {
            return new long[0];
        }
        try (Stream<String> times = Files.lines(file.get(), ISO_8859_1);
                Scanner lines = new Scanner(log, ISO_8859_1)) {
            return times.flatMapToLong(micros -> {
                        long time = micros.matches("\\d{16}") ? Long.parseLong(micros) / 1000 : NO_TIME;
                        String line = String.valueOf(lines.findWithinHorizon("[^\n]*\n?", 0));
                        return line.lines().mapToLong(part -> time);
                    })
                    .toArray();
        }
    }
}
