package dev.faultline.harness.fault.kind.membership;

import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.FaultKind;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Fields;
import dev.faultline.harness.fault.Form;
import dev.faultline.harness.store.ProcessEffect;
import dev.faultline.harness.system.ChangesMembership;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Dice;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** The kind of fault that removes and adds members. It changes one at a time, so that the rest keep a quorum. */
public final class MembershipChange implements FaultKind {
    static final String NAME = "membership";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String about() {
        return "a node leaves the cluster and later rejoins without data, a spare node joins for a while, or both; in a Compose file, a member is rebuilt without its data";
    }

    @Override
    public String noun() {
        return "membership change";
    }

    @Override
    public ProcessEffect processEffect() {
        return ProcessEffect.REMOVED;
    }

    @Override
    public boolean gradual() {
        return true;
    }

    @Override
    public boolean runsInSimulation() {
        return true;
    }

    @Override
    public Duration overhead() {
        return Duration.ofSeconds(12);
    }

    /** etcd exits with this line when it looks for itself in a member list that it has just been removed from. */
    @Override
    public List<String> expectedLogLines(String shape) {
        return List.of("failed to find local ID");
    }

    @Override
    public List<List<String>> shapes() {
        return List.of(List.of("remove", "add", "replace"));
    }

    /** The injection takes several seconds, and the fault should be active for a while even near the end of a run. */
    @Override
    public Duration hold() {
        return Duration.ofSeconds(10);
    }

    /** With two nodes, the remaining node would form a cluster by itself. */
    @Override
    public int nodesMin() {
        return 3;
    }

    @Override
    public boolean possibleOn(SystemUnderTest system) {
        return system instanceof ChangesMembership;
    }

    @Override
    public Fault draw(String shape, SortedSet<String> targets, List<String> nodes, Dice dice) {
        SortedSet<String> one = new TreeSet<>(List.of(dice.oneOf(List.copyOf(targets))));
        return switch (shape) {
            case "remove" -> new RemoveMember(one);
            case "add" -> new AddMember();
            default -> new ReplaceMember(one);
        };
    }

    @Override
    public List<Form> forms() {
        return List.of(
                new Form("RemoveMember", NAME, List.of("remove"), List.of("targets"), f -> new RemoveMember(one(f))),
                new Form("AddMember", NAME, List.of("add"), List.of(), f -> new AddMember()),
                new Form(
                        "ReplaceMember", NAME, List.of("replace"), List.of("targets"), f -> new ReplaceMember(one(f))));
    }

    static SortedSet<String> one(Fields f) {
        SortedSet<String> nodes = f.nodes("targets");
        if (nodes.size() > 1) {
            throw f.wrong("targets", "must be one node, so that the others keep a quorum, not " + nodes.size());
        }
        return nodes;
    }

    /** Restores the cluster's initial membership. */
    @Override
    public List<String> restore(Field field) {
        return possibleOn(field.system()) ? new Roster(field).restore() : List.of();
    }
}
