package dev.faultline.harness.run.stage;

import dev.faultline.harness.client.Permissions;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.client.capability.ChangesPermissions;
import dev.faultline.harness.client.capability.OnlyWatches;
import dev.faultline.harness.cluster.Capability;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.drill.RunParticipant;
import dev.faultline.harness.drill.alerts.PrometheusMonitor;
import dev.faultline.harness.drill.assertions.AssertionRecorder;
import dev.faultline.harness.drill.assertions.AssertionSettings;
import dev.faultline.harness.drill.balancing.HttpRequestCounter;
import dev.faultline.harness.drill.balancing.SilentMemberProber;
import dev.faultline.harness.drill.capture.FailedNodeDataCapture;
import dev.faultline.harness.drill.capture.PacketCapture;
import dev.faultline.harness.drill.checks.CheckRunner;
import dev.faultline.harness.drill.checks.NodeCheckRecorder;
import dev.faultline.harness.drill.redundancy.FinalFailover;
import dev.faultline.harness.drill.redundancy.ReplicaChoice;
import dev.faultline.harness.drill.redundancy.ReplicaGroup;
import dev.faultline.harness.drill.redundancy.SpareMembers;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.call.ReplicaLinks;
import dev.faultline.harness.fault.kind.disk.DiskFault;
import dev.faultline.harness.fault.kind.membership.MemberRebuild;
import dev.faultline.harness.fault.kind.tier.TierFaultCatalog;
import dev.faultline.harness.load.scripted.ScriptedWorkload;
import dev.faultline.harness.run.resolve.FaultTimingOptions;
import dev.faultline.harness.search.callpoints.CallSearchSetup;
import dev.faultline.harness.search.crashimages.CrashImageDrill;
import dev.faultline.harness.search.crashpoints.CatchUpSearch;
import dev.faultline.harness.search.crashpoints.CrashPointSearch;
import dev.faultline.harness.search.crashpoints.TrialSearch;
import dev.faultline.harness.search.deploy.DeploymentSetup;
import dev.faultline.harness.search.frame.SearchContext;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.system.Monitoring;
import dev.faultline.harness.system.capability.ServesOneApplication;
import dev.faultline.harness.system.check.HasChecks;
import dev.faultline.harness.system.check.NamedCheck;
import dev.faultline.harness.verdict.record.RunInventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the drills and measurements of a run. The order of the list is the order of the calls in every stage. */
public final class ParticipantFactory {
    private ParticipantFactory() {}

    /** The participants that the test needs. They may build images here. */
    public static List<RunParticipant> of(RunContext run, boolean leaveRunning) {
        Test test = run.test;
        List<RunParticipant> all = new ArrayList<>(ofOperations(run));
        test.settings().find(Setting.BACKUP_AT).ifPresent(at -> all.add(new BackupDrill(run, at)));
        Optional<AssertionRecorder> assertions = test.system() instanceof AssertionSettings.Source source
                ? Optional.of(new AssertionRecorder(source.assertions(), run.folder))
                : Optional.empty();
        assertions.ifPresent(all::add);
        all.add(new NodeCheckRecorder(run.folder));
        if (test.capture()) {
            all.add(new PacketCapture(run.folder, run.clock, run.progress::note));
        }
        if (DiskFault.in(test.plan()) && !run.provider.offers(Capability.VIRTUAL_TIME)) {
            all.add(new CrashPointRecorder(run));
        }
        all.add(new TierProxies(test));
        HttpRequestCounter requests = new HttpRequestCounter(run.folder, run.clock, run.progress::note);
        if (run.provider.offers(Capability.LOCAL_CONTAINERS)) {
            all.add(new FailedNodeDataCapture(test.system(), run.folder, run.clock));
            all.add(requests);
        }
        // The held messages of a call-point search show that the application used its containers.
        if (test.system() instanceof ServesOneApplication
                && run.provider.offers(Capability.LOCAL_CONTAINERS)
                && !run.searchesCalls()) {
            all.add(new PacketCounter(run.folder, run::isStopped, test.workload() instanceof OnlyWatches));
        }
        all.add(new TierHealthChecks(test));
        if (!test.monitoring().equals(Monitoring.NONE)) {
            all.add(new PrometheusMonitor(test, run.provider, run.folder, run.progress, run::isStopped));
        }
        CheckRunner checks = new CheckRunner(
                test, run.folder, run.progress, run::isStopped, check -> LiveHistoryCheck.onFalseCheck(run, check));
        all.addAll(checks.participants());
        if (run.getsVerdict) {
            checks.controls(leaveRunning).ifPresent(all::add);
        }
        if (test.settings().has(Setting.CRASH_IMAGES) && run.controlFor == null) {
            all.add(crashImages(run));
        }
        CalibrationPolicy load = new CalibrationPolicy(test);
        if (load.hasDeclaredClient() && load.readsWholeSet()) {
            all.add(new ListLengthSampler(run));
        }
        if (test.settings().get(Setting.FINAL_FAILOVER) || MemberRebuild.in(test.plan())) {
            all.add(finalFailover(run));
        }
        // The probes come last, because a repeated write must not reach any check, log or assertion.
        if (all.contains(requests)) {
            all.add(new SilentMemberProber(
                    test, run.effects.isNeeded(), requests, run.folder, run.progress, run::isStopped, cluster -> {
                        assertions.ifPresent(recorder -> recorder.beforeTearDown(cluster));
                        LogCollection.collect(test.system(), cluster, run.logs);
                        run.logs = new RunFolder(run.folder.path().resolve("probes"));
                    }));
        }
        joinSearch(run, checks).ifPresent(all::add);
        return all;
    }

    /** The participants that choose the first version, or change or follow the clients' operations. */
    private static List<RunParticipant> ofOperations(RunContext run) {
        List<RunParticipant> all = new ArrayList<>();
        if (StackUpgrade.isIn(run.test)) {
            all.add(new OldVersionStart(run));
        }
        KeptCluster kept = run.kept;
        if (kept != null) {
            all.add(kept.participant(run.test, run.folder));
        }
        if (run.retries.isNeeded()) {
            all.add(run.retries);
        }
        if (run.effects.isNeeded()) {
            all.add(run.effects);
        }
        if (changesPermissions(run.test.workload()) && run.test.system() instanceof Permissions.Offered system) {
            all.add(new PermissionRestorer(run, system));
        }
        return all;
    }

    /** A schedule that lists operations, as that of a shrunk run does, still lets its workload prepare the system. */
    private static boolean changesPermissions(Workload<?> workload) {
        return (workload instanceof ScriptedWorkload<?> scripted ? scripted.wrapped() : workload)
                instanceof ChangesPermissions;
    }

    /** Chooses the run's search by its traps. Returns the participant that installs the search's relay, if it has one. */
    private static Optional<RunParticipant> joinSearch(RunContext run, CheckRunner checks) {
        Test test = run.test;
        if (run.searchesCalls()) {
            CallSearchSetup calls = new CallSearchSetup(
                    new CallSearchSetup.Parts(
                            test, run.folder, run::isStopped, run.retries, run.effects, checks, run.seat),
                    run.clock);
            run.search = calls;
            return Optional.of(calls);
        }
        if (run.searchesDeployment() || run.searchesMigration()) {
            // Neither a copy of a write nor a check may meet a stack that is being restored.
            run.retries.withoutCopies();
            checks.withoutPolling();
            DeploymentSetup deployment = new DeploymentSetup(test, run.folder, run.clock);
            run.search = deployment;
            return Optional.of(deployment);
        }
        if (test.settings().get(Setting.TRAP).forceCatchUps()) {
            ReplicaLinks links = new ReplicaLinks(run.clock);
            run.replicaLinks = links;
            run.search = context -> new CatchUpSearch(
                            partsOfSearch(run, context),
                            ReplicaChoice.of(test, context.pacing().mayHit()),
                            links)
                    .prepared(run.folder);
            return Optional.of(new ReplicaRelay(test, links, run.provider.offers(Capability.LOCAL_CONTAINERS)));
        }
        if (test.settings().get(Setting.TRAP).areProvoked()) {
            run.search = context -> new CrashPointSearch(partsOfSearch(run, context)).prepared(run.folder);
        }
        return Optional.empty();
    }

    private static TrialSearch.Parts partsOfSearch(RunContext run, SearchContext context) {
        return new TrialSearch.Parts(
                run.test, context, run.fileCalls(context.field().cluster()), run.earlierSearches);
    }

    private static RunParticipant crashImages(RunContext run) {
        CrashImageDrill images =
                new CrashImageDrill(run.test, run.connections, run.folder, run.progress, run::isStopped);
        run.needsLoad = run.needsLoad.or(images::needsLoad);
        return images;
    }

    private static RunParticipant finalFailover(RunContext run) {
        Test test = run.test;
        KeptCluster kept = run.kept == null ? new KeptCluster() : run.kept;
        List<SpareMembers> spares = FaultTimingOptions.spares(
                test.settings(),
                test.system(),
                test.shape().nodes(),
                test.workload().name(),
                test.options());
        return new FinalFailover(new FinalFailover.Parts(
                test,
                spares,
                FaultTimingOptions.pace(
                                test.settings(), test.system(), test.shape().nodes())
                        .mayHit(),
                kept.offset(),
                kept.data(),
                run.connections,
                run.folder,
                run.progress,
                run::isStopped));
    }

    /** Stores which results the test requested of its participants, and which files the finished run has. */
    public static void storeInventory(RunContext run) {
        Test test = run.test;
        new RunInventory(
                        CheckRunner.declaredBy(test).stream()
                                .map(NamedCheck::name)
                                .toList(),
                        test.system() instanceof HasChecks declared
                                ? List.copyOf(declared.loads().keySet())
                                : List.of(),
                        test.settings().has(Setting.BACKUP_AT),
                        Map.of())
                .writeWithFilesOf(run.folder);
    }

    /** Installs the programs and proxies that the planned faults between tiers need. */
    private record TierProxies(Test test) implements RunParticipant {
        @Override
        public Provider equip(Provider provider) {
            return TierFaultCatalog.equip(
                    provider, test.plan(), test.system(), test.shape().nodes());
        }

        @Override
        public void beforeStart(Field field) {
            TierFaultCatalog.prepare(field, test.plan());
        }
    }

    /** Relays the links of the replica whose catch-ups the run forces. Only containers have tunnels for that. */
    private record ReplicaRelay(Test test, ReplicaLinks links, boolean possible) implements RunParticipant {
        @Override
        public void beforeStart(Field field) {
            if (possible) {
                ReplicaGroup group = ReplicaChoice.of(
                        test,
                        FaultTimingOptions.pace(
                                        test.settings(),
                                        test.system(),
                                        test.shape().nodes())
                                .mayHit());
                links.install(field, group.replica(), group.members());
            }
        }

        @Override
        public void beforeTearDown(Cluster cluster) {
            links.close();
        }
    }

    /** Learns to recognize health checks, which the faults between tiers must not count as requests. */
    private record TierHealthChecks(Test test) implements RunParticipant {
        @Override
        public void afterStart(Field field) {
            TierFaultCatalog.learnHealthChecks(field, test.plan());
        }
    }
}
