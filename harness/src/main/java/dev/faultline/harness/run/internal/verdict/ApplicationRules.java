package dev.faultline.harness.run.internal.verdict;

import dev.faultline.harness.client.internal.ChecksNoData;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.internal.CheckRecord;
import dev.faultline.harness.store.internal.ContainerTraffic;
import dev.faultline.harness.store.internal.OwnLoadRecord.Sample;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The rules that an application in the test's JVM did work, and used the containers that the faults hit. */
final class ApplicationRules {
    /** A blocked application sends nothing, so its traffic just before a fault counts. */
    private static final long LEAD_NANOS = 1_000_000_000;

    /** Named checks use the application's connections. This many packets cover a validation, a query and its transaction. */
    private static final int PACKETS_PER_CHECK = 4;

    private ApplicationRules() {}

    static List<Result> didWork(StoredRun run) {
        return run.workload() instanceof ChecksNoData
                        && run.checks().stream()
                                .allMatch(check -> check.turnedTrue().isEmpty())
                ? List.of(
                        new Result.Doubt(
                                Cause.LOAD_WITHOUT_EFFECT,
                                "nothing shows that your load did any work: add a sometimes check that it turns from false to true"))
                : List.of();
    }

    static List<Result> usedTheContainers(StoredRun run) {
        Optional<ContainerTraffic> traffic = ContainerTraffic.read(run.folder());
        if (traffic.isEmpty()) {
            return List.of();
        }
        List<CheckRecord> checks = CheckRecord.read(run.folder()).stream()
                .filter(check -> check.phase() != CheckRecord.Phase.REPORTED)
                .toList();
        for (Window fault : run.faults().faults()) {
            List<String> targets = run.test().topology().entryAmong(fault.targets());
            long from = fault.injectStart() - LEAD_NANOS;
            long to = Objects.requireNonNullElse(fault.healEnd(), Long.MAX_VALUE);
            List<Sample> samples = traffic.get().samples().stream()
                    .filter(sample -> targets.contains(sample.node()) && sample.to() > from && sample.from() < to)
                    .toList();
            long executions = checks.stream()
                    .filter(check -> samples.stream().anyMatch(sample -> overlap(check, sample)))
                    .count();
            if (!targets.isEmpty()
                    && samples.stream().mapToLong(Sample::sent).sum() <= PACKETS_PER_CHECK * executions) {
                // One fault is enough: a broken pool misses all later ones, which would crowd out the real cause.
                return List.of(new Result.Doubt(
                        Cause.LOAD_MISSED_FAULT,
                        "your load sent nothing to " + String.join(" ", targets) + " during " + fault.name() + " ("
                                + fault.summary() + ")"));
            }
        }
        return List.of();
    }

    /** An application that falls back silently keeps serving without a container, and so shows nothing about it. */
    static List<Result> usedTheContainersAgain(StoredRun run) {
        long healed = UnexplainedErrors.lastHeal(run.faults());
        Map<String, Long> lastUse = new TreeMap<>();
        ContainerTraffic.read(run.folder())
                .ifPresent(traffic ->
                        traffic.samples().forEach(sample -> lastUse.merge(sample.node(), sample.to(), Math::max)));
        return lastUse.entrySet().stream()
                .filter(use -> use.getValue() < healed)
                .<Result>map(use -> new Result.NotChecked(
                        "the recovery of " + run.test().topology().nameOf(use.getKey())
                                + " (your application sent it nothing after the faults)"))
                .toList();
    }

    private static boolean overlap(CheckRecord check, Sample sample) {
        Long from = check.from();
        Long to = check.to();
        return from != null && to != null && from <= sample.to() && to >= sample.from();
    }
}
