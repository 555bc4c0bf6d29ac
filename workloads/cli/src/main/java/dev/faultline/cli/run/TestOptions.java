package dev.faultline.cli.run;

import dev.faultline.checkers.input.OptionValueParser;
import dev.faultline.cli.console.PathFormat;
import dev.faultline.cli.options.ClassPathOption;
import dev.faultline.cli.options.ConsistencyOption;
import dev.faultline.cli.options.PackedOutsideConsent;
import dev.faultline.cli.options.UserDefinedSystems;
import dev.faultline.cli.url.UrlSystem;
import dev.faultline.compose.section.StatedGuarantees;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.client.capability.ReplaysJourney;
import dev.faultline.harness.cluster.ProviderSource;
import dev.faultline.harness.option.TimeLimitException;
import dev.faultline.harness.option.WaitForFailover;
import dev.faultline.harness.run.TestBuilder;
import dev.faultline.harness.settings.NamedTest;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.store.launch.NamedTestRecord;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.Upgradable;
import dev.faultline.harness.time.Seed;
import dev.faultline.kubernetes.cluster.KubernetesProviderSource;
import dev.faultline.sim.SimulationSource;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * The options that say what is tested and where, together with the settings of the test. Commands vary a test by
 * changing a copy of its {@link #settings}.
 */
public final class TestOptions {
    private static final String WORKLOAD = "register";

    @CommandLine.Option(
            names = "--system",
            defaultValue = "etcd",
            paramLabel = "NAME|FILE",
            description =
                    "The system under test: a name from the list command, a Compose file, or lock-step for a program in the simulator. Default:"
                            + " ${DEFAULT-VALUE}.")
    String system = "etcd";

    @CommandLine.Mixin
    ClientUrlOption client = new ClientUrlOption();

    @CommandLine.Option(
            names = "--image",
            defaultValue = "",
            paramLabel = "NAME:TAG",
            description =
                    "Tests another version of the system, taken from this image. Supported for etcd and Cassandra.")
    String image = "";

    @CommandLine.Option(
            names = "--workload",
            defaultValue = WORKLOAD,
            paramLabel = "NAME",
            description = "The operations that clients perform and the guarantee that is checked. Default:"
                    + " ${DEFAULT-VALUE}, or another one if the system cannot run that.")
    String workload = WORKLOAD;

    @CommandLine.Mixin
    ConsistencyOption consistency = new ConsistencyOption();

    @CommandLine.Mixin
    ClassPathOption classPath = new ClassPathOption();

    @CommandLine.Option(
            names = "--provider",
            paramLabel = "NAME",
            description =
                    "Where the nodes run, such as docker (containers) or sim (simulated in this JVM, on virtual time)."
                            + " For ssh, see --hosts; for kubernetes, see --context. Default: the first provider that the system supports.")
    @Nullable
    String provider;

    @CommandLine.Mixin
    HostOptions hosts = new HostOptions();

    @CommandLine.Mixin
    KubernetesOptions kubernetes = new KubernetesOptions();

    @CommandLine.Mixin
    SettingOptions typed = new SettingOptions();

    @CommandLine.Option(
            names = "--seed",
            paramLabel = "LONG",
            description = "The seed of all random choices. Default: a new seed, which is printed.")
    @Nullable
    Long seed;

    /** Variables for a Compose file, which a line of a matrix sets. */
    Map<String, String> variables = Map.of();

    /** The entry of {@code tests} that these options come from, as a run on that system may store it. */
    @Nullable
    Function<SystemUnderTest, NamedTestRecord> namedTest;

    private boolean workloadChosen;
    private @Nullable TestSettings settings;

    /** The options that run this test in the simulator. */
    public static TestOptions simulating(NamedTest test) {
        TestOptions options = new TestOptions();
        options.system = test.system();
        options.provider = new SimulationSource().name();
        options.classPath.given = test.classPath();
        options.useWorkload(test.workload());
        return options.use(test.settings());
    }

    /**
     * The settings of the test. They are those that the user typed, unless a command has replaced them.
     *
     * @throws IllegalArgumentException with one line that names the option and what is allowed
     */
    public TestSettings settings() {
        if (settings == null) {
            settings = typed.applyTo(TestSettings.DEFAULTS);
        }
        return settings;
    }

    /** Replaces the settings. */
    TestOptions use(TestSettings others) {
        settings = others;
        return this;
    }

    /** Replaces the settings by a copy with this value. Null restores the default. */
    public <T> void set(Setting<T> setting, @Nullable T value) {
        use(settings().with(setting, value));
    }

    /** Keeps random faults at their planned durations, so that the metrics can be compared with those of another run. */
    void keepFaultTimes() {
        String option = WaitForFailover.OPTION.name();
        if (!settings().isDefault(Setting.FAULTS)
                && !settings().has(Setting.FAULT_HOLD)
                && !settings().get(Setting.OPTIONS).containsKey(option)) {
            use(settings().withEntry(Setting.OPTIONS, option, "no"));
        }
    }

    /** Has the same effect as {@code --workload}. */
    void useWorkload(String name) {
        workload = name;
        workloadChosen = true;
    }

    /** The seed that was given, or a fresh one. */
    Seed seed() {
        return seed == null ? Seed.fresh() : new Seed(seed);
    }

    /**
     * The provider of the nodes.
     *
     * @throws IllegalArgumentException in one line when the system cannot run there
     */
    ProviderSource source() {
        SystemUnderTest resolvedSystem = system();
        if (resolvedSystem instanceof UrlSystem running) {
            return hosts.on(running.source());
        }
        ProviderSource source = classPath.provider(resolvedSystem, provider);
        resolvedSystem.requireRunsOn(source);
        return hosts.on(source);
    }

    /** One sentence for each of the {@link #variables} that has no effect. */
    List<String> unusedVariables(Predicate<String> usedElsewhere) {
        Set<String> used = source().name().equals(KubernetesProviderSource.NAME)
                ? Set.of()
                : UserDefinedSystems.variablesOf(system());
        return variables.keySet().stream()
                .filter(name -> !used.contains(name) && !usedElsewhere.test(name))
                .map(name -> "no Compose file of this test uses the variable " + name + "."
                        + OptionValueParser.suggestion(name, used))
                .toList();
    }

    /** Says that only a hunt reads the file's guarantees, if they state something that this test leaves open. */
    Optional<String> ignoredGuarantees() {
        StatedGuarantees stated = UserDefinedSystems.guarantees(system, source(), variables);
        boolean ignored = (!stated.faults().isEmpty()
                        && !settings().has(Setting.FAULTS)
                        && !settings().has(Setting.SCHEDULE))
                || (!stated.workloads().isEmpty()
                        && !namesWorkload()
                        && !stated.workloads()
                                .contains(classPath
                                        .defaultWorkload(List.of(system()))
                                        .name()))
                || !consistency
                        .addedTo(settings().get(Setting.OPTIONS))
                        .keySet()
                        .containsAll(stated.options().keySet());
        return ignored
                ? Optional.of(
                        "WARNING: This run ignores the file's guarantees, which only hunt reads. Pass --workload, --faults and --option, or state them under tests.")
                : Optional.empty();
    }

    /** The workloads that a call-point search takes in turn, because the test names none; otherwise empty. */
    List<String> workloadsToSearch() {
        if (namesWorkload() || !settings().sendSingleOperations() || !(system() instanceof TakesOperations clients)) {
            return List.of();
        }
        // Only a set has effects, so it comes first.
        List<String> declared = classPath.workloads().keySet().stream()
                .filter(name -> !name.equals("probe")
                        && !clients.declaredOperations(name).isEmpty())
                .sorted(Comparator.comparing(name -> !name.equals("set")))
                .toList();
        if (settings().get(Setting.TRAP).interruptMigration()) {
            return declared.stream().limit(1).toList(); // The migration is the same for each.
        }
        // Only a journey has pairs. Other searches leave it out, because it takes long and has a test of its own.
        boolean pairs = settings().get(Setting.TRAP).raceEveryPair();
        return declared.stream()
                .filter(name -> declared.size() == 1 || pairs == (classPath.workload(name) instanceof ReplaysJourney))
                .toList();
    }

    boolean namesWorkload() {
        return workloadChosen || client.isGiven("--workload") || !workload.equals(WORKLOAD);
    }

    /**
     * Raises the default time limit if the faults of one of these tests do not fit into it. All tests that have the
     * default get the same new limit. A command does this once, before its first run, so that a search or a replay
     * never changes the limit.
     *
     * @return the sentence for the user, if the limit was raised
     */
    static Optional<String> raiseDefaultTimeLimit(Collection<TestOptions> tests, Seed seed) {
        List<TestOptions> open = tests.stream()
                .filter(test -> !test.settings().has(Setting.TIME_LIMIT))
                .toList();
        Optional<Long> seconds =
                open.stream().flatMap(test -> test.secondsNeeded(seed).stream()).max(Long::compare);
        seconds.ifPresent(limit -> open.forEach(test -> test.set(Setting.TIME_LIMIT, Duration.ofSeconds(limit))));
        return seconds.map(limit -> "The faults do not fit into the default time limit of "
                + Setting.TIME_LIMIT.defaultText() + " s, so it is raised to " + limit + " s.");
    }

    /** Empty unless the time limit is too short. The caller finds any other mistake when it resolves the test. */
    private Optional<Long> secondsNeeded(Seed seed) {
        try {
            if (settings().has(Setting.SCHEDULE) || !settings().isDefault(Setting.FAULTS)) {
                resolve(seed);
            }
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return e instanceof TimeLimitException tooShort
                    ? Optional.of((tooShort.enough().toSeconds() + 9) / 10 * 10)
                    : Optional.empty();
        }
    }

    SystemUnderTest system() {
        return client.system(settings())
                .or(() -> kubernetes.system(system, provider, classPath))
                .orElseGet(() -> hosts.of(classPath.system(system, variables), provider));
    }

    /**
     * Resolves the test as if the machine allowed every fault.
     *
     * @throws IllegalArgumentException in one line, naming the option and what is allowed
     */
    public Test resolve(Seed chosen) {
        return resolve(chosen, kinds -> Map.of());
    }

    /**
     * Resolves the test for one run.
     *
     * @param unsupported what the machine does not allow, as {@link ProviderSource#lacking} reports it
     * @throws IllegalArgumentException in one line, naming the option and what is allowed
     */
    Test resolve(Seed chosen, Function<List<String>, Map<String, String>> unsupported) {
        return resolve(settings(), chosen, unsupported);
    }

    /** Like {@link #resolve(Seed, Function)}, but with other settings. */
    Test resolve(TestSettings others, Seed chosen, Function<List<String>, Map<String, String>> unsupported) {
        SystemUnderTest resolvedSystem = system();
        PackedOutsideConsent.require(resolvedSystem);
        Workload<?> resolvedWorkload =
                namesWorkload() ? classPath.workload(workload) : classPath.defaultWorkload(List.of(resolvedSystem));
        requireThatItRuns(resolvedWorkload, resolvedSystem);
        ProviderSource source = source();
        TestSettings all =
                client.withDefaults(others).with(Setting.OPTIONS, consistency.addedTo(others.get(Setting.OPTIONS)));
        if (!image.isEmpty()) {
            all = all.withEntry(Setting.OPTIONS, Upgradable.IMAGE, imageOf(resolvedSystem, others));
        }
        List<String> where = client.url != null
                ? client.words(resolvedSystem)
                : Stream.concat(hosts.words().stream(), kubernetes.words().stream())
                        .toList();
        TestBuilder builder = new TestBuilder(resolvedSystem, resolvedWorkload);
        if (namedTest != null && (all.sendSingleOperations() || resolvedWorkload instanceof ReplaysJourney)) {
            builder.namedTest(namedTest.apply(resolvedSystem));
        }
        return builder.provider(source)
                .where(where)
                .lacking(unsupported)
                .calledAs(PathFormat.program(), classPath.fromAnywhere())
                .settings(all)
                .fileNames(PathFormat::fromTop)
                .build(chosen);
    }

    private static boolean takesImage(SystemUnderTest system) {
        return system instanceof Upgradable
                || system.options().stream().anyMatch(option -> option.name().equals(Upgradable.IMAGE));
    }

    private String imageOf(SystemUnderTest resolvedSystem, TestSettings given) {
        if (!takesImage(resolvedSystem)) {
            String others = classPath.systems().values().stream()
                    .filter(TestOptions::takesImage)
                    .map(SystemUnderTest::name)
                    .collect(Collectors.joining(", "));
            throw new IllegalArgumentException("--image: " + resolvedSystem.name()
                    + (resolvedSystem.origin().isPresent()
                            ? " takes its images from its Compose file"
                            : " cannot run a version from another image")
                    + " (supported by " + others + ")");
        }
        if (given.get(Setting.OPTIONS).containsKey(Upgradable.IMAGE)) {
            throw new IllegalArgumentException("--image: cannot be combined with --option " + Upgradable.IMAGE);
        }
        return image;
    }

    private void requireThatItRuns(Workload<?> workload, SystemUnderTest system) {
        if (!workload.canBeTriedOn(system)) {
            String others = classPath.workloads().values().stream()
                    .filter(other -> other.canBeTriedOn(system))
                    .map(Workload::name)
                    .collect(Collectors.joining(", "));
            throw new IllegalArgumentException(
                    "--workload: " + workload.name() + " does not run on " + system.name() + " (" + others + ")");
        }
    }
}
