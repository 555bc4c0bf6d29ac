package dev.faultline.harness.search.deploy;

import com.sun.net.httpserver.HttpServer;
import dev.faultline.harness.client.Invoker;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.call.CallTraffic;
import dev.faultline.harness.fault.trap.Traps;
import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generators;
import dev.faultline.harness.load.Interpreter;
import dev.faultline.harness.load.Recorder;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.relay.CallLink;
import dev.faultline.harness.relay.CallRelay;
import dev.faultline.harness.relay.CallerReset;
import dev.faultline.harness.relay.TrappedCalls;
import dev.faultline.harness.relay.tls.ServerKeys;
import dev.faultline.harness.search.frame.DrawnOperations;
import dev.faultline.harness.search.frame.OnDemandOperations;
import dev.faultline.harness.search.frame.PreparedSearch;
import dev.faultline.harness.search.frame.SearchDriver;
import dev.faultline.harness.search.frame.SearchProgress;
import dev.faultline.harness.search.frame.SearchTimer;
import dev.faultline.harness.search.frame.TrialSelection;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.service.closing.SearchSamples;
import dev.faultline.harness.support.DaemonThreads;
import dev.faultline.harness.support.Progress;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.time.RealScheduler;
import dev.faultline.harness.time.Seed;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs the searches of a deployment on {@link LoopbackNotes}, with the real interpreter and relay. */
final class LoopbackDeployment implements Recorder, Progress, SearchSamples {
    private static final List<String> NODES = List.of("n1", "n2");

    final LoopbackNotes notes = new LoopbackNotes();

    /** Whether clients connect to the replicas, and not to a balancer that takes those that are ready in turn. */
    boolean choosesReplica = true;

    Duration recoveryTime = Duration.ofMillis(300);

    private final Clock clock = Clock.system();
    private final AtomicInteger turn = new AtomicInteger();
    private final SearchTimer timer = new SearchTimer(clock, () -> false);
    private final SearchProgress progress = new SearchProgress(timer, this);

    SearchRecord deploy() throws InterruptedException {
        return drive(new StagedDeployment(parts(), notes.sideBySide, notes.rollback));
    }

    SearchRecord migrate(String trap) throws Exception {
        CallTraffic traffic = new CallTraffic(clock);
        HttpServer database = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        database.createContext("/", exchange -> {
            boolean succeeded =
                    notes.database.execute(exchange.getRequestURI().getPath().substring(1));
            exchange.sendResponseHeaders(succeeded ? 200 : 409, -1);
            exchange.close();
        });
        database.start();
        try (CallRelay relay = new CallRelay(clock, traffic)) {
            for (LoopbackNotes.Replica replica : notes.replicas) {
                replica.relayPort = relay.listen(
                        new CallLink("api", "db", replica.name(), "n3"),
                        TrappedCalls.OF_MIGRATION,
                        CallerReset.DIRECT,
                        ServerKeys.NONE,
                        database.getAddress().getPort());
            }
            DeploymentParts parts = parts();
            MigrationSearch.Request request = new MigrationSearch.Request(
                    Traps.parse(List.of(trap)),
                    TrialSelection.ALL,
                    Optional.empty(),
                    List.of(),
                    traffic,
                    notes.database::save);
            return drive(new MigrationSearch(parts, request, new JourneyData(() -> new JourneyReplays(parts))));
        } finally {
            database.stop(0);
        }
    }

    private DeploymentParts parts() {
        Topology topology =
                new Topology(List.of(), List.of(new Topology.Group("api", NODES, 1, List.of(), false)), List.of());
        DeployedStack stack = new DeployedStack(notes, topology, timer, Duration.ofSeconds(30));
        OnDemandOperations operations = new OnDemandOperations(new DrawnOperations(Generators.then()), NODES.size());
        SearchFault fault = new SearchFault(
                any -> 1, operations, timer, new SearchFault.Changes(new TreeSet<>(NODES), "upgrade", stack::proof));
        return new DeploymentParts(
                notes,
                stack,
                new ServingContainers(stack),
                choosesReplica ? NODES : List.of("n0"),
                operations,
                fault,
                recoveryTime,
                timer,
                progress);
    }

    private SearchRecord drive(DeploymentSearch search) throws InterruptedException {
        Invoker invoker = (invocation, done) -> DaemonThreads.start("client", () -> done.accept(perform(invocation)));
        return new SearchDriver(timer, progress, this)
                .drive(
                        new PreparedSearch(search, search.operations(), progress::elapsed, search::record),
                        new Interpreter(new RealScheduler(clock), new Seed(1), NODES.size(), invoker, invoker, this));
    }

    private Completion perform(Invocation invocation) {
        if (invocation.thread() == Context.FAULTS) {
            return Completion.ok(invocation.value());
        }
        List<LoopbackNotes.Replica> ready =
                notes.replicas.stream().filter(LoopbackNotes.Replica::isReady).toList();
        return notes.perform(
                choosesReplica
                        ? notes.replicas.get(invocation.thread())
                        : ready.get(turn.incrementAndGet() % ready.size()),
                invocation);
    }

    @Override
    public void invoked(Invocation invocation) {}

    @Override
    public void completed(Invocation invocation, long nanos, Completion completion) {}

    @Override
    public void step(String name, String detail, long millis) {}

    @Override
    public void note(String text) {}

    @Override
    public void running(Standing status) {}

    @Override
    public boolean isControl() {
        return false;
    }

    @Override
    public void takeBaseline(Round round, int roundsMax) {}

    @Override
    public void takeClosingSample(Round round) {}
}
