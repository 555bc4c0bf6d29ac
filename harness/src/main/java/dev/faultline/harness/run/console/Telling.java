package dev.faultline.harness.run.console;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.drill.alerts.AlertSummaryPrinter;
import dev.faultline.harness.metrics.record.AlertFigures;
import dev.faultline.harness.objective.KeyMetric;
import dev.faultline.harness.option.Amounts;
import dev.faultline.harness.report.parts.Figures;
import dev.faultline.harness.search.record.FaultsLeftOut;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.store.BalancingFigures;
import dev.faultline.harness.store.FaultFigures;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.MetricsRecord;
import dev.faultline.harness.store.OpenLoopFigures.Overload;
import dev.faultline.harness.store.RateFigures;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.ShardFigures;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.launch.CommandPrinter;
import dev.faultline.harness.store.launch.LaunchRecord;
import dev.faultline.harness.store.load.LoadWaitsRecord;
import dev.faultline.harness.support.Verbosity;
import dev.faultline.harness.verdict.record.Diagnosis;
import dev.faultline.harness.verdict.record.VerdictDetailLines;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The run printer: it formats a run's headline and prints its verdict. */
public final class Telling {
    private static final int FAULTS_LISTED = 10;

    private Telling() {}

    /** One line that describes the test, with its seed. */
    public static String headline(Test test, String provider) {
        boolean mayLowerRate = test.system().origin().isPresent()
                && !provider.equals("sim")
                && !test.settings().has(Setting.RATE)
                && test.objectives().isEmpty();
        return String.format(
                Locale.ROOT,
                "Faultline %s · seed %d · %s · %d %s %s · %s · %s%s%s",
                test.version(),
                test.seed().value(),
                test.system().name(),
                test.shape().nodes(),
                test.shape().nodes() == 1 ? "node" : "nodes",
                place(provider),
                test.workload().name(),
                test.settings().sendSingleOperations()
                        ? "single operations"
                        : Amounts.plain(test.shape().timeLimit().toMillis() / 1000.0)
                                + (mayLowerRate ? " s at up to " : " s at ")
                                + test.shape().pacing().rate() + " op/s",
                test.shape().pacing().openLoop() ? " in an open loop" : "",
                test.faults().isEmpty() ? "" : " · " + String.join(" ", test.faults()));
    }

    private static String place(String provider) {
        return switch (provider) {
            case "docker" -> "in Docker";
            case "sim" -> "in simulation";
            case "url" -> "at a URL";
            case "ssh" -> "on hosts over SSH";
            default -> "in " + provider;
        };
    }

    /** Prints the verdict, its reason, the path of the report and the command that repeats the run. */
    public static void verdict(Console console, Test test, RunFolder folder, VerdictRecord verdict) {
        verdict(console, test, folder, verdict, test.launch());
    }

    /** Prints the same, but with this command for repeating the run. */
    public static void verdict(
            Console console, Test test, RunFolder folder, VerdictRecord verdict, LaunchRecord again) {
        FaultsLeftOut.warning(folder, verdict).ifPresent(warning -> console.sentence("  left out   " + warning));
        verdict(console, folder, verdict);
        String expect = test.expect();
        if (expect != null) {
            boolean met = expect.equals(verdict.verdict());
            console.line(met ? "the verdict is as expected" : "expected " + expect.toUpperCase(Locale.ROOT));
        }
        console.command("again:  "
                + CommandPrinter.forConsole(LoadWaitsRecord.read(folder).withChosenRate(again)));
    }

    /** Prints the main metrics, the verdict, its reason and the path of the report. */
    public static void verdict(Console console, RunFolder folder, VerdictRecord verdict) {
        long operations = verdict.operations().values().stream()
                .mapToLong(VerdictRecord.Counts::total)
                .sum();
        long ok = verdict.operations().values().stream()
                .mapToLong(VerdictRecord.Counts::ok)
                .sum();
        if (Files.exists(folder.metrics())) {
            MetricsRecord metrics = Json.read(folder.metrics(), MetricsRecord.class);
            load(console, metrics);
            failedRequests(console, metrics);
            keyMetrics(console, KeyMetric.of(metrics, Json.read(folder.faults(), FaultsRecord.class), verdict));
            metrics.balancing().forEach(group -> balancing(console, group, folder));
            Optional.ofNullable(metrics.shards()).ifPresent(shards -> shards(console, shards));
        }
        AlertFigures.read(folder).map(AlertSummaryPrinter::of).ifPresent(lines -> lines.forEach(console::sentence));
        console.details()
                .step(
                        "checked",
                        String.format(Locale.ROOT, "%,d operations, %,d ok", operations, ok),
                        verdict.checkMillis());
        Optional<Diagnosis> diagnosis = Diagnosis.read(folder);
        if (Verbosity.isVerbose() || diagnosis.isEmpty()) {
            console.sentence(verdict.verdict().toUpperCase(Locale.ROOT) + "  " + verdict.sentence());
            VerdictDetailLines.of(verdict, verdict.story()).forEach(line -> console.sentence("  " + line));
            diagnosis.flatMap(Diagnosis::timing).ifPresent(timing -> console.sentence("  " + timing));
        } else {
            console.line("");
            ShortResult.lines(console, verdict, diagnosis.get()).forEach(console::line);
        }
        console.line("report: " + folder.report());
    }

    private static void keyMetrics(Console console, List<KeyMetric> metrics) {
        String measured = metrics.stream()
                .filter(metric -> metric.state() != KeyMetric.State.MISSING)
                .map(metric -> metric.name() + " " + metric.text())
                .collect(Collectors.joining(", "));
        if (!measured.isEmpty()) {
            console.sentence("  metrics    " + measured);
        }
    }

    private static void load(Console console, MetricsRecord metrics) {
        RateFigures rate = metrics.rate();
        if (rate == null) {
            return;
        }
        // The achieved rate is a result where the user chose an open loop or a changing rate.
        Console shown = rate.series() == null ? console.details() : console;
        shown.sentence(("  load       " + Figures.rate(rate)).replace('\u00a0', ' '));
        rate.overloads().stream()
                .filter(overload -> overload.outcome().equals(Overload.RECOVERED))
                .forEach(overload -> console.sentence("  overload   " + overload.sentence()));
        if (rate.warning() != null) {
            console.note(rate.warning());
        }
        if (metrics.routingWarning() != null) {
            console.note(metrics.routingWarning());
        }
    }

    /** Lists the faults in which requests were refused or had an unknown outcome, the worst first. */
    private static void failedRequests(Console console, MetricsRecord metrics) {
        ToLongFunction<FaultFigures> failed = fault -> Objects.requireNonNullElse(fault.failedRequests(), 0L);
        List<String> counts = metrics.recovery().stream()
                .filter(fault -> failed.applyAsLong(fault) > 0)
                .sorted(Comparator.comparingLong(failed).reversed())
                .map(fault -> String.format(Locale.ROOT, "%,d in %s", failed.applyAsLong(fault), fault.fault()))
                .toList();
        if (!counts.isEmpty()) {
            console.sentence("  requests   not served: "
                    + counts.stream().limit(FAULTS_LISTED).collect(Collectors.joining(", "))
                    + (counts.size() > FAULTS_LISTED ? "; metrics.json has the other faults" : ""));
        }
    }

    private static void balancing(Console console, BalancingFigures group, RunFolder folder) {
        Topology topology = Json.read(folder.test(), TestRecord.class).topology();
        String shares = group.replicas().stream()
                .map(each -> String.format(Locale.ROOT, "%s %.1f %%", topology.nameOf(each.node()), 100 * each.share()))
                .collect(Collectors.joining(", "));
        console.sentence("  balancing  " + shares + " of the requests to " + group.group()
                + (group.scaledOut() ? ", not counting added replicas" : ""));
        group.outages()
                .forEach(outage -> console.details()
                        .line("             " + outage.fault() + " on "
                                + topology.nameOf(outage.node()) + ": traffic went on for "
                                + (outage.untilHeal() ? "at least " : "") + seconds(outage.trafficFor())
                                + (outage.shareBackAfter() == null
                                        ? ", and its share was not seen to come back"
                                        : ", and its share was back after " + seconds(outage.shareBackAfter()))));
    }

    private static void shards(Console console, ShardFigures shards) {
        String coldest = shards.shards().stream()
                .filter(shard -> shard.uptime().upNanos() < shard.uptime().totalNanos())
                .min(Comparator.comparing(shard -> (double) shard.uptime().upNanos()
                        / (double) shard.uptime().totalNanos()))
                .map(shard -> "; least available: " + shard.name() + ", " + Figures.percent(shard.uptime()))
                .orElse("");
        console.sentence(("  shards     longest time in doubt "
                        + seconds(shards.inDoubt().longest()) + ", blocked on locks "
                        + seconds(shards.blocked().longest()) + coldest)
                .replace('\u00a0', ' '));
    }

    private static String seconds(@Nullable Long nanos) {
        return nanos == null ? "an unknown time" : String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
}
