package dev.faultline.harness.run.resolve;

import dev.faultline.checkers.input.OptionValueParser;
import dev.faultline.checkers.input.SettingException;
import dev.faultline.checkers.journey.JourneyOutline;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.client.capability.ReplaysJourney;
import dev.faultline.harness.cluster.Capability;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.call.CallEffect;
import dev.faultline.harness.fault.call.CallPoint;
import dev.faultline.harness.fault.call.CallTrap;
import dev.faultline.harness.fault.call.RelayedLinks;
import dev.faultline.harness.fault.call.StackHosts;
import dev.faultline.harness.fault.trap.TrapSpec.CallChain;
import dev.faultline.harness.fault.trap.TrapSpec.CallSearch;
import dev.faultline.harness.fault.trap.Traps;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.capability.ServesOneApplication;
import dev.faultline.harness.system.check.HasChecks;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Validates a test with traps at calls. Its errors are one line that names the option and what is allowed. */
final class CallTrapCheck {
    private static final String OPTION = Setting.TRAP.name();
    private static final String SUBJECT = OPTION + ": traps at calls ";

    private static final List<Setting<?>> EXCLUDED = List.of(
            Setting.SCHEDULE,
            Setting.OPEN_LOOP,
            Setting.OBJECTIVES,
            Setting.BACKUP_AT,
            Setting.OVERLAP,
            Setting.FAULT_LIMITS,
            Setting.FIRST_FAULT,
            Setting.FINAL_RESTART,
            Setting.FINAL_FAILOVER,
            Setting.CRASH_IMAGES);

    private CallTrapCheck() {}

    /** Returns the effects that the test asks for. */
    static List<String> validate(FaultKindResolver selection) {
        TestSettings settings = selection.settings();
        Traps traps = settings.get(Setting.TRAP);
        List<CallTrap> named = traps.only(CallChain.class).stream()
                .flatMap(chain -> chain.traps().stream())
                .toList();
        requireUnmixedInContainers(selection, SUBJECT);
        requireTiers(selection, named, List.of());
        requireSingleOperations(selection, SUBJECT, List.of(Setting.FAULTS));
        return Stream.concat(
                        traps.only(CallSearch.class).stream().flatMap(search -> search.effects().stream()),
                        named.stream().map(CallTrap::effect))
                // The verdict itself says whether a test's application could be killed.
                .filter(effect -> effect != CallEffect.KILL || !(selection.system() instanceof ServesOneApplication))
                .distinct()
                .sorted()
                .map(CallEffect::word)
                .toList();
    }

    /** @param subject begins the error, and is a plural */
    static void requireUnmixedInContainers(FaultKindResolver selection, String subject) {
        if (selection.settings().get(Setting.TRAP).areMixed()) {
            throw new IllegalArgumentException(OPTION
                    + ": searches, named calls and other forms of trap cannot be mixed; give each a test of its own");
        }
        if (!selection.provider().offers(Capability.LOCAL_CONTAINERS)) {
            throw new IllegalArgumentException(subject + "need provider docker, not "
                    + selection.provider().name());
        }
    }

    /** @param alsoExcluded further settings that the test must leave out */
    static void requireSingleOperations(FaultKindResolver selection, String subject, List<Setting<?>> alsoExcluded) {
        for (Setting<?> other :
                Stream.concat(alsoExcluded.stream(), EXCLUDED.stream()).toList()) {
            if (!selection.settings().isDefault(other)) {
                throw new IllegalArgumentException(
                        subject + "time the operations and the faults themselves, so leave out " + other);
            }
        }
        if (selection.system() instanceof HasChecks declared
                && (declared.lacksClient() || !declared.loads().isEmpty())) {
            throw new IllegalArgumentException(
                    subject + "send one operation at a time, so they need a declared client, and no load command");
        }
    }

    /** Only a search can drive a journey. */
    static void requireTrapForJourney(TestSettings settings, Workload<?> workload) {
        if (workload instanceof ReplaysJourney && !settings.sendSingleOperations()) {
            throw new SettingException(
                    "--workload",
                    "journey runs only with traps at calls, as in run --trap " + CallSearch.EVERY_WRITE.text()
                            + ", or with upgrade as its only fault; any other test needs another workload under client, such as set or probe");
        }
    }

    /** Only a journey has pairs, and a rival needs a race and the step that it meets. */
    static void requireJourneyForPairs(TestSettings settings, Workload<?> workload) {
        Traps traps = settings.get(Setting.TRAP);
        String search = "'" + CallSearch.EVERY_PAIR.text() + "'";
        if (traps.raceEveryPair() && !(workload instanceof ReplaysJourney)) {
            throw new SettingException(
                    OPTION,
                    search + " needs the workload journey, not " + workload.name()
                            + "; a journey is declared under client");
        } else if (traps.raceEveryPair() && traps.all().size() > 1) {
            throw new SettingException(OPTION, search + " cannot be mixed with other traps; give it a test of its own");
        }
        Map<String, String> options = settings.get(Setting.OPTIONS);
        if (!(workload instanceof ReplaysJourney)
                || JourneyOutline.onlyWrite(options.get(ReplaysJourney.RIVAL.name()))
                        .isEmpty()) {
            return;
        }
        boolean onlyRaces = traps.raceEveryPair()
                || traps.all().stream()
                        .allMatch(trap -> trap instanceof CallChain chain
                                && chain.traps().get(0).effect() == CallEffect.RACE);
        if (!onlyRaces
                || JourneyOutline.onlyWrite(options.get(ReplaysJourney.STEP.name()))
                        .isEmpty()) {
            throw new IllegalArgumentException("rival: needs the option step, and the trap " + search
                    + " or a race at a named call, such as 'race before api/db UPDATE notes'");
        }
    }

    /** Only a search at calls plans all its trials before the first. */
    static void requireSearchForSelection(TestSettings settings) {
        for (Setting<?> option : Setting.OF_SELECTION) {
            if (settings.has(option) && !settings.get(Setting.TRAP).planTrials()) {
                throw new SettingException(
                        option.name(),
                        "needs a search at calls, as with --trap every-write, every-call or every-migration-call");
            }
        }
    }

    static void requireRival(TestSettings settings, int clients) {
        if (clients < 2 && settings.get(Setting.TRAP).areAtCalls()) {
            throw new IllegalArgumentException("--concurrency: traps at calls need at least 2 clients, not " + clients);
        }
    }

    /** @param others further services whose calls the test sees, such as jobs */
    static void requireTiers(FaultKindResolver selection, List<CallTrap> named, List<String> others) {
        SystemUnderTest system = selection.system();
        Topology topology = system.topology(InitialNodeNames.of(selection.nodes()));
        List<String> groups =
                topology.groups().stream().map(Topology.Group::name).toList();
        List<String> ungrouped = StackHosts.ungrouped(system, topology);
        List<String> tiers = Stream.of(groups, ungrouped, others)
                .flatMap(List::stream)
                .distinct()
                .toList();
        List<String> callers = system instanceof ServesOneApplication ? List.of(RelayedLinks.APPLICATION) : tiers;
        if ((groups.isEmpty() || tiers.size() < 2) && !(system instanceof ServesOneApplication)) {
            throw new IllegalArgumentException(SUBJECT + "need a service with at least two groups, but " + system.name()
                    + " has no tiers; the traffic between the peers of a cluster is not searched");
        }
        for (CallTrap trap : named) {
            CallPoint point = trap.point();
            List<String> callees = tiers.stream()
                    .filter(group -> !group.equals(point.caller()))
                    .toList();
            if (!callers.contains(point.caller())) {
                throw OptionValueParser.unknown(OPTION, "caller", point.caller(), callers);
            } else if (!callees.contains(point.callee())) {
                throw OptionValueParser.unknown(OPTION, "callee in another group", point.callee(), callees);
            } else if (trap.effect() == CallEffect.KILL
                    && ungrouped.contains(point.caller())
                    && !selection.settings().searchUpgrade()) {
                throw new IllegalArgumentException(
                        OPTION + ": " + point.caller() + " is in no group, so it cannot be killed; add it to groups");
            }
        }
    }
}
