package dev.faultline.matrix;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.docker.Guests;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.InjectsFaults;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.internal.ManagedProcesses;
import dev.faultline.matrix.Operations.Effect;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of Docker for one run: each container of the Compose file is a server in this JVM. A node that was
 * killed keeps its port, which another cell might take otherwise, and answers 503.
 */
final class StoreProvider implements Provider, InvocationHandler {
    /** If the restart has not come when only this much load is left, the clock waits for it. */
    private static final Duration LOAD_AFTER_RESTART = Duration.ofMillis(2300);

    private final BrokenStore store;
    private final Shape shape;
    private final LoadClock clock;
    private final List<Node> nodes = new ArrayList<>();
    private final List<StoreServer> servers = new ArrayList<>();

    /** The process ID of each running node. */
    private final Map<Node, Integer> running = new ConcurrentHashMap<>();

    private final AtomicInteger starts = new AtomicInteger();
    private final AtomicInteger turn = new AtomicInteger();

    /** All that a run asks of its cluster. A proxy implements it, because a run needs few of these methods. */
    interface Containers extends Cluster, Guests, ManagedProcesses, InjectsFaults, Shell {}

    StoreProvider(BrokenStore store, Shape shape, LoadClock clock) {
        this.store = store;
        this.shape = shape;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "loopback";
    }

    @Override
    public Cluster provide(String run, int count, Ports ports) {
        Containers cluster = (Containers)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Containers.class}, this);
        IntStream.range(0, count).forEach(index -> {
            StoreServer server = new StoreServer(request -> serve(index, request));
            servers.add(server);
            nodes.add(new Node("n" + (index + 1), server.address().getHostString(), cluster, port -> server.address()));
        });
        return cluster;
    }

    private Effect serve(int index, Request request) {
        if (!store.awaitsRestart() || clock.hasLeft(LOAD_AFTER_RESTART)) {
            clock.requestArrived();
        }
        Effect reply = route(index, request);
        if (reply.equals(BrokenStore.NEVER)) {
            clock.holdFor(Duration.ZERO); // Clients that wait for a reply send no more requests.
        }
        return reply;
    }

    private Effect route(int index, Request request) {
        if (shape != Shape.BEHIND_ENTRY) {
            return running.containsKey(nodes.get(index)) ? store.handle(index, request) : BrokenStore.UNAVAILABLE;
        }
        int replica = turn.getAndIncrement() % 2;
        return store.handle(running.containsKey(nodes.get(1 + replica)) ? replica : 1 - replica, request);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.isDefault() && !method.getName().equals("fingerprint")) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        return switch (method.getName()) {
            case "nodes" -> nodes;
            case "start" -> start((Node) arguments[0]);
            case "signal" -> new Shell.Result(running.remove(arguments[0]) == null ? 1 : 0, "", "");
            case "process" ->
                Optional.ofNullable(running.get(arguments[0])).map(pid -> new SystemUnderTest.Process(pid, pid));
            case "ended" -> !running.containsKey(arguments[0]);
            case "exec" -> new Shell.Result(0, "LISTEN", ""); // The readiness check looks for a listening port.
            case "inject" -> ((Fault) arguments[0]).inject((Field) arguments[1]);
            case "restore" -> List.of();
            case "environment" -> Map.of();
            case "fingerprint", "toString" -> name();
            case "hashCode" -> hashCode();
            case "equals" -> proxy == arguments[0];
            case "copyLog" -> null;
            case "close" -> close();
            default -> throw new UnsupportedOperationException(method.toString());
        };
    }

    private @Nullable Void start(Node node) {
        int pid = starts.incrementAndGet();
        if (pid > nodes.size()) {
            store.restart();
        }
        running.put(node, pid);
        return null;
    }

    private @Nullable Void close() throws IOException {
        for (StoreServer server : servers) {
            server.close();
        }
        return null;
    }
}
