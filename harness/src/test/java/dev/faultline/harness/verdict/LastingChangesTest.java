package dev.faultline.harness.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.run.Recorded;
import dev.faultline.harness.verdict.RuleResult.Doubt;
import java.util.List;
import org.junit.jupiter.api.Test;

class LastingChangesTest {
    private static final Doubt OUTAGE = new Doubt(Cause.OUTAGE_AFTER_FAULTS, "add requests succeeded 0 %");

    @Test
    void an_outage_after_an_action_without_a_heal_points_to_that_action() {
        assertThat(LastingChanges.explain(List.of(OUTAGE), Recorded.faults(Recorded.actionWithoutHeal())))
                .containsExactly(
                        OUTAGE.advising(
                                "What F1 (swap on n3) has changed may remain. If that is the cause, a longer wait does not help."));
        assertThat(OUTAGE.cause().remedy()).doesNotContain("no fault was active");
    }

    @Test
    void an_outage_after_a_healed_fault_gets_no_such_advice() {
        assertThat(LastingChanges.explain(List.of(OUTAGE), Recorded.faults(Recorded.proved())))
                .containsExactly(OUTAGE);
    }
}
