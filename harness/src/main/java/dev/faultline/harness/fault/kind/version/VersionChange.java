package dev.faultline.harness.fault.kind.version;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.FaultKind;
import dev.faultline.harness.fault.Form;
import dev.faultline.harness.fault.Site;
import dev.faultline.harness.store.ProcessEffect;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.Upgradable;
import dev.faultline.harness.time.Dice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The cluster changes to another version, one node at a time, on the data that it has. */
public final class VersionChange implements FaultKind {
    public static final String NAME = "upgrade";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String about() {
        return "the nodes are restarted one by one with the program of another image, and later downgraded if the system allows it";
    }

    @Override
    public ProcessEffect processEffect() {
        return ProcessEffect.MAY_END;
    }

    @Override
    public boolean gradual() {
        return true;
    }

    @Override
    public List<List<String>> shapes() {
        return List.of(List.of("rolling"));
    }

    @Override
    public Duration hold() {
        return Duration.ofSeconds(5);
    }

    @Override
    public Optional<String> listedBy() {
        return Optional.of(Upgradable.UPGRADE_TO);
    }

    @Override
    public boolean possibleOn(SystemUnderTest system) {
        return system instanceof Upgradable;
    }

    /** Upgrades all nodes regardless of the targets, because a mixed-version cluster is only a transitional state. */
    @Override
    public Fault draw(String shape, SortedSet<String> targets, List<String> nodes, Dice dice) {
        return new Upgrade(new TreeSet<>(nodes));
    }

    /** Upgrades only the first target's group, because an image applies to a single group. */
    @Override
    public Fault draw(String shape, Site site, Dice dice) {
        List<String> group = site.topology()
                .groupOf(site.targets().first())
                .map(Topology.Group::nodes)
                .orElse(site.nodes());
        return draw(shape, site.targets(), group, dice);
    }

    @Override
    public List<Form> forms() {
        return List.of(new Form(
                "Upgrade", NAME, List.of("rolling"), List.of("targets"), f -> new Upgrade(f.nodes("targets"))));
    }
}
