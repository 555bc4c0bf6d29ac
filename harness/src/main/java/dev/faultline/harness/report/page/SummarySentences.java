package dev.faultline.harness.report.page;

import dev.faultline.harness.fault.record.IdleLinkFaults;
import dev.faultline.harness.report.chart.FaultSpan;
import dev.faultline.harness.report.fault.DeploymentBlock;
import dev.faultline.harness.report.parts.Figures;
import dev.faultline.harness.report.parts.Shown;
import dev.faultline.harness.report.parts.VerdictBadge;
import dev.faultline.harness.report.parts.VerdictProse;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.VerdictRecord.Counts;
import dev.faultline.harness.store.VerdictRecord.Found;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The run in two sentences for a reader who knows no checker: the result, and what the test did. They are built from names and
 * counts, never from a checker's sentence, so they stay short whatever the checker found.
 */
final class SummarySentences {
    private static final int NAME_CHARS = 40;
    private static final int KINDS_MAX = 4;

    /** The kinds of fault whose names do not explain themselves. */
    private static final Map<String, String> FAULTS = Map.of(
            "partition", "network partition",
            "kill", "process kill",
            "pause", "process pause",
            "clock", "clock skew",
            "slow", "slow network",
            "loss", "packet loss",
            "connection", "broken connection",
            "pressure", "CPU or memory pressure",
            "disk", "disk fault",
            "membership", "membership change");

    /** The causes of an unknown verdict that say more than their group. */
    private static final Map<String, String> OBSTACLES = Map.ofEntries(
            Map.entry("nothing-tested", "the run could not have shown a violation"),
            Map.entry("never-succeeded", "at least one kind of operation never succeeded"),
            Map.entry("fault-missing", "a requested fault was not injected"),
            Map.entry("disk-unused", "the system did not use the disk that failed"),
            Map.entry("faults-refused", "every fault was refused"),
            Map.entry("unhealthy-start", "many requests failed before any fault"),
            Map.entry("never-served", "a node or a kind of request was never served"),
            Map.entry("no-progress", "the system did not serve during a fault"),
            Map.entry("may-be-stale", "data was missing that may only be late"),
            Map.entry("outage-after-faults", "the system no longer served as before"),
            Map.entry("member-not-serving", "a member behind the entry no longer answers"),
            Map.entry("backup-lags", "the backup lacks most of the writes"),
            Map.entry("group-not-reached", "the probe may not reach the whole system"),
            Map.entry("not-recovered", "the system did not recover in time"),
            Map.entry("fault-not-proved", "Faultline could not prove that every fault took effect"),
            Map.entry("objective-undecided", "an objective could not be measured"),
            Map.entry("no-migration", "no migration was seen that could be interrupted"),
            Map.entry("deployment-undecided", "a part of the deployment stayed undecided"),
            Map.entry("incident", "the run did not go as planned"));

    private final ReportInput run;
    private final VerdictBadge sign;

    SummarySentences(ReportInput run) {
        this.run = run;
        this.sign = VerdictBadge.of(run.verdict().verdict());
    }

    /** The result of a run without a violation. A violation's sentence comes with its picture. */
    String result() {
        if (sign == VerdictBadge.VALID && DeploymentBlock.of(run).isPresent()) {
            return VerdictProse.sentence(run.verdict().sentence());
        }
        long effective =
                FaultSpan.of(run).stream().filter(FaultSpan::tookEffect).count();
        return sign != VerdictBadge.VALID
                ? "The run was inconclusive: " + obstacle() + "." + commonestError()
                : "No check found a violation in " + Figures.count(operations(), "operation", "operations")
                        + (effective == 0
                                ? ", without any fault."
                                : ", despite " + Figures.count(effective, "fault", "faults") + " that took effect.");
    }

    private String commonestError() {
        return run.verdict().causes().stream()
                .findFirst()
                .filter(cause -> List.of("never-succeeded", "unhealthy-start").contains(cause.code()))
                .flatMap(cause -> new ErrorCounts(run.calls()).commonest())
                .map(error -> " The commonest error was “" + Shown.cut(error, 80) + "”.")
                .orElse("");
    }

    private long operations() {
        return Math.max(
                run.calls().size(),
                run.verdict().operations().values().stream()
                        .mapToLong(Counts::total)
                        .sum());
    }

    /** {@code Faultline sent 4,243 operations to 5 nodes in 33.08 s and injected 1 fault (network partition).} */
    String test() {
        long operations = operations();
        if (operations == 0) {
            return "Faultline recorded no operations.";
        }
        String node = run.simulated() ? "simulated node" : "node";
        String sent = "Faultline sent " + Figures.count(operations, "operation", "operations") + " to "
                + Figures.count(run.nodes().size(), node, node + "s");
        if (run.isWindow()) {
            return sent + ".";
        }
        return sent + " in " + Figures.duration(run.end()) + faults() + ".";
    }

    private String faults() {
        List<FaultsRecord.Window> faults = run.faults().faults();
        if (faults.isEmpty()) {
            return run.test().faults().isEmpty() ? " and injected no faults" : " but recorded no faults";
        }
        Map<String, Long> kinds = faults.stream()
                .collect(Collectors.groupingBy(FaultsRecord.Window::kind, TreeMap::new, Collectors.counting()));
        String named = kinds.size() > KINDS_MAX
                ? " of " + kinds.size() + " kinds"
                : kinds.keySet().stream()
                        .map(kind -> FAULTS.getOrDefault(kind, Shown.cut(kind, NAME_CHARS)))
                        .collect(Collectors.joining(", ", " (", ")"));
        long unproved = faults.size() - run.proved();
        String which = unproved == faults.size() ? "which" : Figures.count(unproved) + " of which";
        return " and injected " + Figures.count(faults.size(), "fault", "faults") + named
                + (unproved == 0 ? "" : ", " + which + " may not have taken effect");
    }

    private Optional<Found> decisive() {
        return run.verdict().findings().stream()
                .filter(found -> VerdictBadge.of(found.verdict()) == sign)
                .findFirst();
    }

    /** A cause in a few words; empty for a cause of release 0.5 or older. */
    static Optional<String> title(VerdictRecord.Reason cause) {
        return Optional.ofNullable(cause.group()).map(group -> OBSTACLES.getOrDefault(cause.code(), group.sentence()));
    }

    private String obstacle() {
        FaultsRecord.Recovery recovery = run.faults().recovery();
        if (run.verdict().findings().isEmpty()) {
            return "the run has not been checked";
        }
        if (run.calls().size() == 0) {
            return "there was nothing to check";
        }
        Optional<VerdictRecord.Reason> first = run.verdict().causes().stream().findFirst();
        String code = first.map(VerdictRecord.Reason::code).orElse("");
        Optional<String> title = first.flatMap(SummarySentences::title);
        if (title.isPresent()) {
            return title.get();
        }
        // Without groups, the causes are in no useful order.
        if (run.faults().faults().stream()
                .anyMatch(fault -> !ReportInput.proved(fault)
                        && !run.faults().excuses(fault)
                        && !IdleLinkFaults.includes(fault))) {
            return "Faultline could not prove that every fault took effect";
        }
        if (recovery != null && recovery.recoveredAt() == null) {
            return "the system did not recover in time";
        }

        if (OBSTACLES.containsKey(code)) {
            return OBSTACLES.get(code);
        }
        return switch (decisive().map(Found::checker).orElse("")) {
            case "stats" -> "at least one kind of operation never succeeded";
            case "overload" -> "the run does not show whether the system recovers from overload";
            case "objectives" -> "an objective could not be measured";
            case "backup" -> "the backup could not be checked";
            case "proof" -> "the run did not go as planned";
            default -> "Faultline could not decide whether the results are correct";
        };
    }
}
