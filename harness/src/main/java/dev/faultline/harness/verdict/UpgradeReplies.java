package dev.faultline.harness.verdict;

import dev.faultline.checkers.history.FailureKind;
import dev.faultline.checkers.history.Operation;
import dev.faultline.harness.fault.record.UpgradeCourse.Period;
import dev.faultline.harness.metrics.history.ReplyCategory;
import dev.faultline.harness.service.steady.RequestKind;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.verdict.explain.NeverSucceededExplainer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Compares the replies in the periods of an upgrade with those before it, for each kind of request.
 *
 * <p>An <i>error of the service</i> is one that only a running replica can have caused. A timeout or a balancer's error may
 * also come from a busy machine or a replica that the balancer still avoids, so it never proves a failure.
 */
final class UpgradeReplies {
    private static final int BASELINE_REQUESTS = 20;
    private static final double HEALTHY_SHARE = 0.9;
    private static final double FAILING_SHARE = 0.2;
    private static final int ERRORS_MIN = 3;

    /** How long the effects of another fault may outlast its heal. */
    private static final long AFTERMATH_NANOS = 3_000_000_000L;

    private static final Set<Integer> GATEWAY_ERRORS = Set.of(502, 503, 504);
    private static final List<FailureKind> NO_PROOF =
            List.of(FailureKind.TIMED_OUT, FailureKind.NOT_SENT, FailureKind.THROTTLED, FailureKind.UNREAD_REPLY);

    /** @param isProved whether the versions are certainly the cause */
    record Problem(boolean isProved, String sentence) {}

    private final Map<String, List<Operation>> byKind;
    private final Window upgrade;
    private final List<Window> otherFaults;

    UpgradeReplies(List<Operation> operations, Window upgrade, FaultsRecord faults) {
        this.byKind =
                operations.stream().collect(Collectors.groupingBy(RequestKind::of, TreeMap::new, Collectors.toList()));
        this.upgrade = upgrade;
        this.otherFaults = faults.faults().stream()
                .filter(fault -> !fault.name().equals(upgrade.name()))
                .toList();
    }

    long start(Period period) {
        return ProgressInFaultsRule.start(upgrade) + period.fromNanos();
    }

    long end(Period period) {
        return ProgressInFaultsRule.start(upgrade) + period.toNanos();
    }

    /** Whether another fault may explain what happened between these times. */
    boolean isDisturbed(long from, long to) {
        return otherFaults.stream()
                .anyMatch(fault -> fault.injectStart() <= to
                        && (fault.healEnd() == null || fault.healEnd() + AFTERMATH_NANOS >= from));
    }

    /** The operations of all kinds that began and ended between these times. */
    List<Operation> between(long from, long to) {
        return byKind.keySet().stream()
                .flatMap(kind -> between(kind, from, to).stream())
                .toList();
    }

    private List<Operation> between(String kind, long from, long to) {
        return select(
                byKind.getOrDefault(kind, List.of()),
                operation ->
                        operation.invokedAt() >= from && operation.completedAt() >= 0 && operation.completedAt() <= to);
    }

    List<Operation> before() {
        return between(0, upgrade.injectStart());
    }

    private List<Operation> before(String kind) {
        return between(kind, 0, upgrade.injectStart());
    }

    /** Whether clients have reached both the old and the new replicas of this period themselves. */
    boolean tellsReplicasApart(Period mixed) {
        return byKind.keySet().stream().anyMatch(kind -> wasServedByBoth(kind, mixed));
    }

    private boolean wasServedByBoth(String kind, Period mixed) {
        return wasHealthy(on(mixed.oldNodes(), before(kind))) && wasHealthy(on(mixed.newNodes(), before(kind)));
    }

    /**
     * What failed while old and new replicas ran. The new replica is the control for the old ones. Where clients cannot choose
     * a replica, the control is the time in which all were new.
     *
     * @param allNew that time; empty if the replicas form a cluster, whose failovers cause errors too
     */
    List<Problem> sideBySide(Period mixed, Optional<Period> allNew) {
        List<Problem> problems = new ArrayList<>();
        for (String kind : byKind.keySet()) {
            List<Operation> sent = between(kind, start(mixed), end(mixed));
            if (wasServedByBoth(kind, mixed)) {
                List<Operation> toNew = on(mixed.newNodes(), sent);
                boolean newServes = isHealthy(secondHalf(toNew, mixed));
                failing(kind + " requests to the old replicas", on(mixed.oldNodes(), sent), mixed, newServes)
                        .map(problem -> newServes ? problem.with(", while the new replica's succeeded") : problem)
                        .ifPresent(problem -> problems.add(problem.quoting()));
                failing(kind + " requests to the new replica", toNew, mixed, false)
                        .ifPresent(problem -> problems.add(problem.quoting()));
            } else if (wasHealthy(before(kind))) {
                boolean newServes = allNew.filter(
                                period -> isHealthy(secondHalf(between(kind, start(period), end(period)), period)))
                        .isPresent();
                failing(kind + " requests", sent, mixed, newServes)
                        .map(problem ->
                                newServes ? problem.with(", and succeeded once all replicas were new") : problem)
                        .ifPresent(problem -> problems.add(problem.quoting()));
            }
        }
        return problems;
    }

    /**
     * What failed after all services had changed to one version.
     *
     * @param until when the version changed again. Only requests that never succeeded before then prove a failure
     */
    List<Problem> onOneVersion(Period period, long until) {
        List<Problem> problems = new ArrayList<>();
        for (String kind : byKind.keySet()) {
            List<Operation> sent = between(kind, start(period), until);
            if (before(kind).stream().anyMatch(Operation::isOk)
                    && !sent.isEmpty()
                    && sent.stream().noneMatch(UpgradeReplies::serves)) {
                List<Operation> errors = errorsOfService(sent, period);
                String sentence = "all " + sent.size() + " " + kind + " requests failed, which had succeeded before";
                problems.add(
                        new Failing(errors.size() >= ERRORS_MIN, sentence, errors.isEmpty() ? sent : errors).quoting());
            } else if (until == end(period) && wasHealthy(before(kind))) {
                // In any other case, the rules on the recovery see how these requests end.
                failing(kind + " requests", sent, period, false).ifPresent(problem -> problems.add(problem.quoting()));
            }
        }
        return problems;
    }

    /** A problem whose sentence still lacks the client's error. */
    private record Failing(boolean isProved, String sentence, List<Operation> failed) {
        Failing with(String clause) {
            return new Failing(isProved, sentence + clause, failed);
        }

        Problem quoting() {
            return new Problem(
                    isProved, sentence + " (" + NeverSucceededExplainer.brief(failed.get(failed.size() - 1)) + ")");
        }
    }

    /** Clients and balancers need a moment after each replacement, so the second half of a period decides. */
    private Optional<Failing> failing(String subject, List<Operation> sent, Period period, boolean controlHolds) {
        List<Operation> late = secondHalf(sent, period);
        if (late.isEmpty() || servedShare(late) > 1 - FAILING_SHARE) {
            return Optional.empty();
        }
        List<Operation> failed = select(sent, operation -> !serves(operation));
        List<Operation> errors = errorsOfService(sent, period);
        boolean proved = controlHolds
                && errors.size() >= ERRORS_MIN
                && !secondHalf(errors, period).isEmpty();
        String sentence = failed.size() + " of " + sent.size() + " " + subject + " failed";
        return Optional.of(new Failing(proved, sentence, errors.isEmpty() ? failed : errors));
    }

    private List<Operation> errorsOfService(List<Operation> sent, Period period) {
        return select(
                sent,
                operation -> !serves(operation)
                        && NO_PROOF.stream().noneMatch(operation::failedWith)
                        && !GATEWAY_ERRORS.contains(operation.errorStatus())
                        && !isDisturbed(start(period), operation.completedAt()));
    }

    private List<Operation> secondHalf(List<Operation> sent, Period period) {
        long middle = start(period) + (end(period) - start(period)) / 2;
        return select(sent, operation -> operation.invokedAt() >= middle);
    }

    private static boolean wasHealthy(List<Operation> earlier) {
        return isHealthy(earlier.subList(Math.max(0, earlier.size() - BASELINE_REQUESTS), earlier.size()));
    }

    private static boolean isHealthy(List<Operation> sent) {
        return !sent.isEmpty() && servedShare(sent) >= HEALTHY_SHARE;
    }

    private static double servedShare(List<Operation> sent) {
        return (double) select(sent, UpgradeReplies::serves).size() / sent.size();
    }

    static boolean serves(Operation operation) {
        return ReplyCategory.to(operation).serves();
    }

    static List<Operation> on(List<String> nodes, List<Operation> sent) {
        return select(sent, operation -> operation.node() != null && nodes.contains(operation.node()));
    }

    static List<Operation> select(List<Operation> operations, Predicate<Operation> wanted) {
        return operations.stream().filter(wanted).toList();
    }
}
