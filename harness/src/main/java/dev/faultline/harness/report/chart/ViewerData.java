package dev.faultline.harness.report.chart;

import com.fasterxml.jackson.databind.JsonNode;
import dev.faultline.harness.report.parts.Shown;
import dev.faultline.harness.report.stored.CitedRequest;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.report.stored.RunReader;
import dev.faultline.harness.report.trace.SequenceDiagram;
import dev.faultline.harness.report.violation.ViolationView;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.store.StoryRecord;
import dev.faultline.harness.store.load.ReplyLog;
import dev.faultline.harness.support.files.UncheckedIo;
import dev.faultline.harness.system.version.record.ProgramSwitch;
import dev.faultline.harness.system.version.record.VersionTimeline;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Collects everything that the viewer's script draws, as JSON. Times in it are seconds. */
public final class ViewerData {
    /** The values of about 250,000 operations on registers. A browser must parse all of them before it can draw. */
    private static final int VALUE_BYTES_MAX = 1_500_000;

    private static final Pattern CHUNKS = Pattern.compile("\"chunks\":(\\[[^]]*+])}}</script>");

    /** @param at negative for a violation without a time, such as a missed objective */
    private record Marker(String label, double at, double from, double to) {}

    private ViewerData() {}

    /** Returns JSON that is safe inside a script element. */
    public static String of(ReportInput run, ViolationView why) {
        // A final check can find its violation after the history has ended.
        long end = why.markers().stream()
                .mapToLong(ViolationView.Marker::at)
                .reduce(Math.max(1_000_000_000, run.end()), Math::max);
        double loadSeconds = run.load().extend(run.test()).timeLimitSeconds();
        Set<String> guilty = guiltyFaults(run);
        StoryRecord trace = run.story();
        Map<String, @Nullable Object> data = new LinkedHashMap<>();
        data.put("startedAt", run.wallText(0));
        data.put(
                "start",
                run.gaps().contains(RunReader.ONLY_RECENT) && run.calls().size() > 0
                        ? seconds(run.calls().invokedAt(0))
                        : 0);
        data.put("end", seconds(end));
        data.put("loadEnd", loadSeconds > 0 ? loadSeconds : seconds(end));
        data.put("timeout", run.test().opTimeoutSeconds());
        data.put(
                "nodes",
                run.nodes().stream().map(node -> NodeRow.of(run, node, end)).toList());
        data.put(
                "faults",
                FaultSpan.of(run).stream()
                        .map(span -> FaultBand.of(
                                run, span, guilty.contains(span.fault().name())))
                        .toList());
        data.put(
                "markers",
                why.markers().stream()
                        .map(marker -> new Marker(
                                Shown.value(marker.label()),
                                marker.at() > 0 ? seconds(marker.at()) : -1,
                                seconds(marker.from()),
                                seconds(marker.to())))
                        .toList());
        data.put(
                "versions",
                run.optionalFile(VersionTimeline::file, VersionTimeline.class)
                        .or(() -> ProgramSwitch.timelineOf(run.faults()))
                        .map(versions -> VersionLanes.of(versions, end))
                        .orElse(VersionLanes.NONE));
        data.put("rows", new TimelineBarRows(run, end).rows());
        data.put("charts", new LineCharts(run, end).charts());
        data.put("trace", trace == null ? null : SequenceDiagram.of(trace));
        data.put("requests", requests(run));
        data.put("operations", PackedOperations.of(run, why.wrong(), VALUE_BYTES_MAX));
        return json(data);
    }

    private static Set<String> guiltyFaults(ReportInput run) {
        return run.optionalFile(SearchRecord::file, SearchRecord.class).filter(any -> run.invalid()).stream()
                .flatMap(search -> search.trials().stream().filter(search::isGuilty))
                .flatMap(trial -> trial.faults().stream())
                .collect(Collectors.toSet());
    }

    private static Map<Long, String> requests(ReportInput run) {
        Map<Long, String> requests = new TreeMap<>();
        for (CitedRequest request : run.excerpt().requests()) {
            ReplyLog.Entry sent = request.sent();
            String words = (sent.id().isEmpty() ? "" : "{id} " + sent.id() + " ")
                    + (sent.traceparent().isEmpty() ? "" : "traceparent " + sent.traceparent());
            requests.put(request.call().index(), Shown.cut(words.strip(), 200));
        }
        return requests;
    }

    /** The keys, values and errors that a report holds in compressed form, where a search of its text misses them. */
    public static List<String> compressedTexts(String page) throws IOException {
        List<String> texts = new ArrayList<>();
        Matcher chunks = CHUNKS.matcher(page);
        while (chunks.find()) {
            for (JsonNode chunk : RunReader.JSON.readTree(chunks.group(1))) {
                if (chunk.isTextual()) {
                    RunReader.JSON
                            .readTree(new GZIPInputStream(new ByteArrayInputStream(chunk.binaryValue())))
                            .forEach(column -> column.forEach(text -> texts.add(text.asText())));
                }
            }
        }
        return texts;
    }

    /** To the microsecond, which is below a pixel at the highest zoom. */
    public static double seconds(long nanos) {
        return Math.round(nanos / 1e3) / 1e6;
    }

    /** Escapes the characters that could close a script element. */
    static String json(Object value) {
        return UncheckedIo.get(() -> RunReader.JSON
                .writeValueAsString(value)
                .replace("<", "\\u003c")
                .replace(">", "\\u003e")
                .replace("&", "\\u0026"));
    }
}
