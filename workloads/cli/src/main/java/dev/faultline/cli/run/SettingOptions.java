package dev.faultline.cli.run;

import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.TestSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** The command-line option and the help of each {@link Setting}. Names, defaults and parsers come from that table. */
final class SettingOptions {
    @Spec(Spec.Target.MIXEE)
    CommandSpec command = CommandSpec.create();

    /** Picocli calls this method when it adds these options to a command. */
    @Spec
    void declare(CommandSpec own) {
        Stream.of(load(), faults(), searches(), verdict(), drills())
                .flatMap(List::stream)
                .forEach(option -> own.addOption(option.build()));
    }

    /**
     * A copy of the settings with the options that the user typed.
     *
     * @throws IllegalArgumentException with one line that names the option and what is allowed
     */
    TestSettings applyTo(TestSettings base) {
        // A command may have replaced some of these options, so only its own model has what was typed.
        CommandSpec parsed =
                command.commandLine() == null ? command : command.commandLine().getCommandSpec();
        TestSettings settings = base;
        for (Setting<?> setting : Setting.all()) {
            OptionSpec option = parsed.findOption(setting.name());
            for (String text : option == null ? List.<String>of() : option.originalStringValues()) {
                settings = settings.withText(setting, text);
            }
        }
        return settings;
    }

    private static List<OptionSpec.Builder> load() {
        return List.of(
                value(
                                Setting.NODES,
                                "N",
                                "The number of nodes. Default: depends on the system; \"faultline list SYSTEM\" shows it.")
                        .type(Integer.class),
                value(
                        Setting.CONCURRENCY,
                        "N|Mn",
                        "The number of clients; 2n means two per node. Default: 2n, but 20 clients if the system is"
                                + " a single real (not simulated) node. A slow system of your own gets fewer."),
                value(
                        Setting.RATE,
                        "R[..R][:TIME],...",
                        "Operations per second, for all clients together. 50..2000 is a ramp, and 50:10s,500:5s,50"
                                + " has three stages, of which the last takes the remaining time. Default: the system's own"
                                + " rate, or else ${DEFAULT-VALUE}, or less if the system does not keep up."),
                flag(
                        Setting.OPEN_LOOP,
                        "Sends requests on schedule, whatever the replies, and measures latency from the time a"
                                + " request was due. --concurrency (default: about 64) limits the requests in flight; requests"
                                + " beyond the limit count as failed."),
                value(
                        Setting.TIME_LIMIT,
                        "TIME",
                        "How long the clients run. They go on for up to as long again if a requested fault has not come"
                                + " yet. Default: ${DEFAULT-VALUE} s, or longer if the faults need it."),
                value(
                        Setting.OP_TIMEOUT,
                        "TIME",
                        "How long a client waits before it records an operation's outcome as unknown. Default:"
                                + " ${DEFAULT-VALUE}, unless the system sets another value or is measured to be slow."),
                value(
                        Setting.LATENCY,
                        "TIME",
                        "In simulation, the mean latency of messages between nodes. Default: 0.1 to 4 ms,"
                                + " chosen by the seed."),
                value(
                                Setting.OPTIONS,
                                "KEY=VALUE",
                                "Sets an option of the system or workload, such as reads=serializable. "
                                        + "\"faultline list NAME\" shows the options.")
                        .names("-o", "--option")
                        .type(Map.class)
                        .auxiliaryTypes(String.class, String.class));
    }

    private static List<OptionSpec.Builder> faults() {
        return List.of(
                value(
                        Setting.FAULTS,
                        "KIND[:SHAPE][@TARGET][=WEIGHT],...",
                        "The kinds of faults to inject, in an order that the seed determines, such as"
                                + " partition,kill,pause. Default: none.",
                        "A kind with weight 3 is injected three times as often as one with the default weight of 1.",
                        "KIND:SHAPE, such as disk:lose, injects only one variant (shape) of that kind.",
                        "KIND@TARGET, such as kill@leader, aims that kind at one of the targets of --targets.",
                        "Fields follow a space: 'slow@db latencyMillis=2000'.",
                        "KIND+KIND, such as pause+slow, makes these faults overlap. Only partition+kill is a kind of its own:"
                                + " it kills the nodes on one side of a partition.",
                        "An action of the system, such as compact on etcd, is also a KIND. \"faultline list SYSTEM\""
                                + " shows the system's faults and actions."),
                value(
                                Setting.FAULT_LIMITS,
                                "KIND=N",
                                "Injects at most N faults of a kind, such as kill=2. Default: no limit.")
                        .type(Map.class)
                        .auxiliaryTypes(String.class, Integer.class),
                value(
                                Setting.SCHEDULE,
                                "FILE",
                                "Injects exactly the faults in this file, instead of random ones from --faults. Use the"
                                        + " schedule.json of an earlier run, or write your own file. You can also use the asked.json that"
                                        + " the shrink command writes, which lists the clients' exact operations too.")
                        .type(Path.class),
                value(
                        Setting.TARGETS,
                        "TARGET,...",
                        "Which nodes a fault may affect. A target may also be a service, a group, a part of one"
                                + " (db:leader), a zone (zone:a) or links (app/db). Default: ${DEFAULT-VALUE}."),
                value(
                        Setting.FAULT_INTERVAL,
                        "TIME",
                        "The fault-free time before each fault. Default: ${DEFAULT-VALUE}."),
                value(
                        Setting.FAULT_HOLD,
                        "TIME",
                        "The duration of each random fault, unless it owes a failover. Default: 4 to 10 s depending on the kind, and"
                                + " longer for systems that fail over slowly."),
                value(
                                Setting.OVERLAP,
                                "N",
                                "Lets up to N random faults be active at once. To make particular kinds overlap, join them"
                                        + " with + in --faults, as in pause+slow. Default: ${DEFAULT-VALUE}.")
                        .type(int.class),
                trap(),
                value(Setting.FIRST_FAULT, "TIME", "Lets the cluster work for this long before the first fault."),
                flag(
                        Setting.FINAL_RESTART,
                        "Kills and restarts every node before the final reads, so that they show what is on the disks."
                                + " The nodes restart together if --targets allows that. The run is UNKNOWN unless the system serves before then."),
                flag(
                        Setting.RAPID,
                        "Lets a fault come before the cluster has recovered from the last one. A node counts as hit until then,"
                                + " and no more nodes are hit than --targets allows. Use it with --safety-only."));
    }

    private static OptionSpec.Builder trap() {
        return repeated(
                Setting.TRAP,
                "'FAULT EVENT'",
                "A fault that waits for a file call, as in 'kill first-write log.#'. The form is FAULT[@NODE] CALL FILE [N] [first-start]."
                        + " The faults are kill, lose, torn, reorder, lose-strict, eio, full and delay. The calls are create, first-write, write,"
                        + " sync, resize, rename and delete.",
                "'FAULT everywhere' searches all crash points. 'during WHAT' in place of first-start repeats one attempt of that search; WHAT is load, restart,"
                        + " leader-change, recovery or an action.",
                "'every-catch-up' interrupts the catch-ups of a replica at each point. 'kill end of message 1 during catch-up-600+restart' interrupts one.",
                "'every-write' tries a race, a reset, a close and a kill at each write between tiers, and 'every-call' at each call. 'kill after api/postgres COMMIT' tries one.",
                "'race every-pair' races any two writes of a journey, and compares the outcome with their serial orders.",
                "'every-migration-call' kills the new version after each durable call of its start, and races two of its replicas. 'kill after app/db COMMIT 3 during upgrade' tries one.",
                "'kill log REGEX' kills a node that logs a match, and 'kill leader-change' a new leader. Repeat the option for several traps.");
    }

    private static List<OptionSpec.Builder> searches() {
        return List.of(
                value(
                        Setting.STACKS,
                        "N",
                        "On how many stacks a search at calls runs its trials at once. Default: as many as the cores and the memory allow, if the search is long enough."),
                value(Setting.SHARD, "K/N", "Splits a search at calls between N jobs, and tries share K, as in 2/4."),
                value(
                        Setting.TRIAL_TIME,
                        "TIME",
                        "Makes a search at calls a sample, whose trials take about this long. The test history orders them: earlier failures"
                                + " and new or changed points come first, and then those that were tried longest ago. The run is UNKNOWN unless the time covers the former."));
    }

    private static List<OptionSpec.Builder> verdict() {
        return List.of(
                value(
                        Setting.EXPECT,
                        "VERDICT",
                        "The expected verdict: valid, invalid or unknown. The exit code is then 0 if the run has"
                                + " that verdict, 2 if its verdict is unexpectedly unknown, and 1 otherwise."),
                repeated(
                        Setting.OBJECTIVES,
                        "METRIC<BOUND",
                        "A bound on a metric, such as rto<10s or availability>=99%%. Use <, <=, > or >=, and"
                                + " quote it for the shell. Repeat the option or use commas for several bounds.",
                        "A run whose metric is outside the bound is invalid. If the metric cannot be measured, the verdict is"
                                + " unknown."),
                value(
                        Setting.SLOW_AFTER,
                        "TIME",
                        "Operations slower than this count as downtime in the availability and recovery"
                                + " metrics. Default: 1s, unless the system sets another value."),
                value(
                        Setting.RECOVERY_TIME,
                        "TIME",
                        "How long the system may take to warm up, to fail over during a fault, and to serve as before"
                                + " after the last fault. Default: ${DEFAULT-VALUE}, unless the system sets another value."),
                value(
                        Setting.MAX_ERRORS,
                        "PERCENT",
                        "The share of each kind of request that may end in errors before any fault, on the node that serves"
                                + " it best. With more, the run cannot be valid. Default: 10%%."),
                flag(
                        Setting.SAFETY_ONLY,
                        "Lets a run be valid even if no operation succeeds during its faults. Use it for tests with"
                                + " many short faults. Operations must still succeed in a fifth of the gaps between faults, and"
                                + " the cluster must recover at the end."),
                value(
                                Setting.STOP_ON_VIOLATION,
                                "yes|no",
                                "Checks the history during the run and stops within seconds of a violation. Default:"
                                        + " yes if --time-limit is 10 minutes or more, except in simulation. Shorter runs print it at once.")
                        .arity("0..1")
                        .fallbackValue("yes"));
    }

    private static List<OptionSpec.Builder> drills() {
        return List.of(
                repeated(
                        Setting.SCRAPE,
                        "ENDPOINT",
                        "Starts a Prometheus that scrapes [JOB=][TARGET:]PORT[/PATH][?QUERY], such as 2379 (on all nodes) or"
                                + " app:8080. TARGET is a node, a service or a group. Repeat the option for several endpoints."),
                repeated(
                        Setting.ALERT_RULES,
                        "FILE",
                        "A rule file or a PrometheusRule manifest for that Prometheus. The report shows the alerts of each fault, and the"
                                + " objective alert:FAULT=NAME checks them. Repeat the option for several files."),
                value(
                        Setting.SCRAPE_INTERVAL,
                        "TIME",
                        "How often that Prometheus scrapes its endpoints and evaluates its rules. Default: 1s."),
                value(
                        Setting.PROMETHEUS,
                        "SERVICE[:PORT]",
                        "Uses this Prometheus of the Compose file, with its own targets and rules, instead of"
                                + " starting one."),
                repeated(
                        Setting.PLOT,
                        "PROMQL",
                        "Draws a PromQL expression on the report's timeline. To give it a title, write 'TITLE:"
                                + " EXPRESSION'. Repeat the option for several rows. Default: up."),
                flag(
                        Setting.FINAL_FAILOVER,
                        "After the final reads, pauses each member in turn. The others must accept a write and return the data."),
                value(
                        Setting.BACKUP_AT,
                        "TIME",
                        "Takes a backup at this time during the load. After the load, destroys the data of all nodes,"
                                + " restores the backup and checks it. Needs the provider docker, and the workload bank, set or"
                                + " set-full."),
                value(
                        Setting.CRASH_IMAGES,
                        "TIME",
                        "After the load, spends about this long on starting a single node on the states"
                                + " that a power failure could have left."),
                value(
                        Setting.CRASH_SHAPES,
                        "SHAPE,...",
                        "The power failures of --crash-images: lose, torn, reorder or lose-strict. Default: ${DEFAULT-VALUE}."),
                flag(
                        Setting.CAPTURE,
                        "Captures each node's network traffic and keeps at most 64 MiB as a pcap file. These"
                                + " files may contain passwords, so they are stored outside the results, where only you can read them."));
    }

    private static OptionSpec.Builder flag(Setting<Boolean> setting, String help) {
        return OptionSpec.builder(setting.name()).type(boolean.class).description(help);
    }

    private static OptionSpec.Builder value(Setting<?> setting, String label, String... help) {
        return OptionSpec.builder(setting.name())
                .type(String.class)
                .defaultValue(setting.defaultText())
                .paramLabel(label)
                .description(help);
    }

    private static OptionSpec.Builder repeated(Setting<?> setting, String label, String... help) {
        return value(setting, label, help).type(List.class).auxiliaryTypes(String.class);
    }
}
