package dev.faultline.harness.verdict;

import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import dev.faultline.harness.search.record.DeploymentWording;
import dev.faultline.harness.verdict.RuleResult.Doubt;
import dev.faultline.harness.verdict.RuleResult.NotChecked;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the replays of a journey at the stages of a deployment have shown. */
record DeployClaimCoverage(DeploymentSeen seen) implements DeploymentCoverage {
    @Override
    public String held() {
        return NameListFormat.count(seen.fieldsCompared(), "field") + " matched, so "
                + claims(State.HELD)
                        .map(result -> DeploymentWording.statement(result.claim()))
                        .collect(Collectors.joining(", and "));
    }

    @Override
    public List<Doubt> doubts() {
        List<Doubt> open = claims(State.UNDECIDED, State.FAILED)
                .map(result -> DeploymentCoverage.undecided("it stayed open " + question(result)))
                .toList();
        if (!open.isEmpty()) {
            return open;
        }
        if (claims(State.HELD).findAny().isEmpty()) {
            return List.of(DeploymentCoverage.undecided("the search tried no claim of the deployment"));
        }
        return seen.fieldsCompared() == 0
                ? List.of(
                        DeploymentCoverage.undecided("the healthy replays agreed on no field, so nothing was compared"))
                : List.of();
    }

    @Override
    public List<NotChecked> gaps() {
        List<NotChecked> gaps = new ArrayList<>();
        claims(State.UNDECIDED, State.NOT_CLAIMED, State.NOT_APPLICABLE)
                .forEach(result ->
                        gaps.add(new NotChecked(DeploymentWording.statement(result.claim()), question(result))));
        gaps.add(new NotChecked("data that the journey does not read, and requests during the switch"));
        return gaps;
    }

    private Stream<ClaimResult> claims(State... states) {
        return seen.claims().stream().filter(result -> List.of(states).contains(result.state()));
    }

    static String question(ClaimResult result) {
        String reason = switch (result.state()) {
            case NOT_CLAIMED -> "the test does not claim it";
            case NOT_APPLICABLE -> "no changed service has several replicas";
            case HELD, FAILED, UNDECIDED -> "the search ended before it was decided";
        };
        return "whether " + DeploymentWording.statement(result.claim()) + " ("
                + (result.detail().isEmpty() ? reason : result.detail()) + ")";
    }
}
