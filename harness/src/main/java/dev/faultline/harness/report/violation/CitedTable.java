package dev.faultline.harness.report.violation;

import dev.faultline.checkers.history.Outcome;
import dev.faultline.harness.report.Figures;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.report.chart.FaultSpan;
import dev.faultline.harness.report.stored.Call;
import dev.faultline.harness.report.stored.RunData;
import dev.faultline.harness.store.VerdictRecord.Cited;
import dev.faultline.harness.store.VerdictRecord.Violation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the operations that a violation cites, each with its process, times, result and the active faults. */
final class CitedTable {
    private static final int MOST_ROWS = 40;

    /** The number of rows that are visible at first. The rest are collapsed. */
    private static final int OPEN_ROWS = 12;

    private static final int MOST_PARTS = 6;

    private final RunData run;
    private final Violation violation;
    private final List<FaultSpan> faults;

    CitedTable(RunData run, Violation violation, List<FaultSpan> faults) {
        this.run = run;
        this.violation = violation;
        this.faults = faults;
    }

    void draw(Html html) {
        boolean said = violation.sentence().equals(run.verdict().sentence());
        html.leaf("h2", "Counterexample: the operations involved");
        List<Cited> all = violation.cited();
        Map<Long, List<Cited>> byOperation =
                all.stream().collect(Collectors.groupingBy(Cited::invocation, LinkedHashMap::new, Collectors.toList()));
        List<List<Cited>> cited = List.copyOf(byOperation.values());
        html.leaf(
                "p",
                (said ? "" : Shown.cut(violation.sentence(), 300).replaceFirst("\\.?$", ". ")) + marked(cited)
                        + (all.stream().allMatch(Cited::culprit) ? "" : "The other operations are the evidence. ")
                        + "Times are seconds since the start of the run, all on Faultline's clock.");
        int open = cited.size() > OPEN_ROWS + 3 ? OPEN_ROWS : cited.size();
        table(html, cited.subList(0, open));
        int shown = Math.min(MOST_ROWS, cited.size());
        if (shown > open) {
            html.open("details")
                    .leaf("summary", Figures.count(shown - open) + " more")
                    .open("div");
            table(html, cited.subList(open, shown));
            html.close().close();
        }
        if (cited.size() > MOST_ROWS) {
            html.leaf(
                    "p",
                    "Showing " + Figures.ratio(MOST_ROWS, cited.size())
                            + " operations; the others are in verdict.json.",
                    "class",
                    "q small");
        }
    }

    private void table(Html html, List<List<Cited>> cited) {
        html.open("table", "class", "stackable ct").open("thead").open("tr");
        for (String head : List.of("operation", "process", "start – end (s)", "role", "active faults")) {
            html.leaf("th", head);
        }
        html.close().close().open("tbody");
        cited.forEach(each -> row(html, each));
        html.close().close();
    }

    /** Counts lost operations separately from wrong ones, since their results were correct. */
    private static String marked(List<List<Cited>> cited) {
        long lost = cited.stream().filter(each -> each.get(0).lost()).count();
        long wrong = cited.stream().filter(CitedTable::isCulprit).count() - lost;
        // A verdict may cite only the first of many operations, so a count would mislead.
        boolean all = cited.size() <= MOST_ROWS;
        String told = Stream.of(
                        told(wrong, all, "operation with a wrong result", "operations with wrong results"),
                        told(
                                lost,
                                all,
                                "acknowledged operation that was lost",
                                "acknowledged operations that were lost"))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" and "));
        return told.isEmpty() ? "" : "✕ marks " + told + ". ";
    }

    private static String told(long count, boolean counted, String one, String many) {
        return count == 0 ? "" : counted ? Figures.count(count, one, many) : many;
    }

    /**
     * @throws IllegalStateException if the history lacks an operation that the verdict cites
     */
    private void row(Html html, List<Cited> cited) {
        long invocation = cited.get(0).invocation();
        boolean culprit = isCulprit(cited);
        Call call = run.calls().invokedAtIndex(invocation);
        if (call == null) {
            throw new IllegalStateException("the history has no operation with index " + invocation);
        }
        html.open("tr").open("td", "class", culprit ? "m bad" : "m", "data-l", "operation");
        html.leaf("span", (culprit ? "✕ " : "") + call.words()).close();
        html.leaf("td", "process " + call.process() + " on " + run.name(call.node(), 20), "data-l", "process");
        String answered = call.outcome() == Outcome.OK
                ? Figures.moment(call.completedAt())
                : call.outcome().word();
        html.leaf(
                "td",
                Figures.moment(call.invokedAt()) + " – " + answered,
                "class",
                "n left",
                "data-l",
                "start – end (s)");
        html.leaf("td", parts(cited), "data-l", "role");
        html.open("td", "data-l", "active faults").open("span");
        List<FaultSpan> inForce = faults.stream()
                .filter(fault -> fault.from() <= end(call) && fault.to() >= call.invokedAt())
                .toList();
        for (FaultSpan fault : inForce) {
            html.leaf("a", Shown.cut(fault.fault().name() + " " + fault.fault().kind(), 60), "href", "#" + fault.id())
                    .text(" ");
        }
        html.text(inForce.isEmpty() ? Figures.DASH : "").close().close().close();
        RequestDetails.draw(html.open("tr", "class", "sent").open("td", "colspan", "5"), run, call);
        html.close().close();
    }

    private static boolean isCulprit(List<Cited> cited) {
        return cited.stream().anyMatch(Cited::culprit);
    }

    /** One operation may be cited for several things. */
    private static String parts(List<Cited> cited) {
        String told = cited.stream()
                .limit(MOST_PARTS)
                .map(each -> Shown.cut(each.role(), 160))
                .distinct()
                .collect(Collectors.joining("; "));
        return told + (cited.size() > MOST_PARTS ? "; and " + Figures.count(cited.size() - MOST_PARTS) + " more" : "");
    }

    private static long end(Call call) {
        return call.completedAt() == Call.NEVER ? call.invokedAt() : call.completedAt();
    }
}
