package dev.faultline.harness.report.page;

import dev.faultline.checkers.explain.internal.PictureAssets;
import dev.faultline.harness.report.Figures;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.report.alert.AlertBlock;
import dev.faultline.harness.report.chart.CellCounts;
import dev.faultline.harness.report.chart.FaultSpan;
import dev.faultline.harness.report.chart.TimeAxis;
import dev.faultline.harness.report.chart.TimeStack;
import dev.faultline.harness.report.fault.BackupBlock;
import dev.faultline.harness.report.fault.BalancingBlock;
import dev.faultline.harness.report.fault.FaultTable;
import dev.faultline.harness.report.fault.LoadBlock;
import dev.faultline.harness.report.fault.RecoveryBlock;
import dev.faultline.harness.report.fault.ShardBlock;
import dev.faultline.harness.report.parts.Block;
import dev.faultline.harness.report.parts.PageHead;
import dev.faultline.harness.report.parts.VerdictSign;
import dev.faultline.harness.report.stored.RunData;
import dev.faultline.harness.report.stored.ViolatingCalls;
import dev.faultline.harness.report.story.StoryBlock;
import dev.faultline.harness.report.violation.Why;
import dev.faultline.harness.store.BackupFigures;
import dev.faultline.harness.store.LoadFigures;
import dev.faultline.harness.store.StoryRecord;
import dev.faultline.harness.store.VerdictRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The whole page: the summary, the counterexample, the timeline, the commands that reproduce the run, then details. Its order follows the verdict. */
public final class Page {
    /** The checker name of the finding on objectives. */
    private static final String OBJECTIVES = "objectives";

    private final RunData run;
    private final VerdictSign sign;
    private final TimeAxis axis;
    private final CellCounts tally;
    private final List<FaultSpan> faults;
    private final List<Long> violations;

    public static String render(RunData run) {
        return new Page(run).draw().toString();
    }

    private Page(RunData run) {
        this.run = run;
        this.sign = VerdictSign.of(run.verdict().verdict());
        this.axis = TimeAxis.of(run);
        this.tally = new CellCounts(run, axis);
        this.faults = FaultSpan.of(run, axis);
        this.violations = ViolatingCalls.times(run);
    }

    private Html draw() {
        String script = PageHead.resource("report.js") + PictureAssets.script();
        Html html = new Html().verbatim("<!DOCTYPE html>\n").open("html", "lang", "en");
        String title = sign.name() + " · " + label() + " · seed " + run.test().seed();
        PageHead.draw(
                html, title, PageHead.icon(sign), script, PageHead.resource("report.css") + PictureAssets.style());
        html.open("body").leaf("a", "Skip to the evidence", "class", "skip", "href", "#why");
        List<Block> blocks = blocks();
        bar(html, blocks);
        html.open("main").add(new Block("verdict", "Summary", new FirstScreen(run, axis)::draw).draw());
        blocks.forEach(b -> html.add(b.draw()));
        html.leaf("footer", "Faultline generated this page from the run's stored files. It makes no network requests.")
                .close();
        html.open("script", "type", "application/json", "id", "data")
                .verbatim(PageData.json(run, tally, faults))
                .close();
        html.open("script").verbatim(script).close();
        return html.close().close();
    }

    private String label() {
        return Shown.cut(run.test().system() + " " + run.test().workload(), 60);
    }

    private void bar(Html html, List<Block> blocks) {
        html.open("header", "class", "bar").open("div").leaf("span", sign.text(), "class", "v " + sign.cssClass());
        html.leaf(
                "span",
                label() + ", seed " + run.test().seed() + ", "
                        + Figures.number(run.test().timeLimitSeconds()) + "\u00a0s",
                "class",
                "run");
        html.open("nav", "aria-label", "Parts of the report");
        blocks.forEach(b -> html.leaf("a", b.name(), "href", "#" + b.id()));
        html.close().close().close();
    }

    private List<Block> blocks() {
        Block timeline = new Block("timeline", "Timeline", new TimeStack(run, tally, faults)::draw);
        Block table = new Block("faults", "Faults", new FaultTable(run, faults)::draw);
        Block recovery = new Block("recovery", "Recovery", new RecoveryBlock(run, faults)::draw);
        List<Block> blocks = new ArrayList<>();
        blocks.add(why());
        StoryRecord story = run.story();
        if (story != null) {
            blocks.add(new Block("story", "Trace", new StoryBlock(story)::draw));
        }
        blocks.add(timeline);
        blocks.add(new Block("reproduce", "Reproduce", new ReproduceBlock(run)::draw));
        blocks.add(table);
        blocks.add(recovery);
        LoadFigures load = run.metrics().load();
        if (load != null) {
            blocks.add(new Block("load", "Load", new LoadBlock(run, faults, load)::draw));
        }
        Optional.ofNullable(run.metrics().shards())
                .ifPresent(shards -> blocks.add(new Block("shards", "Shards", new ShardBlock(shards)::draw)));
        if (!run.metrics().balancing().isEmpty()) {
            BalancingBlock balancing = new BalancingBlock(run.metrics().balancing(), run.names());
            blocks.add(new Block("balancing", "Balancing", balancing::draw));
        }
        run.observed()
                .monitored()
                .alerts()
                .filter(alerts -> !alerts.prometheus().alertRules().isEmpty())
                .ifPresent(alerts -> blocks.add(new Block("alerts", "Alerts", new AlertBlock(alerts)::draw)));
        BackupFigures backup = run.metrics().backup();
        if (backup != null) {
            blocks.add(
                    blocks.indexOf(timeline),
                    new Block("backup", "Backup", new BackupBlock(backup, run.names())::draw));
        }
        blocks.add(
                run.invalid() && !onlyObjectives() ? blocks.indexOf(timeline) : blocks.size(),
                new Block(
                        "logs",
                        "Logs",
                        new LogBlock(run, faults, violations.stream().findFirst())::draw));
        blocks.add(new Block("all", "Details", new DetailsBlock(run)::draw));
        if (sign != VerdictSign.VALID && onlyObjectives()) {
            blocks.remove(recovery);
            blocks.add(1, recovery);
        } else if (sign == VerdictSign.UNKNOWN) {
            failing(table, recovery).ifPresent(b -> {
                blocks.remove(b);
                blocks.add(1, b);
            });
        }
        if (!run.verdict().claims().isEmpty()) {
            blocks.add(
                    sign == VerdictSign.VALID ? 0 : blocks.indexOf(timeline),
                    new Block("claims", "Claims", new ClaimBlock(run.verdict().claims())::draw));
        }
        return blocks;
    }

    private Block why() {
        return switch (sign) {
            case INVALID ->
                new Block("why", "Counterexample", html -> {
                    Why.of(run).draw(html.open("section", "id", "why"));
                    html.close();
                });
            case VALID -> new Block("why", "Checks", new CheckedBlock(run, faults)::draw);
            case UNKNOWN -> new Block("why", "Causes", new UnknownBlock(run)::draw);
        };
    }

    /** Whether only objectives kept the run from passing. The metrics are then the evidence. */
    private boolean onlyObjectives() {
        List<String> against = run.verdict().findings().stream()
                .filter(found -> VerdictSign.of(found.verdict()) != VerdictSign.VALID)
                .map(VerdictRecord.Found::checker)
                .toList();
        return against.equals(List.of(OBJECTIVES));
    }

    /** The section that explains the UNKNOWN verdict. */
    private Optional<Block> failing(Block table, Block recovery) {
        if (faults.stream().anyMatch(f -> !f.proved())) {
            return Optional.of(table);
        }
        boolean lost =
                run.faults().recovery() != null && run.faults().recovery().recoveredAt() == null;
        return lost || !run.faults().incidents().isEmpty() ? Optional.of(recovery) : Optional.empty();
    }
}
