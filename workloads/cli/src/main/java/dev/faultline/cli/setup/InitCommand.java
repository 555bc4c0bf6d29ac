package dev.faultline.cli.setup;

import dev.faultline.cli.console.ExitCode;
import dev.faultline.cli.console.PathFormat;
import dev.faultline.cli.options.ClassPathOption;
import dev.faultline.compose.ComposeFileQueries;
import dev.faultline.compose.ComposeSystem;
import dev.faultline.compose.ObservedSection;
import dev.faultline.compose.Section;
import dev.faultline.compose.UpgradeSection;
import dev.faultline.compose.init.StackObserver;
import dev.faultline.compose.init.UnresolvedProbePath;
import dev.faultline.compose.journey.DerivedClients;
import dev.faultline.compose.journey.DerivedJourney;
import dev.faultline.compose.requests.RequestFile;
import dev.faultline.compose.requests.SecretVariables;
import dev.faultline.compose.service.PrivateVariables;
import dev.faultline.harness.support.files.SafeFiles;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.kubernetes.system.InitSettingsDraft;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code faultline init}: writes the initial test configuration for the user's own system. */
@Command(
        name = "init",
        description = {
            "Sets up a test of your own system.",
            "The command adds an x-faultline section with two tests to a Compose file."
                    + " If the file does not exist, it writes an example. For Kubernetes manifests or a Helm chart, it"
                    + " writes the same settings to faultline.yaml."
        },
        mixinStandardHelpOptions = true)
public final class InitCommand implements Callable<Integer> {
    private static final Pattern UNFINISHED = Pattern.compile("# (?:Fill in|To do:)");

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            defaultValue = "compose.yaml",
            description =
                    "The Compose file, or a manifest, a directory of manifests or a Helm chart. Default: this directory's Compose file.")
    Path file = Path.of("compose.yaml");

    @Option(
            names = "--check",
            description = "Also starts the services, reports what each of them answered, and removes them again. An"
                    + " existing section is used as it is. A journey is replayed twice, with its broken steps."
                    + " The exit code is 1 if something did not answer.")
    boolean check;

    @Option(
            names = "--observe",
            description =
                    "Starts the services and writes the section from what they do: their ports, their connections,"
                            + " and which of them a GET needs while each is paused. It replaces only a section that init"
                            + " guessed and you have not changed. The exit code is 1 if no GET needs the stores.")
    boolean observe;

    @Option(
            names = "--requests",
            paramLabel = "FILE",
            description =
                    "Like --observe, but derives a test of data from curl commands or a HAR file that log in, create"
                            + " one thing and read it. Several writes also give a journey, which tests them all."
                            + " Values that could be credentials become variables, which are kept outside the project."
                            + " The exit code is 1 if the requests do not work.")
    @Nullable
    Path requests;

    @Option(
            names = "--write",
            paramLabel = "REQUEST",
            description = "With --requests, the write that serves as the load, such as 'POST /orders' or 'entry 12'.")
    @Nullable
    String write;

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description =
                    "With --observe, a path to try first, such as /orders. Its GET should read stored data. May be repeated.")
    List<String> paths = List.of();

    @Option(
            names = "--schema",
            description = "Prints the JSON schema of the x-faultline section, for editors. Writes no files.")
    boolean schema;

    @Option(
            names = "--java",
            arity = "0..1",
            paramLabel = "DIR",
            fallbackValue = ".",
            description = "Writes a Maven project with an example JUnit test to this directory instead, and"
                    + " creates the directory if needed. Default: the current directory.")
    @Nullable
    Path java;

    @Mixin
    UpgradeInit upgrade = new UpgradeInit();

    @Mixin
    KubernetesInit kubernetes = new KubernetesInit();

    @Mixin
    ClassPathOption classPath = new ClassPathOption();

    @Spec
    @Nullable
    CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        classPath.load();
        rejectCombinations();
        if (java != null) {
            return project(java);
        }
        if (schema) {
            System.out.println(SettingsSchema.of(classPath).toPrettyString());
            return ExitCode.VALID;
        }
        findFile();
        boolean manifests = InitSettingsDraft.appliesTo(file);
        if (manifests && requests != null) {
            throw new IllegalArgumentException("--requests: applies only to a Compose file");
        }
        if (manifests && upgrade.option().isPresent()) {
            throw new IllegalArgumentException(upgrade.option().get() + ": applies only to a Compose file");
        }
        kubernetes.validate(manifests, observe);
        if (manifests) {
            if (check) {
                throw new IllegalArgumentException(
                        "--check: applies only to a Compose file; for manifests, use --observe --context NAME");
            }
            return observe ? kubernetes.observe(file, paths, classPath) : kubernetes.guess(file);
        }
        Optional<UpgradeSection> versions = upgrade.section(file);
        if (observe || requests != null) {
            return observe(versions);
        }
        if (versions.isPresent()) {
            return addUpgrade(versions.get());
        }
        if (check) {
            return check();
        }
        String added = write();
        if (added.contains("# Guess:") || added.contains(UnresolvedProbePath.PLACEHOLDER)) {
            System.out.println("recommended: " + PathFormat.command("init --observe ") + file
                    + " starts the services, and replaces these guesses with what it sees");
        }
        return next(added, false);
    }

    private void rejectCombinations() {
        if (check && (schema || java != null)) {
            throw new IllegalArgumentException("--check: cannot be combined with --schema or --java");
        }
        if (requests != null && (schema || java != null || !paths.isEmpty())) {
            throw new IllegalArgumentException("--requests: cannot be combined with --schema, --java or --path");
        }
        if (write != null && requests == null) {
            throw new IllegalArgumentException("--write: applies only with --requests");
        }
        if (observe && (schema || java != null)) {
            throw new IllegalArgumentException("--observe: cannot be combined with --schema or --java");
        }
        if (!observe && !paths.isEmpty()) {
            throw new IllegalArgumentException("--path: applies only with --observe");
        }
        if (upgrade.option().isPresent() && (schema || java != null)) {
            throw new IllegalArgumentException(upgrade.option().get() + ": cannot be combined with --schema or --java");
        }
    }

    /** Adds the tests of a deployment to a section that is there already. */
    private int addUpgrade(UpgradeSection section) throws IOException, InterruptedException {
        if (!ComposeFileQueries.hasSection(file, file.toString(), System.getenv())) {
            throw new IllegalArgumentException(upgrade.option().orElseThrow() + ": " + file
                    + " has no x-faultline section yet; add --requests FILE or --observe");
        }
        int code = UpgradeInit.add(section, file, classPath);
        return code != ExitCode.VALID ? code : check ? check() : next("", true);
    }

    /** For a missing file, the command writes an example, which must not stand in for the user's system by mistake. */
    private void findFile() {
        CommandSpec command = Objects.requireNonNull(spec);
        if (!command.commandLine().getParseResult().hasMatchedPositional(0)) {
            file = ComposeFileQueries.fileIn(Path.of("")).orElse(file);
        } else if (!Files.exists(file) && command.optionsMap().containsKey("--" + file)) {
            throw new IllegalArgumentException(file + ": there is no such file. Did you mean --" + file + "?");
        }
    }

    /** @param tried whether the client of the section has succeeded on the running stack */
    private int next(String added, boolean tried) throws IOException {
        if (UNFINISHED.matcher(added.replace(UnresolvedProbePath.TO_DO, "")).find()) {
            System.out.println("next: follow the comments \"Fill in\" and \"To do\" in " + file + ", then run "
                    + PathFormat.command("init --check ") + file);
        } else if (added.contains(UnresolvedProbePath.TO_DO)) {
            // A guessed path could be a static page, which would pass every test.
            System.out.println("next: " + PathFormat.command("init --check ") + file
                    + " to fill in {path}, which the tests need; if it passes, " + run());
        } else {
            ComposeSystem.of(file.toString()); // Reports a mistake now, and not at the first run.
            String run = run();
            System.out.println(
                    added.contains("# Guess:") && !tried
                            ? "next: " + PathFormat.command("init --check ") + file
                                    + " to try the guesses; if it passes, " + run
                            : "next: " + run);
        }
        return ExitCode.VALID;
    }

    private int observe(Optional<UpgradeSection> versions) throws IOException, InterruptedException {
        ObservedSection section = new ObservedSection(
                file, System.getenv(), paths, Optional.ofNullable(requests), Optional.ofNullable(write));
        PrivateVariables variables = new PrivateVariables(section.folder());
        section.requests().ifPresent(any -> variables.requireWritable());
        section.requests().ifPresent(given -> given.leftOut().forEach(what -> System.out.println("left out " + what)));
        List<String> services = ComposeFileQueries.containers(file, file.toString(), System.getenv());
        StackObserver observer = section.observer();
        StackSmokeRun stack = new StackSmokeRun(classPath, section::trial, services);
        int code = stack.observe(
                observer, durations -> section.requests().ifPresent(given -> warnIfLong(given, durations)));
        if (code != ExitCode.VALID) {
            return code;
        }
        if (observer.problem().isPresent()) {
            if (requests == null || observer.hasRequest()) {
                print("not written to " + file + ":", section.text(stack.fences()));
            }
            System.out.println("FAILED  " + observer.problem().get());
            if (requests == null) {
                System.out.println(
                        "next: " + PathFormat.command("init ") + file
                                + " --requests FILE, with curl commands or a HAR file"
                                + " that log in, create one thing and read it; or add --path PATH, whose GET reads stored data");
            }
            return ExitCode.INVALID;
        }
        String text = section.text(stack.fences()); // This names the variables.
        section.requests().ifPresent(given -> store(given.variables().unset(), text, variables));
        if (!section.save(stack.fences())) {
            print("not written to " + file + ", which has a section of yours:", text);
            System.out.println(
                    "next: copy the settings that you want, or delete your section and run this command again");
            return versions.isPresent() ? addUpgrade(versions.get()) : check ? check() : ExitCode.VALID;
        }
        print("written to " + file + ":", text);
        Optional<DerivedJourney> journey = observer.derived().flatMap(DerivedClients::journey);
        stack.durations()
                .of(
                        ComposeFileQueries.tests(file, System.getenv()),
                        journey.map(DerivedJourney::writes).orElse(0),
                        journey.map(DerivedJourney::length).orElse(Duration.ZERO))
                .forEach(System.out::println);
        observer.derived().ifPresent(clients -> clients.withoutSet().forEach(System.out::println));
        List<String> broken = journey.map(DerivedJourney::brokenSteps).orElse(List.of());
        broken.forEach(System.out::println);
        if (!broken.isEmpty()) {
            System.out.println("the journey's tests skip the broken steps; follow their comments in " + file
                    + ", and try the repair with " + PathFormat.command("init --check ") + file);
        }
        if (versions.isPresent()) {
            code = UpgradeInit.add(versions.get(), file, classPath);
        }
        return code != ExitCode.VALID ? code : check ? check() : next(text, observer.hasRequest());
    }

    private static void warnIfLong(RequestFile recording, TestDurations durations) {
        long writes = recording.journey().stream()
                .filter(exchange -> !exchange.request().isQuery())
                .count();
        if (recording.hasJourney()) {
            durations.ofLongJourney((int) writes, recording.journey().size()).ifPresent(System.out::println);
        }
    }

    /** Stores the section's new variables, and says how to supply all of them on another machine. */
    private static void store(Map<String, String> added, String section, PrivateVariables variables) {
        if (!added.isEmpty()) {
            variables.add(added);
        }
        Set<String> stored = variables.read(Map.of()).keySet();
        Map<Boolean, List<String>> byStorage =
                PrivateVariables.namesIn(section).stream().collect(Collectors.partitioningBy(stored::contains));
        List<String> kept = byStorage.getOrDefault(true, List.of());
        List<String> own = byStorage.getOrDefault(false, List.of());
        if (!kept.isEmpty()) {
            System.out.println("kept in " + variables.file() + ", which only you can read: " + String.join(" ", kept));
            System.out.println("in CI, store that file's text as a secret, and pass it in the variable "
                    + PrivateVariables.VARIABLE);
        }
        if (!own.isEmpty()) {
            System.out.println("in CI, set your own variables too: " + String.join(" ", own));
        }
    }

    private static void print(String heading, String section) {
        System.out.println(heading);
        System.out.print(SecretVariables.masked(section));
    }

    private int check() throws IOException, InterruptedException {
        if (!Files.exists(file) || !ComposeFileQueries.hasSection(file, file.toString(), System.getenv())) {
            write();
        }
        List<String> services = ComposeFileQueries.containers(file, file.toString(), System.getenv());
        if (UnresolvedProbePath.isIn(file)) {
            ProbePathSearch search = new ProbePathSearch(file);
            int code = new StackSmokeRun(classPath, search.system("/"), services).find(search);
            if (code != ExitCode.VALID) {
                return code;
            }
        }
        SystemUnderTest system = classPath.system(file.toAbsolutePath().toString());
        int code = new StackSmokeRun(classPath, system, services).execute(new ProbePathSearch(file));
        if (code == ExitCode.VALID) {
            System.out.println("next: " + run());
        }
        return code;
    }

    /** Returns the section that was added to an existing file. */
    private String write() throws IOException {
        if (Files.exists(file)) {
            String added = Section.addTo(file, file.toString(), System.getenv());
            print("added to " + file + ":", added);
            return added;
        } else if (file.toString().matches(".*\\.ya?ml,.*")) {
            throw new IllegalArgumentException(
                    "FILE: must be one file; list several in COMPOSE_FILE, separated by colons, and name the first here");
        } else {
            Path folder = file.toAbsolutePath().getParent();
            if (folder == null || !Files.isDirectory(folder)) {
                throw new IllegalArgumentException("FILE: no directory " + folder);
            }
            SafeFiles.write(file, Section.example());
            System.out.println(file + ": did not exist, so an example was written");
            return "";
        }
    }

    private String run() throws IOException {
        return ComposeFileQueries.tests(file, System.getenv()).isEmpty()
                ? PathFormat.command("run --system ") + file + " --faults kill,pause"
                : PathFormat.command("run ") + file;
    }

    private static int project(Path folder) throws IOException {
        MavenProjectGenerator.writeTo(folder).forEach(System.out::println);
        System.out.println("next: " + MavenProjectGenerator.nextStep(folder));
        return ExitCode.VALID;
    }
}
