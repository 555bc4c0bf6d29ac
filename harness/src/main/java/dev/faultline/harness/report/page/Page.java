package dev.faultline.harness.report.page;

import dev.faultline.harness.report.alert.AlertBlock;
import dev.faultline.harness.report.chart.FaultSpan;
import dev.faultline.harness.report.chart.ViewerData;
import dev.faultline.harness.report.fault.BackupBlock;
import dev.faultline.harness.report.fault.BalancingBlock;
import dev.faultline.harness.report.fault.CallPointBlock;
import dev.faultline.harness.report.fault.CatchUpBlock;
import dev.faultline.harness.report.fault.DeploymentBlock;
import dev.faultline.harness.report.fault.EvidenceTableBlock;
import dev.faultline.harness.report.fault.FaultCards;
import dev.faultline.harness.report.fault.JourneyBlock;
import dev.faultline.harness.report.fault.RecoveryBlock;
import dev.faultline.harness.report.fault.RecoverySamplesBlock;
import dev.faultline.harness.report.fault.ShardBlock;
import dev.faultline.harness.report.fault.TaskBalanceBlock;
import dev.faultline.harness.report.fault.TrialTable;
import dev.faultline.harness.report.parts.Block;
import dev.faultline.harness.report.parts.Html;
import dev.faultline.harness.report.parts.PageHead;
import dev.faultline.harness.report.parts.VerdictBadge;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.report.trace.TraceBlock;
import dev.faultline.harness.report.violation.ViolationView;
import dev.faultline.harness.store.MetricsRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The report of one run. Without JavaScript, it is a document with a header and a series of panes. The viewer's script
 * turns the panes into tabs, and draws the timeline from {@link ViewerData}.
 */
public final class Page {

    private final ReportInput run;
    private final ViolationView why;
    private final List<FaultSpan> faults;
    private final Html html = new Html();

    private Page(ReportInput run, ViolationView why) {
        this.run = run;
        this.why = why;
        this.faults = FaultSpan.of(run);
    }

    public static String render(ReportInput run) {
        return render(run, ViolationView.of(run));
    }

    public static String render(ReportInput run, ViolationView why) {
        return new Page(run, why).finished();
    }

    /**
     * Renders a run that has no report yet. The page keeps requesting itself, until the server redirects it.
     *
     * @param state a word in place of the verdict
     * @param status draws the first tab
     */
    public static String renderRunning(ReportInput run, String state, String sentence, Block.Drawing status) {
        Page page = new Page(run, ViolationView.of(run));
        page.begin(
                state,
                PageHead.icon("#2a6cb0", "…"),
                "running",
                into -> new Header(run).draw(into, state, sentence, false));
        page.pane("why", "Status", List.of(new Block("why", "Status", status)));
        Block.Drawing faults = page.faults.isEmpty()
                ? into -> into.leaf("p", "No fault is recorded yet. A simulated run records its faults when it ends.")
                : new FaultCards(run, page.faults)::draw;
        Block.Drawing metrics =
                into -> into.leaf("p", "The key metrics and objectives follow when the run has been checked.");
        page.evidencePanes(
                List.of(new Block("faults", "Faults", faults)), List.of(new Block("metrics", "Metrics", metrics)));
        return page.end().replaceFirst("default-src ", "connect-src 'self'; default-src ");
    }

    private String finished() {
        VerdictBadge sign = VerdictBadge.of(run.verdict().verdict());
        begin(
                sign.name(),
                PageHead.icon(sign),
                sign.name().toLowerCase(Locale.ROOT),
                into -> new Header(run).draw(into, sign.text(), new DiagnosisBuilder(run, why).headline(), true));
        ClaimBlock claims = new ClaimBlock(run, faults);
        openPane("why", "Why");
        CallPointBlock calls = new CallPointBlock(run);
        html.add(new Block("guilty-call", "The guilty call", calls::drawFinding).draw());
        CatchUpBlock catchUps = new CatchUpBlock(run);
        html.add(new Block("guilty-catch-up", "The guilty catch-up", catchUps::drawFinding).draw());
        html.add(new Block(
                        "deployment",
                        "The deployment",
                        into -> DeploymentBlock.of(run).ifPresent(block -> block.draw(into)))
                .draw());
        JourneyBlock journey = new JourneyBlock(run);
        boolean toldAbove = journey.tellsEveryViolation()
                || DeploymentBlock.of(run)
                        .filter(DeploymentBlock::tellsEveryViolation)
                        .isPresent();
        Block steps = new Block("journey", "The journey’s steps", journey::drawSteps);
        Block claimsAndPicture = new Block("why", "Why", new WhyBlock(run, why, faults, toldAbove)::draw);
        html.add(new Block("stories", "The journey’s findings", journey::drawStories).draw());
        (toldAbove ? List.of(steps, claimsAndPicture) : List.of(claimsAndPicture, steps))
                .forEach(block -> html.add(block.draw()));
        html.add(new Block("trials", "The trials", new TrialTable(run)::draw).draw())
                .close();
        evidencePanes(faultBlocks(), metricBlocks());
        pane(
                "reproduce",
                "Reproduce",
                List.of(
                        new Block("reproduce", "Reproduce", new ReproduceBlock(run)::draw),
                        new Block("about", "About this run", new RunFactsBlock(run)::draw),
                        new Block("all", "Details", new DetailsBlock(run)::draw)));
        if (!why.isEmpty()) {
            claims.drawSummary(html);
        }
        return end();
    }

    private void begin(String state, String icon, String style, Block.Drawing header) {
        html.verbatim("<!DOCTYPE html>\n").open("html", "lang", "en");
        PageHead.draw(
                html,
                state + " · " + TestName.of(run) + " · seed " + run.test().seed(),
                icon,
                ViewerAssets.SCRIPT,
                ViewerAssets.STYLES);
        html.open("body", "class", style)
                .open("script")
                .verbatim(ViewerAssets.SCRIPT)
                .close();
        html.open("header", "data-block", "verdict")
                .add(new Block("verdict", "Summary", header).draw())
                .close();
        html.open("main").leaf("section", "", "id", "timeline", "class", "card scripted", "aria-label", "Timeline");
        html.open("div", "id", "panel", "class", "card");
    }

    private void evidencePanes(List<Block> ofFaults, List<Block> ofMetrics) {
        pane("operations", "Operations", List.of());
        pane("logs", "Logs", List.of(new Block("logs", "Logs", new LogBlock(run, faults, why.markers())::draw)));
        Optional.ofNullable(run.story())
                .ifPresent(trace ->
                        pane("trace", "Trace", List.of(new Block("story", "Trace", new TraceBlock(trace)::draw))));
        pane("faults", "Faults", ofFaults);
        pane("metrics", "Metrics", ofMetrics);
    }

    private List<Block> faultBlocks() {
        List<Block> blocks = new ArrayList<>();
        Optional.ofNullable(run.metrics().backup())
                .ifPresent(backup ->
                        blocks.add(new Block("backup", "Backup", new BackupBlock(backup, run.names())::draw)));
        blocks.add(new Block("faults", "Faults", new FaultCards(run, faults)::draw));
        blocks.add(new Block("recovery", "Recovery", new RecoveryBlock(run, faults)::draw));
        blocks.add(new Block("samples", "Before and after", new RecoverySamplesBlock(run)::draw));
        blocks.add(new Block("periods", "Evidence by period", new EvidenceTableBlock(run)::draw));
        return blocks;
    }

    private List<Block> metricBlocks() {
        MetricsRecord metrics = run.metrics();
        List<Block> blocks = new ArrayList<>();
        blocks.add(new Block("metrics", "Metrics", new MetricsBlock(run)::draw));
        Optional.ofNullable(metrics.load())
                .ifPresent(
                        load -> blocks.add(new Block("load", "Load", new TaskBalanceBlock(run, faults, load)::draw)));
        Optional.ofNullable(metrics.shards())
                .ifPresent(shards -> blocks.add(new Block("shards", "Shards", new ShardBlock(shards)::draw)));
        if (!metrics.balancing().isEmpty()) {
            blocks.add(new Block("balancing", "Balancing", new BalancingBlock(metrics.balancing(), run.names())::draw));
        }
        run.observed()
                .monitored()
                .alerts()
                .filter(alerts -> !alerts.prometheus().alertRules().isEmpty())
                .ifPresent(alerts -> blocks.add(new Block("alerts", "Alerts", new AlertBlock(alerts)::draw)));
        return blocks;
    }

    private void openPane(String tab, String name) {
        html.open(
                "div",
                "id",
                tab + "-pane",
                "class",
                tab.equals("why") ? "pane open" : "pane",
                "data-tab",
                tab,
                "data-name",
                name);
    }

    private void pane(String tab, String name, List<Block> blocks) {
        openPane(tab, name);
        blocks.forEach(block -> html.open("div", "class", "doc", "data-block", block.id())
                .add(block.draw())
                .close());
        html.close();
    }

    /** Without its data, the script leaves the page as a plain document. */
    private String end() {
        html.close().close();

        Block data = new Block(
                "data",
                "Timeline",
                into -> into.open("script", "type", "application/json", "id", "data")
                        .verbatim(ViewerData.of(run, why))
                        .close());
        return html.add(data.draw()).close().close().toString();
    }
}
