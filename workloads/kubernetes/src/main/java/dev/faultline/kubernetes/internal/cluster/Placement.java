package dev.faultline.kubernetes.internal.cluster;

import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.kubernetes.internal.pods.Controller;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Finds the pod for each node. */
record Placement(PodWatch pods, Subject subject) {

    /** Waits until each member has a ready pod, and returns the pods in the order of the members. */
    List<Pod> awaitReady() {
        return await(
                subject.members(),
                Set.of(),
                subject.startsWithin(),
                PodWatch::unready,
                " (starts-within sets this limit)");
    }

    /** Waits until each of these members has a running pod whose uid is not taken. */
    List<Pod> awaitSuccessors(List<Topology.Member> members, Set<String> taken, Duration timeout) {
        return await(
                members,
                taken,
                timeout,
                (pod, container) -> PodWatch.runningId(pod, container).isPresent()
                                && pod.getStatus().getPodIP() != null
                        ? Optional.empty()
                        : PodWatch.unready(pod, container).or(() -> Optional.of("has no address")),
                "");
    }

    private List<Pod> await(
            List<Topology.Member> members,
            Set<String> taken,
            Duration timeout,
            BiFunction<Pod, String, Optional<String>> obstacle,
            String hint) {
        AtomicReference<String> missing = new AtomicReference<>("");
        return pods.await(
                timeout,
                () -> {
                    List<Pod> chosen = new ArrayList<>();
                    for (Topology.Member member : members) {
                        String container = subject.controllerOf(member).container();
                        Optional<Pod> pod = candidates(member, taken)
                                .filter(each ->
                                        chosen.stream().map(PodWatch::name).noneMatch(PodWatch.name(each)::equals))
                                .min(Comparator.comparing(
                                        each -> obstacle.apply(each, container).isPresent()));
                        Optional<String> why = pod.isEmpty()
                                ? Optional.of(subject.controllerOf(member) + " has no pod for " + member.name())
                                : obstacle.apply(pod.get(), container)
                                        .map(state -> "the pod " + PodWatch.name(pod.get()) + " " + state);
                        if (why.isPresent()) {
                            if (pod.filter(each -> PodWatch.lacksImage(each, container))
                                    .isPresent()) {
                                throw new ProviderException(why.get(), null);
                            }
                            missing.set(why.get());
                            return Optional.empty();
                        }
                        chosen.add(pod.get());
                    }
                    return Optional.of(chosen);
                },
                () -> "after " + Excerpts.seconds(timeout) + hint + ", " + missing.get());
    }

    /** A StatefulSet names its pods, and the pods of a Deployment are interchangeable. */
    private Stream<Pod> candidates(Topology.Member member, Set<String> taken) {
        Controller controller = subject.controllerOf(member);
        return pods.of(controller).stream()
                .filter(pod -> !taken.contains(pod.getMetadata().getUid()))
                .filter(pod -> controller.kind() == Controller.Kind.DEPLOYMENT
                        || PodWatch.name(pod).equals(member.name()));
    }
}
