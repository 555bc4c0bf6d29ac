package dev.faultline.harness.run.internal.verdict;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.harness.measure.history.Reply;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds a kind of operation, such as writes, that stopped working for good while others, such as the final reads, succeed. */
final class StalledOperations {
    private static final Pattern WRITES = Pattern.compile(":?(w|append)");

    /** So many of the latest operations of a kind show whether a part of them still fails. */
    private static final int LATEST = 40;

    /** @param error whether it failed in a way that its node did not just before the first fault, as a standby does */
    private record Attempt(Operation operation, boolean served, boolean error) {
        long began() {
            return operation.invokedAt();
        }
    }

    private final List<Window> faults;
    private final long firstFault;
    private final long lastHeal;
    private final Map<String, List<Attempt>> byKind = new TreeMap<>();

    /** @param answers the errors that count as answers */
    StalledOperations(History history, FaultsRecord record, Set<String> answers) {
        faults = record.faults();
        firstFault = faults.stream().mapToLong(Window::injectStart).min().orElse(Long.MAX_VALUE);
        lastHeal = UnexplainedErrors.lastHeal(record);
        Map<List<String>, Set<String>> usualRefusals = new HashMap<>();
        for (Operation operation : history.operations()) {
            Reply reply = Reply.to(operation, answers);
            String kind = kind(operation);
            String error = String.valueOf(operation.error());
            Set<String> usual = usualRefusals.computeIfAbsent(
                    List.of(String.valueOf(operation.node()), kind), any -> new HashSet<>());
            if (operation.completedAt() < firstFault && reply.serves()) {
                usual.clear();
            } else if (operation.completedAt() < firstFault && reply == Reply.REFUSED) {
                usual.add(error);
            }
            boolean unusual = reply == Reply.UNKNOWN || (reply == Reply.REFUSED && !usual.contains(error));
            byKind.computeIfAbsent(kind, any -> new ArrayList<>()).add(new Attempt(operation, reply.serves(), unusual));
        }
        byKind.values().removeIf(attempts -> attempts.stream().noneMatch(Attempt::served));
    }

    /** The function, except that transactions that write are a kind of their own. */
    private static String kind(Operation operation) {
        boolean writes = operation.argument() instanceof List<?> steps
                && steps.stream()
                        .anyMatch(step -> step instanceof List<?> parts
                                && !parts.isEmpty()
                                && WRITES.matcher(String.valueOf(parts.get(0))).matches());
        return writes ? "writing " + operation.function() : operation.function();
    }

    /**
     * A kind that never succeeded again, although the time without faults was long, or twice enough for a failover.
     *
     * @param failover how long the system may need after a heal before it serves every kind of operation again
     */
    Optional<String> outage(Duration failover) {
        long excused = faults.isEmpty() ? 0 : failover.toNanos();
        for (Map.Entry<String, List<Attempt>> kind : byKind.entrySet()) {
            List<Attempt> errors = lastErrors(kind.getValue());
            List<Long> spans = errors.stream()
                    .collect(Collectors.groupingBy(this::healsBefore, Collectors.summarizingLong(Attempt::began)))
                    .values()
                    .stream()
                    .map(times -> times.getMax() - times.getMin())
                    .filter(span -> span > excused)
                    .toList();
            long nanos = spans.stream().mapToLong(Long::longValue).sum();
            if (spans.size() > 1 || nanos > UnexplainedErrors.FINAL_OUTAGE_NANOS_MAX + excused) {
                return Optional.of(String.format(
                        Locale.ROOT,
                        "no %s succeeded in its last %.1f s without a fault; the last one ended with: %s",
                        kind.getKey(),
                        nanos / 1e9,
                        errors.get(errors.size() - 1).operation().error()));
            }
        }
        return Optional.empty();
    }

    /** The errors after the last success that began while no fault was active. */
    private List<Attempt> lastErrors(List<Attempt> attempts) {
        int from = attempts.size();
        while (!attempts.get(from - 1).served()) {
            from--;
        }
        return attempts.subList(from, attempts.size()).stream()
                .filter(Attempt::error)
                .filter(attempt -> faults.stream()
                        .noneMatch(fault -> fault.injectStart() <= attempt.began() && !isHealed(fault, attempt)))
                .toList();
    }

    private long healsBefore(Attempt attempt) {
        return faults.stream().filter(fault -> isHealed(fault, attempt)).count();
    }

    private static boolean isHealed(Window fault, Attempt attempt) {
        return fault.healEnd() != null && fault.healEnd() <= attempt.began();
    }

    /** A remark on a kind that did not wholly return after the last heal. */
    Optional<String> remark(Duration failover) {
        for (Map.Entry<String, List<Attempt>> kind : byKind.entrySet()) {
            List<Attempt> all = kind.getValue();
            List<Attempt> after =
                    all.stream().filter(attempt -> attempt.began() >= lastHeal).toList();
            if (after.stream().anyMatch(Attempt::error) && after.stream().noneMatch(Attempt::served)) {
                return Optional.of(
                        "every " + kind.getKey() + " after the last heal ended with an error, so the run does"
                                + " not show that the system serves them again; raise --time-limit");
            }
            List<Attempt> late = latest(after.stream()
                    .filter(attempt -> attempt.began() - lastHeal > failover.toNanos())
                    .toList());
            List<Attempt> before = latest(all.stream()
                    .filter(attempt -> attempt.operation().completedAt() < firstFault)
                    .toList());
            long failed = late.stream().filter(Attempt::error).count();
            if (failed >= LATEST / 4 && !before.isEmpty() && before.stream().allMatch(Attempt::served)) {
                return Optional.of(
                        failed + " of the last " + late.size() + " " + kind.getKey() + " operations ended with"
                                + " an error although all faults were healed, and none did before the first fault; set an"
                                + " availability objective to fail such a run");
            }
        }
        return Optional.empty();
    }

    private static List<Attempt> latest(List<Attempt> attempts) {
        return attempts.subList(Math.max(0, attempts.size() - LATEST), attempts.size());
    }
}
