package dev.faultline.harness.report.page;

import dev.faultline.harness.internal.LogText.Level;
import dev.faultline.harness.report.Figures;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.report.chart.FaultSpan;
import dev.faultline.harness.report.chart.TimeAxis;
import dev.faultline.harness.report.stored.Call;
import dev.faultline.harness.report.stored.CitedRequest;
import dev.faultline.harness.report.stored.LogLine;
import dev.faultline.harness.report.stored.LogLine.Mark;
import dev.faultline.harness.report.stored.RunData;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Shows the chosen log lines, merged by time, with filters and links to the files. Each row lists in {@code data-in} the
 * filters that it belongs to. The filter of an operation or a fault also takes the rows of its period.
 *
 * @param violation the time of the first violation in nanoseconds
 */
record LogBlock(RunData run, List<FaultSpan> faults, Optional<Long> violation) {
    private static final int FAULTS_MAX = 60;
    private static final int FILES_MAX = 100;
    private static final int OPEN_LINES = 6;
    private static final long AROUND_OPERATION = 250_000_000L;
    private static final long AFTER_FAULT = 2_000_000_000L;

    void draw(Html html) {
        List<LogLine> lines = run.excerpt().lines();
        html.open("section", "id", "logs").leaf("h2", "Logs");
        if (lines.isEmpty()) {
            html.leaf("p", "No log was collected from the nodes.");
        } else {
            html.leaf("p", introduction(lines));
            filters(html, lines);
            html.open("div", "class", "log", "tabindex", "0", "role", "group", "aria-label", "Log lines");
            Set<String> warned = new HashSet<>();
            long split = violation.orElse(Long.MAX_VALUE);
            lines.stream().filter(line -> line.at() <= split).forEach(line -> row(html, line, warned));
            violation.ifPresent(
                    at -> html.open("div", "class", "x", "data-t", TimeAxis.seconds(at), "data-in", "notable")
                            .leaf("span", Figures.moment(at))
                            .leaf("span", "✕")
                            .leaf("span", "The violation")
                            .close());
            lines.stream().filter(line -> line.at() > split).forEach(line -> row(html, line, warned));
            html.close();
        }
        files(html);
        html.close();
    }

    private String introduction(List<LogLine> lines) {
        long shown = lines.stream()
                .mapToLong(line -> line.text().split("\n", -1).length)
                .sum();
        return "This page holds " + Figures.ratio(shown, run.excerpt().total())
                + " lines, and the search covers only those."
                + " Notable lines are errors, the first of each warning, lines that name a cited value or request, and new lines, which"
                + " differ from all earlier ones in more than numbers."
                + (lines.stream().anyMatch(line -> line.is(Mark.ESTIMATED) && line.at() != LogLine.NO_TIME)
                        ? " A time with ≈ comes from an earlier line, or from a clock that a fault changed."
                        : "");
    }

    private void filters(Html html, List<LogLine> lines) {
        html.open("div", "class", "tools").open("select", "aria-label", "Lines to show");
        html.leaf("option", "Notable lines", "value", "notable")
                .leaf("option", "Errors", "value", "errors")
                .leaf("option", "All lines", "value", "all");
        for (CitedRequest request : run.excerpt().requests()) {
            Call call = request.call();
            String name = "process " + call.process() + ": " + call.words();
            period(
                    html,
                    "op" + call.index(),
                    name,
                    call.invokedAt() - AROUND_OPERATION,
                    request.end() + AROUND_OPERATION);
        }
        faults.stream()
                .limit(FAULTS_MAX)
                .forEach(fault -> period(html, fault.id(), fault.title(), fault.from(), fault.to() + AFTER_FAULT));
        html.close().empty("input", "type", "search", "placeholder", "Search", "aria-label", "Search the log lines");
        lines.stream()
                .map(LogLine::source)
                .distinct()
                .sorted()
                .forEach(node -> html.leaf("button", run.name(node, 20), "data-node", node, "aria-pressed", "false"));
        html.leaf("output", "").close();
    }

    private static void period(Html html, String id, String name, long from, long to) {
        html.leaf(
                "option",
                Shown.cut(name, 60),
                "value",
                id,
                "data-from",
                TimeAxis.seconds(from),
                "data-to",
                TimeAxis.seconds(to));
    }

    /** @param warned the warnings so far, without their numbers; a repeated one is not notable */
    private void row(Html html, LogLine line, Set<String> warned) {
        List<String> filters = new ArrayList<>();
        run.excerpt().requests().stream()
                .filter(request -> request.lines().contains(line))
                .forEach(request -> filters.add("op" + request.call().index()));
        boolean cited = !filters.isEmpty() || line.is(Mark.QUOTED);
        boolean warns = line.level() == Level.WARNING
                && warned.add(line.source() + line.text().replaceAll("\\d\\w*", ""));
        if (cited || warns || line.is(Mark.NEW) || line.level() == Level.ERROR) {
            filters.add(line.level() == Level.ERROR ? "notable errors" : "notable");
        }
        boolean timed = line.at() != LogLine.NO_TIME;
        html.open(
                "div",
                "class",
                (line.fromHarness() ? "h" : line.level() == Level.ERROR ? "unsure" : "") + (cited ? " cited" : ""),
                "data-t",
                timed ? TimeAxis.seconds(line.at()) : "none",
                "data-n",
                line.source(),
                "data-in",
                String.join(" ", filters),
                "title",
                timed ? run.wallText(line.at()) : "");
        html.leaf("span", timed ? (line.is(Mark.ESTIMATED) ? "≈" : "") + Figures.moment(line.at()) : Figures.DASH);
        html.leaf(
                "span",
                run.name(line.source(), 40),
                "title",
                line.file() + ":" + line.number(),
                "data-tag",
                cited ? "cited" : line.is(Mark.NEW) ? "new" : "");
        List<String> text =
                line.text().stripTrailing().replace("\t", "    ").lines().toList();
        if (text.size() > OPEN_LINES && !line.is(Mark.QUOTED)) {
            html.open("details").leaf("summary", text.get(0));
            text = text.subList(1, text.size());
        } else {
            html.open("span");
        }
        text.forEach(each -> html.text(each).verbatim("\n"));
        html.close().close();
    }

    private void files(Html html) {
        List<RunData.StoredFile> files = run.excerpt().files();
        if (!files.isEmpty()) {
            html.open("p", "class", "q small files").text("Full logs: ");
            for (RunData.StoredFile file : files.subList(0, Math.min(FILES_MAX, files.size()))) {
                String path = URLEncoder.encode(file.name(), StandardCharsets.UTF_8);
                html.leaf(
                                "a",
                                file.name(),
                                "href",
                                "./" + path.replace("+", "%20").replace("%2F", "/"))
                        .text(" ");
            }
            html.text(files.size() > FILES_MAX ? "and " + (files.size() - FILES_MAX) + " more" : "")
                    .close();
        }
    }
}
