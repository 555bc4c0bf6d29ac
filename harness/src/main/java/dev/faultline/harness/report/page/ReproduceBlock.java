package dev.faultline.harness.report.page;

import dev.faultline.harness.report.parts.Command;
import dev.faultline.harness.report.parts.Html;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.launch.CommandPrinter;
import dev.faultline.harness.store.launch.LaunchRecord;
import dev.faultline.harness.support.ShellQuoting;
import java.nio.file.Path;
import java.util.Objects;

/** The commands that repeat the run, vary it, or check its files again. */
record ReproduceBlock(ReportInput run) {

    /** The load of a schedule is not extended, so its time limit must cover the faults for which this load was. */
    private LaunchRecord withTimeForEveryFault(LaunchRecord launch) {
        double limit = run.test().timeLimitSeconds();
        double lastHeal = run.faults().faults().stream()
                        .mapToLong(fault -> Objects.requireNonNullElse(fault.healStart(), fault.injectStart()))
                        .max()
                        .orElse(0)
                / 1e9;
        if (lastHeal <= limit) {
            return launch;
        }
        long seconds = (long) Math.ceil(lastHeal + run.test().faultIntervalSeconds());
        return launch.without("--time-limit").with("--time-limit", Long.toString(seconds));
    }

    /** A launch leaves out the flags that its traps imply, but a schedule replaces the traps. */
    private LaunchRecord withFlagsOfTraps(LaunchRecord launch) {
        boolean rapid = run.test().settings().containsKey("--rapid");
        return launch.has("--trap") && rapid && run.test().safetyOnly()
                ? launch.withFlag("--safety-only").withFlag("--rapid")
                : launch;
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
        LaunchRecord launch = run.launch();
        runAgain(html, launch);
        // A schedule has times, and cannot aim at a call.
        boolean scheduled = !SearchRecord.hasUntimedFaults(new RunFolder(Path.of(run.path())));
        if (!simulated && scheduled) {
            // The seed does not decide the leader, so a fault that targets the leader may hit another node.
            Command.withSchedule(withFlagsOfTraps(withTimeForEveryFault(launch)), run.path() + "/schedule.json")
                    .ifPresent(c -> command(html, "Inject the same faults into the same nodes", c));
        }
        if (has("replay.json")) {
            command(
                    html,
                    "Replay it, and print the messages around the failure",
                    launch.subcommand("replay", run.path(), "--story"));
        }
        if ((has("replay.json") || (run.invalid() && !run.faults().faults().isEmpty()))
                && launch.calls("run")
                && scheduled
                && !has("shrunk-from.json")) {
            command(html, "Shrink it to the smallest run that still fails", launch.subcommand("shrink", run.path()));
        }
        if (run.invalid()) {
            Command.withoutOptions(launch)
                    .ifPresent(c -> command(html, "See whether it passes with default options", c));
        }
        if (has("replay.sh")) {
            command(html, "Run the stored script", ShellQuoting.word(run.path() + "/replay.sh"));
        }
        if (run.valid() || run.invalid() || run.verdict().causes().isEmpty()) {
            command(html, "Check the stored history again", launch.subcommand("analyze", run.path()));
        }
        command(html, "Share it as a zip file", launch.subcommand("pack", run.path()));
        html.close().close();
    }

    private boolean has(String file) {
        return run.files().stream().anyMatch(stored -> stored.name().equals(file));
    }

    private void runAgain(Html html, LaunchRecord launch) {
        if (!launch.program().isBlank()) {
            command(html, "Run it again", launch);
        }
        if (CommandPrinter.needsClassPathVariable(launch)) {
            html.open("li")
                    .leaf("b", "")
                    .leaf("span", "Set CLASSPATH to the class path of the program that started this run.");
            html.close();
        }
    }

    private static void command(Html html, String name, LaunchRecord launch) {
        command(html, name, CommandPrinter.print(launch));
    }

    private static void command(Html html, String name, String command) {
        html.open("li").leaf("b", name);
        Command.show(html, command);
        html.leaf("button", "Copy", "class", "copy scripted").close();
    }
}
