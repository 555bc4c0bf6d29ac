package dev.faultline.harness.system.version;

import java.util.Set;

/**
 * What a test changes in the new version with the option {@code upgrade-to}.
 *
 * @param image empty if the test takes the new version as it is declared
 * @param services those that get the image; none without one
 */
public record UpgradeChoice(String image, Set<String> services) {
    public static final UpgradeChoice AS_DECLARED = new UpgradeChoice("", Set.of());

    public UpgradeChoice {
        services = Set.copyOf(services);
    }
}
