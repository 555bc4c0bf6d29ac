package dev.faultline.harness.report.page;

import dev.faultline.checkers.history.Moment;
import dev.faultline.checkers.picture.Picture;
import dev.faultline.checkers.picture.PictureOperation;
import dev.faultline.checkers.picture.PictureTextFormat;
import dev.faultline.checkers.picture.TimelineMark.Look;
import dev.faultline.harness.report.fault.CallPointBlock;
import dev.faultline.harness.report.fault.DeploymentBlock;
import dev.faultline.harness.report.fault.JourneyBlock;
import dev.faultline.harness.report.stored.Call;
import dev.faultline.harness.report.stored.CitedRequest;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.report.violation.ViolationView;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictRecord.Reason;
import dev.faultline.harness.store.load.ReplyLog;
import dev.faultline.harness.store.log.LogLine;
import dev.faultline.harness.store.view.Symptoms;
import dev.faultline.harness.support.log.LogLineClassifier.Level;
import dev.faultline.harness.verdict.record.Diagnosis;
import dev.faultline.harness.verdict.record.Diagnosis.Item;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts what the report's first screen shows to a {@link Diagnosis}. */
public record DiagnosisBuilder(ReportInput run, ViolationView why) {
    private static final int ITEMS_MAX = 20;
    private static final int LOG_LINES_MAX = 10;
    private static final int CHARS_MAX = 4_000;
    private static final long MOMENT_NANOS = 2_000_000_000L;

    String headline() {
        return why.isEmpty() ? new SummarySentences(run).result() : why.headline();
    }

    public Diagnosis build() {
        if (why.isEmpty()) {
            List<Reason> causes = run.valid() ? List.of() : UnknownCauses.of(run);
            return new Diagnosis(
                    plain(headline()),
                    causes.stream()
                            .limit(ITEMS_MAX)
                            .map(cause -> item(cause.sentence(), ""))
                            .toList(),
                    run.valid() ? List.of() : notableLogs().toList(),
                    null,
                    Map.of(),
                    null,
                    faultKinds(),
                    causes.isEmpty() ? null : causes.get(0).remedy());
        }
        Picture first = why.pictures().get(0);
        List<Item> clues = Stream.of(
                        why.clues().stream()
                                .filter(line -> !line.head().equals(Diagnosis.NEXT))
                                .map(line -> item(line.head(), line.text())),
                        new CallPointBlock(run).asText().map(clue -> item(clue.title(), clue.detail())),
                        why.pictures().stream().skip(1).map(other -> item("Also", other.headline())),
                        first.output().stream().limit(ITEMS_MAX).map(line -> item(line.head(), line.text())),
                        typical(first).isEmpty() ? notableLogs() : Stream.<Item>empty())
                .flatMap(items -> items)
                .toList();
        Map<String, Long> touched = new LinkedHashMap<>();
        run.faults()
                .faults()
                .forEach(window -> touched.put(
                        window.name(),
                        why.trace().touchedBy(fault -> fault.name().equals(window.name()))));
        touched.values().removeIf(count -> count == 0);
        return new Diagnosis(
                plain(headline()),
                Stream.concat(
                                new CallPointBlock(run).guiltyFaults().map(step -> item(step.title(), step.detail())),
                                first.steps().stream().map(step -> item(step.title(), step.detail())))
                        .toList(),
                clues,
                typical(first).map(this::incident).orElse(null),
                touched,
                first.steps().stream()
                        .map(Picture.Step::mark)
                        .filter(mark -> mark.look() == Look.FAULT)
                        .map(mark -> mark.text().split(" ", 2)[0])
                        .findFirst()
                        .orElse(null),
                faultKinds(),
                why.clues().stream()
                        .filter(line -> line.head().equals(Diagnosis.NEXT))
                        .map(Picture.Line::text)
                        .findFirst()
                        .orElse(null));
    }

    /** Only the first symptom is traced to its operations, so no kind of fault is known to explain another, except in a journey or a deployment. */
    private Map<String, List<String>> faultKinds() {
        int affected = why.trace().affected().size();

        Map<String, Set<String>> names = run.faults().faults().stream()
                .collect(Collectors.groupingBy(
                        Window::kind, TreeMap::new, Collectors.mapping(Window::name, Collectors.toSet())));
        names.values()
                .removeIf(ofKind ->
                        affected == 0 || why.trace().touchedBy(fault -> ofKind.contains(fault.name())) < affected);
        Map<String, List<String>> kinds = new HashMap<>();
        for (String symptom : Symptoms.orCauses(run.verdict())) {
            kinds.put(symptom, kinds.isEmpty() ? List.copyOf(names.keySet()) : List.of());
        }
        DeploymentBlock.of(run).stream()
                .flatMap(deployment -> deployment.seen().failures().stream())
                .forEach(failure -> kinds.put(Symptoms.of(failure.checker(), failure.symptom()), List.of("upgrade")));
        kinds.putAll(new JourneyBlock(run).faultKinds());
        return kinds;
    }

    /** The affected operation that a step shows, or else the first one that the main suspect touched. */
    private Optional<PictureOperation> typical(Picture picture) {
        Set<Long> shown = picture.steps().stream().map(step -> step.mark().op()).collect(Collectors.toSet());
        List<PictureOperation> all = why.trace().affected();
        return all.stream()
                .filter(op -> shown.contains(op.id()))
                .findFirst()
                .or(() -> why.trace().suspects().values().stream().findFirst().orElse(all).stream()
                        .findFirst());
    }

    private Diagnosis.Incident incident(PictureOperation op) {
        Call call = Objects.requireNonNull(run.calls().invokedAtIndex(op.id()));
        ReplyLog.Entry sent = CitedRequest.of(new RunFolder(Path.of(run.path())), List.of(call))
                .get(0)
                .sent();
        List<String> request = Stream.of(
                        item("operation", op.call().get() + ", by process " + op.process() + " on " + op.node()),
                        item("sent", (new Moment(op.from()) + " " + run.wallText(op.from())).strip()),
                        item(
                                "ended",
                                new Moment(op.to()) + " "
                                        + Objects.requireNonNullElse(
                                                call.error(),
                                                op.outcome().name().toLowerCase(Locale.ROOT))),
                        item(Diagnosis.EXCHANGE, sent.replies()),
                        item("{id}", sent.id()),
                        item("traceparent", sent.traceparent()))
                .filter(field -> !field.detail().isEmpty())
                .map(Item::text)
                .toList();
        Set<String> names = Stream.concat(
                        Stream.of(call.value()).filter(value -> value.length() > 2),
                        Stream.of((sent.id() + " " + sent.traceparent()).split("\\W"))
                                .filter(word -> word.length() >= 12))
                .collect(Collectors.toSet());
        Stream<LogLine> naming = logs().filter(
                        line -> (line.at() == LogLine.NO_TIME || line.at() >= op.from() - MOMENT_NANOS)
                                && Stream.of(line.text().split("\\W")).anyMatch(names::contains));
        Stream<LogLine> notable = notable(op.from(), op.to() + MOMENT_NANOS);
        List<String> logs = Stream.concat(naming.limit(LOG_LINES_MAX), notable.limit(LOG_LINES_MAX))
                .distinct()
                .sorted(Comparator.comparingLong(LogLine::at))
                .map(line -> logged(line).text())
                .toList();
        return new Diagnosis.Incident(
                op.id(), request, logs, why.trace().affected().size() - 1);
    }

    /** Without an incident, the faults and the logs since the first one are the best lead. A call-point search has too many faults for that. */
    private Stream<Item> notableLogs() {
        long from = run.faults().faults().stream()
                .mapToLong(Window::injectStart)
                .min()
                .orElse(0);
        if (SearchRecord.hasUntimedFaults(new RunFolder(Path.of(run.path())))) {
            return Stream.empty();
        }
        Stream<Map.Entry<Long, Item>> faults = run.faults().faults().stream()
                .limit(ITEMS_MAX)
                .map(fault -> Map.entry(
                        fault.injectStart(),
                        item(
                                new Moment(fault.injectStart()) + " " + fault.name(),
                                run.names().in(fault.summary()))));
        // A service that has stopped working logs no error, so its last line counts too.
        Map<String, LogLine> last = logs().filter(line -> line.at() >= from && line.at() <= run.end())
                .collect(Collectors.toMap(LogLine::source, line -> line, (earlier, later) -> later, TreeMap::new));
        Stream<LogLine> lines = Stream.concat(notable(from, run.end()).limit(ITEMS_MAX), last.values().stream())
                .distinct();
        return Stream.concat(faults, lines.map(line -> Map.entry(line.at(), logged(line))))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue);
    }

    /** Each node's first line of each kind that is new, a warning or an error. */
    private Stream<LogLine> notable(long from, long to) {
        Set<String> kinds = new HashSet<>();
        return logs().filter(line -> line.at() >= from
                && line.at() <= to
                && (line.is(LogLine.Mark.NEW) || line.level() != Level.INFO)
                && kinds.add(line.source() + Symptoms.folded(line.text())));
    }

    private Stream<LogLine> logs() {
        return run.excerpt().lines().stream().filter(line -> !line.fromHarness());
    }

    private Item logged(LogLine line) {
        return item((line.at() < 0 ? "" : new Moment(line.at()) + " ") + run.name(line.source(), 40), line.text());
    }

    private static Item item(String title, String detail) {
        return new Item(plain(title), plain(detail));
    }

    /** The system's own text must not control a terminal. */
    private static String plain(String text) {
        return PictureTextFormat.cut(text, CHARS_MAX)
                .replaceAll("[\\xa0\\p{Cc}\\p{Cf}&&[^\\n]]", " ")
                .strip();
    }
}
