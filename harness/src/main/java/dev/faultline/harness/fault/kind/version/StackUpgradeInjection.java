package dev.faultline.harness.fault.kind.version;

import static dev.faultline.harness.system.version.StackVersion.NEW;
import static dev.faultline.harness.system.version.StackVersion.OLD;

import dev.faultline.harness.fault.Evidence;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import dev.faultline.harness.fault.kind.version.RollingSwitch.FailedStart;
import dev.faultline.harness.fault.record.UpgradeCourse;
import dev.faultline.harness.fault.record.UpgradeCourse.Failure;
import dev.faultline.harness.fault.record.UpgradeCourse.Period;
import dev.faultline.harness.fault.record.UpgradeCourse.Stage;
import dev.faultline.harness.store.FaultsRecord.Proof;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.StartOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The upgrade of a stack with two versions, which is complete when the injection returns. The heal rolls it back if the
 * stack promises that.
 *
 * <p>It records which containers failed, and when the clients met which versions; the verdict reads their replies. After a
 * failure it returns to a version that works, so that the final reads can still check the data.
 */
final class StackUpgradeInjection implements Injection {
    private static final Logger LOG = LoggerFactory.getLogger(StackUpgradeInjection.class);

    /** How long the clients meet a state that would otherwise pass at once. Some of them read only every two seconds. */
    private static final Duration LOAD_TIME = Duration.ofSeconds(5);

    /** The same for a group's later mixed states, which only shift the balance. */
    private static final Duration BRIEF_LOAD_TIME = Duration.ofSeconds(2);

    private final Field field;
    private final StackChange change;
    private final RollingSwitch rollingSwitch;
    private final ContainerChangeProof proof;
    private final NewLogErrors errors;
    private final List<Period> periods = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();

    /** The containers whose exit says nothing about the versions, because they were down before or have been reported. */
    private final Set<String> knownDown = new HashSet<>();

    private final long from;
    private long upgradedAt;
    private long to;

    /** Why the upgrade is incomplete; empty if it is complete. */
    private String obstacle = "";

    private boolean prevented;
    private boolean replacedAService;
    private volatile boolean hurried;

    StackUpgradeInjection(Field field, StackChange change) {
        this.field = field;
        this.change = change;
        this.rollingSwitch = new RollingSwitch(field, change.sets());
        this.proof = new ContainerChangeProof(change.containers());
        this.errors = new NewLogErrors(change.services());
        this.from = field.clock().nanos();
        exited(change.services()).forEach(container -> knownDown.add(container.name()));
        try {
            upgrade();
        } catch (RuntimeException e) {
            // Do not throw: some containers may have been replaced, and the heal must take them back.
            LOG.error("the upgrade could not be completed", e);
            obstacle = String.valueOf(e.getMessage());
        }
    }

    private void upgrade() {
        if (change.sets().isEmpty()) {
            return;
        }
        rollingSwitch.to(NEW, this::changed).ifPresent(this::failToUpgrade);
        upgradedAt = field.clock().nanos();
        if (obstacle.isEmpty() && change.stack().promisesRollback()) {
            letLoadRun(LOAD_TIME); // The hold may be too short, and no load meets the new version after it.
        }
    }

    private void failToUpgrade(FailedStart start) {
        obstacle = start.outcome().sentence();
        prevented = isDisturbed();
        if (!prevented) {
            proof.measureUpgraded(); // The fault has taken effect, since a container of the new version has failed.
        }
        fail(start.isJob() ? Stage.JOB : Stage.START, obstacle);
    }

    private void fail(Stage stage, String sentence) {
        if (!isDisturbed()) {
            failures.add(new Failure(stage, sentence));
        }
    }

    private boolean isDisturbed() {
        return !field.others().active().isEmpty();
    }

    private void changed(ReplicaSet set, String container, Optional<String> unrecovered) {
        if (!set.isMixed()) {
            replacedAService = true;
            return;
        }
        List<DeployedContainer> old = set.on(OLD);
        if (replacedAService && set.on(NEW).size() == 1) {
            // A caller may exit when a service that it calls is replaced. If the new version is the cause, it exits
            // again.
            exited(old).forEach(this::startAgain);
        }
        long began = field.clock().nanos();
        letLoadRun(set.on(NEW).size() == 1 ? LOAD_TIME : BRIEF_LOAD_TIME);
        addPeriod(Stage.SIDE_BY_SIDE, began, set.containers(), old);
        for (DeployedContainer replica : old) {
            boolean exited = ReplicaSet.isDown(replica);
            if ((exited || (unrecovered.isPresent() && !replica.isReady())) && knownDown.add(replica.name())) {
                fail(Stage.SIDE_BY_SIDE, exited ? exitOf(replica) : unreadinessOf(replica));
            }
        }
    }

    private void startAgain(DeployedContainer container) {
        container.start();
        StartOutcome unused = StartOutcome.await(
                container, field.clock(), field.timeout(field.system().restartsWithin()));
    }

    private static String exitOf(DeployedContainer container) {
        return StartOutcome.failed(container, Duration.ZERO).sentence();
    }

    private String unreadinessOf(DeployedContainer container) {
        String error = errors.in(List.of(container));
        return container.name() + " no longer passed its readiness check" + (error.isEmpty() ? "" : "; " + error);
    }

    private static List<DeployedContainer> exited(List<DeployedContainer> containers) {
        return containers.stream().filter(ReplicaSet::isDown).toList();
    }

    private void letLoadRun(Duration time) {
        if (!hurried) {
            field.clock().pause(time.toNanos());
        }
    }

    private void addPeriod(Stage stage, long began, List<DeployedContainer> all, List<DeployedContainer> tested) {
        long now = field.clock().nanos();
        periods.add(new Period(
                stage, began - from, now - from, nodesOn(OLD, all), nodesOn(NEW, all), errors.in(existing(tested))));
    }

    private static List<DeployedContainer> existing(List<DeployedContainer> containers) {
        return containers.stream().filter(DeployedContainer::exists).toList();
    }

    private static List<String> nodesOn(StackVersion version, List<DeployedContainer> containers) {
        return ReplicaSet.nodesOf(containers.stream()
                .filter(container -> container.version() == version)
                .toList());
    }

    @Override
    public void hurry() {
        hurried = true;
    }

    @Override
    public void observe() {
        to = field.clock().nanos();
        if (obstacle.isEmpty() && !change.sets().isEmpty()) {
            proof.measureUpgraded();
            endPeriod(Stage.NEW_VERSION, upgradedAt);
        }
    }

    /** Ends a period in which all services run one version. */
    private void endPeriod(Stage stage, long began) {
        addPeriod(stage, began, change.services(), change.services());
        if (field.others().met().isEmpty()) {
            exited(change.services()).forEach(container -> fail(stage, exitOf(container)));
        }
    }

    @Override
    public void heal() {
        if (!obstacle.isEmpty()) {
            rollingSwitch.restore(OLD);
        } else if (change.stack().promisesRollback()
                && !hurried
                && !change.sets().isEmpty()) {
            rollBack();
        } else if (!hurried
                && (!field.others().met().isEmpty()
                        || !exited(change.services()).isEmpty())) {
            // This starts and awaits the services that have exited, or that other faults have kept from starting.
            switchQuietly(NEW)
                    .ifPresent(start -> fail(Stage.START, start.outcome().sentence()));
        }
        proof.measureHealed();
    }

    private Optional<FailedStart> switchQuietly(StackVersion version) {
        return rollingSwitch.to(version, (set, container, unrecovered) -> {});
    }

    private void rollBack() {
        Optional<FailedStart> failed = switchQuietly(OLD);
        if (failed.isPresent()) {
            fail(
                    Stage.ROLLBACK,
                    (failed.get().isJob() ? "its job " : "")
                            + failed.get().outcome().sentence());
            rollingSwitch.restore(NEW);
            return;
        }
        long began = field.clock().nanos();
        letLoadRun(LOAD_TIME);
        endPeriod(Stage.ROLLBACK, began);
        if (!exited(change.services()).isEmpty() && !isDisturbed()) {
            rollingSwitch.restore(NEW);
        }
    }

    @Override
    public Evidence evidence() {
        if (change.sets().isEmpty()) {
            String summary = "the stack is unchanged: no service of these nodes differs between its two versions";
            return new Evidence(false, from, to, ContainerChangeProof.METHOD, summary, Map.of());
        }
        Map<String, Object> measurements = new TreeMap<>(proof.measurements());
        measurements.put(UpgradeCourse.MEASUREMENT, course().asMeasurement());
        String summary = proof.summary() + (obstacle.isEmpty() ? "" : ": " + obstacle);
        if (prevented) {
            List<String> others =
                    field.others().met().stream().map(Fault::description).toList();
            measurements.put(Proof.PREVENTED_BY, others);
            summary += "; active at the same time: " + String.join(", ", others);
        }
        return new Evidence(proof.isProved(), from, to, ContainerChangeProof.METHOD, summary, measurements);
    }

    private UpgradeCourse course() {
        return new UpgradeCourse(
                change.deployment().nameOf(OLD),
                change.deployment().nameOf(NEW),
                change.hasReplicas(),
                change.stack().promisesSideBySide(),
                change.stack().promisesRollback(),
                periods,
                failures);
    }
}
