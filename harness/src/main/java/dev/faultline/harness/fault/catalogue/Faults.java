package dev.faultline.harness.fault.catalogue;

import dev.faultline.harness.cluster.Capability;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.FaultKind;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.InjectsFaults;
import dev.faultline.harness.fault.kind.action.ActionFault;
import dev.faultline.harness.fault.kind.action.ActionKind;
import dev.faultline.harness.fault.kind.membership.MemberRebuild;
import dev.faultline.harness.fault.kind.membership.RebuildMember;
import dev.faultline.harness.fault.kind.process.ResourceLimitHealer;
import dev.faultline.harness.fault.kind.version.VersionChange;
import dev.faultline.harness.system.Action;
import dev.faultline.harness.system.SystemUnderTest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The kinds of fault: the built-in ones, and the plug-ins that the thread's context class loader finds. */
public final class Faults {
    /** Every built-in kind. One that combines two others, such as {@code partition+kill}, is drawn only when it is named. */
    public static final List<FaultKind> WITH_COMBINED = KindLoader.builtIn();

    /** The built-in kinds without the combined ones. Their order decides what a seed draws. */
    public static final List<FaultKind> ALL =
            WITH_COMBINED.stream().filter(kind -> !kind.name().contains("+")).toList();

    /** Also the kinds that are drawn only when they are named. */
    private static final List<FaultKind> BUILT_IN = WITH_COMBINED.isEmpty()
            ? List.of() // the service file is missing, which the loader reports
            : Stream.concat(WITH_COMBINED.stream(), OptInKinds.KINDS.stream()).toList();

    private static final Map<ClassLoader, List<FaultKind>> LOADED = new WeakHashMap<>();

    private Faults() {}

    /**
     * Every kind that can be asked for by name: the built-in ones in their order, then the plug-ins. A plug-in with the
     * name of a built-in kind takes its place.
     *
     * @throws IllegalArgumentException with a one-line message if a plug-in is broken
     */
    public static List<FaultKind> available() {
        ClassLoader loader = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), Faults.class.getClassLoader());
        synchronized (LOADED) {
            List<FaultKind> kinds = LOADED.get(loader);
            if (kinds == null) {
                // A plug-in's constructor may look up a built-in kind to build on.
                LOADED.put(loader, WITH_COMBINED);
                try {
                    kinds = KindLoader.withPlugIns(BUILT_IN, loader);
                } finally {
                    LOADED.remove(loader);
                }
                LOADED.put(loader, kinds);
            }
            return kinds;
        }
    }

    /**
     * Every kind that can be asked for by name in a test of this system: those of {@link #available()}, then the system's
     * {@link SystemUnderTest#actions actions}.
     *
     * @throws IllegalArgumentException with a one-line message if an action has the name of another kind
     */
    public static List<FaultKind> available(SystemUnderTest system) {
        List<FaultKind> kinds = new ArrayList<>(available());
        List<FaultKind> adapted = OptInKinds.of(system);
        for (Action action : system.actions()) {
            kinds.removeIf(kind -> isNamedOnly(kind) && kind.name().equals(action.name()));
            if (names(kinds).contains(action.name())) {
                throw new IllegalArgumentException(
                        system.name() + " declares an action called " + action + ", but another fault has that name");
            }
            kinds.add(new ActionKind(action));
        }
        kinds.replaceAll(kind -> isNamedOnly(kind) ? adapted.get(OptInKinds.KINDS.indexOf(kind)) : kind);
        kinds.replaceAll(kind -> MemberRebuild.adapt(kind, system));
        kinds.replaceAll(kind -> VersionChange.adapt(kind, system));
        return List.copyOf(kinds);
    }

    private static boolean isNamedOnly(FaultKind kind) {
        return OptInKinds.KINDS.contains(kind);
    }

    /** The system's actions, as kinds. */
    public static List<FaultKind> actions(SystemUnderTest system) {
        return available(system).stream().filter(ActionKind.class::isInstance).toList();
    }

    /** The system's maintenance actions, under which it must stay correct and available. */
    public static List<FaultKind> maintenance(SystemUnderTest system) {
        return available(system).stream()
                .filter(kind -> kind instanceof ActionKind own && own.action().isMaintenance())
                .toList();
    }

    /**
     * Extends a provider's test of which kinds it injects to the system's actions, whose names it cannot know.
     *
     * @param injects such as {@code provider::injects}
     */
    public static Predicate<String> supported(SystemUnderTest system, Predicate<String> injects) {
        return name -> injects.test(actions(system).stream()
                .filter(kind -> kind.name().equals(name))
                .map(kind -> kind.safeOnHosts() ? Action.MAINTENANCE : Action.COMMAND)
                .findFirst()
                .orElse(name));
    }

    /** The kind of a fault, also of an action; empty if it is neither built in nor a plug-in. */
    public static Optional<FaultKind> find(Fault fault) {
        if (fault instanceof RebuildMember) {
            return Optional.of(MemberRebuild.KIND);
        }
        return fault instanceof ActionFault action ? Optional.of(action.ofKind()) : find(fault.kind());
    }

    /**
     * The kind of a fault, also of an action.
     *
     * @throws IllegalArgumentException if it is neither built in nor a plug-in
     */
    public static FaultKind kindOf(Fault fault) {
        return find(fault).orElseGet(() -> named(fault.kind()));
    }

    /**
     * The kind or the system's action of that name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static FaultKind named(String name, SystemUnderTest system) {
        return available(system).stream()
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .orElseGet(() -> named(name));
    }

    /** The kinds that are meant when none is named: those of {@link #ALL} or their replacements. */
    public static List<FaultKind> byDefault() {
        return names().stream().map(Faults::named).toList();
    }

    /** The available kind of that name. */
    public static Optional<FaultKind> find(String name) {
        return available().stream().filter(kind -> kind.name().equals(name)).findFirst();
    }

    /** The plug-ins among the kinds of these names. */
    public static List<FaultKind> plugIns(Collection<String> names) {
        return available().stream()
                .filter(kind -> names.contains(kind.name()) && !BUILT_IN.contains(kind))
                .toList();
    }

    /** The names of {@link #ALL}. */
    public static List<String> names() {
        return names(ALL);
    }

    /** The names of these kinds. */
    public static List<String> names(List<FaultKind> kinds) {
        return kinds.stream().map(FaultKind::name).toList();
    }

    /** The names of those of {@link #ALL} that the system can have. */
    public static List<String> namesOn(SystemUnderTest system) {
        return namesOn(system, ALL);
    }

    /** The names of those of these kinds that the system can have. */
    public static List<String> namesOn(SystemUnderTest system, List<FaultKind> kinds) {
        boolean onlySimulated = system.needs().contains(Capability.VIRTUAL_TIME);
        return kinds.stream()
                .filter(kind -> !onlySimulated || kind.runsInSimulation())
                .filter(kind -> kind.possibleOn(system)
                        && kind.nodesMin() <= system.nodes().most())
                .map(FaultKind::name)
                .toList();
    }

    /**
     * The kind of that name.
     *
     * @throws IllegalArgumentException when there is none
     */
    public static FaultKind named(String name) {
        return find(name)
                .orElseThrow(() -> new IllegalArgumentException("no fault " + name + ", only " + names(available())));
    }

    /**
     * Removes every built-in fault from a cluster, including faults that were not recorded.
     *
     * @return the faults that are still active, one line each; empty when healed
     */
    public static List<String> restore(Field field) {
        if (field.cluster() instanceof InjectsFaults own) {
            return own.restore(field);
        }
        ResourceLimitHealer.liftAll(field.cluster());
        List<String> left = new ArrayList<>();
        for (int i = ALL.size() - 1; i >= 0; i--) {
            left.addAll(ALL.get(i).restore(field));
        }
        return left;
    }
}
