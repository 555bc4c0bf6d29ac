package dev.faultline.harness.run.internal.verdict.analysis;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.harness.internal.Durations;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.ProcessEffect;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Relates lost operations to the faults that followed their acknowledgement, or that were active at that time.
 *
 * <p>In a run with many faults, every operation precedes one, even if the system drops writes at random. So a fault is
 * named only if the losses reach up to it, and if they lie closer to the faults than chance explains. If a share s of
 * all acknowledgements is at least as close to a fault as the farthest loss, then n random losses would all be that
 * close with probability s^n.
 */
final class LossFaultCorrelator {
    private static final double CHANCE_MAX = 0.05;

    /** The last loss before a fault may precede it by this long, or by a quarter of the time that the losses span. */
    static final long GAP_NANOS_MAX = 1_000_000_000L;

    /** A consumer that stops at a fault may be this far behind the acknowledgements. */
    private static final long BACKLOG_NANOS_MAX = 3_000_000_000L;

    private static final long TENTH_NANOS = 100_000_000;
    private static final int FAULTS_NAMED_MAX = 3;

    private final List<Window> windows;
    private final List<Operation> lost;
    private final long[] acknowledgements;

    /**
     * The relation between the losses and the faults.
     *
     * @param duringFaults whether it includes losses that were acknowledged while a fault was active
     */
    record Explanation(String clause, boolean duringFaults, double chance) {}

    LossFaultCorrelator(List<Operation> lost, List<Window> windows, History history) {
        this.lost = lost;
        this.windows = windows.stream()
                .sorted(Comparator.comparingLong(LossFaultCorrelator::onset))
                .toList();
        Set<String> functions = lost.stream().map(Operation::function).collect(Collectors.toSet());
        this.acknowledgements = history.operations().stream()
                .filter(operation -> operation.isOk() && functions.contains(operation.function()))
                .mapToLong(Operation::completedAt)
                .toArray();
    }

    /** Empty if the times do not point to a fault. */
    Optional<Explanation> explain() {
        return everythingSinceAFault().or(this::closeToFaults);
    }

    /** A part of the system that never resumes its work, such as a consumer, loses everything from a fault onwards. */
    private Optional<Explanation> everythingSinceAFault() {
        Set<Long> losses = lost.stream()
                .filter(Operation::isOk)
                .map(Operation::completedAt)
                .collect(Collectors.toSet());
        long lastKept = Arrays.stream(acknowledgements)
                .filter(at -> !losses.contains(at))
                .max()
                .orElse(Long.MAX_VALUE);
        long since = Arrays.stream(acknowledgements).filter(at -> at > lastKept).count();
        Window fault = faultOf(lastKept, true);
        if (fault == null || onset(fault) - lastKept > BACKLOG_NANOS_MAX || 4 * since < 3L * lost.size()) {
            return Optional.empty();
        }
        long healed = Objects.requireNonNullElse(fault.healEnd(), Long.MAX_VALUE);
        if (losses.stream().noneMatch(at -> at - GAP_NANOS_MAX > healed)) {
            return Optional.empty();
        }
        String clause = "the last operation that survived was acknowledged " + when(fault, List.of(lastKept))
                + ", and all later ones were lost, even after that fault had ended";
        return Optional.of(new Explanation(clause, false, 0));
    }

    private Optional<Explanation> closeToFaults() {
        Optional<Explanation> before = explain(false);
        Optional<Explanation> during = explain(true);
        return before.isEmpty()
                        || (during.isPresent()
                                && during.get().chance() < before.get().chance())
                ? during
                : before;
    }

    private Optional<Explanation> explain(boolean during) {
        Map<Window, List<Long>> byFault = new LinkedHashMap<>();
        lost.stream()
                .filter(Operation::isOk)
                .map(Operation::completedAt)
                .sorted()
                .forEach(at -> {
                    Window fault = faultOf(at, during);
                    if (fault != null) {
                        byFault.computeIfAbsent(fault, any -> new ArrayList<>()).add(at);
                    }
                });
        int related = byFault.values().stream().mapToInt(List::size).sum();
        long reach = 0;
        for (Map.Entry<Window, List<Long>> entry : byFault.entrySet()) {
            List<Long> times = entry.getValue();
            long first = onset(entry.getKey()) - times.get(0);
            if (onset(entry.getKey()) - times.get(times.size() - 1) > Math.max(GAP_NANOS_MAX, first / 4)) {
                return Optional.empty();
            }
            reach = Math.max(reach, first);
        }
        double chance = chance(related, reach, during);
        return 4L * related < 3L * lost.size() || related == 0 || chance > CHANCE_MAX
                ? Optional.empty()
                : Optional.of(new Explanation(clause(byFault, related, reach), during, chance));
    }

    /** The fault that came next. If {@code during} is set, an active fault takes precedence: the latest one. */
    private @Nullable Window faultOf(long at, boolean during) {
        Window active = null;
        for (Window window : windows) {
            if (onset(window) >= at) {
                return active == null ? window : active;
            }
            if (during && at <= Objects.requireNonNullElse(window.healEnd(), Long.MAX_VALUE)) {
                active = window;
            }
        }
        return active;
    }

    /** An upper bound of the probability that so many of the losses would be within reach of a fault by chance. */
    private double chance(int related, long reach, boolean during) {
        long near = 0;
        for (long at : acknowledgements) {
            Window fault = faultOf(at, during);
            near += fault != null && onset(fault) - at <= reach ? 1 : 0;
        }
        double logarithm = related * Math.log((double) near / Math.max(1, acknowledgements.length));
        for (int other = 1; other <= lost.size() - related; other++) {
            logarithm += Math.log((double) (related + other) / other); // the ways to choose the other losses
        }
        return Math.exp(logarithm);
    }

    private String clause(Map<Window, List<Long>> byFault, int related, long reach) {
        String count = related < lost.size()
                ? String.format(Locale.ROOT, "%,d of the %,d", related, lost.size())
                : related == 2 ? "both" : String.format(Locale.ROOT, "all %,d", related);
        String subject = lost.size() == 1 ? "the lost operation was" : count + " lost operations were";
        long last = byFault.values().stream()
                .flatMap(List::stream)
                .max(Long::compare)
                .orElseThrow();
        if (byFault.size() > 1
                && Arrays.stream(acknowledgements).filter(at -> at <= last).count() == related) {
            // One fault can destroy all earlier data, so the faults in between are not to blame.
            return "every operation that was acknowledged in the first "
                    + Durations.seconds(last - last % TENTH_NANOS, 1) + " s of the run was lost";
        }
        String relation = reach <= GAP_NANOS_MAX ? "close to" : "before or during";
        List<String> parts = byFault.entrySet().stream()
                .sorted(Comparator.comparingInt(entry -> -entry.getValue().size()))
                .limit(FAULTS_NAMED_MAX)
                .map(entry -> (byFault.size() == 1 ? "" : entry.getValue().size() + " ")
                        + when(entry.getKey(), entry.getValue()))
                .toList();
        return subject + " acknowledged " + (byFault.size() == 1 ? "" : relation + " a fault: ")
                + String.join(", ", parts)
                + (byFault.size() > parts.size() ? ", and the rest " + relation + " other faults" : "");
    }

    /** @param times ascending */
    private static String when(Window fault, List<Long> times) {
        long lead = onset(fault) - times.get(0);
        if (lead < 0) {
            return "while " + named(fault) + " was active";
        }
        return before(fault, lead)
                + (times.get(times.size() - 1) > onset(fault) ? " or while that fault was active" : "");
    }

    /** {@code in the 0.8 s before api2 was killed (F1)}. The time is rounded up, so that the statement is true. */
    static String before(Window fault, long nanos) {
        boolean kill = fault.traits().processEffect() == ProcessEffect.KILLED
                && !fault.traits().blocksLinks()
                && !fault.targets().isEmpty();
        String killed = String.join(", ", fault.targets()) + (fault.targets().size() == 1 ? " was" : " were");
        return "in the " + Durations.seconds(Math.max(1, (nanos + TENTH_NANOS - 1) / TENTH_NANOS) * TENTH_NANOS, 1)
                + " s before " + (kill ? killed + " killed (" + fault.name() + ")" : named(fault) + " began");
    }

    private static String named(Window fault) {
        return fault.name() + " (" + fault.summary() + ")";
    }

    /** A kill takes a moment, in which its target may still acknowledge operations. */
    static long onset(Window fault) {
        return fault.traits().gradual() || fault.traits().processEffect() != ProcessEffect.KILLED
                ? fault.began()
                : fault.inEffectAt();
    }
}
