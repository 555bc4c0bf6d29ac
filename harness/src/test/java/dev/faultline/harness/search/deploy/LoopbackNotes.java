package dev.faultline.harness.search.deploy;

import dev.faultline.checkers.history.FailureKind;
import dev.faultline.checkers.history.OperationFailure;
import dev.faultline.checkers.journey.JourneyOutline;
import dev.faultline.checkers.journey.JourneyOutline.Basis;
import dev.faultline.checkers.journey.JourneyOutline.Flow;
import dev.faultline.checkers.journey.JourneyOutline.Kind;
import dev.faultline.checkers.journey.JourneyOutline.Step;
import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.checkers.journey.JourneyRequest;
import dev.faultline.harness.client.Service;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.system.capability.HasAuxiliaryServices.Auxiliary;
import dev.faultline.harness.system.version.ContainerProof;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.Deployment;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.record.VersionTimeline;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Two replicas of a service for notes, whose versions a test describes. They share a database in memory, and the statements of their
 * migration pass a real relay.
 */
final class LoopbackNotes implements Deployment {
    static final JourneyOutline JOURNEY = new JourneyOutline(List.of(
            step(1, Kind.WRITE, "POST /notes", "add"),
            step(2, Kind.READ, "GET /notes", "show"),
            step(3, Kind.WRITE, "DELETE /notes", "remove"),
            step(4, Kind.READ, "GET /count", "count")));

    final Database database = new Database();
    final List<Replica> replicas = List.of(new Replica("n1"), new Replica("n2"));

    boolean sideBySide = true;
    boolean rollback;
    boolean isChanged = true;

    /** What a replica does before it is ready. It exits if this throws. */
    Consumer<Replica> startUp = replica -> {};

    /** The price that a replica stores for a note of three euros. */
    ToLongFunction<Replica> stored = replica -> 3;

    /** The fields that a replica shows for a stored price. It answers with 500 if this throws. */
    BiFunction<Replica, Long, Map<String, String>> shown = (replica, price) -> Map.of("$.euros", price.toString());

    private static Step step(int number, Kind kind, String request, String label) {
        Flow flow = new Flow(number == 2 ? List.of(1) : List.of(), List.of(), 0);
        return new Step(number, kind, request, false, List.of(), List.of(), flow, label, Basis.KNOWN);
    }

    /** The prices by replay, and the marks that statements have set. */
    static final class Database {
        final Map<Integer, Long> prices = new ConcurrentHashMap<>();
        final Set<String> marks = ConcurrentHashMap.newKeySet();

        /** Returns whether every part has succeeded. Parts that a {@code +} joins are one transaction. */
        synchronized boolean execute(String statement) {
            boolean succeeded = true;
            for (String part : statement.split("\\+", -1)) {
                if (part.equals("cents")) {
                    prices.replaceAll((replay, price) -> 100 * price);
                } else {
                    succeeded &= part.startsWith("drop-") ? marks.remove(part.substring(5)) : marks.add(part);
                }
            }
            return succeeded;
        }

        /** Returns what restores the present content. */
        Runnable save() {
            Map<Integer, Long> savedPrices = Map.copyOf(prices);
            Set<String> savedMarks = Set.copyOf(marks);
            return () -> {
                prices.clear();
                prices.putAll(savedPrices);
                marks.retainAll(savedMarks);
                marks.addAll(savedMarks);
            };
        }
    }

    Completion perform(Replica replica, Invocation invocation) {
        if (invocation.function().equals(JourneyOutline.FUNCTION)) {
            return Completion.ok(JOURNEY.toData());
        }
        JourneyRequest request = JourneyRequest.of(invocation.value());
        if (!replica.isReady()) {
            return Completion.fail(invocation.value(), FailureKind.NOT_SENT, "connection refused");
        }
        try {
            return Completion.ok(reply(replica, JOURNEY.at(request.position()).label(), request.journey())
                    .toData());
        } catch (IllegalStateException e) {
            replica.log.add("ERROR " + e.getMessage());
            return new Completion(
                    Completion.Outcome.INFO, invocation.value(), "500", new OperationFailure(FailureKind.OTHER, 500));
        }
    }

    private JourneyReply reply(Replica replica, String step, int replay) {
        Long price = database.prices.get(replay);
        Map<String, String> fields = Map.of();
        switch (step) {
            case "add" -> database.prices.put(replay, stored.applyAsLong(replica));
            case "remove" -> database.prices.remove(replay);
            case "show" -> fields = price == null ? fields : shown.apply(replica, price);
            default -> fields = Map.of("$.all", Integer.toString(replay));
        }
        return JourneyReply.answered(step.equals("show") && price == null ? 404 : 200, "", fields, false, "");
    }

    @Override
    public VersionTimeline timeline() {
        throw new UnsupportedOperationException("no search asks for it");
    }

    @Override
    public List<Service> services() {
        return List.of(new Service("api", false, isChanged, Set.of(), List.copyOf(replicas)));
    }

    @Override
    public String nameOf(StackVersion version) {
        return "notes:" + (version.ordinal() + 1);
    }

    /** A container whose program is a thread. */
    final class Replica implements DeployedContainer {
        volatile int relayPort;

        private final String name;
        private final List<String> log = new CopyOnWriteArrayList<>();
        private volatile StackVersion version = StackVersion.OLD;
        private volatile boolean ready = true;
        private volatile OptionalInt exitCode = OptionalInt.empty();
        private volatile Thread program = new Thread();
        private boolean runs = true;

        Replica(String name) {
            this.name = name;
        }

        boolean isNew() {
            return version == StackVersion.NEW;
        }

        /** Sends a statement through the relay, and returns whether it has succeeded. */
        boolean tryExecute(String statement) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), relayPort)) {
                if (program != Thread.currentThread()) {
                    throw new IllegalStateException("killed");
                }
                String request = "POST /" + statement
                        + " HTTP/1.1\r\nHost: db\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
                socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
                return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                        .startsWith("HTTP/1.1 200");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void execute(String statement) {
            if (!tryExecute(statement)) {
                throw new IllegalStateException(statement + " already exists");
            }
        }

        /** Waits, as for a lock, until the condition holds or this program is killed. */
        void await(BooleanSupplier condition) {
            Await.until(
                    Clock.system(),
                    Duration.ofMinutes(1),
                    Duration.ofMillis(20),
                    () -> program != Thread.currentThread() || condition.getAsBoolean());
        }

        @Override
        public synchronized void start() {
            if (!runs) {
                runs = true;
                exitCode = OptionalInt.empty();
                log.clear();
                program = new Thread(this::run);
                program.setDaemon(true);
                program.start();
            }
        }

        private void run() {
            try {
                startUp.accept(this);
                ifAlive(() -> ready = true);
            } catch (RuntimeException e) {
                ifAlive(() -> {
                    log.add("ERROR " + e.getMessage());
                    exit(1);
                });
            }
        }

        private synchronized void ifAlive(Runnable step) {
            if (program == Thread.currentThread()) {
                step.run();
            }
        }

        private synchronized void exit(int code) {
            program = new Thread();
            ready = false;
            exitCode = runs ? OptionalInt.of(code) : exitCode;
            runs = false;
        }

        @Override
        public void stop() {
            exit(0);
        }

        @Override
        public void kill() {
            exit(137);
        }

        @Override
        public void replace(StackVersion next) {
            version = next;
            exitCode = OptionalInt.empty();
        }

        @Override
        public Optional<ContainerProof> proof() {
            return Optional.of(new ContainerProof(name, nameOf(version), "", Optional.empty()));
        }

        @Override
        public Optional<Auxiliary> auxiliary() {
            return Optional.empty();
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public Optional<Node> node() {
            return Optional.of(new Node(name, "127.0.0.1", null));
        }

        @Override
        public StackVersion version() {
            return version;
        }

        @Override
        public boolean exists() {
            return true;
        }

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public OptionalInt exitCode() {
            return exitCode;
        }

        @Override
        public List<String> lastLines() {
            return List.copyOf(log);
        }
    }
}
