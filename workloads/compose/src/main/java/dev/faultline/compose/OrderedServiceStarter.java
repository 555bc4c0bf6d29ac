package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.service.DependsOnCondition;
import dev.faultline.compose.service.Service;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.docker.Guests;
import dev.faultline.harness.image.Before;
import dev.faultline.harness.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

/**
 * Starts services in the order of {@code depends_on}. All nodes start concurrently and each waits for its own
 * dependencies, so replicas never wait for each other. Auxiliary services start before the nodes, or as soon as the
 * nodes that they need meet the conditions.
 */
final class OrderedServiceStarter implements Before {
    /** How long a node that has started gets to become ready before a service that depends on it starts anyway. */
    private static final Duration HEAD_START = Duration.ofSeconds(15);

    private final ComposeFile file;
    private final FaultlineSection settings;
    private final ServicePlacement places;
    private final Optional<CertificateInstaller> certificates;
    private final ReadinessCheck readiness;
    private final DependencyWaits conditions;

    /** The start of each auxiliary service, by cluster and service name. */
    private final Map<Cluster, Map<String, FutureTask<Boolean>>> started =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** For each cluster and node name, a future that completes when its container was started. */
    private final Map<Cluster, Map<String, CompletableFuture<Boolean>>> released =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** By the name of each node, when it was first seen running. */
    private final Map<Cluster, Map<String, Long>> seen = Collections.synchronizedMap(new WeakHashMap<>());

    OrderedServiceStarter(
            ComposeFile file,
            FaultlineSection settings,
            ServicePlacement places,
            Optional<CertificateInstaller> certificates,
            ReadinessCheck readiness,
            DependencyWaits conditions) {
        this.certificates = certificates;
        this.file = file;
        this.settings = settings;
        this.places = places;
        this.readiness = readiness;
        this.conditions = conditions;
    }

    @Override
    public void await(Node node, Cluster cluster) {
        readiness.add(node, cluster);
        try {
            awaitNeeds(node, cluster);
        } catch (RuntimeException | Error e) {
            release(node, cluster).completeExceptionally(e);
            throw e;
        }
    }

    @Override
    public void afterRefusal(Node node, Cluster cluster, ProviderException refusal) {
        release(node, cluster).completeExceptionally(refusal);
    }

    @Override
    public void afterStart(Node node, Cluster cluster) {
        release(node, cluster).complete(true);
    }

    private CompletableFuture<Boolean> release(Node node, Cluster cluster) {
        return released.computeIfAbsent(cluster, any -> new ConcurrentHashMap<>())
                .computeIfAbsent(node.name(), any -> new CompletableFuture<>());
    }

    @Override
    public void prepareWithoutNodes(Cluster cluster) {
        startIndependent(cluster);
        for (Service service : settings.nodes()) {
            service.needs().stream()
                    .filter(need -> isIndependent(service(need)))
                    .forEach(need -> satisfy(service, need, cluster));
        }
    }

    private boolean isIndependent(Service service) {
        return !isNode(service) && !needsNodes(service);
    }

    private void startIndependent(Cluster cluster) {
        file.services().values().stream()
                .filter(this::isIndependent)
                .forEach(service -> startAuxiliary(service, cluster));
    }

    private void awaitNeeds(Node node, Cluster cluster) {
        startIndependent(cluster);
        Service service = places.on(node);
        service.needs().forEach(need -> satisfy(service, need, cluster));
        service.image().ready();
    }

    /** Starts the auxiliary services whose dependencies on nodes are now met. */
    void startDue(Cluster cluster) throws Exception {
        for (Service service : file.services().values()) {
            if (!isNode(service)
                    && !started(cluster).containsKey(service.name())
                    && dependsOnNodes(service)
                    && isDue(service, cluster)) {
                startAuxiliary(service, cluster);
            }
        }
    }

    /** Whether all conditions of its {@code depends_on} hold now. */
    private boolean isDue(Service service, Cluster cluster) throws Exception {
        boolean due = true;
        for (DependsOnCondition need : service.needs()) {
            Service needed = service(need);
            for (Node node : cluster.nodes()) {
                due &= !places.on(node).equals(needed) || meets(node, need, cluster);
            }
            due &= isNode(needed) || meets(needed, need, cluster);
        }
        return due;
    }

    private boolean meets(Node node, DependsOnCondition need, Cluster cluster) throws Exception {
        if (!readiness.knows(node) || Guests.of(cluster).running(node).isEmpty()) {
            return false;
        }
        long now = Clock.system().nanos();
        long since = seen.computeIfAbsent(cluster, any -> new ConcurrentHashMap<>())
                .computeIfAbsent(node.name(), any -> now);
        return (!need.condition().equals(DependsOnCondition.HEALTHY) && now - since >= HEAD_START.toNanos())
                || readiness.failure(node).isEmpty();
    }

    private boolean meets(Service needed, DependsOnCondition need, Cluster cluster) {
        FutureTask<Boolean> start = started(cluster).get(needed.name());
        Guests guests = Guests.of(cluster);
        return start != null
                && start.isDone()
                && auxiliaries(needed).stream()
                        .allMatch(container -> guests.neighbours().contains(container.name())
                                && switch (need.condition()) {
                                    case DependsOnCondition.HEALTHY ->
                                        guests.checkFailure(container).isEmpty();
                                    case DependsOnCondition.COMPLETED ->
                                        guests.exit(container).orElse(1) == 0;
                                    default -> true;
                                });
    }

    /** Starts all remaining auxiliary services. */
    void startRest(Cluster cluster) {
        file.services().values().stream()
                .filter(service -> !isNode(service))
                .forEach(service -> startAuxiliary(service, cluster));
    }

    void reset(Cluster cluster) {
        started.remove(cluster);
        released.remove(cluster);
        seen.remove(cluster);
    }

    private boolean isNode(Service service) {
        return settings.nodes().contains(service);
    }

    private boolean needsNodes(Service service) {
        return settings.once().stream()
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

    private Service service(DependsOnCondition need) {
        return Objects.requireNonNull(file.services().get(need.service()));
    }

    /** The first caller starts the service, and the others wait for it. */
    private void startAuxiliary(Service service, Cluster cluster) {
        FutureTask<Boolean> task = started(cluster)
                .computeIfAbsent(
                        service.name(),
                        name -> new FutureTask<>(() -> {
                            service.needs().forEach(need -> satisfy(service, need, cluster));
                            Guests guests = Guests.of(cluster);
                            auxiliaries(service).stream() // some may have outlived a reset
                                    .filter(container -> !guests.neighbours().contains(container.name()))
                                    .forEach(container -> settings.effects().start(container, cluster));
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

    /** The containers of an auxiliary service. */
    private List<AuxiliaryContainer> auxiliaries(Service service) {
        return IntStream.rangeClosed(1, service.replicas())
                .mapToObj(replica ->
                        new AuxiliaryContainer(service, file.project().name(), replica, certificates))
                .toList();
    }

    private void satisfy(Service service, DependsOnCondition need, Cluster cluster) {
        Service needed = service(need);
        if (!isNode(needed)) {
            startAuxiliary(needed, cluster);
        }
        cluster.nodes().stream()
                .filter(node -> places.on(node).equals(needed))
                .forEach(node ->
                        join(release(node, cluster).exceptionally(OrderedServiceStarter::passOnRefusal), needed));
        switch (need.condition()) {
            case DependsOnCondition.HEALTHY -> awaitHealth(service, needed, cluster);
            case DependsOnCondition.COMPLETED -> awaitEnd(needed, cluster);
            default -> {}
        }
    }

    /**
     * A node that fails to start reports that itself, and may get another attempt. But it gets none if the engine has
     * refused its container, as for a program that does not exist, so no service may wait for it.
     */
    private static boolean passOnRefusal(Throwable failure) {
        if (failure instanceof ProviderException refusal) {
            throw refusal;
        }
        return false;
    }

    private void awaitHealth(Service service, Service needed, Cluster cluster) {
        String waiter = service.name() + " waits for " + needed.name();
        Guests guests = Guests.of(cluster);
        if (!isNode(needed)) {
            auxiliaries(needed).forEach(container -> conditions.awaitHealth(waiter, container, guests));
            return;
        }
        for (Node node : cluster.nodes()) {
            if (places.on(node).equals(needed)) {
                // In a chain of nodes, each timeout begins when that node has started.
                join(release(node, cluster), needed);
                conditions.awaitHealth(waiter, node, guests);
            }
        }
    }

    void awaitEnd(Service service, Cluster cluster) {
        auxiliaries(service).forEach(container -> conditions.awaitSuccess(container, Guests.of(cluster)));
    }
}
