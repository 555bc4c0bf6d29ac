package dev.faultline.harness.verdict;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.verdict.FindingDetail;
import dev.faultline.harness.fault.record.CrashPoints;
import dev.faultline.harness.fault.record.IdleLinkFaults;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.load.LoadWaitsRecord;
import dev.faultline.harness.verdict.explain.VerdictRecordFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The rules on whether the faults happened as planned. */
final class FaultRules {
    private FaultRules() {}

    static List<RuleResult> metLoad(StoredRun run) {
        // A crash-point search stops its clients during a crash, so that no write can hide a loss.
        if (CallPointRules.isSearch(run)) {
            return List.of(); // Each fault held a message of an operation.
        }
        if (run.isScripted()
                || SearchRecord.read(run.folder())
                        .filter(SearchRecord::provokes)
                        .isPresent()) {
            return RuleResult.exempt("the clients of a script or a crash-point search need not send during faults");
        }
        return List.copyOf(withoutLoad(
                run.test(), run.window().history(), run.window().earlier().inWindow(run.faults())));
    }

    /**
     * The faults that met no load, as causes with their remedies: those that began after it, and those that outlasted an operation's
     * timeout without any operation in them. A briefer one may fall between two operations, and those after it show what it did.
     *
     * @param faults those of which the history has every operation
     */
    static List<RuleResult.Doubt> withoutLoad(TestRecord test, History history, FaultsRecord faults) {
        if (history.operations().isEmpty()) {
            return List.of(); // Another rule reports an empty history.
        }
        LoadSpan load = new LoadSpan(test, history, faults);
        List<RuleResult.Doubt> causes = new ArrayList<>();
        List<Window> late = new ArrayList<>();
        for (Window window : faults.faults()) {
            if (window.began() >= load.end()) {
                late.add(window);
            } else if (!ProgressInFaultsRule.isBrief(window) && !load.meets(window)) {
                causes.add(new RuleResult.Doubt(
                                Cause.FAULT_WITHOUT_LOAD,
                                window.name() + " (" + window.summary()
                                        + ") met no load: no client sent a request or waited for"
                                        + " an answer while it lasted; raise --rate or lengthen the fault")
                        .about(window.name()));
            }
        }
        if (!late.isEmpty()) {
            causes.add(
                    0,
                    new RuleResult.Doubt(Cause.FAULT_WITHOUT_LOAD, afterLoad(late, load.end(), test))
                            .about(late.get(0).name()));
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

    /** The details of the finding to which {@link VerdictResults} adds the doubts of all rules. */
    static Map<String, Object> details(StoredRun run) {
        FaultsRecord faults = run.faults();
        Map<String, Object> details = new LinkedHashMap<>();
        FindingDetail.FAULTS_PROVED.put(
                details, faults.faults().stream().filter(FaultRules::isProved).count());
        if (run.test().safetyOnly() && !CallPointRules.isSearch(run)) {
            details.put(VerdictRecordFactory.SAFETY_ONLY, true);
        }
        if (!FailoverRules.longestWaits(run).isEmpty()) {
            details.put(LoadWaitsRecord.WAITED, true);
        }
        return details;
    }

    static List<RuleResult> tookEffect(StoredRun run) {
        FaultsRecord faults = run.faults();
        long proved = faults.faults().stream().filter(FaultRules::isProved).count()
                + CrashPoints.read(run.folder()).firstStart().size();
        List<RuleResult> results = new ArrayList<>(
                proved == 0 && run.test().faults().isEmpty()
                        ? RuleResult.exempt("no fault was requested")
                        : RuleResult.evidence(
                                proved, "measurements proved the effect of " + NameListFormat.count(proved, "fault")));
        for (Window window : faults.faults()) {
            String fault = window.name() + " (" + window.summary() + ")";
            if (IdleLinkFaults.includes(window) && window.healEnd() != null) {
                results.add(
                        proved > 0
                                ? new RuleResult.NotChecked(
                                        "idle links", window.summary() + " (left out, because the link had no traffic)")
                                : new RuleResult.Doubt(
                                                Cause.FAULT_WITHOUT_LOAD,
                                                fault + " was left out, because the link had no traffic")
                                        .about(window.name()));
            } else if (RebuildRules.notJoined(window).isPresent()) {
                results.add(RebuildRules.notJoined(window).orElseThrow());
            } else if (!isProved(window) && !faults.excuses(window)) {
                String why = window.proof() != null ? window.proof().summary() : window.whyUnfinished();
                results.add(new RuleResult.Doubt(Cause.FAULT_NOT_PROVED, fault + " has no proof: " + why)
                        .about(window.name()));
            } else if (window.healEnd() == null) {
                results.add(new RuleResult.Doubt(
                                Cause.FAULT_NOT_HEALED, fault + " was not healed: " + window.whyUnfinished())
                        .about(window.name()));
            }
        }
        return results;
    }

    static boolean isProved(Window window) {
        return window.proof() != null && window.proof().proved();
    }

    static List<RuleResult> nothingElseHappened(StoredRun run) {
        List<String> crashes =
                CrashRules.crashes(run).stream().map(RuleResult.Doubt::sentence).toList();
        return RuleResult.doubts(
                Cause.INCIDENT, run.faults().incidents().stream().filter(incident -> !crashes.contains(incident)));
    }
}
