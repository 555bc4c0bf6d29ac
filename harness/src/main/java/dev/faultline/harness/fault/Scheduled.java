package dev.faultline.harness.fault;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A fault of a schedule. Nothing is left to chance, but it may name nodes by their {@link NodeRoles roles} and wait for an event.
 *
 * @param number from 1
 * @param at when its injection begins, from the start of the run; it comes later if an injection or heal that is planned
 *     before it is not done by then. With a trigger, when the trigger is armed
 * @param hold how long it stays active once it has taken effect
 */
public record Scheduled(int number, Fault fault, Duration at, Duration hold, Optional<Trigger> trigger)
        implements PlanEntry {
    public Scheduled {
        if (at.isNegative() || hold.isNegative()) {
            throw new IllegalArgumentException("at and hold must be 0 or more, not " + at + " and " + hold);
        }
    }

    /** A fault that starts at a fixed time. */
    public Scheduled(int number, Fault fault, Duration at, Duration hold) {
        this(number, fault, at, hold, Optional.empty());
    }

    @Override
    public Duration lead() {
        return fault.before();
    }

    /** When it is over at the earliest, from the start of the run. */
    public Duration end() {
        return at.plus(fault.before()).plus(hold).plus(fault.after());
    }

    @Override
    public String kind() {
        return fault.kind();
    }

    @Override
    public String whom() {
        return "nodes";
    }

    @Override
    public Fault resolve(List<String> nodes, @Nullable String leader) {
        return resolve(new NodeRoles(nodes, leader, null, Map.of(), Set.of()));
    }

    /**
     * The concrete fault, given the current roles of the nodes.
     *
     * @throws IllegalArgumentException if a role that it names has no node, or its nodes do not fit together
     */
    public Fault resolve(NodeRoles roles) {
        return fault instanceof RoleTargetedFault aimed ? aimed.resolve(roles) : fault;
    }

    /** Whether its nodes depend on a leader that is not known. */
    public boolean lacksLeader(NodeRoles roles) {
        return fault instanceof RoleTargetedFault aimed
                && aimed.roles().stream().anyMatch(roles::lacksLeader);
    }

    /** Whether its nodes or its trigger depend on which node leads. */
    public boolean needsLeader() {
        return trigger.filter(Trigger::needsLeader).isPresent()
                || (fault instanceof RoleTargetedFault aimed
                        && aimed.roles().stream().anyMatch(NodeRoles::needsLeader));
    }
}
