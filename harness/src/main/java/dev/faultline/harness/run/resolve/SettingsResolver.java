package dev.faultline.harness.run.resolve;

import dev.faultline.checkers.input.SettingException;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.cluster.Capability;
import dev.faultline.harness.drill.alerts.MonitoringOptions;
import dev.faultline.harness.drill.backup.BackupOptionValidator;
import dev.faultline.harness.generator.Pacing;
import dev.faultline.harness.load.routing.RoutingMode;
import dev.faultline.harness.load.scripted.ScriptedOperationsFile;
import dev.faultline.harness.objective.Objective;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.run.resolve.FaultPlanner.Chosen;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.SecretOptions;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.store.launch.LaunchRecord;
import dev.faultline.harness.support.TimeoutScaling;
import dev.faultline.harness.support.Version;
import dev.faultline.harness.support.files.CaptureStore;
import dev.faultline.harness.support.plugin.Plugins;
import dev.faultline.harness.system.Monitoring;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Function;

/**
 * Validates the settings of a test, and completes them with the defaults of its system.
 *
 * @param eachFaultOnce whether the test injects every shape of each fault once, instead of a mix
 */
public record SettingsResolver(
        SystemUnderTest system,
        Workload<?> workload,
        TestSettings settings,
        ProviderSupport provider,
        boolean eachFaultOnce) {

    public SettingsResolver {
        settings = settings.orElse(statedBy(system))
                .with(Setting.DEPLOYMENT_SEARCH, UpgradeSearchCheck.replaysJourney(settings, workload) ? true : null)
                .withFlagsOfTraps();
        if (settings.sendSingleOperations()) {
            // An operation must outlast the hold of its message.
            settings = settings.orElse(TestSettings.DEFAULTS.with(Setting.OP_TIMEOUT, Duration.ofSeconds(10)));
        }
    }

    /** Whether the system is none of Faultline's products. */
    public static boolean isUsersOwn(SystemUnderTest system) {
        return system.origin().isPresent() || !Plugins.isBuiltIn(system);
    }

    /** The system's own defaults. */
    private static TestSettings statedBy(SystemUnderTest system) {
        OptionalDouble rate = system.usualRate();
        return TestSettings.DEFAULTS
                .with(Setting.RATE, rate.isPresent() ? Pacing.constant(rate.getAsDouble()) : null)
                .with(Setting.OP_TIMEOUT, system.usualOpTimeout().orElse(null))
                .with(Setting.RECOVERY_TIME, system.usualRecoveryTime().orElse(null));
    }

    /**
     * The test for one seed.
     *
     * @param launchOf turns the words of Faultline's own command into what repeats the test
     * @throws IllegalArgumentException with one line that names the option and what is allowed
     */
    public Test resolve(Seed seed, TestArguments arguments, Function<List<String>, LaunchRecord> launchOf) {
        CallTrapCheck.requireTrapForJourney(settings, workload);
        CallTrapCheck.requireJourneyForPairs(settings, workload);
        CallTrapCheck.requireSearchForSelection(settings);
        if (!workload.canBeTriedOn(system)) {
            throw new SettingException("--workload", workload.name() + " does not run on " + system.name());
        }
        TimeoutScaling.requireValid(System.getenv());
        SettingChecks.nodes(nodes(), system);
        Pacing pacing = settings.pacing();
        SettingChecks.rate(pacing);
        if (settings.get(Setting.CAPTURE) && !provider.offers(Capability.LOCAL_CONTAINERS)) {
            throw new IllegalArgumentException("--capture: needs provider docker, not " + provider.name());
        }
        if (settings.get(Setting.CAPTURE)) {
            CaptureStore.ofUser().requireWritable(); // Otherwise the user would learn it only after the run.
        }
        FaultPlanner planner = new FaultPlanner(settings, system, nodes(), provider);
        List<String> leftOut = planner.defaultsWithoutTime();
        if (!leftOut.isEmpty()) {
            return withoutFaults(leftOut).resolve(seed, arguments, launchOf);
        }
        Chosen faults = eachFaultOnce ? planner.eachOnce(seed.fork("faults")) : planner.plan(seed.fork("faults"));
        Duration time =
                eachFaultOnce ? faults.plan().timeNeeded(FaultPlanner.RECOVERY_TIME) : settings.get(Setting.TIME_LIMIT);
        int clients = SettingChecks.clients(concurrency(), InitialNodeNames.entryCount(system, nodes()), workload);
        CallTrapCheck.requireRival(settings, clients);
        Workload<?> load = settings.has(Setting.SCHEDULE) ? scheduledLoad(clients) : workload;
        List<Objective> objectives = SettingChecks.objectives(settings.get(Setting.OBJECTIVES));
        SettingChecks.drills(objectives, pacing.openLoop(), settings.has(Setting.BACKUP_AT));
        settings.find(Setting.BACKUP_AT)
                .ifPresent(at -> BackupOptionValidator.validate(
                        at, time, provider.name(), provider::offers, system, load, faults.plan()));
        CrashImageOptionCheck.validate(this, load, nodes(), faults.plan());
        Options options = options();
        if (settings.get(Setting.FINAL_FAILOVER)
                && FaultTimingOptions.spares(settings, system, nodes(), load.name(), options)
                        .isEmpty()) {
            throw new IllegalArgumentException(Setting.FINAL_FAILOVER
                    + ": needs a member that the quorum can do without, and that --targets allows to be hit");
        }
        CatchUpTrapCheck.requireReplica(this, nodes(), options);
        Workload.Shape shape = new Workload.Shape(nodes(), clients, pacing.mean(time), time, pacing);
        checkSingleValues();
        Monitoring monitoring = new MonitoringOptions(settings.monitoring())
                .resolve(system, nodes(), provider.name(), provider::offers, faults.kinds(), objectives);
        List<String> words = arguments.words(this, seed);
        return new Test(
                system,
                load,
                options,
                shape,
                faults.kinds(),
                faults.plan(),
                seed,
                Version.number(),
                new SecretOptions(system).addVariablesTo(launchOf.apply(words)),
                words,
                objectives,
                settings.withMonitoring(monitoring));
    }

    private SettingsResolver withoutFaults(List<String> leftOut) {
        List<String> faults = new ArrayList<>(settings.get(Setting.FAULTS));
        faults.removeAll(leftOut);
        Map<String, Integer> limits = new LinkedHashMap<>(settings.get(Setting.FAULT_LIMITS));
        leftOut.forEach(limits::remove);
        TestSettings fewer = settings.with(Setting.FAULTS, faults)
                .with(Setting.FAULT_LIMITS, limits.isEmpty() ? null : limits)
                .with(Setting.FAULTS_LEFT_OUT, leftOut);
        return new SettingsResolver(system, workload, fewer, provider, eachFaultOnce);
    }

    private void checkSingleValues() {
        for (Setting<Duration> time : Setting.positiveTimes()) {
            settings.find(time).ifPresent(value -> SettingChecks.time(time.name(), value));
        }
        settings.find(Setting.LATENCY).ifPresent(mean -> SettingChecks.latency(mean, provider));
        settings.find(Setting.EXPECT).ifPresent(SettingChecks::verdict);
    }

    /** The settings that a command must state to repeat the test, with variables in place of secrets. */
    TestSettings inCommand() {
        // A run that measures its clients would take a printed default for the user's choice.
        boolean mayMeasure =
                isUsersOwn(system) && !provider.offers(Capability.VIRTUAL_TIME) && !settings.has(Setting.RATE);
        boolean defaultCount = mayMeasure
                ? !settings.has(Setting.CONCURRENCY)
                : defaultClients().isDefault() && concurrency().equals(DefaultClientCount.DEFAULT);
        TestSettings all = settings.withoutFlagsOfTraps()
                .with(Setting.NODES, nodes() == system.nodes().preset() ? null : nodes())
                .with(Setting.CONCURRENCY, defaultCount ? null : concurrency())
                .with(Setting.OPTIONS, new SecretOptions(system).inCommand(settings.get(Setting.OPTIONS)));
        return all.without(Setting.all().stream()
                .filter(setting -> isImplied(setting, all))
                .toArray(Setting<?>[]::new));
    }

    /** Whether the command runs the same test without this setting. */
    private boolean isImplied(Setting<?> setting, TestSettings all) {
        if (statedBy(system).has(setting)) {
            // The command "faults" has no --recovery-time.
            return eachFaultOnce && setting.equals(Setting.RECOVERY_TIME);
        }
        // Outside simulation, a run may lower an unstated rate, and HTTP clients hang up only at a stated timeout.
        boolean mattersIfStated = setting.equals(Setting.RATE) || setting.equals(Setting.OP_TIMEOUT);
        return all.isDefault(setting) && (!mattersIfStated || provider.offers(Capability.VIRTUAL_TIME));
    }

    private int nodes() {
        return settings.find(Setting.NODES).orElseGet(() -> system.nodes().preset());
    }

    private String concurrency() {
        return settings.find(Setting.CONCURRENCY)
                .orElseGet(() -> defaultClients().concurrency());
    }

    private DefaultClientCount defaultClients() {
        // Simulated runs keep one default, so that a seed keeps its history, and the command "faults" has no
        // --concurrency.
        boolean fixed = eachFaultOnce || provider.offers(Capability.VIRTUAL_TIME);
        return new DefaultClientCount(
                workload, InitialNodeNames.entryCount(system, nodes()), settings.get(Setting.OPEN_LOOP), fixed);
    }

    private Options options() {
        Options declared = SettingChecks.options(settings.get(Setting.OPTIONS), system, workload);
        Options chosen = declared.withDefaults(workload.defaults(system, declared));
        RoutingMode.of(system, workload, chosen).requireFits(system, workload, chosen, nodes());
        return chosen;
    }

    private Workload<?> scheduledLoad(int clients) {
        try {
            return ScriptedOperationsFile.read(settings.get(Setting.SCHEDULE), clients)
                    .<Workload<?>>map(script -> script.of(workload))
                    .orElse(workload);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--schedule: " + e.getMessage(), e);
        }
    }
}
