package dev.faultline.compose.file;

import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.system.version.StackVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The setting {@code x-faultline.upgrade}.
 *
 * @param source the value of {@code from} or {@code to}: override files, or a mapping that is a whole Compose file
 */
public record UpgradeSetting(Setting source, boolean sideBySide, boolean rollback) {
    public static final String KEY = "upgrade";
    private static final String FROM = "from";
    private static final String TO = "to";
    private static final String SIDE_BY_SIDE = "side-by-side";
    private static final String ROLLBACK = "rollback";

    /** Empty if the file lacks the setting. */
    static Optional<UpgradeSetting> in(Setting top) {
        return section(top).flatMap(section -> section.get(KEY, UpgradeSetting::of));
    }

    private static Optional<Setting> section(Setting top) {
        return top.get(ComposeFile.SECTION).filter(Setting::hasEntries);
    }

    private static UpgradeSetting of(Setting upgrade) {
        if (!upgrade.hasEntries()) {
            throw upgrade.wrong("must be {from: FILE} or {to: FILE}, where FILE overrides this file");
        }
        upgrade.allow(List.of(FROM, TO, SIDE_BY_SIDE, ROLLBACK));
        if (upgrade.get(FROM).isPresent() == upgrade.get(TO).isPresent()) {
            throw upgrade.wrong("needs either from or to, because the Compose file is the other version");
        }
        return new UpgradeSetting(
                upgrade.get(FROM).orElseGet(() -> upgrade.need(TO)),
                upgrade.get(SIDE_BY_SIDE, Setting::yes).orElse(true),
                upgrade.get(ROLLBACK, Setting::yes).orElse(false));
    }

    /** The version that the setting describes. */
    public StackVersion version() {
        return source.name().equals(FROM) ? StackVersion.OLD : StackVersion.NEW;
    }

    /** The file without the setting, which may hold a whole version with secrets and paths of its own. */
    static Setting removeFrom(Setting top) {
        return section(top).isEmpty()
                ? top
                : top.changed(entry -> entry.name().equals(ComposeFile.SECTION) ? entry.without(KEY) : entry);
    }

    /**
     * Puts the setting back into a file for a stored run. It holds the whole other version there, so that the run needs no override file.
     *
     * @param own the Compose file as plain maps and lists
     * @param other the other version in the same form
     */
    public Map<Object, Object> addTo(@Nullable Object own, @Nullable Object other) {
        Map<Object, Object> upgrade = new LinkedHashMap<>();
        upgrade.put(SIDE_BY_SIDE, sideBySide);
        upgrade.put(ROLLBACK, rollback);
        upgrade.put(source.name(), copy(other));
        Map<Object, Object> file = copy(own);
        Map<Object, Object> section = copy(file.get(ComposeFile.SECTION));
        section.put(KEY, upgrade);
        file.put(ComposeFile.SECTION, section);
        return file;
    }

    private static Map<Object, Object> copy(@Nullable Object mapping) {
        return new LinkedHashMap<>((Map<?, ?>) Objects.requireNonNull(mapping));
    }
}
