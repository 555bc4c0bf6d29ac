package dev.faultline.harness.run;

import dev.faultline.checkers.history.History;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.TestRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Finds the reasons why a run is inconclusive. A run must not pass if the cluster answered no client or if no fault
 * took effect.
 */
public final class Vacuity {
    private static final int TOLD = 5;

    private Vacuity() {}

    /** The causes as one sentence, which nobody would read to its end if it had hundreds. */
    static String told(List<String> causes) {
        String first = String.join("; ", causes.subList(0, Math.min(TOLD, causes.size())));
        return causes.size() > TOLD ? first + "; and " + (causes.size() - TOLD) + " more" : first;
    }

    /** The history without the operations of these functions. */
    public static History without(Set<String> functions, History history) {
        return functions.isEmpty()
                ? history
                : History.of(history.events().stream()
                        .filter(event -> !functions.contains(event.function()))
                        .toList());
    }

    /** What to append to the sentence, once for all causes. */
    static String advice(List<String> causes, Topology topology) {
        if (causes.stream().noneMatch(cause -> cause.startsWith(ProgressInFaults.NO_SUCCESS))) {
            return "";
        }
        return topology.groups().isEmpty()
                ? "; if the faults are meant to be too short for a failover, use --safety-only"
                : "; if the system needs the nodes that were hit, say so in the groups' quorum and calls";
    }

    /**
     * Why this run proves nothing, one sentence each; empty when it does.
     *
     * @param majorityServes whether a majority of the nodes is one of the members, and must go on serving
     */
    static List<String> causes(TestRecord test, History history, FaultsRecord faults, boolean majorityServes) {
        ProgressRule rule = ProgressRule.of(test, faults, ProgressRule.USUAL_FAILOVER);
        return causes(test, history, faults, majorityServes ? rule.causes(rule.served(history)) : List.of());
    }

    /** @param ofProgress what the {@link ProgressRule} found */
    static List<String> causes(TestRecord test, History history, FaultsRecord faults, List<String> ofProgress) {
        List<String> causes = new ArrayList<>(Silence.reason(history).stream().toList());
        if (!test.faults().isEmpty() && faults.faults().isEmpty()) {
            causes.add("no fault was injected, although these were requested: " + String.join(", ", test.faults()));
        }
        faults.faults().stream()
                .filter(window -> !faults.excuses(window))
                .forEach(window -> unproved(window).ifPresent(causes::add));
        causes.addAll(ofProgress);
        causes.addAll(faults.incidents());
        FaultsRecord.Recovery recovery = faults.recovery();
        if (recovery == null) {
            causes.add("the run ended before the cluster's recovery was checked");
        } else if (recovery.recoveredAt() == null) {
            causes.add("the cluster did not recover: " + recovery.detail());
        }
        return causes;
    }

    /**
     * The faults that met no load, as causes with their remedies: those that began after it, and those that outlasted an operation's
     * timeout without any operation in them. A briefer one may fall between two operations, and those after it show what it did.
     *
     * @param faults those of which the history has every operation
     */
    static List<String> withoutLoad(TestRecord test, History history, FaultsRecord faults) {
        if (history.operations().isEmpty()) {
            return List.of(); // that is a cause of its own
        }
        LoadSpan load = new LoadSpan(test, history, faults);
        List<String> causes = new ArrayList<>();
        List<Window> late = new ArrayList<>();
        for (Window window : faults.faults()) {
            if (window.began() >= load.end()) {
                late.add(window);
            } else if (!ProgressInFaults.isBrief(window, test) && !load.meets(window)) {
                causes.add(window.name() + " (" + window.summary()
                        + ") met no load: no client sent a request or waited for"
                        + " an answer while it lasted; raise --rate or lengthen the fault");
            }
        }
        if (!late.isEmpty()) {
            causes.add(0, afterLoad(late, load.end(), test));
        }
        return causes;
    }

    private static String afterLoad(List<Window> late, long loadEnd, TestRecord test) {
        Window first = late.get(0);
        return String.format(
                Locale.ROOT,
                "%s (%s) met no load: it began at %.1f s, after the load had ended at %.1f s%s; %s or inject it"
                        + " earlier",
                first.name(),
                first.summary(),
                first.began() / 1e9,
                loadEnd / 1e9,
                late.size() == 1 ? "" : ", and so did " + (late.size() - 1) + " more",
                loadEnd < (long) (test.timeLimitSeconds() * 1e9)
                        ? "give the workload more operations"
                        : "raise --time-limit");
    }

    private static java.util.Optional<String> unproved(Window window) {
        if (window.proof() != null && window.proof().proved() && window.healEnd() != null) {
            return java.util.Optional.empty();
        }
        boolean proved = window.proof() != null && window.proof().proved();
        String why = window.proof() != null && !proved ? window.proof().summary() : window.whyUnfinished();
        String lacks = proved ? " was not healed: " : " has no proof: ";
        return java.util.Optional.of(window.name() + " (" + window.summary() + ")" + lacks + why);
    }

    /**
     * Operations of clients that began and succeeded while the fault is proved to have been active, or, where nothing
     * is proved, within its window, on a node of the majority that was left. In the margins the cluster may yet be, or
     * be again, whole: some operation always succeeds there.
     */
    public static long okDuring(History history, Window window) {
        return new Successes(history)
                .within(ProgressInFaults.start(window), ProgressInFaults.end(window), window.majority())
                .count();
    }
}
