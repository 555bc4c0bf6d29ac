package dev.faultline.compose;

import dev.faultline.compose.service.Service;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.record.VersionTimeline;
import dev.faultline.harness.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The present version of each container of one cluster. It refers to neither the cluster nor a node, so that a weak map can hold it. */
final class ClusterVersions {
    private final UpgradePlan plan;
    private final Clock clock;
    private final Set<String> changed;
    private final Map<String, StackVersion> byContainer = new ConcurrentHashMap<>();
    private final List<VersionTimeline.Change> changes = new ArrayList<>();

    /** The containers that the deployment has stopped, and not started since. */
    private final Set<String> stopped = ConcurrentHashMap.newKeySet();

    /** The services that have ended by themselves with 0 on the old version. */
    private final Set<String> completed = ConcurrentHashMap.newKeySet();

    /** The version whose jobs and order a start without data follows. */
    private volatile StackVersion ofSetup = StackVersion.OLD;

    /** All images must be ready. */
    ClusterVersions(UpgradePlan plan, Clock clock) {
        this.plan = plan;
        this.clock = clock;
        this.changed = Set.copyOf(plan.versions().names().stream()
                .filter(plan.versions()::isChanged)
                .toList());
    }

    UpgradePlan plan() {
        return plan;
    }

    boolean isJob(String service) {
        return completed.contains(service) || plan.order().isJob(service);
    }

    void noteCompleted(String service) {
        completed.add(service);
    }

    boolean isChanged(String service) {
        return changed.contains(service);
    }

    /** A node that was added during the run begins with the version of its service's first container. */
    StackVersion of(String container, String service) {
        StackVersion first = byContainer.getOrDefault(service, StackVersion.OLD);
        return byContainer.computeIfAbsent(container, any -> first);
    }

    StackStarter starterOf(Node node) {
        var member = Objects.requireNonNull(node.member());
        return plan.starter(of(member.name(), member.service()));
    }

    StackStarter setupStarter() {
        return plan.starter(ofSetup);
    }

    /** After all data was destroyed, the stack is set up as the newest version that it has. */
    void chooseSetup() {
        ofSetup = byContainer.containsValue(StackVersion.NEW) ? StackVersion.NEW : StackVersion.OLD;
    }

    /** @param node null for a container that is no node */
    synchronized void set(String service, int replica, @Nullable String node, StackVersion version) {
        String container = ServicePlacement.container(service, replica);
        StackVersion before = byContainer.put(container, version);
        if (before != version
                || changes.stream().noneMatch(change -> change.container().equals(container))) {
            String image = plan.versions()
                    .service(service, version)
                    .filter(found -> node != null || replica <= found.replicas())
                    .map(Service::image)
                    .map(found -> found.name())
                    .orElse("");
            changes.add(new VersionTimeline.Change(
                    container,
                    service,
                    node,
                    isJob(service),
                    isChanged(service),
                    version == StackVersion.NEW,
                    image,
                    clock.nanos()));
        }
    }

    Set<String> stopped() {
        return stopped;
    }

    synchronized VersionTimeline timeline() {
        return new VersionTimeline(plan.nameOf(StackVersion.OLD), plan.nameOf(StackVersion.NEW), changes);
    }
}
