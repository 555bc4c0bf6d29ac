package dev.faultline.harness.fault.kind.membership;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.FaultKind;
import dev.faultline.harness.fault.FaultPlan;
import dev.faultline.harness.fault.Form;
import dev.faultline.harness.fault.Planned;
import dev.faultline.harness.fault.Scheduled;
import dev.faultline.harness.store.ProcessEffect;
import dev.faultline.harness.system.RebuildsMembers;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Dice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The kind {@code membership} of a system that {@link RebuildsMembers}, where it takes the place of {@link MembershipChange}. It is
 * injected only when it is named, because most clusters must be told how an empty member joins.
 */
public final class MemberRebuild implements FaultKind {
    public static final MemberRebuild KIND = new MemberRebuild();

    static final String SHAPE = "rebuild";

    private MemberRebuild() {}

    /** The kind as it applies to this system. */
    public static FaultKind adapt(FaultKind kind, SystemUnderTest system) {
        return kind instanceof MembershipChange && KIND.possibleOn(system) ? KIND : kind;
    }

    /** Whether this kind and shape are those of a rebuild. */
    public static boolean is(String kind, String shape) {
        return kind.equals(MembershipChange.NAME) && shape.equals(SHAPE);
    }

    /** Whether the plan may rebuild a member. */
    public static boolean in(FaultPlan plan) {
        return plan.faults().stream()
                .anyMatch(entry -> entry instanceof Planned random
                        ? is(random.kind(), random.shape())
                        : entry instanceof Scheduled fixed
                                && is(fixed.kind(), fixed.fault().shape()));
    }

    /** The words of {@code --faults} that rebuild the members for which the system declares how. */
    public static List<String> declaredBy(SystemUnderTest system, List<String> nodes) {
        if (!(system instanceof RebuildsMembers members)) {
            return List.of();
        }
        String word = MembershipChange.NAME + ":" + SHAPE;
        return EmptiedMembers.groupsOf(system, nodes).stream()
                .filter(group -> members.rebuildSteps(group.nodes().get(0)).isPresent())
                .map(group -> group.name().isEmpty() ? word : word + "@" + group.name() + ":one")
                .toList();
    }

    /** Why this kind can hit none of the nodes; empty if it can, or if it is another kind. */
    public static Optional<String> obstacle(FaultKind kind, SystemUnderTest system, List<String> nodes) {
        if (kind != KIND) {
            return Optional.empty();
        }
        List<Optional<String>> obstacles = EmptiedMembers.groupsOf(system, nodes).stream()
                .map(KIND::obstacleIn)
                .toList();
        return obstacles.contains(Optional.<String>empty()) ? Optional.empty() : obstacles.get(0);
    }

    @Override
    public Optional<String> obstacleIn(Topology.Group group) {
        String name = group.name().isEmpty() ? "the cluster" : group.name();
        int size = group.nodes().size();
        if (size == 1) {
            return Optional.of(name + " has one member, and a rebuild would destroy the only copy of its data");
        }
        return group.quorum() < size
                ? Optional.empty()
                : Optional.of("the quorum of " + name + " needs all its " + size + " members, so none can be rebuilt");
    }

    @Override
    public String name() {
        return MembershipChange.NAME;
    }

    @Override
    public String about() {
        return "a member loses its container and its volumes, and starts again empty";
    }

    @Override
    public String noun() {
        return "rebuild";
    }

    /** The member is not {@link ProcessEffect#REMOVED}, because it must serve like any other afterwards. */
    @Override
    public ProcessEffect processEffect() {
        return ProcessEffect.RESTARTED;
    }

    @Override
    public boolean gradual() {
        return true;
    }

    @Override
    public List<List<String>> shapes() {
        return List.of(List.of(SHAPE));
    }

    @Override
    public Duration hold() {
        return Duration.ofSeconds(5);
    }

    @Override
    public Duration overhead() {
        return Duration.ofSeconds(12);
    }

    @Override
    public boolean possibleOn(SystemUnderTest system) {
        return system instanceof RebuildsMembers;
    }

    @Override
    public Fault draw(String shape, SortedSet<String> targets, List<String> nodes, Dice dice) {
        return new RebuildMember(new TreeSet<>(List.of(dice.oneOf(List.copyOf(targets)))));
    }

    @Override
    public List<Form> forms() {
        return List.of(new Form(
                "RebuildMember",
                name(),
                List.of(SHAPE),
                List.of("targets"),
                fields -> new RebuildMember(MembershipChange.one(fields))));
    }
}
