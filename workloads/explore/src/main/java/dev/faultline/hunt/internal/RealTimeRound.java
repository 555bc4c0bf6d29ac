package dev.faultline.hunt.internal;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.Aim;
import dev.faultline.harness.run.internal.settings.NodeNames;
import dev.faultline.harness.run.internal.settings.Setting;
import dev.faultline.harness.run.internal.settings.TestSettings;
import dev.faultline.harness.time.Dice;
import dev.faultline.hunt.internal.Scope.AllowedFault;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds to a round what only a hunt in real time does: a rapid pace, traps, ageing and a final restart. */
record RealTimeRound(Scope scope, Lessons lessons, TrapChoice choice) {
    TestSettings settings(Style style, FaultMix mix, TestSettings load, Dice dice) {
        List<String> traps = switch (style) {
            case CRASH_POINTS -> choice.atPoints(dice);
            case AGED ->
                Style.CRASH_POINTS.weight(scope) == 0 || lessons.keepsCrashing(Style.CRASH_POINTS)
                        ? List.of()
                        : choice.atPoints(dice);
            case TRIGGERS -> choice.onEvents(dice);
            default -> List.of();
        };
        TestSettings settings = mix.applyTo(load);
        if (mix.words().isEmpty() && traps.isEmpty()) {
            return settings;
        }
        boolean disks = mix.words().stream().anyMatch(word -> word.matches("(.*\\+)?disk\\b.*"))
                || (style != Style.TRIGGERS && !traps.isEmpty());
        settings = FaultMix.withManyFaults(settings)
                .with(Setting.FAULTS, atOneNode(mix.words(), load.get(Setting.NODES), dice))
                .with(Setting.TARGETS, mix.targets())
                .with(Setting.RAPID, true)
                .with(Setting.TRAP, traps)
                .with(
                        Setting.FINAL_RESTART,
                        disks && !scope.hittable(load.get(Setting.NODES)).isEmpty());
        return style != Style.AGED
                ? settings
                : settings.with(Setting.FIRST_FAULT, lessons.age())
                        .with(Setting.TIME_LIMIT, lessons.age().plus(mix.time()));
    }

    /** A system claims to survive lasting damage only on a minority, so all of it hits the same node in a round. */
    private List<String> atOneNode(List<String> words, int nodes, Dice dice) {
        List<String> lasting = scope.faults().stream()
                .filter(AllowedFault::lasts)
                .map(AllowedFault::word)
                .toList();
        List<String> names = NodeNames.of(nodes);
        Topology topology = scope.system().topology(names);
        List<String> order = dice.shuffled(names).stream()
                .filter(node ->
                        topology.groupOf(node).map(Topology.Group::hasData).orElse(true))
                .toList();
        return words.stream()
                .map(word -> Stream.of(word.split("\\+", -1))
                        .map(part -> lasting.contains(part) ? aimed(part, order, topology, names) : part)
                        .collect(Collectors.joining("+")))
                .toList();
    }

    /** The fault at the first of these nodes that its own target, or else the hunt's targets, allow. */
    private String aimed(String word, List<String> order, Topology topology, List<String> names) {
        String[] parts = word.split("@", 2);
        List<Aim> aims = (parts.length == 2 ? List.of(parts[1]) : scope.targets())
                .stream()
                        .flatMap(target -> Aim.named("--faults", target, topology, names).stream())
                        .toList();
        return order.stream()
                .filter(node -> aims.stream().anyMatch(aim -> aim.admits(Set.of(node))))
                .findFirst()
                .map(node -> parts[0] + "@" + node)
                .orElse(word);
    }
}
