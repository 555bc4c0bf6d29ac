package dev.faultline.harness.fault;

import dev.faultline.harness.time.Dice;
import dev.faultline.harness.time.Seed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fault as planned before the run: everything but the nodes, which depend on who leads when it is injected.
 *
 * @param number from 1; the fault is called F and this number
 * @param shape one of its kind's
 * @param hold how long it stays active
 * @param seed decides the nodes
 */
public record Planned(int number, FaultKind ofKind, String shape, Target target, Duration hold, Seed seed)
        implements PlanEntry {

    public Planned {
        target = ofKind.target().orElse(target);
    }

    @Override
    public String kind() {
        return ofKind.name();
    }

    @Override
    public String whom() {
        return aim().map(Aim::word).orElse(target.word());
    }

    @Override
    public Duration lead() {
        return ofKind.lead();
    }

    /** Chooses the nodes. */
    @Override
    public Fault resolve(List<String> nodes, @Nullable String leader) {
        return resolveAmong(nodes, Stream.ofNullable(leader).toList());
    }

    /** Chooses the nodes, given the known leader of each group. */
    public Fault resolveAmong(List<String> nodes, List<String> leaders) {
        Dice dice = seed.dice();
        String leader = leaders.isEmpty() ? null : leaders.get(0);
        return aim().map(aim -> aim.draw(ofKind, shape, nodes, leaders, dice))
                .orElseGet(() -> ofKind.draw(shape, target.pick(nodes, leader, dice), nodes, dice));
    }

    /** Its named target, which is the first of its kind's and takes the place of {@link #target}. */
    public Optional<Aim> aim() {
        return ofKind.aims().stream().findFirst();
    }
}
