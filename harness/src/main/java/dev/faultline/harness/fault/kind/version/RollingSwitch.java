package dev.faultline.harness.fault.kind.version;

import dev.faultline.harness.cluster.capability.DeclaresRestartPolicies;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.StartOutcome;
import dev.faultline.harness.time.Await;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Switches containers to a version in the order of a deployment, and waits for the cluster to recover after each. An
 * incomplete switch can be repeated or reversed.
 *
 * <p>Another active fault may keep a service from becoming ready, so the switch then waits only briefly and goes on.
 */
final class RollingSwitch {
    private static final Duration RECOVERY_TIME = Duration.ofSeconds(30);
    private static final Duration START_TIME_AMONG_FAULTS = Duration.ofSeconds(5);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int STARTS_MAX = 3;

    /** Learns of each step, and may delay the next one or throw. */
    interface Listener {
        /** @param unrecovered why the cluster has not recovered from the change of this container; empty if it has */
        void changed(ReplicaSet set, String container, Optional<String> unrecovered);
    }

    /** The start that has ended a switch. */
    record FailedStart(boolean isJob, StartOutcome outcome) {}

    private final Field field;
    private final List<ReplicaSet> sets;

    /** @param sets each after those that it depends on */
    RollingSwitch(Field field, List<ReplicaSet> sets) {
        this.field = field;
        this.sets = List.copyOf(sets);
    }

    /** Returns empty once every container runs this version and every job of it has ended well. */
    Optional<FailedStart> to(StackVersion version, Listener listener) {
        for (ReplicaSet set : sets) {
            Optional<FailedStart> failed = change(set, version, listener);
            if (failed.isPresent()) {
                return failed;
            }
        }
        return Optional.empty();
    }

    /** Gives every container this version even if some starts fail, so that as much as possible serves again. */
    void restore(StackVersion version) {
        for (ReplicaSet set : sets) {
            Optional<FailedStart> unused = change(new ReplicaSet(set.containers(), set.isJob(), false), version);
        }
    }

    private Optional<FailedStart> change(ReplicaSet set, StackVersion version) {
        return change(set, version, (changed, container, unrecovered) -> {});
    }

    private Optional<FailedStart> change(ReplicaSet set, StackVersion version, Listener listener) {
        List<List<DeployedContainer>> steps =
                set.rolls() ? set.containers().stream().map(List::of).toList() : List.of(set.containers());
        for (List<DeployedContainer> step : steps) {
            List<DeployedContainer> outdated = outdated(step, version);
            if (set.isJob() && outdated.isEmpty()) {
                continue;
            }
            if (set.isJob()) {
                stopBefore(set, version);
            }
            outdated.forEach(DeployedContainer::stop);
            outdated.forEach(container -> container.replace(version));
            Optional<FailedStart> failed = start(step, set.isJob());
            if (failed.isPresent()) {
                return failed;
            }
            if (!set.isJob() && !outdated.isEmpty()) {
                listener.changed(set, outdated.get(outdated.size() - 1).name(), awaitRecovery());
            }
        }
        return Optional.empty();
    }

    private static List<DeployedContainer> outdated(List<DeployedContainer> containers, StackVersion version) {
        return containers.stream()
                .filter(container -> container.version() != version)
                .toList();
    }

    /** As with {@code docker compose up}, a service that does not roll never runs on what the job has changed. */
    private void stopBefore(ReplicaSet job, StackVersion version) {
        sets.stream()
                .dropWhile(set -> !set.containers().equals(job.containers()))
                .filter(set -> !set.isJob() && !set.rolls())
                .forEach(set -> outdated(set.containers(), version).forEach(DeployedContainer::stop));
    }

    private Optional<FailedStart> start(List<DeployedContainer> step, boolean isJob) {
        List<DeployedContainer> existing =
                step.stream().filter(DeployedContainer::exists).toList();
        existing.forEach(DeployedContainer::start);
        boolean excused = !isJob && isDisturbed();
        Duration timeout =
                field.timeout(excused ? START_TIME_AMONG_FAULTS : field.system().startsWithin());
        for (DeployedContainer container : existing) {
            // Replicas that start together may get in each other's way, as in a migration.
            int startsMax = !isJob && (existing.size() > 1 || hasRestartPolicy(container)) ? STARTS_MAX : 1;
            StartOutcome outcome = await(container, timeout, startsMax);
            if (!outcome.isReady() && !excused && !ReplicaSet.hasFinished(container)) {
                return Optional.of(new FailedStart(isJob, outcome));
            }
        }
        return Optional.empty();
    }

    private StartOutcome await(DeployedContainer container, Duration timeout, int startsMax) {
        StartOutcome outcome = StartOutcome.await(container, field.clock(), timeout);
        for (int starts = 1; starts < startsMax && ReplicaSet.isDown(container); starts++) {
            container.start();
            outcome = StartOutcome.await(container, field.clock(), timeout);
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new IllegalStateException("the run was stopped during the start of " + container.name());
        }
        return outcome;
    }

    private boolean hasRestartPolicy(DeployedContainer container) {
        return field.cluster() instanceof DeclaresRestartPolicies policies
                && container.node().filter(policies::hasRestartPolicy).isPresent();
    }

    private boolean isDisturbed() {
        return !field.others().active().isEmpty();
    }

    /** No cluster recovers while a service is down, so the wait ends there. */
    private Optional<String> awaitRecovery() {
        AtomicReference<Optional<String>> problem = new AtomicReference<>(Optional.empty());
        if (!isDisturbed()) {
            Await.until(field.clock(), field.timeout(RECOVERY_TIME), POLL, () -> {
                problem.set(field.system().recovered(field.cluster(), field.timeout(PROBE_TIMEOUT)));
                return Objects.requireNonNull(problem.get()).isEmpty() || isAnyServiceDown();
            });
        }
        return Objects.requireNonNull(problem.get());
    }

    private boolean isAnyServiceDown() {
        return sets.stream()
                .filter(set -> !set.isJob())
                .flatMap(set -> set.containers().stream())
                .anyMatch(ReplicaSet::isDown);
    }
}
