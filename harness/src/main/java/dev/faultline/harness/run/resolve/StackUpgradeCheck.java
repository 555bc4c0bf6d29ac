package dev.faultline.harness.run.resolve;

import dev.faultline.checkers.input.OptionValueParser;
import dev.faultline.checkers.input.SettingException;
import dev.faultline.harness.fault.FaultKind;
import dev.faultline.harness.fault.kind.version.VersionChange;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.Upgradable;
import dev.faultline.harness.system.version.HasTwoVersions;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Validates the fault {@code upgrade} for a stack, whose second version comes from its declaration or from an option. Its errors
 * are one line that names the option and what is allowed.
 *
 * @param images those that the option lists
 */
record StackUpgradeCheck(HasTwoVersions stack, List<String> images) {
    private static final String OPTION = "--option " + Upgradable.UPGRADE_TO;

    /** Empty for any other kind or system. */
    static Optional<StackUpgradeCheck> of(FaultKind kind, SystemUnderTest system, TestSettings settings) {
        String listed = settings.get(Setting.OPTIONS).getOrDefault(Upgradable.UPGRADE_TO, "");
        return kind.name().equals(VersionChange.NAME) && system instanceof HasTwoVersions stack
                ? Optional.of(new StackUpgradeCheck(stack, OptionValueParser.list(listed)))
                : Optional.empty();
    }

    /** How many upgrades can change something. Without a rollback, the stack stays new after the first. */
    int limit() {
        if (!stack.declaresUpgrade() && images.isEmpty()) {
            return 0;
        }
        return stack.promisesRollback() ? Integer.MAX_VALUE : 1;
    }

    void requireSecondVersion(String option) {
        if (limit() == 0) {
            throw new SettingException(
                    option,
                    "upgrade needs a second version; set x-faultline.upgrade to {from: FILE} or {to: FILE}, or pass "
                            + OPTION + "=IMAGE");
        }
        if (images.size() > 1) {
            throw new IllegalArgumentException(
                    OPTION + ": a Compose file has two versions, so name one image, not " + images.size());
        }
        try {
            Upgradable.requireImages(
                    Options.resolve(Upgradable.versions(), Map.of(Upgradable.UPGRADE_TO, String.join(",", images))));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--option " + e.getMessage(), e);
        }
    }
}
