package dev.faultline.harness.run.stage;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.Aim;
import dev.faultline.harness.fault.Scheduled;
import dev.faultline.harness.fault.kind.version.VersionChange;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.system.Upgradable;
import dev.faultline.harness.system.version.HasTwoVersions;
import dev.faultline.harness.system.version.UpgradeChoice;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether a test upgrades a stack, and to what. */
final class StackUpgrade {
    private static final Pattern AIMED = Pattern.compile("(?:^|\\+)" + VersionChange.NAME + "[^@+]*@([^\\s+*]+)");

    private StackUpgrade() {}

    /** Whether the test upgrades a stack that has two versions. */
    static boolean isIn(Test test) {
        return test.system() instanceof HasTwoVersions
                && (test.settings().searchUpgrade()
                        || test.plan().faults().stream()
                                .anyMatch(fault -> fault.kind().equals(VersionChange.NAME)));
    }

    /** Pulls and builds the images of both versions, and returns the names of those that needed a command. */
    static List<String> makeImages(Test test, Consumer<String> progress) {
        return ((HasTwoVersions) test.system()).makeImages(choice(test), progress);
    }

    static UpgradeChoice choice(Test test) {
        String image = test.options().all().getOrDefault(Upgradable.UPGRADE_TO, "");
        if (image.isEmpty()) {
            return UpgradeChoice.AS_DECLARED;
        }
        List<String> nodes = InitialNodeNames.of(test.shape().nodes());
        Topology topology = test.system().topology(nodes);
        List<String> aimed = aimedAt(test, topology, nodes);
        return new UpgradeChoice(
                image,
                (aimed.isEmpty() ? topology.entryAmong(nodes) : aimed)
                        .stream()
                                .flatMap(node -> topology.member(node).stream())
                                .map(Topology.Member::service)
                                .collect(Collectors.toSet()));
    }

    /** The nodes that the test names for its upgrades, in a schedule or as in {@code upgrade@api}. */
    private static List<String> aimedAt(Test test, Topology topology, List<String> nodes) {
        Stream<String> scheduled = test.plan().faults().stream()
                .filter(entry -> entry instanceof Scheduled && entry.kind().equals(VersionChange.NAME))
                .flatMap(entry -> entry.resolve(nodes, nodes.get(0)).targets().stream());
        Stream<String> named = test.settings().get(Setting.FAULTS).stream()
                .flatMap(words -> AIMED.matcher(words).results())
                .flatMap(match -> Aim.named(Setting.FAULTS.name(), match.group(1), topology, nodes).stream())
                .flatMap(aim -> aim.candidates().stream());
        return Stream.concat(scheduled, named).toList();
    }
}
