package dev.faultline.compose.section;

import dev.faultline.compose.yaml.YamlAppender.Entry;
import dev.faultline.harness.search.record.DeploymentSeen.Claim;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What {@code init} says and writes once it has tried the claims of a deployment.
 *
 * @param results what the trial has seen; a claim that is not among them is undecided
 */
public record UpgradeDraft(String workload, List<ClaimResult> results) {
    public static final String DEPLOY_TEST = "survives-deploy";
    public static final String MIGRATION_TEST = "survives-migration";

    /** One line for each claim, and then what follows from those that have not held. */
    public List<String> lines() {
        return Stream.concat(
                        Stream.of(Claim.values()).map(this::line),
                        Stream.of(Claim.values()).flatMap(claim -> consequence(claim).stream()))
                .toList();
    }

    private String line(Claim claim) {
        String name = switch (claim) {
            case KEEPS_DATA -> "keeps data";
            case SIDE_BY_SIDE -> "side by side";
            case ROLLBACK -> "rollback";
        };
        ClaimResult result = resultOf(claim);
        String outcome = switch (result.state()) {
            case HELD -> "held";
            case FAILED -> "FAILED";
            case NOT_APPLICABLE -> "does not apply";
            case UNDECIDED, NOT_CLAIMED -> "undecided";
        };
        return "%-14s%s%s".formatted(name, outcome, result.detail().isEmpty() ? "" : ": " + result.detail());
    }

    private Optional<String> consequence(Claim claim) {
        State state = resultOf(claim).state();
        if (state == State.HELD
                || state == State.NOT_APPLICABLE
                || (claim == Claim.KEEPS_DATA && state != State.FAILED)) {
            return Optional.empty();
        }
        String forecast = DEPLOY_TEST + (state == State.FAILED ? " will fail" : " may not pass");
        return Optional.of(
                switch (claim) {
                    case KEEPS_DATA -> forecast + ", because the new version must always work on the old one's data.";
                    case SIDE_BY_SIDE ->
                        forecast + ", because side by side stays claimed. If you stop all old replicas before you"
                                + " start a new one, set side-by-side: false.";
                    case ROLLBACK -> "A rollback is not claimed. To test it anyway, set rollback: true.";
                });
    }

    /** The entries of {@code upgrade} that state the claims. Side by side is the default, so it is left out only where it cannot apply. */
    public List<Entry> claims() {
        List<Entry> entries = new ArrayList<>();
        State together = resultOf(Claim.SIDE_BY_SIDE).state();
        if (together != State.NOT_APPLICABLE) {
            entries.add(Entry.of("side-by-side", "true")
                    .followedBy(remark(
                            together,
                            "old and new replicas worked together",
                            "old and new replicas did not work together; false declines this claim")));
        }
        State back = resultOf(Claim.ROLLBACK).state();
        entries.add(Entry.of("rollback", Boolean.toString(back == State.HELD))
                .followedBy(remark(
                        back, "the old version worked again afterwards", "the old version did not work afterwards")));
        return entries;
    }

    /** A claim's detail stays out of the file, because it may quote a log. */
    private static String remark(State state, String ifHeld, String ifFailed) {
        return switch (state) {
            case HELD -> "Observed: " + ifHeld;
            case FAILED -> "Observed: " + ifFailed;
            default -> "Undecided: init's trial did not show whether this holds";
        };
    }

    /** @param migrates whether a changed service calls another, without which there is no call to interrupt */
    public List<Entry> tests(boolean migrates) {
        Entry deploy = Entry.of(DEPLOY_TEST, "{workload: " + workload + ", faults: [upgrade]}")
                .below("Replaces the old version by the new one, and checks the claims under upgrade.");
        Entry migration = Entry.of(MIGRATION_TEST, "{workload: " + workload + ", trap: every-migration-call}")
                .below("Kills the new version after each durable call of its start, and checks that it recovers.");
        return migrates ? List.of(deploy, migration) : List.of(deploy);
    }

    private ClaimResult resultOf(Claim claim) {
        return results.stream()
                .filter(result -> result.claim() == claim)
                .findFirst()
                .orElseGet(() -> new ClaimResult(claim, State.UNDECIDED, ""));
    }
}
