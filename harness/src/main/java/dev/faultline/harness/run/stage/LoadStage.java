package dev.faultline.harness.run.stage;

import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.Clients;
import dev.faultline.harness.client.DeclinedOperations;
import dev.faultline.harness.client.Invoker;
import dev.faultline.harness.client.OperationTimeout;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.client.capability.TimedOutConnectionHolder;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.drill.RunParticipant;
import dev.faultline.harness.drill.SampleTiming;
import dev.faultline.harness.drill.record.SkippedChecks;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Watch;
import dev.faultline.harness.fault.trigger.FaultPacing;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.inject.FaultInvoker;
import dev.faultline.harness.inject.FaultProcess;
import dev.faultline.harness.load.Interpreter;
import dev.faultline.harness.load.Recorder;
import dev.faultline.harness.load.driver.LoadDriver;
import dev.faultline.harness.load.execution.Execution;
import dev.faultline.harness.load.routing.ClientRouter;
import dev.faultline.harness.load.routing.RouterHealthPoller;
import dev.faultline.harness.load.routing.RoutingMode;
import dev.faultline.harness.load.scripted.ScriptedWorkload;
import dev.faultline.harness.metrics.Observing;
import dev.faultline.harness.metrics.TellsEvents;
import dev.faultline.harness.operation.Completion.Outcome;
import dev.faultline.harness.run.resolve.FaultTimingOptions;
import dev.faultline.harness.search.frame.PreparedSearch;
import dev.faultline.harness.search.frame.RunEnding;
import dev.faultline.harness.search.frame.SearchContext;
import dev.faultline.harness.search.frame.SearchDriver;
import dev.faultline.harness.search.frame.SearchProgress;
import dev.faultline.harness.search.frame.SearchTimer;
import dev.faultline.harness.service.closing.SearchSamples;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.settings.consent.ConsentRecords;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.JsonLines;
import dev.faultline.harness.store.NodeEvent;
import dev.faultline.harness.store.load.StopRecord;
import dev.faultline.harness.store.view.NodeServiceNames;
import dev.faultline.harness.store.view.UnknownNodePlaceholder;
import dev.faultline.harness.support.Progress;
import dev.faultline.harness.support.files.SafeFiles;
import dev.faultline.harness.system.Origin;
import dev.faultline.harness.system.capability.ServesOneApplication;
import dev.faultline.harness.time.Scheduler;
import dev.faultline.harness.time.Shutdown;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the workload and the faults on a system that is ready, and records the history. */
public final class LoadStage {
    private static final Duration TICK = Duration.ofMillis(100);
    private static final Duration GRACE = Duration.ofMillis(500);

    /** After a signal, open operations get at most this long, so that time remains to heal the faults. */
    private static final Duration LAST_RESPONSES = Duration.ofSeconds(10);

    private final RunContext run;
    private final Test test;
    private final List<RunParticipant> participants;
    private final Field field;
    private final Cluster cluster;
    private final NodeServiceNames names;
    private final Execution execution;
    private final @Nullable LoadDriver driver;
    private final TimedOutConnectionHolder overdue = new TimedOutConnectionHolder();
    private @Nullable PreparedSearch search;

    /** @param driver takes the place of the planned load and faults; null for none */
    public LoadStage(
            RunContext run,
            List<RunParticipant> participants,
            Field field,
            Execution execution,
            @Nullable LoadDriver driver) {
        this.run = run;
        this.test = run.test;
        this.participants = participants;
        this.field = field;
        this.cluster = field.cluster();
        this.names = run.names(cluster);
        this.execution = execution;
        this.driver = driver;
    }

    /** A resource that closes without a checked exception. */
    private interface UncheckedCloseable extends AutoCloseable {
        @Override
        void close();
    }

    /** Returns when the history and the record of the faults are complete. */
    public void drive() throws InterruptedException {
        List<Node> nodes = run.entry(cluster);
        Watch watch = new Watch(field);
        TestRecordFactory records = TestRecordFactory.about(test, run.provider, cluster);
        ClientRouter router = new ClientRouter(nodes, test.shape().clients());
        RoutingMode routing = RoutingMode.of(test.system(), test.workload(), test.options());
        RouterHealthPoller checks = new RouterHealthPoller(routing, test.system(), cluster, nodes, router);
        Scheduler scheduler = execution.scheduler();
        test.launch().write(run.folder);
        ConsentRecords.ofUser().add(test);
        Json.write(run.folder.test(), records.startedAt(field.clock().wall(), scheduler.origin()));
        storeInputs();
        FaultPacing pacing = FaultTimingOptions.pace(
                test.settings(), test.system(), test.shape().nodes());
        FaultProcess faults = new FaultProcess(
                field, watch, this::quorum, run.plan(), test.recoveryTime(), run.folder, scheduler.origin(), pacing);
        connect(faults, scheduler.origin());
        LoadDuration end = duration(faults, pacing, scheduler.origin());
        shareTimes(faults, end, scheduler.origin());
        List<Node> pinned = routing == RoutingMode.PINNED ? nodes : List.of();
        UncheckedCloseable closing = () -> participants.forEach(RunParticipant::closeLoad);
        try (checks;
                overdue;
                PacedLoad load = PacedLoad.of(test, end, faults, execution.isRealTime(), pinned, run.folder);
                closing;
                HistoryRecorder recorder = new HistoryRecorder(
                        run.history, recordedNodes(router), execution.isRealTime(), run.levels::told);
                LiveHistoryCheck live = LiveHistoryCheck.of(run, recorder, execution, scheduler, driver != null);
                Observing observation = driver == null
                        ? execution.observe(cluster, test.system(), run.folder, scheduler)
                        : Observing.NOTHING;
                FaultInvoker faultInvoker = execution.faults(faults, scheduler);
                Clients clients = following(
                        end.timeout(),
                        execution.clients(clients(router, end.timeout()), test.opTimeout(), GRACE, scheduler))) {
            // A simulated history must not depend on the secrets of other systems that this process has read.
            Recorder counted = end.counting(recordedNodes(router), live);
            Recorder masked = execution.isRealTime() ? new ErrorSecretMasker(counted) : counted;
            Invoker marking = DeclinedOperations.marking(
                    ServiceReadMixer.unmarking(clients), test.workload().answers());
            RoutedClients routed = new RoutedClients(router, test.shape().clients(), masked, marking);
            Interpreter interpreter = new Interpreter(
                    scheduler, test.seed().fork("operations"), test.shape().clients(), routed, faultInvoker, routed);
            checks.start(execution, scheduler);
            participants.forEach(each -> each.loadStarted(field, scheduler.origin()));
            tick(scheduler, interpreter, recorder, faults, end, false);
            recorder.recordDueTimes(load::takeDue);
            if (end instanceof SearchLoadDuration samples) {
                search(interpreter, faults, pacing, samples);
            } else if (driver != null && end instanceof BriefClosingDuration samples) {
                drive(driver, interpreter, router, samples);
            } else {
                interpreter.run(withParticipants(end.run(load)));
            }
            boolean stopped = run.isStopped();
            if (stopped) {
                new StopRecord(scheduler.nanos()).write(run.folder);
                faultInvoker.healAndFinish();
            }
            end.store(run.folder, stopped);
            print(faults.record());
            observation.end();
            participants.forEach(each -> each.loadEnded(faults.record(), scheduler.origin()));
            if (cluster instanceof TellsEvents source) {
                store(source.events(scheduler.origin()));
            }
        }
    }

    private LoadDuration duration(FaultProcess faults, FaultPacing pacing, long origin) {
        LoadWaitPolicy rules = new LoadWaitPolicy(test, cluster);
        if (pacing.searchesPoints()) {
            return new SearchLoadDuration(run, rules, faults, field.clock(), origin);
        }
        return driver == null
                ? LoadDuration.ofPlan(run, rules, faults)
                : BriefClosingDuration.ofDriver(run, rules, faults);
    }

    private void shareTimes(FaultProcess faults, LoadDuration end, long origin) {
        SampleTiming timing = new RunSampleTiming(run, faults, field.clock(), origin, end.canHaveControl());
        participants.forEach(each -> each.samplesPlanned(timing));
    }

    private void connect(FaultProcess faults, long origin) {
        faults.prolongWhile(since -> participants.stream().anyMatch(each -> each.prolongsFault(origin + since)));
        run.faultsBegan = () -> faults.times().firstBegan().isPresent();
        participants.forEach(each -> each.faultsPlanned(run.faultsBegan));
        run.delay = faults.planClock()::delay;
        run.earlyIncidents.forEach(faults::addIncident);
        participants.forEach(each -> each.memberReads().ifPresent(faults::awaitCatchUps));
        faults.awaitRequests(overdue::isEmpty);
        faults.afterRecovery(() -> {
            overdue.close(); // Final reads are costly, so a repeated one must not compete with its predecessor.
            run.connections.renewLogins();
            participants.forEach(each -> each.beforeFinalReads(faults.isRecovered()));
        });
    }

    private void drive(LoadDriver load, Interpreter interpreter, ClientRouter router, BriefClosingDuration samples)
            throws InterruptedException {
        List<Node> nodes = run.entry(cluster);
        samples.sendBaseline(interpreter::run);
        LoadDriver.Session session = new LoadDriver.Session(
                cluster, field.clock(), samples.operations(), interpreter::run, router::offer, run::isStopped);
        load.drive(session);
        session.route(nodes);
        samples.sendEnding(session::perform);
    }

    private void search(Interpreter interpreter, FaultProcess faults, FaultPacing pacing, SearchSamples samples)
            throws InterruptedException {
        SearchTimer timer = new SearchTimer(field.clock(), run::isStopped);
        SearchProgress progress = new SearchProgress(timer, run.progress);
        search = Objects.requireNonNull(run.search)
                .prepare(new SearchContext(field, faults.control(), pacing, new EndAfterSearch(), timer, progress));
        new SearchDriver(timer, progress, samples).drive(search, interpreter).write(run.folder);
    }

    private final class EndAfterSearch implements RunEnding {
        @Override
        public Generator after(Generator load, Supplier<Workload.Shape> sent) {
            return withParticipants(PhaseComposer.after(load, test, sent));
        }

        @Override
        public Generator brief() {
            return PhaseComposer.endingAfterWait(test);
        }
    }

    private Generator withParticipants(Generator operations) {
        Generator all = operations;
        for (RunParticipant participant : participants) {
            all = participant.reportedTo(all);
        }
        return all;
    }

    private void storeInputs() {
        test.system().origin().ifPresent(this::store);
        if (test.workload() instanceof ScriptedWorkload<?> scripted) {
            scripted.keep(run.folder.asked(), test.plan());
        }
        List<String> leftOut = test.settings().get(Setting.FAULTS_LEFT_OUT);
        if (!leftOut.isEmpty()) {
            SkippedChecks.add(
                    run.folder, "the default faults " + String.join(", ", leftOut) + " (the time limit is too short)");
        }
    }

    private void store(Origin origin) {
        if (!origin.auxiliaries().isEmpty()) {
            SkippedChecks.add(
                    run.folder, "faults on " + String.join(", ", origin.auxiliaries()) + " (not listed under nodes)");
        }
        SafeFiles.write(run.folder.system(), origin.text());
        origin.files().forEach((name, text) -> SafeFiles.write(run.folder.path().resolve(name), text));
    }

    private void store(List<NodeEvent> events) {
        try (JsonLines lines = new JsonLines(run.folder.events())) {
            lines.append(events);
        }
    }

    private static <T> T following(OperationTimeout timeout, T client) {
        if (client instanceof OperationTimeout.Follower follower) {
            follower.follow(timeout);
        }
        return client;
    }

    private ClientProcess.Factory clients(ClientRouter router, OperationTimeout timeout) {
        return (process, thread) -> {
            ClientProcess client =
                    following(timeout, run.connections.open(router.node(thread), thread, timeout.current()));
            if (client instanceof TimedOutConnectionHolder.Source source
                    && !new CalibrationPolicy(test).hasGivenTimeout()) {
                source.handOverTo(overdue);
            }
            for (RunParticipant participant : participants) {
                client = participant.observe(client);
            }
            for (RunParticipant participant : participants) {
                client = participant.around(client, router.node(thread), timeout);
            }
            return client;
        };
    }

    /** Ten times a second: reports the progress, and ends the load once the run is stopped. */
    private void tick(
            Scheduler scheduler,
            Interpreter interpreter,
            HistoryRecorder recorder,
            FaultProcess faults,
            LoadDuration end,
            boolean stopping) {
        run.progress.running(new Progress.Standing(
                scheduler.nanos() / 1e9,
                (search == null
                                        ? end.latest(scheduler.nanos())
                                        : search.expectedEnd().get())
                                .toNanos()
                        / 1e9,
                recorder.count(Outcome.OK),
                recorder.count(Outcome.FAIL),
                recorder.count(Outcome.INFO),
                names.in(faults.inForce()),
                recorder.declined()));
        end.announceLongWarmUp(scheduler.nanos());
        boolean stop = run.isStopped();
        if (stop && !stopping) {
            faults.hurry();
            boolean tooLong = Shutdown.hasBegun() && test.opTimeout().compareTo(LAST_RESPONSES) > 0;
            interpreter.stop((tooLong ? LAST_RESPONSES : test.opTimeout()).plus(GRACE));
        }
        scheduler.at(
                scheduler.nanos() + TICK.toNanos(), () -> tick(scheduler, interpreter, recorder, faults, end, stop));
    }

    private void print(FaultsRecord faults) {
        FaultSummaryPrinter.print(faults, names, run.sendsSingleOperations() ? run.progress.details() : run.progress);
        FaultsRecord.Recovery recovery = faults.recovery();
        if (recovery != null && recovery.recoveredAt() != null) {
            long took = (recovery.recoveredAt() - recovery.healedAt()) / 1_000_000;
            String latest =
                    recovery.noLaterThanSeen() && !faults.faults().isEmpty() ? " (it may have recovered sooner)" : "";
            run.progress.details().step("recovery", recovery.criterion() + latest, took);
        } else if (recovery != null) {
            run.progress.step(
                    "recovery",
                    "NOT RECOVERED: " + names.in(recovery.detail()),
                    test.recoveryTime().toMillis());
        }
    }

    private int quorum(int nodes) {
        return test.system().quorum(nodes, test.workload().name(), test.options());
    }

    /** The node of each client's operations, unless an application chooses among several. */
    private IntFunction<String> recordedNodes(ClientRouter router) {
        boolean unknown = test.system() instanceof ServesOneApplication
                && test.system().topology(cluster.names()).entry().size() > 1;
        return thread ->
                unknown ? UnknownNodePlaceholder.NAME : router.node(thread).name();
    }
}
