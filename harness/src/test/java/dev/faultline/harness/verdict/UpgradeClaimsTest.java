package dev.faultline.harness.verdict;

import static dev.faultline.harness.run.Recorded.nanos;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.FailureKind;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.OperationFailure;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.ProcessId;
import dev.faultline.checkers.support.ServiceReads;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.record.UpgradeCourse;
import dev.faultline.harness.fault.record.UpgradeCourse.Failure;
import dev.faultline.harness.fault.record.UpgradeCourse.Period;
import dev.faultline.harness.fault.record.UpgradeCourse.Stage;
import dev.faultline.harness.run.Recorded;
import dev.faultline.harness.search.record.DeploymentSeen.Claim;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import dev.faultline.harness.store.FaultsRecord.Proof;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.RecordFixtures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The upgrade begins at 5 s. Then n1 is new beside the old n2 until 10 s, both are new until 15 s, and the load ends at 20 s. */
class UpgradeClaimsTest {
    private static final OperationFailure INTERNAL_ERROR = new OperationFailure(FailureKind.OTHER, 500);

    private final List<Failure> failures = new ArrayList<>();
    private final List<Window> otherFaults = new ArrayList<>();
    private List<String> entry = List.of("n1", "n2");
    private BiPredicate<Long, String> writeFails = (millis, node) -> false;
    private OperationFailure error = INTERNAL_ERROR;
    private boolean rollback;
    private boolean readsAreEmpty;
    private int quorum = 1;

    private static Operation operation(
            String function,
            Object argument,
            Object result,
            long millis,
            String node,
            @Nullable OperationFailure failure) {
        return new Operation(
                ProcessId.client(0),
                function,
                argument,
                result,
                failure == null ? Outcome.OK : Outcome.FAIL,
                0,
                1,
                nanos(millis),
                nanos(millis + 10),
                node,
                failure == null ? null : "HTTP " + failure.status(),
                failure);
    }

    private List<Operation> load() {
        List<Operation> load = new ArrayList<>();
        List<Long> stored = new ArrayList<>();
        for (long millis = 0; millis < 20_000; millis += 100) {
            String node = entry.get((int) (millis / 100 % entry.size()));
            boolean fails = writeFails.test(millis, node);
            load.add(operation("add", millis, millis, millis, node, fails ? error : null));
            stored.add(millis);
            List<Long> found = readsAreEmpty ? List.of() : List.copyOf(stored);
            load.add(operation("read", ServiceReads.ARGUMENT, found, millis + 50, node, null));
        }
        return load;
    }

    private static Window window(String name, String kind, long from, long to) {
        Proof proof = new Proof(true, nanos(from), nanos(to), "", "", Map.of());
        List<String> none = List.of();
        return RecordFixtures.window(
                name,
                kind,
                "",
                kind,
                none,
                List.of(),
                List.of(),
                none,
                none,
                nanos(from),
                nanos(from),
                nanos(to),
                nanos(to),
                1,
                proof,
                null);
    }

    private UpgradeClaims.Outcome outcomeOf(Claim claim) {
        List<String> both = List.of("n1", "n2");
        List<Period> periods = new ArrayList<>(List.of(
                new Period(Stage.SIDE_BY_SIDE, 0, nanos(5000), List.of("n2"), List.of("n1"), "api-2 logged: no title"),
                new Period(Stage.NEW_VERSION, nanos(5000), nanos(10_000), List.of(), both, "")));
        if (rollback) {
            periods.add(new Period(Stage.ROLLBACK, nanos(10_000), nanos(15_000), both, List.of(), "api logged: v2"));
        }
        Window upgrade = window("F1", "upgrade", 5000, 15_000);
        List<Window> faults = new ArrayList<>(otherFaults);
        faults.add(upgrade);
        return new UpgradeClaims(
                        upgrade,
                        new UpgradeCourse("app:1", "app:2", true, true, rollback, periods, failures),
                        Recorded.faults(faults.toArray(Window[]::new)),
                        load(),
                        new Topology(
                                List.of(), List.of(new Topology.Group("api", both, quorum, List.of(), false)), entry),
                        Set.of("read"))
                .decide()
                .get(claim.ordinal());
    }

    private State stateOf(Claim claim) {
        return outcomeOf(claim).result().state();
    }

    private static boolean isMixed(long millis) {
        return millis >= 5000 && millis < 10_000;
    }

    private void behindBalancer() {
        entry = List.of("n3");
        writeFails = (millis, node) -> isMixed(millis) && millis % 200 == 0;
    }

    @Test
    void replicas_that_all_serve_show_the_claims_that_were_made() {
        assertThat(stateOf(Claim.KEEPS_DATA)).isEqualTo(State.HELD);
        assertThat(outcomeOf(Claim.SIDE_BY_SIDE).result().detail())
                .isEqualTo("old replicas served 25 writes and 25 reads, and the new one 25 writes and 25 reads");
        assertThat(stateOf(Claim.ROLLBACK)).isEqualTo(State.NOT_CLAIMED);

        rollback = true;
        assertThat(List.of(Claim.values())).extracting(this::stateOf).containsOnly(State.HELD);
    }

    @Test
    void an_old_replica_whose_writes_fail_beside_a_new_one_that_serves_is_quoted() {
        writeFails = (millis, node) -> isMixed(millis) && node.equals("n2");

        assertThat(outcomeOf(Claim.SIDE_BY_SIDE).symptom()).isEqualTo("side by side");
        assertThat(outcomeOf(Claim.SIDE_BY_SIDE).result().detail())
                .isEqualTo(
                        "the old version (app:1) failed side by side with the new version (app:2): 25 of 25 add requests"
                                + " to the old replicas failed, while the new replica's succeeded (HTTP 500); api-2 logged: no title");
        assertThat(stateOf(Claim.KEEPS_DATA)).isEqualTo(State.HELD);
    }

    @Test
    void errors_that_end_soon_after_a_replacement_fail_no_claim() {
        writeFails = (millis, node) -> isMixed(millis) && millis < 7000;

        assertThat(stateOf(Claim.SIDE_BY_SIDE)).isEqualTo(State.HELD);
    }

    @Test
    void errors_on_both_replicas_do_not_blame_the_old_one() {
        writeFails = (millis, node) -> isMixed(millis);

        assertThat(outcomeOf(Claim.SIDE_BY_SIDE).isDoubt()).isTrue();
    }

    @Test
    void behind_a_balancer_the_time_with_only_new_replicas_is_the_control() {
        behindBalancer();

        assertThat(stateOf(Claim.SIDE_BY_SIDE)).isEqualTo(State.FAILED);
        assertThat(outcomeOf(Claim.SIDE_BY_SIDE).result().detail())
                .contains("25 of 50 add requests failed, and succeeded once all replicas were new");
    }

    @Test
    void the_errors_of_a_balancer_and_timeouts_are_only_doubts() {
        behindBalancer();

        error = new OperationFailure(FailureKind.OTHER, 502);
        assertThat(outcomeOf(Claim.SIDE_BY_SIDE).isDoubt()).isTrue();
        error = new OperationFailure(FailureKind.TIMED_OUT, 0);
        assertThat(outcomeOf(Claim.SIDE_BY_SIDE).isDoubt()).isTrue();
    }

    @Test
    void errors_in_front_of_a_cluster_may_come_from_its_failover() {
        behindBalancer();
        quorum = 2;

        assertThat(outcomeOf(Claim.SIDE_BY_SIDE).isDoubt()).isTrue();
    }

    @Test
    void errors_during_another_fault_leave_the_claim_unchecked() {
        writeFails = (millis, node) -> isMixed(millis) && node.equals("n2");
        otherFaults.add(window("F2", "partition", 4000, 12_000));

        assertThat(stateOf(Claim.SIDE_BY_SIDE)).isEqualTo(State.UNDECIDED);
        assertThat(outcomeOf(Claim.SIDE_BY_SIDE).isDoubt()).isFalse();
    }

    @Test
    void a_new_version_that_never_accepts_a_write_fails_and_one_that_is_only_slow_to_does_not() {
        writeFails = (millis, node) -> millis >= 10_000;
        assertThat(outcomeOf(Claim.KEEPS_DATA).symptom()).isEqualTo("new version fails");

        writeFails = (millis, node) -> millis >= 10_000 && millis < 18_000;
        assertThat(stateOf(Claim.KEEPS_DATA)).isEqualTo(State.HELD);
    }

    @Test
    void an_old_version_that_accepts_no_write_after_the_rollback_fails() {
        rollback = true;
        writeFails = (millis, node) -> millis >= 15_000;

        assertThat(outcomeOf(Claim.ROLLBACK).symptom()).isEqualTo("rollback");
        assertThat(outcomeOf(Claim.ROLLBACK).result().detail()).endsWith("(HTTP 500); api logged: v2");
        assertThat(stateOf(Claim.KEEPS_DATA)).isEqualTo(State.HELD);
    }

    @Test
    void final_reads_after_a_rollback_do_not_show_that_the_new_version_had_the_data() {
        rollback = true;
        readsAreEmpty = true;

        assertThat(outcomeOf(Claim.KEEPS_DATA).isDoubt()).isTrue();
    }

    @Test
    void without_an_acknowledged_write_of_the_old_version_nothing_was_tested() {
        writeFails = (millis, node) -> millis < 5000;

        assertThat(outcomeOf(Claim.KEEPS_DATA).isDoubt()).isTrue();
        assertThat(outcomeOf(Claim.KEEPS_DATA).result().detail()).contains("acknowledged no write before");
    }

    @Test
    void a_failed_job_names_the_version_and_the_stage() {
        failures.add(new Failure(Stage.JOB, "migrate exited with 1"));

        assertThat(outcomeOf(Claim.KEEPS_DATA).symptom()).isEqualTo("new version does not start");
        assertThat(outcomeOf(Claim.KEEPS_DATA).result().detail())
                .isEqualTo("a job of the new version (app:2) failed: migrate exited with 1");
    }
}
