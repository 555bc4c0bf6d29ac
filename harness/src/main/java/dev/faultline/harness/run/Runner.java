package dev.faultline.harness.run;

import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.Clients;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Watch;
import dev.faultline.harness.fault.disk.DiskFault;
import dev.faultline.harness.fault.disk.NodeDisk;
import dev.faultline.harness.fault.internal.tier.TierFaults;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.metrics.Observing;
import dev.faultline.harness.metrics.TellsEvents;
import dev.faultline.harness.operation.Completion.Outcome;
import dev.faultline.harness.run.asked.AskedWorkload;
import dev.faultline.harness.run.connection.ClientLevels;
import dev.faultline.harness.run.connection.Connections;
import dev.faultline.harness.run.execution.Execution;
import dev.faultline.harness.run.fault.FaultInvoker;
import dev.faultline.harness.run.fault.FaultProcess;
import dev.faultline.harness.run.internal.balancing.RequestCounter;
import dev.faultline.harness.run.internal.capture.PacketCapture;
import dev.faultline.harness.run.internal.load.LoadDriver;
import dev.faultline.harness.run.internal.monitoring.Monitor;
import dev.faultline.harness.run.internal.routing.RouteChecks;
import dev.faultline.harness.run.internal.routing.Router;
import dev.faultline.harness.run.internal.routing.Routing;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.JsonLines;
import dev.faultline.harness.store.NodeEvent;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.internal.ServiceNames;
import dev.faultline.harness.system.MountsFileSystems;
import dev.faultline.harness.system.Origin;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.time.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes one test on real or virtual time: it creates the cluster, starts the system, runs the workload and the
 * faults, records the history and removes the cluster. {@link Judge} then checks the run's directory.
 */
public final class Runner {
    private static final Logger LOG = LoggerFactory.getLogger(Runner.class);
    private static final Duration TICK = Duration.ofMillis(100);
    private static final Duration GRACE = Duration.ofMillis(500);

    private final Test test;
    private final Provider provider;
    private final RunFolder folder;
    private final Progress progress;
    private ServiceNames names = new ServiceNames(Topology.NONE);
    private final ClientLevels levels;
    private final Connections connections;
    private final BackupDrill drill;
    private final Clock clock;
    private final boolean leaveRunning;
    private volatile boolean stopped;
    private Gate gate = () -> {};
    private @Nullable LoadDriver driver;
    private Consumer<Cluster> inspection = cluster -> {};

    /** @param leaveRunning whether the cluster is left as it is at the end, for a person to look at */
    public Runner(
            Test test, Provider provider, RunFolder folder, Progress progress, Clock clock, boolean leaveRunning) {
        this.test = test;
        this.provider = provider;
        this.folder = folder;
        this.progress = progress;
        this.levels = new ClientLevels(
                test.system(),
                test.workload(),
                test.options(),
                test.clientShape().nodes());
        this.connections = Connections.between(test.workload(), test.system(), test.options(), levels, folder);
        this.drill = new BackupDrill(test, connections, folder, progress, () -> stopped);
        this.clock = clock;
        this.leaveRunning = leaveRunning;
    }

    /**
     * Stops the run early, from any thread: no new operation begins, faults are healed, and the recorded history can be
     * checked.
     */
    public void stop() {
        stopped = true;
    }

    /** Makes the run wait at this gate when the system is ready, before its clock and its clients start. */
    public void beforeLoad(Gate wait) {
        gate = wait;
    }

    /**
     * Leaves the load and the faults to this driver. The nodes are then not sampled, because that would use CPU time
     * that a capped node needs for the load.
     */
    public void driveWith(LoadDriver load) {
        driver = load;
    }

    /** Lets the caller examine the cluster just before it is removed, also if the system did not come up. */
    public void beforeTearDown(Consumer<Cluster> action) {
        inspection = action;
    }

    /** A wait between the start of the system and the load. */
    @FunctionalInterface
    public interface Gate {
        void await() throws InterruptedException;
    }

    /**
     * Runs the test to its end.
     *
     * @throws RuntimeException when the cluster could not be made or the harness itself failed; the cluster is gone all the same
     * @throws InterruptedException when interrupted
     */
    public void run() throws InterruptedException {
        try {
            execute();
        } catch (RuntimeException e) {
            throw Secrets.mask(e);
        }
    }

    private void execute() throws InterruptedException {
        if (!test.system().dialsEndpoints()) {
            provider.requireAddresses(test.system().name());
        }
        makeImages();
        Monitor monitor = new Monitor(test.monitoring(), test.objectives(), provider, () -> stopped, progress::note);
        long began = clock.nanos();
        Cluster cluster = asTested(provider)
                .provide(
                        folder.path().getFileName().toString(),
                        test.shape().nodes(),
                        test.system().ports());
        PacketCapture capture = new PacketCapture(cluster, clock);
        try {
            names = new ServiceNames(test.system().topology(cluster.names()));
            progress.step("cluster", names.of(cluster.names()) + " " + cluster.standing(), since(began));
            if (test.capture()) {
                capture.start();
            }
            Execution execution = Execution.on(cluster, clock);
            Field field = new Field(cluster, test.system(), test.options(), execution.clock());
            TierFaults.prepare(field, test.plan());
            RequestCounter requests =
                    new RequestCounter(cluster, test.system().topology(cluster.names()), clock, progress::note);
            if (provider.name().equals("docker")) {
                requests.start();
            }
            start(field, requests);
            long watching = clock.nanos();
            monitor.prepare(field, test.plan(), ready -> progress.step("monitoring", ready, since(watching)));
            if (execution.isRealTime() && WarmUp.isWorthIt(test.shape())) {
                new WarmUp(connections, clock, () -> stopped)
                        .before(test.clientShape(), cluster, entry(cluster), progress);
            }
            gate.await();
            drive(field, execution, requests, monitor);
            drill.finish(field, entry(cluster));
        } finally {
            drill.close();
            capture.collect(folder, progress::note);
            try {
                inspection.accept(cluster);
            } finally {
                tearDown(cluster);
            }
        }
    }

    private void makeImages() {
        long began = clock.nanos();
        List<String> made = test.system().makeImages();
        if (!made.isEmpty()) {
            progress.step("images", String.join(" ", made), since(began));
        }
    }

    private Provider asTested(Provider any) {
        Provider seeded = any.seeded(test.seed().fork("world"))
                .withHosts(test.system()::hostSettings)
                .withMembers(node -> test.system().topology(List.of(node)).member(node));
        Provider distant = test.latency() == null ? seeded : seeded.withLatency(test.latency());
        boolean mounts = DiskFault.in(test.plan()) || test.system() instanceof MountsFileSystems;
        return TierFaults.equip(
                mounts ? distant.withFailingDisks() : distant,
                test.plan(),
                test.system(),
                test.shape().nodes());
    }

    /** Elections do not fit into networks that are too slow for them, and whoever chose the network is to think of it. */
    private String far() {
        Duration latency = test.latency();
        return latency == null ? "" : " (--latency: messages between nodes take " + latency.toMillis() + " ms)";
    }

    private void start(Field field, RequestCounter requests) {
        long began = clock.nanos();
        Cluster cluster = field.cluster();
        boolean disks = DiskFault.in(test.plan());
        if (disks) {
            NodeDisk.mount(cluster, test.system());
        }
        try {
            cluster.each(cluster.nodes(), node -> test.system().start(node, cluster, test.options(), true));
        } catch (IllegalStateException e) {
            if (!stopped) {
                throw e;
            }
            LOG.info("the run was stopped before all nodes were started", e);
            return;
        }
        Optional<String> failure = new Startup(field, folder, progress::note).failure(() -> stopped);
        if (failure.isPresent()) {
            throw new IllegalStateException(failure.get() + far());
        }
        requests.learnHealthChecks();
        TierFaults.learnHealthChecks(field, test.plan());
        prepare(field);
        if (stopped) {
            return; // it need not serve, and will be asked nothing
        }
        if (disks) {
            NodeDisk.sync(cluster);
        }
        cluster.each(entry(cluster), this::warmUp);
        String version = test.system().version(cluster.nodes().get(0));
        progress.step("system", test.system().name() + " " + version + " is ready on every node", since(began));
    }

    /** The nodes that clients connect to. */
    private List<Node> entry(Cluster cluster) {
        List<String> names = cluster.names();
        return test.system().topology(names).entryAmong(names).stream()
                .map(cluster::node)
                .toList();
    }

    private void prepare(Field field) {
        Node node = entry(field.cluster()).get(0);
        try {
            connections.prepare(node, field.clock(), () -> stopped);
        } catch (Exception e) {
            if (!stopped) {
                throw new IllegalStateException(
                        "the workload could not be prepared on " + node + ": " + e.getMessage(), e);
            }
            LOG.info("the workload was not prepared on {} when the run was stopped", node, e);
        }
    }

    private void warmUp(Node node) {
        try {
            connections.warmUp(node, () -> false);
        } catch (Exception e) {
            LOG.info("the first call to {} failed", node, e); // the run itself will show what that means
        }
    }

    private int quorum(int nodes) {
        return test.system().quorum(nodes, test.workload().name(), test.options());
    }

    private void drive(Field field, Execution execution, RequestCounter requests, Monitor monitor)
            throws InterruptedException {
        Cluster cluster = field.cluster();
        List<Node> nodes = entry(cluster);
        Watch watch = new Watch(field);
        TestRecords records = TestRecords.about(test, provider, cluster);
        Router router = new Router(nodes, test.shape().clients());
        Routing routing = Routing.of(test.system(), test.workload(), test.options());
        RouteChecks checks = new RouteChecks(routing, test.system(), cluster, nodes, router);
        Scheduler scheduler = execution.scheduler();
        Json.write(folder.test(), records.startedAt(field.clock().wall(), scheduler.origin()));
        test.system().origin().ifPresent(this::keep);
        if (test.workload() instanceof AskedWorkload<?> asked) {
            asked.keep(folder.asked(), test.plan());
        }
        FaultProcess faults = new FaultProcess(
                field, watch, this::quorum, test.plan(), test.recoveryTime(), folder, scheduler.origin());
        LoadEnd end = new LoadEnd(test, faults, progress, driver != null);
        List<Node> pinned = routing == Routing.PINNED ? nodes : List.of();
        try (checks;
                Load load = Load.of(test, end.operations(), execution.isRealTime(), pinned, folder);
                monitor;
                HistoryRecorder recorder = new HistoryRecorder(
                        folder.history(), thread -> router.node(thread).name(), execution.isRealTime(), levels::told);
                EarlyEnd heard = EarlyEnd.of(test, recorder, execution, scheduler, folder, progress, this::stop);
                Observing observation = observe(execution, cluster, scheduler);
                FaultInvoker faultInvoker = execution.faults(faults, scheduler);
                Clients clients = execution.clients(clients(router), test.opTimeout(), GRACE, scheduler)) {
            // A simulated history must not depend on the secrets of other systems that this process has read.
            Recorder told = execution.isRealTime()
                    ? new MaskedErrors(end.counting(heard), test.workload().answers())
                    : end.counting(heard);
            RoutedClients routed = new RoutedClients(router, test.shape().clients(), told, clients);
            Interpreter interpreter = new Interpreter(
                    scheduler, test.seed().fork("operations"), test.shape().clients(), routed, faultInvoker, routed);
            checks.start(execution, scheduler);
            drill.start(field, scheduler.origin());
            monitor.start(folder, scheduler.origin());
            tick(scheduler, interpreter, recorder, faults, end, false);
            recorder.recordDueTimes(load::takeDue);
            if (driver == null) {
                interpreter.run(end.run(load));
            } else {
                drive(driver, field, interpreter, router);
            }
            if (stopped) {
                faultInvoker.healAndFinish();
            }
            end.store(folder, stopped);
            tell(faults.record());
            observation.end();
            requests.collect(folder, scheduler.origin());
            monitor.finish(faults.record());
            if (cluster instanceof TellsEvents tells) {
                keep(tells.events(scheduler.origin()));
            }
        }
    }

    private void drive(LoadDriver load, Field field, Interpreter interpreter, Router router)
            throws InterruptedException {
        Generator operations = test.workload().operations(test.clientShape(), test.options());
        LoadDriver.Session session = new LoadDriver.Session(
                field.cluster(), field.clock(), operations, interpreter::run, router::offer, () -> stopped);
        load.drive(session);
        session.perform(Phases.ending(test));
    }

    private Observing observe(Execution execution, Cluster cluster, Scheduler scheduler) {
        return driver == null ? execution.observe(cluster, test.system(), folder, scheduler) : Observing.NOTHING;
    }

    private void keep(Origin origin) {
        try {
            Files.writeString(folder.system(), origin.text());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + folder.system() + ": " + e.getMessage(), e);
        }
    }

    private void keep(List<NodeEvent> events) {
        try (JsonLines lines = new JsonLines(folder.events())) {
            lines.append(events);
        }
    }

    private ClientProcess.Factory clients(Router router) {
        return (process, thread) -> connections.open(router.node(thread), thread, test.opTimeout());
    }

    /** Ten times a second: tells how the run stands, and ends it once that was asked for. */
    private void tick(
            Scheduler scheduler,
            Interpreter interpreter,
            HistoryRecorder recorder,
            FaultProcess faults,
            LoadEnd end,
            boolean stopping) {
        progress.running(new Progress.Standing(
                scheduler.nanos() / 1e9,
                end.latest().toNanos() / 1e9,
                recorder.count(Outcome.OK),
                recorder.count(Outcome.FAIL),
                recorder.count(Outcome.INFO),
                names.in(faults.inForce())));
        boolean stop = stopped;
        if (stop && !stopping) {
            faults.hurry();
            interpreter.stop(test.opTimeout().plus(GRACE));
        }
        scheduler.at(
                scheduler.nanos() + TICK.toNanos(), () -> tick(scheduler, interpreter, recorder, faults, end, stop));
    }

    private void tell(FaultsRecord faults) {
        FaultLines.print(faults, names, progress);
        FaultsRecord.Recovery recovery = faults.recovery();
        if (recovery != null && recovery.recoveredAt() != null) {
            long took = (recovery.recoveredAt() - recovery.healedAt()) / 1_000_000;
            String latest =
                    recovery.noLaterThanSeen() && !faults.faults().isEmpty() ? " (it may have recovered sooner)" : "";
            progress.step("recovery", recovery.criterion() + latest, took);
        } else if (recovery != null) {
            progress.step(
                    "recovery",
                    "NOT RECOVERED: " + recovery.detail(),
                    test.recoveryTime().toMillis());
        }
    }

    /** What cannot be taken away is told, and swept by the next start; it changes no verdict. */
    private void tearDown(Cluster cluster) {
        long began = clock.nanos();
        LogCollection.collect(test.system(), cluster, drill.logs());
        if (leaveRunning) {
            cluster.nodes()
                    .forEach(node -> progress.step(
                            "left", names.of(node.name()) + ": " + cluster.shellCommand(node), since(began)));
            progress.step("left", "the containers keep running until the next run on Docker", since(began));
            return;
        }
        try {
            cluster.close();
            progress.step("cleaned", "logs kept, " + cluster.closed(), since(began));
        } catch (RuntimeException e) {
            LOG.error("the cluster could not be removed", e);
            progress.step("cleaned", "FAILED: " + e.getMessage() + "; the next run removes what is left", since(began));
        }
    }

    private long since(long began) {
        return (clock.nanos() - began) / 1_000_000;
    }
}
