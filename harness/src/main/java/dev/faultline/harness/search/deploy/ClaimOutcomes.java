package dev.faultline.harness.search.deploy;

import dev.faultline.harness.search.deploy.ReplayJudge.Alarm;
import dev.faultline.harness.search.frame.SearchProgress;
import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.DeploymentSeen.Claim;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.search.record.DeploymentSeen.Failure;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import dev.faultline.harness.system.version.Deployment;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.StartOutcome;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Collects what becomes of the claims of a deployment. */
final class ClaimOutcomes {
    private static final String CHECKER = "deploy";

    private final SearchProgress progress;
    private final Map<Claim, ClaimResult> results = new EnumMap<>(Claim.class);
    private final List<Failure> failures = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    ClaimOutcomes(SearchProgress progress) {
        this.progress = progress;
        Stream.of(Claim.values()).forEach(claim -> set(claim, State.UNDECIDED, ""));
    }

    void set(Claim claim, State state, String detail) {
        results.put(claim, new ClaimResult(claim, state, detail));
    }

    /** Whether the claim is to be tried, and has neither failed nor met a doubt. */
    boolean isOpen(Claim claim) {
        return new ClaimResult(claim, State.UNDECIDED, "").equals(results.get(claim));
    }

    boolean hasNoFailure() {
        return failures.isEmpty();
    }

    void hold(Claim claim, String detail) {
        if (isOpen(claim)) {
            set(claim, State.HELD, detail);
            progress.report("held", detail);
        }
    }

    /** @param situation precedes what the container did */
    void fail(Claim claim, String symptom, String situation, StartOutcome outcome) {
        fail(
                claim,
                new Failure(
                        CHECKER, symptom, situation + ", " + outcome.sentence(), List.of(), List.of(), outcome.log()));
    }

    /** @param log the errors that the responsible version has logged meanwhile */
    void fail(Claim claim, String symptom, Alarm alarm, List<String> log) {
        List<String> shown = alarm.reply().isInBody() ? List.of() : log;
        String error = StartOutcome.errorIn(shown)
                .map(line -> "; its log says: " + line)
                .orElse("");
        fail(
                claim,
                new Failure(
                        CHECKER,
                        symptom,
                        alarm.sentence() + error,
                        List.of(),
                        alarm.reply().fields(),
                        shown));
    }

    private void fail(Claim claim, Failure failure) {
        set(claim, State.FAILED, failure.sentence());
        failures.add(failure);
        progress.report(SearchProgress.FOUND, failure.sentence());
    }

    void doubt(Claim claim, String reason) {
        set(claim, State.UNDECIDED, reason);
        doubts.add(reason);
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    DeploymentSeen record(Deployment deployment, int fieldsCompared) {
        return new DeploymentSeen(
                deployment.nameOf(StackVersion.OLD),
                deployment.nameOf(StackVersion.NEW),
                List.copyOf(results.values()),
                null,
                fieldsCompared,
                List.copyOf(failures),
                List.copyOf(doubts),
                List.copyOf(warnings));
    }
}
