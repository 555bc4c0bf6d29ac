package dev.faultline.harness.run.resolve;

import dev.faultline.checkers.input.SettingException;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.client.capability.ReplaysJourney;
import dev.faultline.harness.fault.call.CallEffect;
import dev.faultline.harness.fault.call.CallTrap;
import dev.faultline.harness.fault.trap.TrapSpec.EveryMigrationCall;
import dev.faultline.harness.fault.trap.TrapSpec.MigrationTrap;
import dev.faultline.harness.fault.trap.Traps;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.system.Upgradable;
import dev.faultline.harness.system.version.HasTwoVersions;
import java.util.List;
import java.util.stream.Stream;

/** Validates a search of a deployment or of its migration. Its errors are one line that names the option and what is allowed. */
final class UpgradeSearchCheck {
    private static final List<String> ONLY_UPGRADE = List.of("upgrade");

    private UpgradeSearchCheck() {}

    /** Whether the test asks for a journey at each stage of a deployment. */
    static boolean replaysJourney(TestSettings settings, Workload<?> workload) {
        return workload instanceof ReplaysJourney
                && settings.get(Setting.FAULTS).equals(ONLY_UPGRADE)
                && settings.isDefault(Setting.TRAP);
    }

    /** Returns the faults or the effects that the test asks for. */
    static List<String> validate(FaultKindResolver selection) {
        Traps traps = selection.settings().get(Setting.TRAP);
        boolean migration = traps.interruptMigration();
        String subject = migration
                ? Setting.TRAP.name() + ": traps in a migration "
                : Setting.FAULTS.name() + ": upgrades with a journey ";
        if (!(selection.system() instanceof HasTwoVersions versions
                && (versions.declaresUpgrade()
                        || selection.settings().get(Setting.OPTIONS).containsKey(Upgradable.UPGRADE_TO)))) {
            throw new IllegalArgumentException(subject
                    + "need two versions; in the Compose file, set x-faultline.upgrade to {from: FILE} or {to: FILE}");
        }
        CallTrapCheck.requireUnmixedInContainers(selection, subject);
        CallTrapCheck.requireSingleOperations(selection, subject, migration ? List.of(Setting.FAULTS) : List.of());
        int stacks = selection.settings().find(Setting.STACKS).orElse(1);
        if (stacks > 1) {
            throw new SettingException(Setting.STACKS.name(), "must be 1 in a test that upgrades, not " + stacks);
        }
        if (!migration) {
            return ONLY_UPGRADE;
        }
        List<CallTrap> named = traps.only(MigrationTrap.class).stream()
                .map(MigrationTrap::trap)
                .toList();
        CallTrapCheck.requireTiers(selection, named, versions.servicesBesideNodes());
        return Stream.concat(
                        traps.only(EveryMigrationCall.class).stream().flatMap(search -> search.effects().stream()),
                        named.stream().map(CallTrap::effect))
                .distinct()
                .sorted()
                .map(CallEffect::word)
                .toList();
    }
}
