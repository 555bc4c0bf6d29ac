package dev.faultline.harness.fault.kind.version;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.FaultKind;
import dev.faultline.harness.fault.Form;
import dev.faultline.harness.fault.Site;
import dev.faultline.harness.store.FaultEffect;
import dev.faultline.harness.store.ProcessEffect;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.Upgradable;
import dev.faultline.harness.system.version.HasTwoVersions;
import dev.faultline.harness.time.Dice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The cluster changes to another version, one node at a time, on the data that it has. */
public final class VersionChange implements FaultKind {
    /** The name of this kind. */
    public static final String NAME = "upgrade";

    private final boolean ofStack;

    public VersionChange() {
        this(false);
    }

    private VersionChange(boolean ofStack) {
        this.ofStack = ofStack;
    }

    /** In a stack with two versions, an upgrade without a target of its own changes all groups. Other kinds stay as they are. */
    public static FaultKind adapt(FaultKind kind, SystemUnderTest system) {
        return kind instanceof VersionChange && system instanceof HasTwoVersions ? new VersionChange(true) : kind;
    }

    @Override
    public boolean knowsGroups() {
        return ofStack;
    }

    @Override
    public List<FaultEffect> effects(String shape) {
        return List.of(FaultEffect.LEAVES_CHANGES);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String about() {
        return "the nodes change to a new version one by one, and later back if the system allows it";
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
        return system instanceof Upgradable || system instanceof HasTwoVersions;
    }

    /** Upgrades all nodes regardless of the targets, because a mixed-version cluster is only a transitional state. */
    @Override
    public Fault draw(String shape, SortedSet<String> targets, List<String> nodes, Dice dice) {
        return new Upgrade(new TreeSet<>(nodes), ofStack);
    }

    /** Upgrades only the first target's group, because an image applies to a single group, and a user may aim at one. */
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
                "Upgrade",
                NAME,
                List.of("rolling"),
                List.of("targets"),
                f -> new Upgrade(f.nodes("targets"), ofStack)));
    }
}
