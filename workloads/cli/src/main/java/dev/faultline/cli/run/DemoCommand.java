package dev.faultline.cli.run;

import dev.faultline.checkers.input.OptionValueParser;
import dev.faultline.cli.console.ExitCode;
import dev.faultline.cli.console.PathFormat;
import dev.faultline.cli.options.ResultsOption;
import dev.faultline.docker.DockerSource;
import dev.faultline.harness.fault.trap.Traps;
import dev.faultline.harness.option.Words;
import dev.faultline.harness.run.console.Console;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.store.RecordedVariables;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.support.ShellQuoting;
import dev.faultline.harness.time.Seed;
import dev.faultline.nodeimage.provision.Images;
import dev.faultline.sim.SimulationSource;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code faultline demo}: a short demonstration, in containers if Docker is available and otherwise in simulation. */
@Command(
        name = "demo",
        description = {
            "Runs a short demonstration, in Docker or in simulation.",
            "With Docker, it tests five etcd nodes for a minute at 200 operations per second. It injects partitions,"
                    + " kills, pauses and slow links, but always leaves a majority of the nodes running. etcd should"
                    + " stay linearizable.",
            "Without Docker, it simulates a correct cluster, and then the same cluster with a deliberate (seeded)"
                    + " bug. It finds the bug and replays the failing run. This takes seconds."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class DemoCommand implements Callable<Integer> {
    private static final int SEEDS_MAX = 50;
    private static final String SHOP = "docs/examples/shop/compose.yaml";

    /** The simulated demonstrations, each of a correct cluster and a faulty variant. */
    @SuppressWarnings("ImmutableEnumChecker") // TestSettings is immutable.
    private enum DemoSystem {
        SINGLE_LEADER(
                "single-leader",
                "The same cluster with a seeded bug: a deposed leader still answers reads.",
                "the bug",
                TestSettings.DEFAULTS
                        .with(Setting.FAULTS, List.of("partition"))
                        .with(Setting.TARGETS, List.of("leader", "one")),
                "bug=none",
                "bug=stale-leader-read"),
        LEADERLESS(
                "leaderless",
                "The same cluster with last-write-wins by wall clock, under clock skew.",
                "the anomaly",
                TestSettings.DEFAULTS
                        .with(Setting.FAULTS, List.of("clock"))
                        .with(Setting.OPTIONS, Map.of("registers", "quorum", "cas", "no", "consistency", "regular")),
                "versions=quorum",
                "versions=clock");

        private final String system;
        private final String mistake;
        private final String hidden;
        private final TestSettings settings;
        private final String right;
        private final String wrong;

        DemoSystem(String system, String mistake, String hidden, TestSettings settings, String right, String wrong) {
            this.system = system;
            this.mistake = mistake;
            this.hidden = hidden;
            this.settings = settings;
            this.right = right;
            this.wrong = wrong;
        }
    }

    /** The demonstrations in the manual's shop, each of a search that finds one of its defects. */
    private enum ShopDefect {
        CHARGE(
                "shop",
                "The shop has an API, a worker, PostgreSQL, Redis and a payment stub. It looks an order up,"
                        + " charges it and then stores it. Faultline disturbs each of its writes in turn.",
                "charge-then-record",
                "set",
                "every-write",
                "The fixed shop passes the order's idempotency key to the payment provider."
                        + " This command tries the guilty call on it:",
                "no-double-charge"),
        MIGRATION(
                "migration",
                "The shop's next version converts its prices to cents when it starts, and then records that it has."
                        + " Faultline fills the old version, and kills the new one after each durable call of its start.",
                "migrate-then-record",
                "journey",
                "every-migration-call",
                "The fixed migration does both in one transaction. This command repeats the search on it:",
                "survives-migration");

        private final String example;
        private final String introduction;
        private final String defect;
        private final String workload;
        private final String trap;
        private final String fix;
        private final String testOfFix;

        ShopDefect(
                String example,
                String introduction,
                String defect,
                String workload,
                String trap,
                String fix,
                String testOfFix) {
            this.example = example;
            this.introduction = introduction;
            this.defect = defect;
            this.workload = workload;
            this.trap = trap;
            this.fix = fix;
            this.testOfFix = testOfFix;
        }
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "EXAMPLE",
            description = "With shop, the demo finds a double charge in the shop of docs/examples, and with migration,"
                    + " prices that its next version converts twice. Both need Docker.")
    @Nullable
    String example;

    @Option(
            names = "--system",
            paramLabel = "NAME",
            description = "A simulated system to show: single-leader or leaderless. Default: etcd with Docker,"
                    + " single-leader without.")
    @Nullable
    String system;

    @Option(
            names = "--provider",
            paramLabel = "NAME",
            description = "docker or sim. Default: docker if a Docker daemon responds, otherwise sim.")
    @Nullable
    String provider;

    @Option(
            names = "--seed",
            paramLabel = "LONG",
            description = "The seed of all random choices. Default: a new seed, which is printed.")
    @Nullable
    Long seed;

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Mixin
    ResultsOption results = new ResultsOption();

    private final Console console = new Console(System.out);

    @Override
    public Integer call() throws InterruptedException {
        if (example != null) {
            return inShop(OptionValueParser.lookUp(
                    "EXAMPLE", "example", example, Words.byName(List.of(ShopDefect.values()), shown -> shown.example)));
        }
        if (system != null) {
            DemoSystem shown = OptionValueParser.lookUp(
                    "--system", "system", system, Words.byName(List.of(DemoSystem.values()), s -> s.system));
            if (provider != null && chosen().equals("docker")) {
                throw new IllegalArgumentException(
                        "--provider: " + shown.system + " runs only in simulation here; use sim");
            }
            return inSimulation(shown);
        }
        boolean docker = provider == null ? engineAnswers() : chosen().equals("docker");
        return docker ? inDocker() : inSimulation(DemoSystem.SINGLE_LEADER);
    }

    private String chosen() {
        return OptionValueParser.lookUp(
                "--provider", "provider", String.valueOf(provider), Map.of("docker", "docker", "sim", "sim"));
    }

    private boolean engineAnswers() {
        Optional<String> missing = new DockerSource().missing();
        if (missing.isPresent()) {
            console.line("Running in simulation because Docker is not available: " + missing.get());
            console.line("With Docker, the demo tests real etcd in containers: "
                    + PathFormat.command("demo --provider docker"));
        } else {
            console.line("Running in Docker. For a simulated demo that takes seconds: "
                    + PathFormat.command("demo --provider sim"));
        }
        return missing.isEmpty();
    }

    private int inDocker() throws InterruptedException {
        RunCommand run = run(TestSettings.DEFAULTS
                .with(Setting.FAULTS, List.of("partition", "kill", "pause", "slow"))
                .with(Setting.TARGETS, List.of("one", "minority", "leader"))
                .with(Setting.FAULT_INTERVAL, Duration.ofSeconds(1)));
        run.options.seed = seed;
        return run.execute(run.options.seed());
    }

    /** Searches the calls of the manual's example, and returns 0 if that finds the defect. */
    private int inShop(ShopDefect shown) throws InterruptedException {
        if (system != null || (provider != null && chosen().equals("sim"))) {
            throw new IllegalArgumentException((system == null ? "--provider" : "--system")
                    + ": the shop is a system of its own, and runs only in Docker; remove the option");
        }
        String file = PathFormat.fromTop(shopFile());
        console.sentence(shown.introduction);
        console.line("");
        String base = baseImage();
        RunCommand run = run(TestSettings.DEFAULTS.with(Setting.TRAP, Traps.parse(List.of(shown.trap))));
        run.options.seed = seed;
        run.options.system = file;
        run.options.variables = Map.of("BASE", base, "DEFECT", shown.defect);
        run.options.useWorkload(shown.workload);
        run.prepare();
        int code = run.execute(run.options.seed());
        if (code != ExitCode.INVALID) {
            return code == ExitCode.VALID ? ExitCode.INVALID : code;
        }
        console.line("");
        console.sentence(shown.fix);
        console.line(new RecordedVariables(Map.of("BASE", base, "DEFECT", "none"), Set.of(), Set.of())
                .around(ShellQuoting.words(List.of(PathFormat.program(), "run", file, shown.testOfFix))));
        return ExitCode.VALID;
    }

    /** Both a clone and an unpacked archive have the manual in a directory above Faultline's jars. */
    private static Path shopFile() {
        Path code;
        try {
            code = Path.of(DemoCommand.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the location of Faultline's classes is not a path", e);
        }
        for (Path directory = code; directory != null; directory = directory.getParent()) {
            if (Files.isRegularFile(directory.resolve(SHOP))) {
                return directory.resolve(SHOP);
            }
        }
        throw new IllegalArgumentException(
                "EXAMPLE: this installation lacks " + SHOP + "; run the demo from a clone or an unpacked archive");
    }

    /** The Debian image below Faultline's own, which exists even where no registry is reachable. */
    private String baseImage() {
        Images images = DockerSource.images(List.of(), console);
        return images.ids().keySet().stream()
                .filter(image -> !image.equals(images.node()) && !image.equals(images.toxiproxy()))
                .findFirst()
                .orElseThrow();
    }

    private int inSimulation(DemoSystem shown) throws InterruptedException {
        Seed first = seed == null ? Seed.fresh() : new Seed(seed);
        console.line("");
        console.line("A correct cluster:");
        int correct = simulated(shown, shown.right, VerdictKind.VALID).execute(first);
        console.line("");
        console.line(shown.mistake);
        int found = ExitCode.INVALID;
        for (int i = 0; i < SEEDS_MAX && found == ExitCode.INVALID; i++) {
            if (i > 0) {
                console.line("");
                console.line("With this seed " + shown.hidden + " did not appear. Trying the next seed.");
            }
            found = simulated(shown, shown.wrong, VerdictKind.INVALID).execute(new Seed(first.value() + i));
        }
        console.line("");
        console.line("Replaying the violation from its seed:");
        int replayed = results.given == null
                ? spec.root().commandLine().execute("replay", "latest")
                : spec.root().commandLine().execute("replay", "latest", "--results", results.given.toString());
        console.line("");
        console.line("Next, test your own cluster: " + PathFormat.command("init compose.yaml"));
        boolean asExpected = correct == ExitCode.VALID && found == ExitCode.VALID && replayed == ExitCode.VALID;
        return asExpected ? ExitCode.VALID : ExitCode.INVALID;
    }

    /** @param expect the expected verdict, so that an intended violation exits with 0 */
    private RunCommand simulated(DemoSystem shown, String option, VerdictKind expect) {
        RunCommand run = run(shown.settings
                .with(Setting.TIME_LIMIT, Duration.ofSeconds(30))
                .withText(Setting.OPTIONS, option)
                .with(Setting.EXPECT, expect.word()));
        run.options.system = shown.system;
        run.options.provider = SimulationSource.NAME;
        return run;
    }

    private RunCommand run(TestSettings settings) {
        RunCommand run = new RunCommand();
        run.options.use(settings);
        run.results = results;
        return run;
    }
}
