package dev.faultline.cli.setup;

import dev.faultline.cli.console.ExitCode;
import dev.faultline.cli.options.ClassPathOption;
import dev.faultline.compose.UpgradeSection;
import dev.faultline.compose.section.UpgradeDraft;
import dev.faultline.harness.run.console.Console;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.support.files.TemporaryFolder;
import dev.faultline.harness.system.version.StackVersion;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code init} that set up the tests of a deployment. */
final class UpgradeInit {
    @Option(
            names = "--upgrade-from",
            paramLabel = "FILE",
            description = "Adds tests of the upgrade from the version in this override file to the Compose file's own."
                    + " It deploys once, and writes the claims that hold or apply. A file without a section also needs"
                    + " --requests or --observe.")
    @Nullable
    Path from;

    @Option(
            names = "--upgrade-to",
            paramLabel = "FILE",
            description = "The same if the override file has the new version, and the Compose file the old one.")
    @Nullable
    Path to;

    /** The option that was given. */
    Optional<String> option() {
        if (from != null && to != null) {
            throw new IllegalArgumentException(
                    "--upgrade-from: cannot be combined with --upgrade-to, because the Compose file is one of the two versions");
        }
        return from != null
                ? Optional.of("--upgrade-from")
                : Optional.ofNullable(to).map(any -> "--upgrade-to");
    }

    /** Reads both versions, so that a mistake is reported before anything starts. */
    Optional<UpgradeSection> section(Path file) {
        return from != null
                ? Optional.of(new UpgradeSection(file, System.getenv(), StackVersion.OLD, from))
                : Optional.ofNullable(to)
                        .map(next -> new UpgradeSection(file, System.getenv(), StackVersion.NEW, next));
    }

    /** Tries the claims, and adds the setting and its tests to the file. A claim that fails is no failure of the command. */
    static int add(UpgradeSection section, Path file, ClassPathOption classPath) throws InterruptedException {
        Console console = new Console(System.out);
        UpgradeDraft draft;
        try (TemporaryFolder temporary = TemporaryFolder.create("check")) {
            ClaimsTrial trial = new ClaimsTrial(section.withAllClaims(temporary.path()), classPath);
            section.requireRoom(new UpgradeDraft(trial.workload(), List.of()));
            console.sentence("Deploying once with the workload " + trial.workload() + ", to see which claims hold.");
            Optional<List<ClaimResult>> results = trial.run(temporary.path(), console);
            if (results.isEmpty()) {
                return ExitCode.UNKNOWN;
            }
            draft = new UpgradeDraft(trial.workload(), results.get());
        }
        console.line("");
        draft.lines().forEach(console::sentence);
        String added = section.save(draft);
        console.line("added to " + file + ":");
        added.lines().forEach(console::line);
        if (!section.migrates()) {
            console.sentence(
                    UpgradeDraft.MIGRATION_TEST
                            + " is left out, because no changed service calls another one. It cannot see files or an embedded database.");
        }
        return ExitCode.VALID;
    }
}
