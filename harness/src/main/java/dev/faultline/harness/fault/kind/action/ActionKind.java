package dev.faultline.harness.fault.kind.action;

import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.FaultKind;
import dev.faultline.harness.fault.Form;
import dev.faultline.harness.fault.Target;
import dev.faultline.harness.store.FaultEffect;
import dev.faultline.harness.store.ProcessEffect;
import dev.faultline.harness.system.Action;
import dev.faultline.harness.time.Dice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** An action as a kind of fault. A system may return new action objects on each call, so kinds are equal by name. */
public record ActionKind(Action action) implements FaultKind {
    private static final List<String> SHAPES = List.of("nodes");

    @Override
    public String name() {
        return action.name();
    }

    @Override
    public String about() {
        return action.about();
    }

    @Override
    public List<List<String>> shapes() {
        return List.of(SHAPES);
    }

    @Override
    public Duration hold() {
        return action.hold();
    }

    @Override
    public int nodesMin() {
        return action.nodesMin();
    }

    @Override
    public Optional<Target> target() {
        return action.isOnLeader() ? Optional.of(Target.LEADER) : Optional.empty();
    }

    /** No system promises to stay available while all its nodes are in maintenance, so that takes one of the targets. */
    @Override
    public Fault draw(String shape, SortedSet<String> targets, List<String> nodes, Dice dice) {
        return new ActionFault(
                this, action.isMaintenance() ? new TreeSet<>(List.of(dice.oneOf(List.copyOf(targets)))) : targets);
    }

    @Override
    public List<Form> forms() {
        return List.of(new Form(
                "Action",
                name(),
                SHAPES,
                List.of("targets"),
                fields -> new ActionFault(this, fields.nodes("targets"))));
    }

    @Override
    public String noun() {
        return name() + (action.isMaintenance() ? " action" : " fault");
    }

    @Override
    public ProcessEffect processEffect() {
        return action.stopsNode() ? ProcessEffect.RESTARTED : ProcessEffect.NONE;
    }

    @Override
    public List<FaultEffect> effects(String shape) {
        return action.heal().isEmpty() ? List.of(FaultEffect.LEAVES_CHANGES) : List.of();
    }

    @Override
    public List<String> expectedLogLines(String shape) {
        return action.expectedLogs();
    }

    /** Nothing would run its heal, or restart its node, if the harness were killed. */
    @Override
    public boolean safeOnHosts() {
        return action.isMaintenance() && !lasts();
    }

    @Override
    public boolean shrinksToOneNode() {
        return true;
    }

    /** Whether its effect lasts until it is healed, rather than ending with its command. */
    public boolean lasts() {
        return action.stopsNode() || action.heal().isPresent();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ActionKind kind && kind.name().equals(name());
    }

    @Override
    public int hashCode() {
        return name().hashCode();
    }
}
