package dev.faultline.harness.settings;

import dev.faultline.checkers.input.OptionValueParser;
import dev.faultline.harness.generator.Pacing;
import dev.faultline.harness.option.Words;
import dev.faultline.harness.system.Monitoring;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The immutable settings of a test. Every way to describe a test fills in this form, and code that varies a test makes
 * a changed copy of it. The values are parsed, but not yet validated against a system.
 */
public final class TestSettings {
    /** No setting is given, so each has its default. */
    public static final TestSettings DEFAULTS = new TestSettings(Map.of());

    private final Map<Setting<?>, Object> given;

    private TestSettings(Map<Setting<?>, Object> given) {
        this.given = given;
    }

    /** Whether the setting was given, even if with its default value. */
    public boolean has(Setting<?> setting) {
        return given.containsKey(setting);
    }

    /** The given value or the default; empty if there is neither. */
    @SuppressWarnings("unchecked") // Only the method "with" adds values, and it checks their type.
    public <T> Optional<T> find(Setting<T> setting) {
        return Optional.ofNullable(has(setting) ? (T) given.get(setting) : setting.byDefault());
    }

    /** The value of a setting that was given or has a default. */
    public <T> T get(Setting<T> setting) {
        return find(setting).orElseThrow(() -> new IllegalStateException(setting + " has no value"));
    }

    /** Whether the value is the default, whether it was given or not. */
    public boolean isDefault(Setting<?> setting) {
        return Objects.equals(find(setting).orElse(null), setting.byDefault());
    }

    /** A copy with this value. Null restores the default. */
    public <T> TestSettings with(Setting<T> setting, @Nullable T value) {
        Map<Setting<?>, Object> changed = new HashMap<>(given);
        if (value == null) {
            changed.remove(setting);
        } else {
            changed.put(setting, setting.syntax().copy(value));
        }
        return new TestSettings(changed);
    }

    /** A copy that takes from {@code fallback} the settings that are given only there. */
    public TestSettings orElse(TestSettings fallback) {
        Map<Setting<?>, Object> merged = new HashMap<>(fallback.given);
        merged.putAll(given);
        return new TestSettings(merged);
    }

    /** A copy with one more entry in a setting that is a map. */
    public <V> TestSettings withEntry(Setting<Map<String, V>> setting, String key, V value) {
        Map<String, V> entries = new HashMap<>(get(setting));
        entries.put(key, value);
        return with(setting, entries);
    }

    /** A copy in which these settings have their defaults. */
    public TestSettings without(Setting<?>... settings) {
        Map<Setting<?>, Object> changed = new HashMap<>(given);
        changed.keySet().removeAll(List.of(settings));
        return new TestSettings(changed);
    }

    /**
     * A copy with one more occurrence of an option, as a user typed it.
     *
     * @throws IllegalArgumentException with one line that names the option and what is allowed
     */
    public <T> TestSettings withText(Setting<T> setting, String text) {
        return with(
                setting, setting.syntax().parse(setting.name(), find(setting).orElse(null), text));
    }

    /** A copy that injects exactly the faults in this file, instead of random ones. */
    public TestSettings withOnlySchedule(Path file) {
        return withFlagsOfTraps()
                .without(Setting.OF_RANDOM_FAULTS.toArray(Setting<?>[]::new))
                .with(Setting.SCHEDULE, file);
    }

    /** A copy with the flags that its traps imply. */
    public TestSettings withFlagsOfTraps() {
        return needSearch() ? with(Setting.RAPID, true).with(Setting.SAFETY_ONLY, true) : this;
    }

    /** A copy without those flags, which describes the same test. */
    public TestSettings withoutFlagsOfTraps() {
        return needSearch() ? without(Setting.RAPID, Setting.SAFETY_ONLY) : this;
    }

    /** Whether a search drives the clients and the faults. */
    public boolean needSearch() {
        return get(Setting.TRAP).needSearch() || get(Setting.DEPLOYMENT_SEARCH);
    }

    /** Whether that search changes the stack's version: it replays a journey during a deployment, or interrupts the migration. */
    public boolean searchUpgrade() {
        return get(Setting.DEPLOYMENT_SEARCH) || get(Setting.TRAP).interruptMigration();
    }

    /** Whether the search sends one operation at a time, without a plan of faults. */
    public boolean sendSingleOperations() {
        return get(Setting.TRAP).areAtCalls() || searchUpgrade();
    }

    /** A copy with these five settings of Prometheus. */
    public TestSettings withMonitoring(Monitoring monitoring) {
        return with(Setting.PROMETHEUS, monitoring.prometheus())
                .with(Setting.SCRAPE, monitoring.scrape())
                .with(Setting.ALERT_RULES, monitoring.alertRules())
                .with(Setting.SCRAPE_INTERVAL, monitoring.scrapeInterval())
                .with(Setting.PLOT, monitoring.plot());
    }

    /** The five settings of Prometheus. */
    public Monitoring monitoring() {
        return new Monitoring(
                get(Setting.PROMETHEUS),
                get(Setting.SCRAPE),
                get(Setting.ALERT_RULES),
                get(Setting.SCRAPE_INTERVAL),
                get(Setting.PLOT));
    }

    /** The rate, in an open or a closed loop. */
    public Pacing pacing() {
        return get(Setting.RATE).withOpenLoop(get(Setting.OPEN_LOOP));
    }

    /**
     * The command-line arguments that ask for the given settings.
     *
     * @param fileNames how the command names a file
     */
    public List<String> arguments(Function<Path, String> fileNames) {
        return Setting.all().stream()
                .filter(this::has)
                .flatMap(setting -> texts(setting, fileNames).stream()
                        .flatMap(text -> setting.syntax().arguments(setting.name(), text)))
                .toList();
    }

    /** The value of a setting as {@link #withText} reads it, with one text for each occurrence of the option. */
    public <T> List<String> texts(Setting<T> setting, Function<Path, String> fileNames) {
        return setting.syntax().print(get(setting), fileNames);
    }

    /** The {@linkplain #texts texts} of the given settings, by name. Another process can read them with {@link #fromTexts}. */
    public Map<String, List<String>> toTexts() {
        return Setting.all().stream()
                .filter(this::has)
                .collect(Collectors.toMap(Setting::name, setting -> texts(setting, Path::toString)));
    }

    /**
     * The settings that have these texts.
     *
     * @throws IllegalArgumentException with one line that names the option and what is allowed
     */
    public static TestSettings fromTexts(Map<String, List<String>> texts) {
        Map<String, Setting<?>> known = Words.byName(Setting.all(), Setting::name);
        TestSettings settings = DEFAULTS;
        for (Map.Entry<String, List<String>> entry : texts.entrySet()) {
            for (String text : entry.getValue()) {
                settings =
                        settings.withText(OptionValueParser.lookUp("settings", "setting", entry.getKey(), known), text);
            }
        }
        return settings;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TestSettings settings && given.equals(settings.given);
    }

    @Override
    public int hashCode() {
        return given.hashCode();
    }

    @Override
    public String toString() {
        return String.join(" ", arguments(Path::toString));
    }
}
