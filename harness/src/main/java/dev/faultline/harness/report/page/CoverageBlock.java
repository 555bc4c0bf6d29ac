package dev.faultline.harness.report.page;

import dev.faultline.harness.report.chart.FaultSpan;
import dev.faultline.harness.report.fault.DeploymentBlock;
import dev.faultline.harness.report.fault.FaultImpact;
import dev.faultline.harness.report.parts.Figures;
import dev.faultline.harness.report.parts.Html;
import dev.faultline.harness.report.parts.Shown;
import dev.faultline.harness.report.parts.VerdictBadge;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.store.VerdictRecord;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** For a run without a violation, shows what was checked and how much load each fault met. */
record CoverageBlock(ReportInput run, List<FaultSpan> faults) {
    private static final int FAULTS_MAX = 20;

    /** What the checks of every run look for; the workload's checker explains itself. */
    private static final Map<String, String> PURPOSES = Map.of(
            "stats", " (every kind of operation succeeded)",
            "logs", " (no node logged a serious error)",
            "proof", " (the run went as planned)");

    /** Falls back to the checker's details if it has no sentence. */
    private static String found(VerdictRecord.Found found) {
        if (!found.sentence().isBlank()) {
            return found.sentence();
        }
        String counts = found.details().entrySet().stream()
                .filter(e -> e.getValue() instanceof Number || e.getValue() instanceof String)
                .map(e -> e.getKey() + ": " + e.getValue())
                .collect(Collectors.joining(", "));
        return counts.isEmpty() ? "no violation found" : counts;
    }

    void draw(Html html) {
        html.open("div", "id", "checked").leaf("h2", "What was checked");
        int keys = run.calls().keys().size();
        html.leaf(
                "p",
                "Faultline checked " + Figures.count(run.calls().size(), "operation", "operations")
                        + (keys == 0 ? "" : " on " + Figures.count(keys, "key", "keys")) + " from "
                        + Figures.count(run.test().concurrency(), "client", "clients")
                        + ". A run is VALID only if every check below passes."
                        + (run.test().safetyOnly() && DeploymentBlock.of(run).isEmpty()
                                ? " Operations had to succeed in at least a fifth of the gaps between faults. They did not have to succeed during faults."
                                : ""));
        html.open("table", "class", "stackable").open("tbody");
        run.verdict().findings().forEach(f -> {
            VerdictBadge sign = VerdictBadge.of(f.verdict());
            html.open("tr")
                    .open("td", "data-l", "checker")
                    .leaf("b", Shown.value(f.checker()))
                    .leaf("span", PURPOSES.getOrDefault(f.checker(), ""), "class", "q")
                    .close();
            html.leaf("td", Shown.cut(found(f), 300), "data-l", "found");
            // If the run is not valid, a passing checker must not look like an overall pass.
            boolean muted = sign == VerdictBadge.VALID && !run.valid();
            html.leaf(
                            "td",
                            muted ? f.verdict() : sign.text(),
                            "class",
                            (muted ? "q" : sign.cssClass()) + " n",
                            "data-l",
                            "verdict")
                    .close();
        });
        for (FaultSpan span : faults.subList(0, Math.min(FAULTS_MAX, faults.size()))) {
            FaultImpact impact = FaultImpact.of(run, span);
            html.open("tr")
                    .open("td", "data-l", "fault")
                    .leaf("b", Shown.cut(span.title(), 80))
                    .close();
            html.leaf("td", met(impact), "data-l", "during it");
            boolean loaded = impact.total() + impact.waiting() > 0;
            String proof = span.tookEffect() && !loaded ? "proved, but no load" : span.proofLabel();
            html.leaf("td", proof, "class", (span.tookEffect() && loaded ? "good" : "unsure") + " n", "data-l", "proof")
                    .close();
        }
        html.close().close().close();
    }

    private static String met(FaultImpact impact) {
        if (impact.total() > 0) {
            return Figures.ratio(impact.ok(), impact.total()) + " operations sent during this fault succeeded: "
                    + Figures.count(impact.reads(), "read", "reads") + ", "
                    + Figures.count(impact.ok() - impact.reads(), "write", "writes");
        }
        return impact.waiting() > 0
                ? "clients sent nothing new: they were waiting for "
                        + Figures.count(impact.waiting(), "earlier request", "earlier requests")
                : "no operation ran during this fault; only later operations can show its effect";
    }
}
