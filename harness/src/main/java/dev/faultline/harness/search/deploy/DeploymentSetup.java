package dev.faultline.harness.search.deploy;

import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.capability.ReplaysJourney;
import dev.faultline.harness.cluster.docker.Guests;
import dev.faultline.harness.drill.RunParticipant;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.call.CallTraffic;
import dev.faultline.harness.fault.call.RelayedLinks;
import dev.faultline.harness.fault.trap.Traps;
import dev.faultline.harness.generator.Generators;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.search.callpoints.UnrelayedTraffic;
import dev.faultline.harness.search.frame.DrawnOperations;
import dev.faultline.harness.search.frame.OnDemandOperations;
import dev.faultline.harness.search.frame.PreparedSearch;
import dev.faultline.harness.search.frame.SearchContext;
import dev.faultline.harness.search.frame.SearchSetup;
import dev.faultline.harness.search.frame.TrialSelection;
import dev.faultline.harness.search.journey.JourneyEffectReader;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.load.LoadWaitsRecord;
import dev.faultline.harness.system.version.Deployment;
import dev.faultline.harness.system.version.HasTwoVersions;
import dev.faultline.harness.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Connects a search of a deployment to a run. For a migration, it installs the relay before the system starts. */
public final class DeploymentSetup implements RunParticipant, SearchSetup {
    private final Test test;
    private final HasTwoVersions versions;
    private final RunFolder folder;
    private final Traps traps;
    private final CallTraffic traffic;
    private final RelayedLinks links;
    private volatile @Nullable JourneyEffectReader effects;

    public DeploymentSetup(Test test, RunFolder folder, Clock clock) {
        this.test = test;
        this.folder = folder;
        versions = (HasTwoVersions) test.system();
        traps = test.settings().get(Setting.TRAP);
        traffic = new CallTraffic(clock);
        links = new RelayedLinks(clock, traffic);
    }

    @Override
    public void beforeStart(Field field) {
        effects = new JourneyEffectReader(test, field);
        if (traps.interruptMigration()) {
            links.installForMigration(field);
        }
    }

    @Override
    @SuppressWarnings("try") // close() may be interrupted, as when the run ends
    public ClientProcess observe(ClientProcess client) {
        return new ClientProcess() {
            @Override
            public Completion invoke(Invocation invocation) throws Exception {
                Optional<Completion> effect = Objects.requireNonNull(effects).read(client, invocation);
                return effect.isPresent() ? effect.get() : client.invoke(invocation);
            }

            @Override
            public void close() throws Exception {
                client.close();
            }
        };
    }

    @Override
    public PreparedSearch prepare(SearchContext run) {
        DrawnOperations generated = new DrawnOperations(test.workload().operations(test.clientShape(), test.options()));
        DeploymentParts parts = partsOf(
                run, new OnDemandOperations(generated, test.clientShape().nodes()));
        DeploymentSearch search = traps.interruptMigration()
                ? migration(parts, generated, Guests.of(run.field().cluster()))
                : new StagedDeployment(parts, versions.promisesSideBySide(), versions.promisesRollback());
        Optional<UnrelayedTraffic> unrelayed = traps.interruptMigration()
                ? Optional.of(new UnrelayedTraffic(run.field().cluster(), links))
                : Optional.empty();
        return new PreparedSearch(
                search,
                Generators.phases(parts.operations(), run.ending().brief()),
                () -> run.progress().elapsed().plusSeconds(run.progress().isOver() ? 0 : 1),
                () -> {
                    unrelayed.ifPresent(counted -> {
                        counted.stop();
                        counted.record(List.of(), links.tls()).write(folder);
                    });
                    LoadWaitsRecord.ofSearch(run.progress().elapsed()).write(folder);
                    return search.record();
                });
    }

    private DeploymentParts partsOf(SearchContext run, OnDemandOperations operations) {
        Field field = run.field();
        List<String> nodes = field.cluster().names();
        Deployment deployment = versions.deployment(field.cluster(), field.options());
        DeployedStack stack = new DeployedStack(
                deployment,
                test.system().topology(nodes),
                run.timer(),
                field.timeout(Collections.max(
                        List.of(test.system().startsWithin(), test.system().restartsWithin()))));
        String summary = traps.interruptMigration() ? "interrupt the upgrade" : "upgrade in stages";
        return new DeploymentParts(
                deployment,
                stack,
                new ServingContainers(stack),
                InitialNodeNames.ofClients(test.system(), nodes),
                operations,
                new SearchFault(
                        fault -> run.faults().add(fault, Duration.ZERO, List.of()),
                        operations,
                        run.timer(),
                        new SearchFault.Changes(Fault.frozen(new TreeSet<>(nodes)), summary, stack::proof)),
                test.recoveryTime(),
                run.timer(),
                run.progress());
    }

    private MigrationSearch migration(DeploymentParts parts, DrawnOperations generated, Guests guests) {
        MigrationSearch.Request request = new MigrationSearch.Request(
                traps,
                TrialSelection.of(test.settings()),
                test.settings()
                        .find(Setting.TIME_LIMIT)
                        .filter(any -> test.settings().has(Setting.TIME_LIMIT)),
                test.settings().get(Setting.MUTED),
                traffic,
                () -> {
                    links.declineUnreadTls();
                    return guests.saveData()::restore;
                });
        StoredData data = test.workload() instanceof ReplaysJourney
                ? new JourneyData(() -> new JourneyReplays(parts))
                : new WorkloadData(parts, test.workload(), test.options(), generated);
        return new MigrationSearch(parts, request, data);
    }

    /** Until now the system's connections had to stay open, or its logs would report errors. */
    @Override
    public void afterLogs() {
        links.close();
    }
}
