package dev.faultline.harness.search.deploy;

import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.relay.CallLink;
import dev.faultline.harness.search.frame.SearchEnded;
import dev.faultline.harness.search.frame.SearchTimer;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.Deployment;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.StartOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Predicate;

/** Stops, replaces and starts the containers of a stack with two versions, each after those that it depends on. */
final class DeployedStack {
    /** A restart policy would go on, but a container that has exited so often rejects what it finds. */
    static final int STARTS_MAX = 3;

    static final Duration POLL = Duration.ofMillis(100);

    private final List<Tier> tiers;
    private final Set<String> proofs = new CopyOnWriteArraySet<>();
    private final SearchTimer timer;
    private final Duration startTimeout;

    /**
     * The replicas of a service, or the members of a group.
     *
     * @param startsTogether whether a member may be unable to serve alone
     */
    record Tier(
            String name,
            boolean isJob,
            boolean startsTogether,
            List<DeployedContainer> containers,
            List<DeployedContainer> changed) {}

    /** Decides how long a start may take, and may disturb it. */
    interface StartWatch {
        /** Whether further waiting is useless. */
        boolean givesUp(Duration waited);

        /** Whether a container that has exited after so many starts gets another. */
        boolean startsAgain(DeployedContainer container, int starts);

        /** Is called in each poll. Returns whether it has disturbed the start, whose time then begins again. */
        default boolean disturbs() {
            return false;
        }

        /** Notes that a container is about to be started. */
        default void starts(DeployedContainer container) {}
    }

    /** For a start that nothing disturbs. As in Compose, a job that fails ends the deployment. */
    final StartWatch undisturbed = new StartWatch() {
        @Override
        public boolean givesUp(Duration waited) {
            return waited.compareTo(startTimeout) > 0;
        }

        @Override
        public boolean startsAgain(DeployedContainer container, int starts) {
            return starts < STARTS_MAX
                    && tiers.stream().noneMatch(tier -> tier.isJob && tier.containers.contains(container));
        }
    };

    /** Create it while the old version runs. It leaves alone what has ended by then, unless the new version changes it. */
    DeployedStack(Deployment deployment, Topology topology, SearchTimer timer, Duration startTimeout) {
        this.timer = timer;
        this.startTimeout = startTimeout;
        Map<String, List<Deployment.Service>> byTier = new LinkedHashMap<>();
        for (Deployment.Service service : deployment.services()) {
            boolean runs = !service.isJob()
                    && service.containers().stream()
                            .allMatch(each -> each.exitCode().isEmpty());
            if (service.isChanged() || runs) {
                byTier.computeIfAbsent(tierOf(service, topology), any -> new ArrayList<>())
                        .add(service);
            }
        }
        tiers = byTier.entrySet().stream()
                .map(tier -> tier(tier.getKey(), tier.getValue(), topology))
                .toList();
    }

    private static String tierOf(Deployment.Service service, Topology topology) {
        return service.containers().stream()
                .flatMap(container -> container.node().stream())
                .findFirst()
                .map(node ->
                        topology.groupOf(node.name()).map(Topology.Group::name).orElse(""))
                .orElse(service.name());
    }

    private static Tier tier(String name, List<Deployment.Service> services, Topology topology) {
        boolean together = topology.group(name)
                .map(group -> group.quorum() > 1 || group.hasLeader())
                .orElse(name.isEmpty());
        return new Tier(
                name,
                services.get(0).isJob(),
                together,
                services.stream().flatMap(each -> each.containers().stream()).toList(),
                services.stream()
                        .filter(Deployment.Service::isChanged)
                        .flatMap(each -> each.containers().stream())
                        .toList());
    }

    List<Tier> tiers() {
        return tiers;
    }

    List<DeployedContainer> changed() {
        return tiers.stream().flatMap(tier -> tier.changed.stream()).toList();
    }

    /** The changed nodes without a port, which count as ready before they have done anything. */
    List<DeployedContainer> workers() {
        return changed().stream()
                .filter(container -> container.exists()
                        && container
                                .node()
                                .map(Node::member)
                                .filter(member -> member.ports().equals(new Ports(List.of(), List.of())))
                                .isPresent())
                .toList();
    }

    /** What a rolling deployment replaces before old and new replicas serve side by side. */
    List<DeployedContainer> firstOfEachChange() {
        return tiers.stream()
                .flatMap(tier -> tier.changed.stream().limit(hasReplicas(tier) ? 1 : tier.changed.size()))
                .toList();
    }

    /** The changed containers that have another replica. */
    List<DeployedContainer> replicas() {
        return tiers.stream()
                .filter(DeployedStack::hasReplicas)
                .flatMap(tier -> tier.changed.stream())
                .toList();
    }

    private static boolean hasReplicas(Tier tier) {
        return !tier.isJob
                && tier.changed.stream().filter(DeployedContainer::exists).count() > 1;
    }

    /** Stops these containers and starts them in this version. Returns the first start that has failed. */
    Optional<StartOutcome> change(List<DeployedContainer> containers, StackVersion version) {
        stop(containers);
        replace(containers, version);
        return startAll(undisturbed);
    }

    /** @throws SearchEnded if the engine does not show a container to be of that version */
    void replace(List<DeployedContainer> containers, StackVersion version) {
        for (DeployedContainer container : containers) {
            container.replace(version);
            container.proof().ifPresent(proof -> {
                if (proof.mismatch().isPresent()) {
                    throw new SearchEnded(container.name() + " was not replaced: "
                            + proof.mismatch().get());
                }
                proofs.add(container.name() + " got the " + version.word() + " version's image and settings");
            });
        }
    }

    /** What the engine has shown of the replaced containers; empty if there are none. */
    Optional<String> proof() {
        return Optional.of(String.join("; ", proofs)).filter(all -> !all.isEmpty());
    }

    /** Stops them in order, the callers first. */
    void stop(Collection<DeployedContainer> containers) {
        for (int index = tiers.size() - 1; index >= 0; index--) {
            timer.requireRunning();
            AllAtOnce.each(
                    tiers.get(index).containers.stream()
                            .filter(containers::contains)
                            .toList(),
                    DeployedContainer::stop);
        }
    }

    /** Kills everything at once, which is quicker if the data is to be thrown away. */
    void killAll() {
        AllAtOnce.each(all(), DeployedContainer::kill);
    }

    /** The changed container that makes the calls of this link, if one does. */
    Optional<DeployedContainer> callerOf(CallLink link) {
        return tiers.stream()
                .flatMap(tier -> tier.changed.stream()
                        .filter(container -> container
                                .node()
                                .map(node -> node.name().equals(link.callerNode()))
                                .orElse(tier.name.equals(link.caller()))))
                .findFirst();
    }

    /** The second replica of the changed service that traps call by this name, if it would start after the first. */
    Optional<DeployedContainer> secondReplicaOf(String caller) {
        return tiers.stream()
                .filter(tier -> tier.name.equals(caller) && hasReplicas(tier) && !tier.startsTogether)
                .map(tier -> tier.containers.get(1))
                .findFirst();
    }

    List<DeployedContainer> all() {
        return tiers.stream().flatMap(tier -> tier.containers.stream()).toList();
    }

    /**
     * Starts whatever is down, and waits for each tier before the next. The first replica of a tier starts alone, so that it is the one
     * that migrates. Returns the first start that has failed.
     */
    Optional<StartOutcome> startAll(StartWatch watch) {
        return startAll(watch, container -> !container.isReady());
    }

    /** The same when everything is down, so that the jobs run again too. */
    Optional<StartOutcome> startFromNothing(StartWatch watch) {
        return startAll(watch, any -> true);
    }

    private Optional<StartOutcome> startAll(StartWatch watch, Predicate<DeployedContainer> isDown) {
        Map<DeployedContainer, Integer> starts = new LinkedHashMap<>();
        for (Tier tier : tiers) {
            List<DeployedContainer> present =
                    tier.containers.stream().filter(DeployedContainer::exists).toList();
            int first = tier.startsTogether || tier.changed.isEmpty() ? present.size() : Math.min(1, present.size());
            for (List<DeployedContainer> batch :
                    List.of(present.subList(0, first), present.subList(first, present.size()))) {
                batch.forEach(container -> starts.put(container, 1));
                Optional<StartOutcome> failure =
                        start(batch.stream().filter(isDown).toList(), starts, watch);
                if (failure.isPresent()) {
                    return failure;
                }
            }
        }
        return Optional.empty();
    }

    /** @param starts how often each container has been started; any of them that exits is started again */
    private Optional<StartOutcome> start(
            List<DeployedContainer> batch, Map<DeployedContainer, Integer> starts, StartWatch watch) {
        List<DeployedContainer> awaited = new ArrayList<>(batch);
        awaited.forEach(watch::starts);
        AllAtOnce.each(awaited, DeployedContainer::start);
        long began = timer.now();
        while (!awaited.isEmpty()) {
            timer.pause(POLL);
            began = watch.disturbs() ? timer.now() : began;
            Duration waited = timer.since(began);
            awaited.removeIf(DeployedContainer::isReady);
            if (!awaited.isEmpty() && watch.givesUp(waited)) {
                return Optional.of(StartOutcome.failed(awaited.get(0), Duration.ofSeconds(waited.toSeconds())));
            }
            for (DeployedContainer container : List.copyOf(starts.keySet())) {
                if (!hasExited(container)) {
                    continue;
                } else if (!watch.startsAgain(container, starts.merge(container, 1, Integer::sum) - 1)) {
                    return Optional.of(StartOutcome.failed(container, waited));
                }
                watch.starts(container);
                container.start();
                awaited.remove(container);
                awaited.add(container);
                began = timer.now();
            }
        }
        return Optional.empty();
    }

    /** A job that has succeeded has not exited in this sense. */
    static boolean hasExited(DeployedContainer container) {
        return container.exists() && container.exitCode().isPresent() && !container.isReady();
    }
}
