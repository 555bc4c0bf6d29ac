package dev.faultline.workloads.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.election.Succession;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.sanity.Stats;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ElectionTest {
    private static final Succession CHECKER = new Succession(false);

    private static String verdict(History history) {
        Verdict verdict = CHECKER.check(history);
        return verdict instanceof Invalid invalid
                ? invalid.witness().summary()
                : CHECKER.vacuity(history).orElse(verdict.word());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void without_fencing_a_leader_that_stalled_assigns_after_its_successor(long seed) {
        assertThat(verdict(new VirtualElection(seed, Map.of("fencing", "none")).run()))
                .startsWith("a deposed leader was not fenced off");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void epochs_fence_it_off_and_it_is_missed_when_its_session_is_over(long seed) {
        History history = new VirtualElection(seed, Map.of()).run();
        assertThat(verdict(history)).isEqualTo("valid");
        assertThat(Stats.count(history)).containsOnlyKeys(new Election().functions());
        assertThat(Stats.count(history).get("assign").fail()).isPositive();
        assertThat((Long) CHECKER.find(history).details().get("ms to detect")).isBetween(3000L, 3300L);
    }

    @Test
    void leaders_that_never_stall_need_no_fencing() {
        assertThat(verdict(new VirtualElection(1, Map.of("fencing", "none", "stall-after", "0")).run()))
                .isEqualTo("valid");
    }

    @Test
    void fencing_does_not_hide_an_election_that_elects_several() {
        VirtualElection election = new VirtualElection(1, Map.of());
        election.electsAll = true;
        assertThat(verdict(election.run())).startsWith("two leaders");
    }

    @Test
    void only_the_tasks_of_who_is_gone_move_and_a_newcomer_gets_its_share() {
        LeaderState reign = new LeaderState(1, 0, List.of(1L, 2L, 3L), List.of());
        reign = reign.after(reign.plan(0));
        assertThat(reign.workers()).containsExactly(1L, 2L, 3L, 1L, 2L, 3L, 1L, 2L);
        assertThat(reign.among(List.of(2L, 3L)).plan(1).workers()).containsExactly(3L, 2L, 3L, 2L, 2L, 3L, 3L, 2L);
        assertThat(reign.among(List.of(1L, 2L, 3L, 4L)).plan(1).workers())
                .containsExactly(4L, 4L, 3L, 1L, 2L, 3L, 1L, 2L);
    }
}
