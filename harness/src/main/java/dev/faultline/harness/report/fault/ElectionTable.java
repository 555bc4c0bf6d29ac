package dev.faultline.harness.report.fault;

import dev.faultline.harness.report.Figures;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.report.stored.RunData;
import dev.faultline.harness.store.ElectionFigures;
import dev.faultline.harness.store.ElectionFigures.OfFault;
import dev.faultline.harness.store.FaultFigures;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows failure detection and election times, based on the events that nodes reported. */
final class ElectionTable {
    private static final int FAULTS_MAX = 40;
    private static final int NODE_CHARS = 20;
    private static final List<String> COLUMNS = List.of(
            "fault",
            "affected leader",
            "suspected after",
            "elected after",
            "new leader",
            "first write",
            "availability",
            "false suspicions");

    private final RunData run;
    private final @Nullable ElectionFigures elections;

    ElectionTable(RunData run) {
        this.run = run;
        this.elections = run.metrics().elections();
    }

    void draw(Html html) {
        if (elections == null || elections.faults().isEmpty()) {
            return;
        }
        if (elections.faults().stream().allMatch(fault -> fault.hit() == null)) {
            html.leaf(
                    "p",
                    "False suspicions (a node suspected another although no fault separated them): "
                            + Figures.ratio(elections.falseSuspicions(), elections.suspicions()) + ".",
                    "class",
                    "q small");
            return;
        }
        html.leaf("h3", "Failover, as reported by the nodes");
        html.open("table", "class", "stackable").open("thead").open("tr");
        for (String column : COLUMNS) {
            html.leaf("th", column, "class", column.equals("fault") ? "" : "n");
        }
        html.close().close().open("tbody");
        List<OfFault> faults = elections.faults();
        faults.subList(0, Math.min(FAULTS_MAX, faults.size())).forEach(fault -> row(html, fault));
        html.close().close();
        html.leaf(
                "p",
                "Suspected after: the time from the fault taking effect until a node suspected that the leader had failed. Elected after: the time from then until another node became leader. First write and availability are the same as in the table above. A suspicion is false if a node suspected another node although no fault separated them. False suspicions, out of all suspicions: "
                        + Figures.ratio(elections.falseSuspicions(), elections.suspicions()) + " in the whole run."
                        + (faults.size() > FAULTS_MAX
                                ? " Showing " + Figures.ratio(FAULTS_MAX, faults.size()) + " faults."
                                : ""),
                "class",
                "q small");
    }

    private void row(Html html, OfFault fault) {
        html.open("tr", "data-faults", fault.fault())
                .open("td", "data-l", "fault")
                .leaf("b", Shown.cut(fault.fault(), NODE_CHARS))
                .close();
        boolean hit = fault.hit() != null;
        cell(html, 1, node(fault.hit()));
        cell(html, 2, hit ? after(fault.detection(), fault.suspectedBy()) : Figures.DASH);
        cell(html, 3, hit ? after(fault.election(), null) : Figures.DASH);
        cell(html, 4, node(fault.leader()));
        FaultFigures clients = run.metrics().of(fault.fault());
        cell(html, 5, clients == null ? Figures.DASH : after(clients.firstSuccess(), null));
        cell(html, 6, clients == null ? Figures.DASH : available(clients));
        cell(html, 7, Figures.count(fault.falseSuspicions()));
        html.close();
    }

    private String node(@Nullable String node) {
        return node == null ? Figures.DASH : run.name(node, NODE_CHARS);
    }

    private String after(@Nullable Long nanos, @Nullable String by) {
        return nanos == null
                ? "not seen"
                : Figures.duration(nanos) + (by == null ? "" : ", by " + run.name(by, NODE_CHARS));
    }

    /** An older version stored only how many operations were served. */
    private static String available(FaultFigures clients) {
        return clients.availability() == null && clients.inWindow().total() > 0
                ? Figures.ratio(clients.inWindow().served(), clients.inWindow().total())
                : Figures.percent(clients.availability());
    }

    private static void cell(Html html, int column, String text) {
        html.leaf("td", text, "class", "n", "data-l", COLUMNS.get(column));
    }
}
