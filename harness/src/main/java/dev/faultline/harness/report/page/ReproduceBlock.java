package dev.faultline.harness.report.page;

import dev.faultline.harness.report.Command;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.store.RecordedVariables;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.internal.CallPointsRecord;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The commands that repeat the run, vary it, or check its files again. */
record ReproduceBlock(ReportInput run) {
    private static final Pattern LAUNCHER = Pattern.compile("([\\w./-]*faultline|'[^']*faultline')(?= )");

    /** The load of a schedule is not extended, so its time limit must cover the faults for which this load was. */
    private String withTimeForEveryFault(String command) {
        double limit = run.test().timeLimitSeconds();
        double lastHeal = run.faults().faults().stream()
                        .mapToLong(fault -> Objects.requireNonNullElse(fault.healStart(), fault.injectStart()))
                        .max()
                        .orElse(0)
                / 1e9;
        if (lastHeal <= limit) {
            return command;
        }
        return command.replaceFirst(" --time-limit[ =]\\S+", "") + " --time-limit "
                + (long) Math.ceil(lastHeal + run.test().faultIntervalSeconds());
    }

    void draw(Html html) {
        boolean simulated = run.simulated();
        html.open("section", "id", "reproduce").leaf("h2", "Reproduce this run");
        html.leaf(
                "p",
                simulated
                        ? "The run was simulated, so the same version of Faultline repeats it exactly."
                        : "Timing on real nodes differs from run to run, so the result may differ too.");
        html.open("ul", "class", "commands");
        runAgain(html);
        RecordedVariables variables = run.test().variables();
        String inner = variables.inner(run.test().command());
        // A schedule has times, and cannot aim at a call.
        boolean scheduled = !CallPointsRecord.isIn(new RunFolder(Path.of(run.path())));
        if (!simulated && scheduled) {
            // The seed does not decide the leader, so a fault that targets the leader may hit another node.
            Command.withSchedule(withTimeForEveryFault(inner), run.path() + "/schedule.json")
                    .ifPresent(c -> command(html, "Inject the same faults into the same nodes", variables.around(c)));
        }
        if (has("replay.json")) {
            command(html, "Replay it, and print the messages around the failure", onThisRun("replay") + " --story");
        }
        if ((has("replay.json") || (run.invalid() && !run.faults().faults().isEmpty()))
                && inner.contains("faultline run ")
                && scheduled
                && !has("shrunk-from.json")) {
            command(html, "Shrink it to the smallest run that still fails", onThisRun("shrink"));
        }
        if (run.invalid()) {
            Command.withoutOptions(inner)
                    .ifPresent(c -> command(html, "See whether it passes with default options", variables.around(c)));
        }
        if (has("replay.sh")) {
            command(html, "Run the stored script", Command.quoted(run.path() + "/replay.sh"));
        }
        if (run.valid() || run.invalid() || run.verdict().causes().isEmpty()) {
            command(html, "Check the stored history again", onThisRun("analyze"));
        }
        command(html, "Share it as a zip file", onThisRun("pack"));
        html.close().close();
    }

    /** Starts Faultline as the run's own command does, because the reader may have no clone. */
    private String onThisRun(String subcommand) {
        Matcher launcher =
                LAUNCHER.matcher(run.test().variables().inner(run.test().command()));
        return (launcher.lookingAt() ? launcher.group() : "./faultline") + " " + subcommand + " "
                + Command.quoted(run.path());
    }

    private boolean has(String file) {
        return run.files().stream().anyMatch(stored -> stored.name().equals(file));
    }

    private void runAgain(Html html) {
        String command = run.test().command();
        if (!command.isBlank()) {
            command(html, "Run it again", command);
        }
        if (command.contains("\"$CLASSPATH\"")) {
            html.open("li")
                    .leaf("b", "")
                    .leaf("span", "Set CLASSPATH to the class path of the program that started this run.");
            html.close();
        }
    }

    private static void command(Html html, String name, String command) {
        html.open("li").leaf("b", name);
        Command.show(html, command);
        html.leaf("button", "Copy", "class", "copy scripted").close();
    }
}
