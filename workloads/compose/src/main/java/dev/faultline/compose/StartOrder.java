package dev.faultline.compose;

import dev.faultline.compose.internal.Dependency;
import dev.faultline.compose.internal.Service;
import dev.faultline.compose.internal.ServiceImage;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.docker.Guests;
import dev.faultline.harness.image.Before;
import dev.faultline.harness.image.Check;
import dev.faultline.harness.image.Once;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.time.Clock;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * Starts services as their {@code depends_on} asks for. All nodes are told to start at once, and each awaits what its service needs; so
 * replicas never wait for each other. Services that are no nodes start before the nodes, or as soon as the nodes that they
 * need meet the conditions. The checks for readiness look for that moment, so no thread outlives a failed start.
 */
final class StartOrder implements Before, Once {
    private static final Duration COMMAND = Duration.ofSeconds(60);

    /** How long a node that has started gets to become ready before a service that depends on it starts anyway. */
    private static final Duration HEAD_START = Duration.ofSeconds(15);

    private final ComposeFile file;
    private final Trial trial;
    private final Places places;
    private final Optional<Certificates> certificates;
    private final Conditions conditions;

    /** The cluster of each node, and what was started beside it. */
    private final Map<Node, WeakReference<Cluster>> clusters = new ConcurrentHashMap<>();

    private final Map<Cluster, Map<String, FutureTask<Boolean>>> started =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** By the name of each node, the wait for what its service needs. */
    private final Map<Cluster, Map<String, CompletableFuture<Boolean>>> released =
            Collections.synchronizedMap(new WeakHashMap<>());

    private final Map<Cluster, Progress> progress = Collections.synchronizedMap(new WeakHashMap<>());

    /** How far the setup of one cluster has come. */
    private static final class Progress {
        /** The positions of the steps that have succeeded. */
        final Set<Integer> done = ConcurrentHashMap.newKeySet();
        /** By the name of each node, when it was first seen running. */
        final Map<String, Long> seen = new ConcurrentHashMap<>();

        final AtomicBoolean advancing = new AtomicBoolean();
        /** Why an early command failed on its last attempt. */
        volatile Optional<String> failure = Optional.empty();
    }

    StartOrder(ComposeFile file, Trial trial, Places places, Optional<Certificates> certificates) {
        this.certificates = certificates;
        this.file = file;
        this.trial = trial;
        this.places = places;
        this.conditions = new Conditions(trial.limits().start(), this::failedProbe);
    }

    /** Builds and pulls images as the file says. */
    List<String> images() {
        return file.services().values().stream()
                .filter(service -> service.replicas() > 0)
                .map(Service::image)
                .filter(ServiceImage::isMade)
                .map(ServiceImage::ready)
                .distinct()
                .toList();
    }

    @Override
    public void await(Node node, Cluster cluster) {
        clusters.put(node, new WeakReference<>(cluster));
        try {
            awaitNeeds(node, cluster);
            release(node, cluster).complete(true);
        } catch (RuntimeException | Error e) {
            release(node, cluster).completeExceptionally(e);
            throw e;
        }
    }

    private CompletableFuture<Boolean> release(Node node, Cluster cluster) {
        return released.computeIfAbsent(cluster, any -> new ConcurrentHashMap<>())
                .computeIfAbsent(node.name(), any -> new CompletableFuture<>());
    }

    @Override
    public void prepareWithoutNodes(Cluster cluster) {
        startIndependent(cluster);
        for (Service service : trial.nodes()) {
            service.needs().stream()
                    .filter(need -> isIndependent(service(need)))
                    .forEach(need -> satisfy(service, need, cluster));
        }
    }

    private boolean isIndependent(Service service) {
        return !isNode(service) && !needsNodes(service);
    }

    private void startIndependent(Cluster cluster) {
        file.services().values().stream().filter(this::isIndependent).forEach(service -> startBeside(service, cluster));
    }

    private void awaitNeeds(Node node, Cluster cluster) {
        startIndependent(cluster);
        Service service = places.on(node);
        service.needs().forEach(need -> satisfy(service, need, cluster));
        service.image().ready();
    }

    /** A node serves when its port, if it has one, is open and its health check passes. */
    Check check() {
        return Check.explaining(this::failedProbe);
    }

    private Optional<String> failedProbe(Node node) throws Exception {
        Cluster cluster = cluster(node);
        Optional<String> failure = unready(node);
        Progress setup = progress(cluster);
        if (setup.advancing.compareAndSet(false, true)) {
            try {
                advance(cluster, setup);
            } finally {
                setup.advancing.set(false);
            }
        }
        return failure.map(why -> why + setup.failure.map(step -> "; " + step).orElse(""));
    }

    private Progress progress(Cluster cluster) {
        return progress.computeIfAbsent(cluster, any -> new Progress());
    }

    /** Starts what has become due, because a node may be ready only after a setup step. */
    private void advance(Cluster cluster, Progress setup) throws Exception {
        for (Service service : file.services().values()) {
            if (!isNode(service)
                    && !started(cluster).containsKey(service.name())
                    && dependsOnNodes(service)
                    && isDue(service, cluster)) {
                startBeside(service, cluster);
            }
        }
        for (int step = 0; step < trial.once().size(); step++) {
            OnceUp once = trial.once().get(step);
            if (once.early()
                    && once.service().isEmpty()
                    && !setup.done.contains(step)
                    && Guests.of(cluster).running(first(once, cluster, places)).isPresent()) {
                try {
                    runCommand(once, cluster, places, trial);
                    setup.done.add(step);
                    setup.failure = Optional.empty();
                } catch (IllegalStateException e) {
                    setup.failure = Optional.ofNullable(e.getMessage());
                }
            }
        }
    }

    /** Whether all conditions of its {@code depends_on} hold now. */
    private boolean isDue(Service service, Cluster cluster) throws Exception {
        boolean due = true;
        for (Dependency need : service.needs()) {
            Service needed = service(need);
            for (Node node : cluster.nodes()) {
                due &= !places.on(node).equals(needed) || meets(node, need, cluster);
            }
            due &= isNode(needed) || meets(needed, need, cluster);
        }
        return due;
    }

    private boolean meets(Node node, Dependency need, Cluster cluster) throws Exception {
        if (!clusters.containsKey(node) || Guests.of(cluster).running(node).isEmpty()) {
            return false;
        }
        long now = Clock.system().nanos();
        long since = progress(cluster).seen.computeIfAbsent(node.name(), any -> now);
        return (!need.condition().equals(Dependency.HEALTHY) && now - since >= HEAD_START.toNanos())
                || unready(node).isEmpty();
    }

    private boolean meets(Service needed, Dependency need, Cluster cluster) {
        FutureTask<Boolean> start = started(cluster).get(needed.name());
        Guests guests = Guests.of(cluster);
        return start != null
                && start.isDone()
                && beside(needed).stream()
                        .allMatch(container -> guests.neighbours().contains(container.name())
                                && switch (need.condition()) {
                                    case Dependency.HEALTHY ->
                                        guests.checkFailure(container).isEmpty();
                                    case Dependency.COMPLETED ->
                                        guests.exit(container).orElse(1) == 0;
                                    default -> true;
                                });
    }

    private Optional<String> unready(Node node) throws Exception {
        Optional<Integer> port =
                places.member(node.name()).ports().client().stream().findFirst();
        Optional<String> closed =
                port.isEmpty() ? Optional.empty() : Check.listensOn(port.get()).failure(node);
        return closed.or(() -> Guests.of(cluster(node)).checkFailure(node));
    }

    private Cluster cluster(Node node) {
        WeakReference<Cluster> known = clusters.get(node);
        Cluster cluster = known == null ? null : known.get();
        if (cluster == null) {
            throw new IllegalStateException(node + " was not started");
        }
        return cluster;
    }

    @Override
    public void prepare(Cluster cluster, Options options) {
        file.services().values().stream()
                .filter(service -> !isNode(service))
                .forEach(service -> startBeside(service, cluster));
        // A failed step is tried again, but not the steps before it.
        List<OnceUp> steps = trial.once();
        Progress setup = progress(cluster);
        for (int step = 0; step < steps.size(); step++) {
            if (!setup.done.contains(step)) {
                run(steps.get(step), cluster);
                setup.done.add(step);
            }
        }
        setup.failure = Optional.empty();
    }

    @Override
    public void reset(Cluster cluster) {
        started.remove(cluster);
        released.remove(cluster);
        progress.remove(cluster);
    }

    private void run(OnceUp once, Cluster cluster) {
        if (once.service().isPresent()) {
            awaitEnd(once.service().get(), cluster);
            return;
        }
        runCommand(once, cluster, places, trial);
    }

    /** Runs a step's command on the first of its nodes. */
    static void runCommand(OnceUp once, Cluster cluster, Places places, Trial trial) {
        Node first = first(once, cluster, places);
        Duration limit = trial.limits().start().orElse(COMMAND);
        Shell.Result result = Guests.of(cluster).exec(first, limit, once.command());
        if (!result.ok()) {
            throw new IllegalStateException(ComposeFile.SECTION + ".once on " + first + " " + result.summary(limit));
        }
    }

    private static Node first(OnceUp once, Cluster cluster, Places places) {
        return cluster.nodes().stream()
                .filter(node -> once.among().contains(places.on(node)))
                .findFirst()
                .orElseThrow();
    }

    private boolean isNode(Service service) {
        return trial.nodes().contains(service);
    }

    private boolean needsNodes(Service service) {
        return trial.once().stream()
                        .filter(once -> !once.early())
                        .flatMap(once -> once.service().stream())
                        .anyMatch(service::equals)
                || service.needs().stream()
                        .map(need -> service(need))
                        .anyMatch(needed -> isNode(needed) || needsNodes(needed));
    }

    private boolean dependsOnNodes(Service service) {
        return service.needs().stream()
                .map(need -> service(need))
                .anyMatch(needed -> isNode(needed) || dependsOnNodes(needed));
    }

    private Map<String, FutureTask<Boolean>> started(Cluster cluster) {
        return started.computeIfAbsent(cluster, any -> new ConcurrentHashMap<>());
    }

    private Service service(Dependency need) {
        return Objects.requireNonNull(file.services().get(need.service()));
    }

    /** Whoever comes first starts it, and the others wait for that. */
    private void startBeside(Service service, Cluster cluster) {
        FutureTask<Boolean> task = started(cluster)
                .computeIfAbsent(
                        service.name(),
                        name -> new FutureTask<>(() -> {
                            service.needs().forEach(need -> satisfy(service, need, cluster));
                            Guests guests = Guests.of(cluster);
                            beside(service).stream() // some may have outlived a reset
                                    .filter(container -> !guests.neighbours().contains(container.name()))
                                    .forEach(guests::start);
                            return true;
                        }));
        task.run();
        join(task, service);
    }

    private static void join(Future<Boolean> task, Service service) {
        try {
            task.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + service.name() + " started", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e.getCause());
        }
    }

    /** The containers of a service that is no node. */
    private List<Beside> beside(Service service) {
        return IntStream.rangeClosed(1, service.replicas())
                .mapToObj(replica -> new Beside(service, file.project().name(), replica, certificates))
                .toList();
    }

    private void satisfy(Service service, Dependency need, Cluster cluster) {
        Service needed = service(need);
        if (!isNode(needed)) {
            startBeside(needed, cluster);
        }
        switch (need.condition()) {
            case Dependency.HEALTHY -> awaitHealth(service, needed, cluster);
            case Dependency.COMPLETED -> awaitEnd(needed, cluster);
            default -> {}
        }
    }

    private void awaitHealth(Service service, Service needed, Cluster cluster) {
        String waiter = service.name() + " waits for " + needed.name();
        Guests guests = Guests.of(cluster);
        if (!isNode(needed)) {
            beside(needed).forEach(container -> conditions.awaitHealth(waiter, container, guests));
            return;
        }
        for (Node node : cluster.nodes()) {
            if (places.on(node).equals(needed)) {
                // In a chain of nodes, the time of each begins when its own needs are met.
                join(release(node, cluster), needed);
                conditions.awaitHealth(waiter, node, guests);
            }
        }
    }

    private void awaitEnd(Service service, Cluster cluster) {
        beside(service).forEach(container -> conditions.awaitSuccess(container, Guests.of(cluster)));
    }
}
