package dev.faultline.harness.report.page;

import dev.faultline.checkers.history.Outcome;
import dev.faultline.harness.report.Figures;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.report.chart.TimeAxis;
import dev.faultline.harness.report.fault.LevelTable;
import dev.faultline.harness.report.fault.ObjectiveTable;
import dev.faultline.harness.report.parts.Prose;
import dev.faultline.harness.report.parts.VerdictSign;
import dev.faultline.harness.report.stored.Calls;
import dev.faultline.harness.report.stored.RunData;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.RateFigures;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.VerdictRecord.Counts;
import dev.faultline.harness.store.internal.LoadRecord;
import dev.faultline.harness.store.internal.Refusals;
import dev.faultline.harness.store.internal.VerdictLines;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The summary at the top of the report: the verdict, two sentences, four metrics, the checkers' findings and the test's
 * settings.
 */
final class FirstScreen {
    private final RunData run;
    private final TimeAxis axis;
    private final VerdictSign sign;

    FirstScreen(RunData run, TimeAxis axis) {
        this.run = run;
        this.axis = axis;
        this.sign = VerdictSign.of(run.verdict().verdict());
    }

    void draw(Html html) {
        Summary summary = new Summary(run);
        html.open("div", "class", "hero", "id", "verdict");
        html.leaf("span", sign.text(), "class", "tag " + sign.tagClass());
        html.leaf("span", subline(), "class", "sub");
        html.leaf("h1", summary.result()).leaf("p", summary.test(), "class", "lead");
        new KeyFigures(run).draw(html);
        html.open("div", "class", "cols").open("div");
        finding(html);
        operations(html);
        html.close();
        facts(html);
        html.close().close();
    }

    private void finding(Html html) {
        html.leaf("h2", "What the checks found");
        // The section below lists the further causes of an unknown verdict.
        String reason = sign == VerdictSign.UNKNOWN && run.verdict().causes().size() > 1
                ? run.verdict().causes().get(0).sentence()
                : run.verdict().sentence();
        html.leaf("p", Shown.cut(Prose.sentence(reason), 800), "class", "why strong");
        VerdictLines.leads(run.verdict())
                .forEach(lead -> html.leaf("p", Shown.cut(Prose.sentence(lead), 600), "class", "why"));
        if (!run.verdict().story().isEmpty() && !run.invalid()) {
            String story = run.verdict().story().stream()
                    .filter(line -> !line.equals(run.verdict().clue()))
                    .map(Prose::sentence)
                    .collect(Collectors.joining(" "));
            html.leaf("p", Shown.cut(story, 1200), "class", "why");
        }
        if (sign == VerdictSign.UNKNOWN) {
            html.open("p", "class", "why", "id", "advice").leaf("b", "What to do: ");
            html.text(UnknownCauses.of(run).get(0).remedy()).close();
        }
        if (!run.verdict().notChecked().isEmpty()) {
            html.open("p", "class", "why", "id", "not-checked").leaf("b", "Not checked: ");
            html.text(Shown.cut(String.join("; ", run.verdict().notChecked()), 1200) + ".")
                    .close();
        }
        for (String gap : run.gaps()) {
            html.leaf("p", Shown.cut(gap, 400), "class", "gap");
        }
        RateFigures rate = run.metrics().rate();
        if (rate != null && rate.warning() != null) {
            html.leaf("p", Shown.cut(rate.warning(), 400), "class", "gap");
        }
        String routing = run.metrics().routingWarning();
        if (routing != null) {
            html.leaf("p", Shown.cut(routing, 400), "class", "gap");
        }
    }

    private String subline() {
        String expected = run.test().expect();
        if (expected == null) {
            return "exit code " + sign.exitCode();
        }
        if (VerdictSign.of(expected) == sign) {
            return "as expected; exit code 0";
        }
        int exit = sign == VerdictSign.UNKNOWN ? sign.exitCode() : VerdictSign.INVALID.exitCode();
        return "the expected verdict was " + expected.toUpperCase(Locale.ROOT) + "; exit code " + exit;
    }

    private void facts(Html html) {
        TestRecord test = run.test();
        RateFigures rate = run.metrics().rate();
        html.open("aside", "class", "facts", "aria-label", "About this run")
                .leaf("h2", "About this run")
                .open("dl");
        fact(html, "Seed", Long.toString(test.seed()), "strong");
        fact(
                html,
                "System",
                test.system() + " " + test.version() + ", "
                        + Figures.count(test.nodes().size(), "node", "nodes")
                        + switch (test.provider()) {
                            case "sim" -> " in simulation";
                            case "url" -> " at a URL";
                            default -> " on " + test.provider();
                        },
                "");
        fact(
                html,
                "Workload",
                test.workload() + ", " + Figures.count(test.concurrency(), "client", "clients") + ", "
                        + (rate == null ? Figures.number(test.rate()) + "\u00a0op/s" : Figures.rate(rate)),
                "");
        Double lowered = run.load().loweredRate();
        if (lowered != null) {
            fact(
                    html,
                    "Rate",
                    "lowered to " + Figures.number(lowered) + "\u00a0op/s, because the machine was saturated",
                    "");
        }
        fact(html, "Started", started(), "");
        duration(html);
        faults(html);
        recovered(html);
        new LevelTable(run).facts(html);
        new ObjectiveTable(run).facts(html);
        fact(html, "Checked", checked(), "");
        fact(html, "Faultline", test.faultline(), "");
        html.close().close();
    }

    private void duration(Html html) {
        Long extendedTo = run.load().extendedTo();
        fact(
                html,
                "Duration",
                Figures.number(run.test().timeLimitSeconds()) + "\u00a0s of load requested, "
                        + (extendedTo == null ? "" : "extended to " + Figures.duration(extendedTo) + ", ")
                        + Figures.duration(axis.end()) + " in total",
                "");
        String waits = run.load().waits().stream()
                .map(wait -> Figures.duration(wait.nanos()) + " for " + awaited(wait))
                .collect(Collectors.joining(", "));
        if (!waits.isEmpty()) {
            fact(html, "Waited", waits, "");
        }
    }

    private String awaited(LoadRecord.Wait wait) {
        if (wait.fault() == null) {
            return "a steady state at the start";
        }
        String during =
                run.observed().ownLoad().loads().isEmpty() ? "a failover during " : "a failover or your load during ";
        return (wait.before() ? "service before " : during) + wait.fault();
    }

    private static void fact(Html html, String name, String value, String cssClass) {
        html.leaf("dt", name).leaf("dd", Shown.cut(value, 200), "class", cssClass);
    }

    private String started() {
        String at = run.test().startedAt();
        int fraction = at.indexOf('.');
        boolean utc = at.endsWith("Z") && at.indexOf('T') > 0;
        return utc ? at.substring(0, fraction > 0 ? fraction : at.length() - 1).replace('T', ' ') + " UTC" : at;
    }

    private String checked() {
        int keys = run.calls().keys().size();
        String what = keys == 0
                ? Figures.count(run.calls().size(), "operation", "operations")
                : Figures.count(keys, "key", "keys");
        return what + " in " + Figures.millis(run.verdict().checkMillis());
    }

    private void faults(Html html) {
        int planned = run.faults().faults().size();
        html.leaf("dt", "Faults").open("dd");
        if (planned == 0) {
            html.text("none");
        } else {
            TreeSet<String> kinds = new TreeSet<>();
            run.faults().faults().forEach(f -> kinds.add(f.kind()));
            long refused =
                    run.faults().faults().stream().filter(Refusals::isWhole).count();
            boolean all = run.proved() == planned && refused == 0;
            html.text(Shown.cut(String.join(", ", kinds), 80) + ": ");
            html.leaf(
                    "span",
                    (all ? "✓ " : "? ") + Figures.ratio(run.proved() - refused, planned) + " proved"
                            + (refused == 0 ? "" : ", " + refused + " refused"),
                    "class",
                    all ? "good" : "unsure");
        }
        html.close();
    }

    private void recovered(Html html) {
        FaultsRecord.Recovery recovery = run.faults().recovery();
        html.leaf("dt", "Reported ready").open("dd");
        if (recovery == null) {
            html.text(run.faults().faults().isEmpty() ? Figures.DASH : "not measured");
        } else if (recovery.recoveredAt() == null) {
            html.leaf(
                    "span",
                    "? not within " + Figures.number(run.test().recoveryTimeSeconds()) + "\u00a0s",
                    "class",
                    "unsure");
        } else {
            Double seconds = run.metrics().recoverySeconds();
            long seen = recovery.recoveredAt() - recovery.healedAt();
            html.text(Figures.duration(seconds == null ? seen : Math.round(seconds * 1e9))
                    + (run.faults().faults().isEmpty()
                            ? " after the last operation"
                            : " after the last fault was healed"));
        }
        html.close();
    }

    private void operations(Html html) {
        Map<String, Counts> counts = counts();
        long ok = counts.values().stream().mapToLong(Counts::ok).sum();
        long fail = counts.values().stream().mapToLong(Counts::fail).sum();
        long info = counts.values().stream().mapToLong(Counts::info).sum();
        html.open("table", "class", "ops").open("thead").open("tr");
        html.leaf("th", Figures.count(ok + fail + info, "operation", "operations"));
        for (Outcome outcome : Outcome.values()) {
            html.open("th", "class", "n")
                    .leaf("i", "", "class", "sw " + outcome.word())
                    .text(outcome.word())
                    .close();
        }
        html.close().close().open("tbody");
        counts.forEach((function, c) -> row(html, Shown.cut(function, 24), c));
        row(html, "all", new Counts(ok, fail, info));
        html.close().close();
        html.leaf(
                "p",
                "ok: succeeded. fail: definitely did not happen. info: may or may not have happened.",
                "class",
                "q small");
    }

    private static void row(Html html, String name, Counts counts) {
        html.open("tr").leaf("td", name);
        for (long n : new long[] {counts.ok(), counts.fail(), counts.info()}) {
            html.leaf("td", Figures.count(n), "class", "n");
        }
        html.close();
    }

    /** Uses the verdict's counts, or counts the history if it has none. */
    private Map<String, Counts> counts() {
        if (!run.verdict().operations().isEmpty()) {
            return run.verdict().operations();
        }
        Calls calls = run.calls();
        long[][] n = new long[calls.functions().size()][Outcome.values().length];
        for (int i = 0; i < calls.size(); i++) {
            n[calls.function(i)][calls.outcome(i).ordinal()]++;
        }
        Map<String, Counts> counts = new LinkedHashMap<>();
        for (int f = 0; f < n.length; f++) {
            counts.put(calls.functions().get(f), new Counts(n[f][0], n[f][1], n[f][2]));
        }
        return counts;
    }
}
