package dev.faultline.harness.settings;

import static dev.faultline.harness.settings.SettingSyntax.file;
import static dev.faultline.harness.settings.SettingSyntax.flag;
import static dev.faultline.harness.settings.SettingSyntax.list;
import static dev.faultline.harness.settings.SettingSyntax.listOrNone;
import static dev.faultline.harness.settings.SettingSyntax.pairs;
import static dev.faultline.harness.settings.SettingSyntax.rate;
import static dev.faultline.harness.settings.SettingSyntax.repeated;
import static dev.faultline.harness.settings.SettingSyntax.repeatedLists;
import static dev.faultline.harness.settings.SettingSyntax.text;
import static dev.faultline.harness.settings.SettingSyntax.textOrEmpty;
import static dev.faultline.harness.settings.SettingSyntax.time;
import static dev.faultline.harness.settings.SettingSyntax.timeOrEmpty;
import static dev.faultline.harness.settings.SettingSyntax.whole;
import static dev.faultline.harness.settings.SettingSyntax.yesOrNo;

import dev.faultline.harness.client.capability.EffectList;
import dev.faultline.harness.fault.trap.Traps;
import dev.faultline.harness.generator.Pacing;
import dev.faultline.harness.store.history.TriedPoints;
import dev.faultline.harness.store.load.TimingDecision;
import dev.faultline.harness.system.check.NamedCheck;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One setting of a test, with its name, default, parser and printer. The constants are the table of all settings.
 * Commands print them in this order, and replays compare those commands, so existing rows must keep their order.
 */
public final class Setting<T> {
    private static final Map<String, Setting<?>> TABLE = new LinkedHashMap<>();
    private static final List<Setting<Duration>> POSITIVE = new ArrayList<>();

    public static final Setting<Integer> NODES = row("--nodes", null, whole());
    public static final Setting<String> CONCURRENCY = row("--concurrency", null, text());
    public static final Setting<Pacing> RATE = row("--rate", "200", rate());
    public static final Setting<Boolean> OPEN_LOOP = row("--open-loop", "false", flag());
    public static final Setting<Duration> TIME_LIMIT = row("--time-limit", "60", time());
    public static final Setting<List<String>> FAULTS = row("--faults", "", listOrNone());
    public static final Setting<Map<String, Integer>> FAULT_LIMITS = row("--fault-limit", null, pairs(whole()));
    public static final Setting<Path> SCHEDULE = row("--schedule", null, file());
    public static final Setting<List<String>> TARGETS = row("--targets", "one,minority,majority,all,leader", list());
    public static final Setting<Duration> FAULT_INTERVAL = row("--fault-interval", "3s", time());
    public static final Setting<Duration> FAULT_HOLD = row("--fault-hold", "", timeOrEmpty());
    public static final Setting<Integer> OVERLAP = row("--overlap", "1", whole());
    public static final Setting<Duration> OP_TIMEOUT = positive(row("--op-timeout", "1s", time()));
    public static final Setting<Duration> SLOW_AFTER = positive(row("--slow-after", null, timeOrEmpty()));
    public static final Setting<Duration> RECOVERY_TIME = positive(row("--recovery-time", "60s", time()));
    public static final Setting<Duration> LATENCY = row("--latency", "", timeOrEmpty());
    public static final Setting<Map<String, String>> OPTIONS = row("--option", null, pairs(text()));
    public static final Setting<Duration> BACKUP_AT = row("--backup-at", null, time());
    public static final Setting<String> EXPECT = row("--expect", null, text());
    public static final Setting<String> PROMETHEUS = row("--prometheus", null, textOrEmpty());
    public static final Setting<List<String>> SCRAPE = row("--scrape", null, repeated(text()));
    public static final Setting<List<Path>> ALERT_RULES = row("--alert-rules", null, repeated(file()));
    public static final Setting<String> SCRAPE_INTERVAL = row("--scrape-interval", null, textOrEmpty());
    public static final Setting<List<String>> PLOT = row("--plot", null, repeated(text()));
    public static final Setting<List<String>> OBJECTIVES = row("--objective", null, repeatedLists());
    public static final Setting<Boolean> CAPTURE = row("--capture", "false", flag());
    public static final Setting<Boolean> SAFETY_ONLY = row("--safety-only", "false", flag());
    public static final Setting<Boolean> STOP_ON_VIOLATION = row("--stop-on-violation", null, yesOrNo());

    public static final Setting<Traps> TRAP = row("--trap", null, SettingSyntax.traps());
    public static final Setting<Duration> FIRST_FAULT = row("--first-fault", null, time());
    public static final Setting<Boolean> FINAL_RESTART = row("--final-restart", "false", flag());
    public static final Setting<Boolean> RAPID = row("--rapid", "false", flag());
    public static final Setting<Integer> MAX_ERRORS = row("--max-errors", "10%", SettingSyntax.percent());
    public static final Setting<Duration> CRASH_IMAGES = positive(row("--crash-images", null, time()));
    public static final Setting<List<String>> CRASH_SHAPES = row("--crash-shapes", "lose,torn,reorder", list());
    public static final Setting<Boolean> FINAL_FAILOVER = row("--final-failover", "false", flag());
    public static final Setting<Shard> SHARD = row("--shard", null, SettingSyntax.shard());
    public static final Setting<Duration> TRIAL_TIME = positive(row("--trial-time", null, time()));

    /** The checks that a test states in Java. They have no option, and so no row in the table. */
    public static final Setting<List<NamedCheck>> CHECKS = new Setting<>("checks", null, SettingSyntax.objects());

    public static final Setting<List<EffectList>> EFFECTS = new Setting<>("effects", null, SettingSyntax.objects());

    /** Whether controls may run on nodes that Faultline does not remove. */
    public static final Setting<Boolean> ALLOW_CONTROLS = new Setting<>("allowControls", "false", flag());

    /** Whether a failed assertion in the user's application counts even during faults. Other clients leave it unset. */
    public static final Setting<Boolean> STRICT_ASSERTIONS = new Setting<>("strictAssertions", null, yesOrNo());

    /** The decisions that a replay follows. They have no option either. */
    public static final Setting<List<TimingDecision>> DECISIONS =
            new Setting<>("decisions", null, SettingSyntax.objects());

    /** The number of clients that a baseline has measured. */
    public static final Setting<Integer> MEASURED_CLIENTS = new Setting<>("measuredClients", null, whole());

    /** Whether {@link #OP_TIMEOUT} is what a baseline has measured. */
    public static final Setting<Boolean> MEASURED_TIMEOUT = new Setting<>("measuredTimeout", "false", flag());

    /** How many rows a list that may be capped must get, even after the time limit. */
    public static final Setting<Integer> LIST_ROWS = new Setting<>("listRows", "0", whole());

    /** The default faults for which the time limit has no room. */
    public static final Setting<List<String>> FAULTS_LEFT_OUT =
            new Setting<>("faultsLeftOut", null, SettingSyntax.objects());

    /** Whether the workload is a journey and the only fault is an upgrade, so that a search replays the journey at each stage. */
    public static final Setting<Boolean> DEPLOYMENT_SEARCH = new Setting<>("deploymentSearch", "false", flag());

    public static final Setting<Integer> STACKS = row("--stacks", null, whole());

    /** The name under which the test history keeps the trials of a search; empty if the test has none. */
    public static final Setting<String> TEST_NAME = new Setting<>("testName", null, textOrEmpty());

    /** The symptoms that the test lists under {@code known}, on which a sample spends no more time than on a pass. */
    public static final Setting<List<String>> MUTED = new Setting<>("muted", null, SettingSyntax.objects());

    /** Those of them that are muted only under one kind of fault, and so may still fail the test. */
    public static final Setting<List<String>> MUTED_UNDER_ONE_FAULT =
            new Setting<>("mutedUnderOneFault", null, SettingSyntax.objects());

    /** The earlier trials by which a sample orders its own. */
    public static final Setting<List<TriedPoints>> TRIED_BEFORE =
            new Setting<>("triedBefore", null, SettingSyntax.objects());

    /** The settings that make a search try only some of its trials. */
    public static final List<Setting<?>> OF_SELECTION = List.of(SHARD, TRIAL_TIME);

    /** The settings that decide which random faults are drawn. A schedule excludes them. */
    public static final List<Setting<?>> OF_RANDOM_FAULTS = List.of(
            FAULTS, FAULT_LIMITS, TARGETS, FAULT_INTERVAL, FAULT_HOLD, OVERLAP, TRAP, FIRST_FAULT, FINAL_RESTART);

    private final String name;
    private final @Nullable String defaultText;
    private final SettingSyntax<T> syntax;
    private final @Nullable T byDefault;

    private Setting(String name, @Nullable String defaultText, SettingSyntax<T> syntax) {
        this.name = name;
        this.defaultText = defaultText;
        this.syntax = syntax;
        this.byDefault = defaultText == null ? syntax.empty() : syntax.parse(name, null, defaultText);
    }

    private static <T> Setting<T> row(String name, @Nullable String defaultText, SettingSyntax<T> syntax) {
        Setting<T> setting = new Setting<>(name, defaultText, syntax);
        TABLE.put(name, setting);
        return setting;
    }

    private static Setting<Duration> positive(Setting<Duration> time) {
        POSITIVE.add(time);
        return time;
    }

    /** The times whose rows ask for the usual range check, which rejects zero. It is made when a test is resolved. */
    public static List<Setting<Duration>> positiveTimes() {
        return List.copyOf(POSITIVE);
    }

    /** All settings, in the order of the table. */
    public static List<Setting<?>> all() {
        return List.copyOf(TABLE.values());
    }

    /** The setting with this command-line name, such as {@code --rate}. */
    public static Optional<Setting<?>> named(String name) {
        return Optional.ofNullable(TABLE.get(name));
    }

    /** Whether the option with this name is one of {@link #OF_SELECTION}. */
    public static boolean selectsTrials(String name) {
        return OF_SELECTION.stream().anyMatch(setting -> setting.name.equals(name));
    }

    /** The name of the command-line option. */
    public String name() {
        return name;
    }

    /** The default as a user would type it, or null if it cannot be typed. */
    public @Nullable String defaultText() {
        return defaultText;
    }

    @Nullable
    T byDefault() {
        return byDefault;
    }

    SettingSyntax<T> syntax() {
        return syntax;
    }

    @Override
    public String toString() {
        return name;
    }
}
