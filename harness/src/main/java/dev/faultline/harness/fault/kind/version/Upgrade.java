package dev.faultline.harness.fault.kind.version;

import dev.faultline.harness.fault.Claim;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import dev.faultline.harness.system.version.HasTwoVersions;
import dev.faultline.harness.system.version.StackVersion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A rolling upgrade: to the new version of a stack that has two, or else to the next image that the options list.
 *
 * @param ofStack whether the system is a stack with two versions. Only such an upgrade overlaps other faults
 * @param stopped the nodes that are down together, or have no replica to stand in for them
 */
public record Upgrade(SortedSet<String> targets, boolean ofStack, Set<String> stopped) implements Fault {
    public Upgrade {
        targets = Fault.frozen(targets);
        stopped = Set.copyOf(stopped);
    }

    /** An upgrade as it is planned, before the services that differ are known. */
    public Upgrade(SortedSet<String> targets, boolean ofStack) {
        this(targets, ofStack, Set.of());
    }

    /**
     * This upgrade with only the nodes that it changes; empty if an earlier one has changed them all.
     *
     * @param amongFaults whether other faults are active, so that a replica may stop before the previous one serves
     */
    public Optional<Fault> fittedTo(Field field, boolean amongFaults) {
        if (!(field.system() instanceof HasTwoVersions)) {
            return Optional.of(this);
        }
        StackChange change = StackChange.of(field, targets);
        if (!change.sets().isEmpty()
                && change.containers().stream().allMatch(container -> container.version() == StackVersion.NEW)) {
            return Optional.empty();
        }
        List<String> changed = ReplicaSet.nodesOf(change.containers());
        List<String> down = ReplicaSet.nodesOf(change.containers(set -> amongFaults || !set.rolls()));
        return Optional.of(new Upgrade(changed.isEmpty() ? targets : new TreeSet<>(changed), true, Set.copyOf(down)));
    }

    @Override
    public String kind() {
        return VersionChange.NAME;
    }

    @Override
    public String shape() {
        return "rolling";
    }

    @Override
    public String summary() {
        return "upgrade " + String.join(", then ", targets);
    }

    @Override
    public SortedSet<String> restarted() {
        return targets;
    }

    @Override
    public Set<Claim> claims() {
        return ofStack ? Claim.process(targets) : Fault.super.claims();
    }

    @Override
    public Injection inject(Field field) {
        return field.system() instanceof HasTwoVersions
                ? new StackUpgradeInjection(field, StackChange.of(field, targets))
                : new ImageUpgradeInjection(field, targets);
    }
}
