package dev.faultline.harness.drill.redundancy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.drill.record.RedundancyRecord.Outcome;
import dev.faultline.harness.drill.record.RedundancyRecord.Turn;
import dev.faultline.harness.drill.record.RelianceRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** n1 was rebuilt, and n2 leads. The cluster depends on n1 alone while n2 is away. */
class RebuiltMemberTrialTest implements RebuiltMemberTrial.Kills {
    private final List<String> steps = new ArrayList<>();

    @Override
    public void kill(String node) {
        steps.add("kill " + node);
    }

    @Override
    public void restart(String node) {
        steps.add("start " + node);
    }

    @Override
    public void awaitRecovery() {
        steps.add("recover");
    }

    private RelianceRecord.Member run(int mostHit, Function<List<String>, Outcome> withAway) {
        return new RebuiltMemberTrial(
                        new ReplicaGroup("n1", List.of("n1", "n2", "n3"), 1, mostHit),
                        this,
                        (members, mustServe) -> new Turn(
                                members.away(), members.rest(), List.of("n2"), withAway.apply(members.away()), 0, ""))
                .run();
    }

    @Test
    void the_member_becomes_the_only_one_with_the_latest_writes_and_is_restarted_last() {
        assertThat(run(3, away -> Outcome.SERVED)).isEqualTo(new RelianceRecord.Member("n1", true, null, null));
        assertThat(steps)
                .containsExactly("kill n3", "kill n2", "start n3", "kill n1", "start n1", "start n2", "recover");
    }

    @Test
    void data_that_it_lacks_then_is_a_failure_and_all_members_come_back() {
        RelianceRecord.Member result = run(3, away -> away.contains("n2") ? Outcome.LOST : Outcome.SERVED);

        assertThat(result.failed()).extracting(Turn::away).isEqualTo(List.of("n2"));
        assertThat(steps).containsExactly("kill n3", "kill n2", "start n3", "start n2");
    }

    @Test
    void a_bare_quorum_need_not_serve_after_a_larger_outage() {
        assertThat(run(3, away -> away.contains("n2") ? Outcome.NO_WRITE : Outcome.SERVED))
                .isEqualTo(new RelianceRecord.Member("n1", false, null, null));
    }

    @Test
    void a_quorum_that_includes_it_must_serve() {
        assertThat(run(3, away -> away.contains("n3") ? Outcome.NO_WRITE : Outcome.SERVED)
                        .failed())
                .isNotNull();
    }

    @Test
    void no_peer_is_killed_if_the_quorum_must_stay() {
        assertThat(run(1, away -> Outcome.SERVED).wasSource()).isFalse();
        assertThat(steps).containsExactly("kill n1", "start n1", "recover");
    }
}
