package dev.faultline.harness.run.resolve;

import dev.faultline.checkers.input.OptionValueParser;
import dev.faultline.checkers.input.SettingException;
import dev.faultline.harness.cluster.Capability;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.Aim;
import dev.faultline.harness.fault.FaultFieldParser;
import dev.faultline.harness.fault.FaultKind;
import dev.faultline.harness.fault.FaultPlan;
import dev.faultline.harness.fault.Lacking;
import dev.faultline.harness.fault.Share;
import dev.faultline.harness.fault.catalogue.FaultRequest;
import dev.faultline.harness.fault.catalogue.Faults;
import dev.faultline.harness.fault.kind.certificate.CertificateKind;
import dev.faultline.harness.fault.kind.membership.MemberRebuild;
import dev.faultline.harness.fault.kind.network.Lossy;
import dev.faultline.harness.fault.kind.process.Killing;
import dev.faultline.harness.fault.kind.version.VersionChange;
import dev.faultline.harness.option.WaitForFailover;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.capability.ServesOneApplication;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Looks up the kinds of fault that a test names, and checks that the test can inject them. Each word of {@code --faults}
 * has an optional shape, target and weight: {@code kill=3}, {@code disk:lose=2}, {@code kill@db:leader}. A {@code +}
 * joins kinds that overlap, and fields follow after spaces.
 */
record FaultKindResolver(TestSettings settings, SystemUnderTest system, int nodes, ProviderSupport provider) {
    /** The kinds that are injected by default, as far as the system, the provider and the machine support them. */
    List<FaultKind> possible() {
        List<FaultKind> defaults = Stream.concat(
                        Faults.byDefault().stream(), Faults.available().stream().filter(FaultKind::byDefault))
                .distinct()
                .toList();
        Lacking unsupported = provider.unsupported(Faults.names(defaults));
        Predicate<String> injected = Faults.supported(system, provider.injects());
        return Stream.concat(defaults.stream(), Faults.actions(system).stream())
                .filter(kind -> kind.possibleOn(system) && injected.test(kind.name()) && nodes >= kind.nodesMin())
                .filter(kind -> unsupported.of(kind).isEmpty() && limit(kind) > 0)
                .map(kind -> VersionChange.adapt(kind, system))
                .map(unsupported::without)
                .map(this::held)
                .toList();
    }

    /** The maximum number of faults of a kind in a plan. */
    int limit(FaultKind kind) {
        return upgradeCheck(kind).map(StackUpgradeCheck::limit).orElseGet(() -> listed(kind));
    }

    Optional<StackUpgradeCheck> upgradeCheck(FaultKind kind) {
        return StackUpgradeCheck.of(kind, system, settings);
    }

    /** The number of faults of a kind, if an option lists them. */
    private int listed(FaultKind kind) {
        return kind.listedBy()
                .map(option -> OptionValueParser.list(
                                settings.get(Setting.OPTIONS).getOrDefault(option, ""))
                        .size())
                .orElse(Integer.MAX_VALUE);
    }

    /** Rejects an option that lists faults of a kind that the test does not inject. */
    void requireUse(List<String> chosen) {
        for (FaultKind kind : Faults.available()) {
            if (kind.listedBy().isPresent() && listed(kind) > 0 && !chosen.contains(kind.name())) {
                throw SettingException.withoutColon(
                        "--option", kind.listedBy().get() + ": applies only to --faults " + kind.name());
            }
        }
    }

    /** The kinds of {@code --faults}, with their shapes, targets, weights and limits. */
    List<Share> shares(TargetOptionParser aims, RequestedFaultVariants variants) {
        Map<String, Share> shares = new LinkedHashMap<>();
        for (String word : settings.get(Setting.FAULTS)) {
            String head = word.split("\\s", 2)[0];
            String[] parts = head.split("=", 2);
            int weight = parts.length == 1 ? 1 : weight(parts[0], parts[1]);
            String name = parts[0] + word.substring(head.length());
            shares.putIfAbsent(name, share(name, weight, part -> variants.add(part, withFields(part, aims))));
        }
        settings.get(Setting.FAULT_LIMITS).forEach((name, max) -> {
            List<String> words = shares.keySet().stream()
                    .filter(word -> word.replaceAll("\\s[^+]*", "").equals(name))
                    .toList();
            if (words.isEmpty()) {
                throw OptionValueParser.unknown("--fault-limit", "fault among --faults", name, shares.keySet());
            }
            if (max < 1) {
                throw new IllegalArgumentException("--fault-limit: " + name + " must be 1 or more, not " + max);
            }
            words.forEach(word -> shares.computeIfPresent(
                    word,
                    (same, share) ->
                            new Share(share.kind(), share.weight(), Math.min(max, share.most()), share.during())));
        });
        return List.copyOf(shares.values());
    }

    /** A word with {@code +} means overlapping faults, unless one kind has that name, as {@code partition+kill} does. */
    private Share share(String word, int weight, Function<String, FaultKind> resolve) {
        String[] parts = word.split("\\+", -1);
        if (parts.length == 1
                || (word.matches("[^:@]*([:@][^+]*)?")
                        && Faults.find(word.split("[:@]", -1)[0]).isPresent())) {
            FaultKind kind = resolve.apply(word);
            return new Share(kind, weight, limit(kind));
        }
        if (parts.length > FaultPlan.OVERLAP_MAX) {
            throw new SettingException(
                    "--faults", "+ joins at most " + FaultPlan.OVERLAP_MAX + " faults, not " + parts.length);
        }
        List<FaultKind> joined = Stream.of(parts).map(resolve).toList();
        try {
            return Share.overlapping(
                    joined, weight, joined.stream().mapToInt(this::limit).min().orElseThrow());
        } catch (IllegalArgumentException e) {
            throw new SettingException("--faults", word + ": " + e.getMessage(), e);
        }
    }

    private FaultKind withFields(String text, TargetOptionParser aims) {
        List<String> words = List.of(text.strip().split("\\s+"));
        FaultKind kind = aimed(words.get(0), aims);
        Map<String, Object> values = FaultFieldParser.parse("--faults", words.subList(1, words.size()));
        try {
            return values.isEmpty() ? kind : kind.withFields(values, aims.nodes());
        } catch (IllegalArgumentException e) {
            throw new SettingException("--faults", String.valueOf(e.getMessage()), e);
        }
    }

    private FaultKind aimed(String word, TargetOptionParser aims) {
        FaultRequest request = FaultRequest.parse(word);
        FaultKind kind = kind(request);
        FaultKind aimed = request.target().map(target -> aims.aim(kind, target)).orElseGet(() -> aims.aim(kind));
        boolean plainPartition = system instanceof ServesOneApplication
                && kind.blocksLinks()
                && request.shape().isEmpty();
        List<Aim> members = aimed.aims().stream()
                .filter(aim -> plainPartition && isWithinCluster(aim, aims.topology()))
                .toList();
        return members.isEmpty()
                ? aimed
                : held(Faults.named(kind.name(), system)).aimedAt(members);
    }

    /** A partition separates such members from their peers, and anything else from the application. */
    private static boolean isWithinCluster(Aim aim, Topology topology) {
        return !aim.isLinks()
                && topology.groupOf(aim.candidates().get(0))
                        .filter(group ->
                                group.nodes().size() > 1 && group.nodes().containsAll(aim.candidates()))
                        .filter(group ->
                                !List.of(group.name(), "group:" + group.name()).contains(aim.word()))
                        .isPresent();
    }

    /** The kind for {@code disk}, or for {@code disk:lose} the kind restricted to that shape. */
    private FaultKind kind(FaultRequest request) {
        String name = request.kind();
        String shape = request.shape().orElse(null);
        List<String> names = Faults.names(Faults.available(system));
        if (!names.contains(name)) {
            throw OptionValueParser.unknown("--faults", "fault", name, names);
        }
        FaultKind kind = adapted(Faults.named(name, system));
        requireFitting("--faults", kind);
        List<String> clientShapes = system.ports().client().isEmpty() ? List.of() : kind.clientShapes();
        boolean onClients = shape == null
                ? system instanceof ServesOneApplication && !clientShapes.isEmpty()
                : clientShapes.contains(shape)
                        || (system instanceof ServesOneApplication && clientShapes.contains(shape + "-client"));
        if (!onClients && nodes < kind.nodesMin() && !clientShapes.isEmpty()) {
            String twin = request.shape().orElse(name) + "-client";
            throw tooFewNodes(
                    kind,
                    "; " + name + ":" + (clientShapes.contains(twin) ? twin : clientShapes.get(0)) + " needs only one");
        }
        if (!onClients && !kind.possibleOn(system)) {
            throw OptionValueParser.unknown(
                    "--faults", "fault of " + system.name(), name, Faults.namesOn(system, Faults.available(system)));
        }
        requireInjected("--faults", name);
        if (!onClients && nodes < kind.nodesMin()) {
            throw tooFewNodes(kind, "");
        }
        if (limit(kind) == 0) {
            String option = kind.listedBy().orElse("");
            String like = system.options().stream()
                    .filter(known -> known.name().equals(option))
                    .map(known -> "=" + known.range())
                    .findFirst()
                    .orElse("");
            throw new SettingException("--faults", name + " needs --option " + option + like);
        }
        Lacking unsupported = provider.unsupported(List.of(name));
        FaultKind chosen = shape != null ? inShape(kind, shape) : onClients ? kind.onClients() : kind;
        requireAvailable("--faults", shape == null ? name : name + ":" + shape, unsupported.of(chosen));
        return held(unsupported.without(chosen));
    }

    private IllegalArgumentException tooFewNodes(FaultKind kind, String hint) {
        return new SettingException(
                "--faults", "a " + kind.name() + " needs at least " + kind.nodesMin() + " nodes, not " + nodes + hint);
    }

    private FaultKind adapted(FaultKind kind) {
        if (kind instanceof Killing kill && provider.offers(Capability.VIRTUAL_TIME)) {
            return kill.inSimulation();
        }
        boolean brief = settings.get(Setting.RAPID) || WaitForFailover.isAlways(settings.get(Setting.OPTIONS));
        return kind instanceof Lossy lossy && brief
                ? settings.find(Setting.FAULT_HOLD).map(lossy::provableIn).orElse(kind)
                : kind;
    }

    /** Whether the test can inject this kind. */
    boolean hasKind(String name) {
        try {
            FaultKind unused = kind(FaultRequest.parse(name));
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Checks that the test can inject this kind, which another option than {@code --faults} needs. */
    void requireKind(String option, String name) {
        try {
            FaultKind unused = kind(FaultRequest.parse(name));
        } catch (IllegalArgumentException e) {
            throw new SettingException(
                    option, "needs the fault " + name + ": " + SettingException.problemOf("--faults", e), e);
        }
    }

    private static FaultKind inShape(FaultKind kind, String shape) {
        List<String> shapes = Stream.concat(
                        kind.shapes().stream().flatMap(List::stream), kind.shapesOnRequest().stream())
                .distinct()
                .toList();
        if (!shapes.contains(shape)) {
            throw OptionValueParser.unknown("--faults", "shape of " + kind.name(), shape, shapes);
        }
        return kind.inShape(shape);
    }

    private FaultKind held(FaultKind kind) {
        return settings.find(Setting.FAULT_HOLD).map(kind::holding).orElse(kind);
    }

    static void requireAvailable(String where, String fault, Optional<String> lack) {
        if (lack.isPresent()) {
            throw new SettingException(where, fault + " is not available here: " + lack.get() + ", or leave it out");
        }
    }

    /** Refuses a kind that lacks something in this system, with the reason. */
    void requireFitting(String option, FaultKind kind) {
        upgradeCheck(kind).ifPresent(check -> check.requireSecondVersion(option));
        MemberRebuild.obstacle(kind, system, InitialNodeNames.of(nodes)).ifPresent(obstacle -> {
            throw new SettingException(option, kind.name() + ": " + obstacle);
        });
        CertificateKind.requirement(kind, system, settings.get(Setting.OPTIONS)).ifPresent(missing -> {
            throw new SettingException(option, kind.name() + " needs " + missing);
        });
    }

    void requireInjected(String option, String kind) {
        Predicate<String> injected = Faults.supported(system, provider.injects());
        if (!injected.test(kind)) {
            throw OptionValueParser.unknown(
                    option,
                    "fault of provider " + provider.name(),
                    kind,
                    Faults.namesOn(system, Faults.available(system)).stream()
                            .filter(injected)
                            .toList());
        }
    }

    private static int weight(String name, String text) {
        if (text.matches("[0-9]{1,9}")) {
            int weight = Integer.parseInt(text);
            if (weight >= 1 && weight <= Share.WEIGHT_MAX) {
                return weight;
            }
        }
        throw new SettingException(
                "--faults",
                "the weight of " + name + " must be 1 to " + Share.WEIGHT_MAX + ", not " + text
                        + (text.matches("\\d{3,}|\\d+m?s")
                                ? "; a strength or a status follows a space, as in 'slow@db latencyMillis=2000' or 'http@api/db status=503'"
                                : ""));
    }
}
