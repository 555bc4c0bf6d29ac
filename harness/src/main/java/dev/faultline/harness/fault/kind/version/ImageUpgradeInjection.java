package dev.faultline.harness.fault.kind.version;

import dev.faultline.checkers.input.OptionValueParser;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.fault.Evidence;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import dev.faultline.harness.fault.kind.process.Revival;
import dev.faultline.harness.system.Upgradable;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.record.ProgramSwitch;
import dev.faultline.harness.time.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The rolling upgrade of an {@link Upgradable} system, which is complete when the injection returns. It is proved by the versions that the nodes report
 * before, during and after the fault. The heal downgrades only after the last listed image or a failed upgrade.
 * Otherwise the next upgrade continues from the new version.
 */
final class ImageUpgradeInjection implements Injection {
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(200);

    private final Field field;
    private final Upgradable system;
    private final RollingSwitch rollingSwitch;
    private final List<Node> nodes;
    private final String image;
    private final boolean last;
    private final SortedMap<String, String> before;
    private final long from;
    private final List<Map<String, Object>> switches = new CopyOnWriteArrayList<>();
    private SortedMap<String, String> meanwhile = new TreeMap<>();
    private SortedMap<String, String> after = new TreeMap<>();
    private String failure = "";
    private String stays = "";
    private long to;

    /** @throws IllegalStateException when the list has no further image */
    ImageUpgradeInjection(Field field, SortedSet<String> targets) {
        this.field = field;
        this.system = (Upgradable) field.system();
        this.nodes = targets.stream().map(field.cluster()::node).toList();
        String first = system.program(nodes.get(0));
        List<String> images = OptionValueParser.list(field.options().get(Upgradable.UPGRADE_TO));
        int next = images.indexOf(first) + 1;
        if (next >= images.size()) {
            throw new IllegalStateException("option " + Upgradable.UPGRADE_TO + " lists no image after " + first);
        }
        this.image = images.get(next);
        this.last = next == images.size() - 1;
        List<DeployedContainer> programs = nodes.stream()
                .<DeployedContainer>map(node -> new UpgradableNode(field, node, first, image, this::note))
                .toList();
        this.rollingSwitch = new RollingSwitch(field, List.of(new ReplicaSet(programs, false, true)));
        this.before = versions();
        this.from = field.clock().nanos();
        try {
            system.hindrance(nodes.get(0), image).ifPresent(why -> {
                throw new IllegalStateException(why);
            });
            switchTo(StackVersion.NEW);
        } catch (RuntimeException e) {
            // Do not throw: some nodes may have been upgraded, and the heal needs their previous version.
            failure = String.valueOf(e.getMessage());
        }
    }

    /** @throws IllegalStateException if a node does not restart, or the cluster does not recover or converge */
    private void switchTo(StackVersion version) {
        rollingSwitch
                .to(
                        version,
                        (set, node, unrecovered) -> unrecovered.ifPresent(problem -> {
                            throw new IllegalStateException(
                                    "the cluster does not recover after the change of " + node + ": " + problem);
                        }))
                .ifPresent(start -> {
                    throw new IllegalStateException(start.outcome().sentence());
                });
        if (nodes.size() == field.cluster().nodes().size()
                && !Await.until(
                        field.clock(), field.timeout(SETTLE_TIMEOUT), POLL, () -> system.hasSettled(field.cluster()))) {
            throw new IllegalStateException("the cluster does not converge on the version that its nodes run");
        }
    }

    private void note(String node, String earlier, String later) {
        switches.add(new ProgramSwitch(node, earlier, later, (field.clock().nanos() - from) / 1_000_000).fields());
    }

    /** The version that each node reports. Nodes that do not respond are omitted. */
    private SortedMap<String, String> versions() {
        SortedMap<String, String> versions = new TreeMap<>();
        nodes.forEach(node -> system.toldVersion(node).ifPresent(version -> versions.put(node.name(), version)));
        return versions;
    }

    @Override
    public void observe() {
        meanwhile = versions();
        to = field.clock().nanos();
    }

    @Override
    public void heal() {
        if (last || !failure.isEmpty()) {
            stays = before.values().stream()
                    .findFirst()
                    .map(version ->
                            system.prepareReturn(field.cluster(), version).orElse(""))
                    .orElse("no node had reported its version");
            if (stays.isEmpty()) {
                switchTo(StackVersion.OLD);
            }
        }
        new Revival(field).startWhereNoneRuns(nodes);
        after = versions();
    }

    @Override
    public Evidence evidence() {
        boolean changed = failure.isEmpty()
                && agree(before)
                && agree(meanwhile)
                && !before.equals(meanwhile)
                && (after.equals(meanwhile) || after.equals(before));
        return new Evidence(
                changed,
                from,
                to,
                "the version that each node reports before, during and after the fault",
                summary(),
                Map.of(
                        "image",
                        image,
                        "before",
                        before,
                        "during",
                        meanwhile,
                        "after",
                        after,
                        ProgramSwitch.MEASUREMENT,
                        List.copyOf(switches)));
    }

    private boolean agree(SortedMap<String, String> versions) {
        return versions.size() == nodes.size() && new TreeSet<>(versions.values()).size() == 1;
    }

    private String summary() {
        List<String> parts = new ArrayList<>();
        parts.add("nodes reported version " + words(before) + " before, " + words(meanwhile) + " with the program of "
                + image + ", " + words(after) + " after");
        if (!failure.isEmpty()) {
            parts.add(failure);
        }
        if (!stays.isEmpty()) {
            parts.add("downgrade is not possible: " + stays);
        }
        return String.join("; ", parts);
    }

    /** Formats the version only once if all nodes agree. */
    private String words(SortedMap<String, String> versions) {
        return agree(versions) ? versions.values().iterator().next() : versions.toString();
    }
}
