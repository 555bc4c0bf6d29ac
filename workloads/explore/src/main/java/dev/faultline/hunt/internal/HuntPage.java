package dev.faultline.hunt.internal;

import dev.faultline.harness.internal.TextFiles;
import dev.faultline.harness.report.Command;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.PlainPage;
import dev.faultline.harness.run.Version;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.hunt.internal.HuntRecord.Finding;
import dev.faultline.hunt.internal.HuntRecord.Shrunk;
import dev.faultline.hunt.internal.HuntRecord.Tally;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The page and the JSON file of a hunt.
 *
 * @param folder the hunt's directory
 */
public record HuntPage(Path folder) {
    private static final String WRAPS = "overflow-wrap:anywhere";
    private static final String TERMS = "A hunt runs many short tests, called rounds. A round is conclusive if some"
            + " operations succeeded and its workload's checker came to a result. A round's style is the way in which it"
            + " injects faults. A fault is proved if Faultline measured that it took effect.";
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH.mm.ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Creates the directory {@code hunts/TIME} among the results. */
    public static HuntPage create(Path results, Instant now) {
        Path parent = results.resolve("hunts");
        String stamp = STAMP.format(now);
        try {
            Files.createDirectories(parent);
            for (int i = 1; ; i++) {
                Path folder = parent.resolve(i == 1 ? stamp : stamp + "-" + i);
                if (folder.toFile().mkdir()) {
                    return new HuntPage(folder);
                }
                if (!Files.exists(folder)) {
                    throw new IOException("it is not writable");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create a directory in " + parent + ": " + e.getMessage(), e);
        }
    }

    /** The log of all rounds. */
    public Path log() {
        return folder.resolve("faultline.log");
    }

    /** The page's file. */
    public Path page() {
        return folder.resolve("hunt.html");
    }

    /** Writes or replaces both files. */
    public void write(HuntRecord hunt) {
        Json.write(folder.resolve("hunt.json"), hunt);
        String text = PlainPage.draw(
                "Hunt: " + hunt.system(), hunt.verdict(), "Faultline " + Version.number(), html -> draw(html, hunt));
        TextFiles.write(page(), text);
    }

    private void draw(Html html, HuntRecord hunt) {
        PlainPage.sign(html.open("p", "class", "totals", "style", WRAPS), hunt.verdict())
                .text(" " + hunt.sentence())
                .close();
        html.leaf("p", HuntText.time(hunt) + ".", "class", "q");
        html.leaf("p", TERMS, "class", "q");
        command(html, hunt.command());
        hunt.findings().forEach(finding -> finding(html, finding, hunt));
        List<String> known = HuntText.known(hunt);
        if (!known.isEmpty()) {
            section(html, "Known symptoms");
            known.forEach(line -> html.leaf("p", line, "style", WRAPS));
            html.close();
        }
        tallies(html, "Workloads", "workload", hunt.workloads());
        tallies(html, "Styles", "style", hunt.styles());
        PlainPage.table(section(html, "Faults"), true, "fault", "#proved");
        hunt.faultsProved().forEach((word, count) -> {
            if (count > 0) {
                number(row(html, "fault", word), "proved", count).close();
            }
        });
        html.close().close().close();
        crashPoints(html, hunt);
        section(html, "Not covered");
        hunt.notCovered().forEach(line -> html.leaf("p", line, "class", "q"));
        html.close();
        PlainPage.table(section(html, "Rounds"), true, "round", "result and command", "#ok");
        hunt.rounds().forEach(round -> round(html, round));
        html.close().close().close();
    }

    private static void crashPoints(Html html, HuntRecord hunt) {
        HuntRecord.Points points = hunt.crashPoints();
        if (points == null || points.seen().isEmpty()) {
            return;
        }
        section(html, "Crash points")
                .leaf(
                        "p",
                        "A trap sprang at " + points.tried().size() + " of the "
                                + points.seen().size() + " kinds of file call that the rounds saw under load.",
                        "class",
                        "q");
        PlainPage.table(html, true, "call and file", "tried");
        points.seen()
                .forEach(point -> html.open("tr")
                        .leaf("td", point, "class", "rs", "data-l", "call and file", "style", WRAPS)
                        .leaf("td", points.tried().contains(point) ? "yes" : "no", "data-l", "tried")
                        .close());
        html.close().close().close();
    }

    private void finding(Html html, Finding finding, HuntRecord hunt) {
        section(html, "Violation").leaf("p", HuntText.symptoms(finding, hunt), "style", WRAPS);
        if (hunt.findings().size() > 1) {
            html.leaf("p", HuntText.reason(finding.round()), "class", "q", "style", WRAPS);
        }
        link(
                        html.open("p"),
                        "Report of round " + finding.round().number(),
                        finding.round().run())
                .text(": " + String.join("; ", HuntText.notes(finding)) + ".")
                .close();
        command(html, finding.round().command());
        Shrunk shrunk = finding.shrunk();
        if (shrunk != null) {
            link(section(html.close(), "Shrunk run").open("p"), "Report", shrunk.run())
                    .close();
            command(html, shrunk.command());
        }
        html.close();
    }

    private static void tallies(Html html, String heading, String column, Map<String, Tally> tallies) {
        PlainPage.table(section(html, heading), true, column, "#rounds", "#conclusive", "#ok");
        tallies.forEach((name, tally) -> {
            if (tally.rounds() > 0) {
                number(row(html, column, name), "rounds", tally.rounds());
                number(html, "conclusive", tally.conclusive());
                number(html, "ok", tally.ok()).close();
            }
        });
        html.close().close().close();
    }

    private void round(Html html, RoundResult round) {
        html.open("tr").open("td", "class", "fs", "data-l", "round");
        html.leaf("b", round.number() + " " + round.workload()).leaf("small", round.style());
        PlainPage.sign(html, round.crashed() ? "unknown" : round.verdict()).close();
        link(html.open("td", "class", "rs", "data-l", "result", "style", WRAPS), HuntText.reason(round), round.run())
                .leaf("small", HuntText.settings(round))
                .leaf("small", round.command())
                .close();
        number(html, "ok", round.ok()).close();
    }

    private Html link(Html html, String text, @Nullable String run) {
        Path report = run == null ? null : new RunFolder(Path.of(run)).report().toAbsolutePath();
        return report == null || !Files.exists(report)
                ? html.text(text)
                : PlainPage.link(
                        html, text, folder.toAbsolutePath().relativize(report).toString());
    }

    private static Html section(Html html, String heading) {
        return html.open("section", "class", "scroll").leaf("h2", heading);
    }

    private static Html row(Html html, String column, String name) {
        return html.open("tr").leaf("td", name, "class", "fs", "data-l", column);
    }

    private static Html number(Html html, String column, long value) {
        return html.leaf("td", String.format(Locale.ROOT, "%,d", value), "class", "n", "data-l", column);
    }

    private static void command(Html html, String command) {
        Command.show(html.open("p", "class", "next q"), command);
        html.close();
    }
}
