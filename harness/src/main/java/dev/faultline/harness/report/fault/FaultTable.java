package dev.faultline.harness.report.fault;

import dev.faultline.harness.report.Figures;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.report.chart.FaultSpan;
import dev.faultline.harness.report.stored.RunData;
import dev.faultline.harness.store.FaultsRecord;
import java.util.List;
import java.util.stream.Stream;

/** Lists the faults with the measurements that prove them. */
public final class FaultTable {
    private static final int MOST_FAULTS = 60;
    private static final int MOST_LATER_UNPROVED = 10;

    private final RunData run;
    private final List<FaultSpan> faults;

    public FaultTable(RunData run, List<FaultSpan> faults) {
        this.run = run;
        this.faults = faults;
    }

    public void draw(Html html) {
        html.open("section", "id", "faults").leaf("h2", "Faults, and the proof that each took effect");
        if (faults.isEmpty()) {
            html.leaf(
                    "p",
                    run.test().faults().isEmpty()
                            ? "No faults were requested."
                            : "No fault was injected, although these were requested: "
                                    + Shown.cut(String.join(", ", run.test().faults()), 100) + ".");
            new CrashPointTable(run).draw(html);
            html.close();
            return;
        }
        html.leaf(
                "p",
                Figures.ratio(run.proved(), faults.size())
                        + " proved. A fault is proved if Faultline's measurements show that it took effect. A run with an unproved fault cannot pass."
                        + (run.faults().faults().stream().anyMatch(run.faults()::excuses)
                                ? " The exception is an action that other faults prevented, if the same action took"
                                        + " effect at another time."
                                : ""));
        // Among hundreds of faults, an unproved one is what the reader looks for.
        List<FaultSpan> shown = Stream.concat(
                        faults.stream().limit(MOST_FAULTS),
                        faults.stream()
                                .skip(MOST_FAULTS)
                                .filter(f -> !f.proved())
                                .limit(MOST_LATER_UNPROVED))
                .toList();
        html.open("table", "class", "stackable").open("thead").open("tr");
        for (String head : List.of("fault", "active (s)", "injected", "evidence", "healed", "proof")) {
            html.leaf("th", head);
        }
        html.close().close().open("tbody");
        shown.forEach(f -> row(html, f));
        html.close().close();
        if (faults.size() > MOST_FAULTS) {
            html.leaf(
                    "p",
                    "Showing " + Figures.ratio(shown.size(), faults.size()) + " faults; the others are in faults.json.",
                    "class",
                    "q small");
        }
        new SegmentTable(faults, run.names()).draw(html);
        new ProofMeasurements(faults, run).draw(html);
        new CrashPointTable(run).draw(html);
        html.close();
    }

    private void row(Html html, FaultSpan span) {
        FaultsRecord.Window fault = span.fault();
        FaultsRecord.Proof proof = fault.proof();
        html.open("tr", "id", span.id());
        html.open("td", "data-l", "fault").open("span").leaf("b", Shown.cut(span.title(), 120));
        html.leaf("span", " " + who(fault) + " ", "class", "q");
        html.leaf("button", "Logs", "data-logs", span.id(), "hidden", "")
                .close()
                .close();
        html.leaf(
                "td",
                Figures.moment(span.from()) + " – "
                        + (fault.healEnd() == null ? "not healed" : Figures.moment(span.to())),
                "class",
                "n left",
                "data-l",
                "active (s)");
        html.open("td", "data-l", "injected").open("span").text(applied(fault));
        if (!fault.drift().isEmpty()) {
            html.text(". ")
                    .leaf("span", "Deviation from the plan: " + Shown.cut(fault.drift(), 200), "class", "unsure");
        }
        html.close().close();
        html.open("td", "data-l", "evidence")
                .open("span")
                .text(proof == null ? "nothing was measured" : Shown.cut(proof.summary(), 400));
        if (fault.error() != null) {
            html.text(". ").leaf("span", Shown.cut(fault.error(), 300), "class", "unsure");
        }
        html.close().close();
        html.leaf("td", healed(fault), "data-l", "healed");
        html.leaf("td", span.proofLabel(), "class", span.tookEffect() ? "good" : "unsure", "data-l", "proof");
        html.close();
    }

    private String who(FaultsRecord.Window fault) {
        String leaders =
                fault.leaders().isEmpty() ? "" : ", leader " + run.names().of(fault.leaders());
        return Shown.cut(fault.kind() + ", " + fault.shape() + leaders, 120);
    }

    private static String applied(FaultsRecord.Window fault) {
        if (fault.injectEnd() == null) {
            return "incomplete, started at " + Figures.momentWithUnit(fault.injectStart());
        }
        String links = fault.links().isEmpty()
                ? ""
                : Figures.count(fault.links().size(), "directed link", "directed links") + ", ";
        return links + "active at " + Figures.momentWithUnit(fault.injectEnd());
    }

    private static String healed(FaultsRecord.Window fault) {
        if (fault.healEnd() == null) {
            return fault.healStart() == null ? "never" : "tried " + fault.healAttempts() + " times, not confirmed";
        }
        String attempts = fault.healAttempts() > 1 ? ", attempt " + fault.healAttempts() : "";
        return "confirmed at " + Figures.momentWithUnit(fault.healEnd()) + attempts;
    }
}
