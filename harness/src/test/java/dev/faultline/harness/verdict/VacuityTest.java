package dev.faultline.harness.verdict;

import static dev.faultline.harness.run.Recorded.PROOF;
import static dev.faultline.harness.run.Recorded.RECOVERY;
import static dev.faultline.harness.run.Recorded.faults;
import static dev.faultline.harness.run.Recorded.healthy;
import static dev.faultline.harness.run.Recorded.nanos;
import static dev.faultline.harness.run.Recorded.proved;
import static dev.faultline.harness.run.Recorded.test;
import static dev.faultline.harness.run.Recorded.window;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.harness.run.Recorded;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Proof;
import dev.faultline.harness.store.FaultsRecord.Recovery;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.RecordFixtures;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VacuityTest {
    private static final List<String> MAJORITY = List.of("n1", "n2");

    private static List<String> causes(Recorded recorded, FaultsRecord faults) {
        return RecordedRun.causes(test("partition"), recorded.history(), faults, true);
    }

    private static List<String> causes(Window window) {
        return causes(healthy(), faults(window));
    }

    @Test
    void whereClientsChangeTheMembersNoMajorityIsKnownToServe() {
        Window served = proved();
        assertThat(RecordedRun.causes(test("partition"), new Recorded().history(), faults(served), true))
                .anyMatch(cause -> cause.startsWith("no operation succeeded during"));
        assertThat(RecordedRun.causes(test("partition"), new Recorded().history(), faults(served), false))
                .noneMatch(cause -> cause.startsWith("no operation succeeded during"));
    }

    @Test
    void a_run_whose_operations_succeed_through_a_proved_fault_proves_something() {
        assertThat(causes(proved())).isEmpty();
    }

    @Test
    void operations_that_a_node_serves_by_itself_are_no_progress() {
        History all = healthy().history();
        Set<String> local =
                Set.copyOf(all.operations().stream().map(Operation::function).toList());
        assertThat(RecordedRun.causes(test("partition"), SuccessIndex.without(local, all), faults(proved()), true))
                .anyMatch(cause -> cause.startsWith("no operation succeeded during"));
        assertThat(RecordedRun.causes(
                        test("partition"), SuccessIndex.without(Set.of("poll"), all), faults(proved()), true))
                .isEmpty();
    }

    @Test
    void a_run_without_faults_proves_something_when_none_were_asked_for() {
        assertThat(RecordedRun.causes(test(), healthy().history(), faults(), true))
                .isEmpty();
        assertThat(RecordedRun.causes(test("kill", "pause"), healthy().history(), faults(), true))
                .containsExactly("no fault was injected, although these were requested: kill, pause");
    }

    @Test
    void a_fault_without_evidence_proves_nothing_and_its_error_is_the_cause() {
        assertThat(causes(window(null, nanos(2000), MAJORITY, "could not be injected: no iptables")))
                .containsExactly("F1 (cut n3 | n1 n2) has no proof: could not be injected: no iptables");
    }

    @Test
    void a_fault_whose_evidence_says_no_proves_nothing() {
        Proof no = new Proof(
                false,
                nanos(1100),
                nanos(1900),
                "datagrams",
                "12 of 80 probe datagrams crossed the partition",
                Map.of());
        assertThat(causes(window(no, nanos(2000), MAJORITY, null)))
                .containsExactly("F1 (cut n3 | n1 n2) has no proof: 12 of 80 probe datagrams crossed the partition");
    }

    @Test
    void an_action_that_other_faults_prevented_is_no_cause_if_it_took_effect_at_another_time() {
        Map<String, Object> others = Map.of(Proof.PREVENTED_BY, List.of("kill n1"));
        Window prevented =
                window(new Proof(false, nanos(1100), nanos(1900), "", "refused", others), nanos(2000), MAJORITY, null);
        Window failed =
                window(new Proof(false, nanos(1100), nanos(1900), "", "broke", Map.of()), nanos(2000), MAJORITY, null);

        assertThat(causes(healthy(), faults(prevented, proved()))).isEmpty();
        assertThat(causes(healthy(), faults(prevented, prevented))).anyMatch(cause -> cause.endsWith("refused"));
        assertThat(causes(healthy(), faults(failed, proved()))).anyMatch(cause -> cause.endsWith("broke"));
    }

    @Test
    void a_fault_that_was_never_healed_proves_nothing() {
        assertThat(causes(window(null, null, MAJORITY, null)))
                .containsExactly("F1 (cut n3 | n1 n2) has no proof: the run ended before it was healed and measured");
        assertThat(causes(window(PROOF, null, MAJORITY, "heal attempt 5 failed: n1 is gone")))
                .containsExactly("F1 (cut n3 | n1 n2) was not healed: heal attempt 5 failed: n1 is gone");
    }

    @Test
    void a_heal_that_failed_and_then_took_is_no_cause() {
        assertThat(causes(window(PROOF, nanos(2000), MAJORITY, "heal attempt 1 failed: busy")))
                .isEmpty();
    }

    @Test
    void silence_while_a_majority_was_left_proves_nothing() {
        Recorded silent = new Recorded()
                .write(0, 100, 110, "a", 1)
                .read(1, 990, 1500, "a", 1L)
                .unknown(0, 1200, 1300, "write", List.of("a", 2L))
                .write(1, 1990, 2010, "a", 3);
        assertThat(causes(silent, faults(proved())))
                .containsExactly(
                        "no operation succeeded during F1 (cut n3 | n1 n2), though n1 n2 kept running, each in a connected majority");
    }

    @Test
    void silence_while_no_majority_was_left_is_what_must_be() {
        Recorded silent = new Recorded().write(0, 100, 110, "a", 1).read(1, 2100, 2110, "a", 1L);
        assertThat(causes(silent, faults(window(PROOF, nanos(2000), List.of(), null))))
                .isEmpty();
    }

    @Test
    void nobody_is_served_by_a_fault_that_was_in_force_only_when_the_load_had_ended() {
        long end = (long) (test("partition").timeLimitSeconds() * 1e9);
        Proof late = new Proof(true, end, end + nanos(5000), "datagrams", "cut", Map.of());
        Recorded served = new Recorded().write(0, 100, 110, "a", 1).read(1, 2100, 2110, "a", 1L);
        assertThat(causes(served, faults(window(late, end + nanos(6000), MAJORITY, null))))
                .isEmpty();
        Proof underLoad = new Proof(true, end - nanos(1), end + nanos(5000), "datagrams", "cut", Map.of());
        assertThat(causes(served, faults(window(underLoad, end + nanos(6000), MAJORITY, null))))
                .hasSize(1);
    }

    @Test
    void where_the_leader_was_lost_silence_names_the_option_that_gives_a_failover_its_time() {
        Window kill = RecordFixtures.window(
                "F1",
                "kill",
                "leader",
                "kill n3",
                List.of("n3"),
                List.of(),
                List.of(),
                List.of("n3"),
                MAJORITY,
                nanos(1000),
                nanos(1000),
                nanos(6000),
                nanos(6000),
                1,
                new Proof(true, nanos(1000), nanos(6000), "processes", "gone", Map.of()),
                null);
        Recorded silent = new Recorded().write(0, 100, 110, "a", 1).read(1, 7100, 7110, "a", 1L);
        assertThat(causes(silent, faults(kill)))
                .containsExactly(
                        "no operation succeeded during F1 (kill n3), though n1 n2 kept running, each in a connected majority; no failover completed in the 5.0 s that the fault lasted (--fault-hold)");
    }

    @Test
    void success_in_the_margins_of_a_window_says_nothing_of_the_time_between() {
        Recorded margins = new Recorded().write(0, 1000, 1040, "a", 1).read(1, 1950, 1960, "a", 1L);
        assertThat(causes(margins, faults(proved())))
                .containsExactly(
                        "no operation succeeded during F1 (cut n3 | n1 n2), though n1 n2 kept running, each in a connected majority");
    }

    @Test
    void a_fault_that_is_proved_only_for_an_instant_needs_a_success_in_its_whole_window() {
        Proof instant = new Proof(true, nanos(1800), nanos(1802), "the exit code", "0", Map.of());
        FaultsRecord action = faults(window(instant, nanos(2000), MAJORITY, null));
        Recorded served = new Recorded().write(0, 1200, 1240, "a", 1).read(1, 2100, 2110, "a", 1L);
        Recorded silent = new Recorded().write(0, 100, 110, "a", 1).read(1, 2100, 2110, "a", 1L);

        assertThat(causes(served, action)).isEmpty();
        assertThat(causes(silent, action)).singleElement().asString().startsWith("no operation succeeded during F1");
    }

    /** Kills of n3, each for 3 ms. */
    private static Window kill(int number, long atMillis) {
        Proof proof = new Proof(true, nanos(atMillis), nanos(atMillis + 3), "processes", "gone", Map.of());
        return RecordFixtures.window(
                "F" + number,
                "kill",
                "one",
                "kill n3",
                List.of("n3"),
                List.of(),
                List.of(),
                List.of(),
                MAJORITY,
                nanos(atMillis),
                nanos(atMillis),
                nanos(atMillis + 3),
                nanos(atMillis + 3),
                1,
                proof,
                null);
    }

    @Test
    void faults_briefer_than_an_operation_are_asked_for_service_together() {
        Recorded served = new Recorded().write(0, 1100, 1110, "a", 1).read(1, 1120, 1130, "a", 1L);
        assertThat(causes(served, faults(kill(1, 1000), kill(2, 1050), kill(3, 1200))))
                .isEmpty();
        Recorded silent = new Recorded().write(0, 900, 910, "a", 1).read(1, 1300, 1310, "a", 1L);
        assertThat(causes(silent, faults(kill(1, 1000), kill(2, 1050), kill(3, 1200))))
                .containsExactly(
                        "no operation succeeded during F1 (kill n3), though n1 n2 kept running, each in a connected majority, or from then until the last of 2 more short faults");
    }

    @Test
    void what_is_served_among_brief_faults_is_no_excuse_for_silence_in_a_long_one() {
        Window long_ = window(
                new Proof(true, nanos(2000), nanos(4000), "datagrams", "cut", Map.of()), nanos(4000), MAJORITY, null);
        Recorded served = new Recorded().write(0, 1010, 1020, "a", 1).read(1, 4120, 4130, "a", 1L);
        assertThat(causes(served, faults(kill(1, 1000), kill(2, 1050), long_)))
                .containsExactly(
                        "no operation succeeded during F1 (cut n3 | n1 n2), though n1 n2 kept running, each in a connected majority"
                                + "; no failover completed in the 2.0 s that the fault lasted (--fault-hold)");
    }

    @Test
    void of_hundreds_of_causes_a_sentence_tells_the_first_and_counts_the_rest() {
        assertThat(VerdictResults.shortened(List.of("a", "b"))).containsExactly("a", "b");
        assertThat(VerdictResults.shortened(List.of("a", "b", "c", "d", "e", "f", "g")))
                .containsExactly("a", "b", "c", "d", "e", "and 2 more");
    }

    @Test
    void every_incident_is_a_cause() {
        FaultsRecord faults = RecordFixtures.faults(
                List.of(proved()), RECOVERY, List.of("etcd on n2 had exited before F2, and no fault had killed it"));
        assertThat(causes(healthy(), faults))
                .containsExactly("etcd on n2 had exited before F2, and no fault had killed it");
    }

    @Test
    void a_cluster_that_did_not_recover_proves_nothing() {
        FaultsRecord faults = RecordFixtures.faults(
                List.of(proved()),
                new Recovery(nanos(2000), null, "every node answers", "no answer from n3"),
                List.of());
        assertThat(causes(healthy(), faults)).containsExactly("the cluster did not recover: no answer from n3");
    }

    @Test
    void a_run_that_never_came_to_its_recovery_proves_nothing() {
        assertThat(causes(healthy(), RecordFixtures.faults(List.of(proved()), null, List.of())))
                .containsExactly("the run ended before the cluster's recovery was checked");
    }

    @Test
    void where_nothing_succeeded_the_operations_say_why() {
        Recorded silent = new Recorded()
                .failed(0, 100, 110, "write", List.of("a", 1L))
                .unknown(0, 200, 210, "read", null)
                .unknown(1, 300, 310, "read", null);
        assertThat(RecordedRun.causes(test(), silent.history(), faults(), true))
                .containsExactly("2 of 3 operations ended with: no answer");
        silent.write(2, 400, 410, "a", 1);
        assertThat(RecordedRun.causes(test(), silent.history(), faults(), true)).isEmpty();
    }

    @Test
    void every_cause_is_named() {
        FaultsRecord faults = RecordFixtures.faults(
                List.of(window(null, null, MAJORITY, null)), null, List.of("the harness could not heal: busy"));
        assertThat(causes(new Recorded(), faults)).hasSize(4);
    }
}
