package dev.faultline.harness.fault.kind.version;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.harness.fault.Claim;
import dev.faultline.harness.fault.Evidence;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import dev.faultline.harness.fault.OtherFaults;
import dev.faultline.harness.fault.kind.process.Pause;
import dev.faultline.harness.fault.record.UpgradeCourse;
import dev.faultline.harness.fault.record.UpgradeCourse.Failure;
import dev.faultline.harness.fault.record.UpgradeCourse.Period;
import dev.faultline.harness.fault.record.UpgradeCourse.Stage;
import dev.faultline.harness.store.FaultsRecord.Proof;
import dev.faultline.harness.support.JsonMappers;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class StackUpgradeInjectionTest {
    private static final Upgrade ALL = upgrade("n1", "n2", "n3", "n4");
    private static final Fault PAUSE = new Pause(new TreeSet<>(Set.of("n4")));
    private static final OtherFaults DURING_PAUSE = new OtherFaults() {
        @Override
        public List<Fault> active() {
            return List.of(PAUSE);
        }

        @Override
        public List<Fault> met() {
            return active();
        }
    };

    private final ScriptedStack stack = new ScriptedStack();

    private static Upgrade upgrade(String... nodes) {
        return new Upgrade(new TreeSet<>(List.of(nodes)), true);
    }

    private void withJobAnd(String... replicas) {
        stack.group("db", false, Set.of(), "n4").job("migrate").group("api", true, Set.of("migrate"), replicas);
    }

    private static Evidence evidenceOf(Upgrade upgrade, Field field) {
        Injection injection = upgrade.inject(field);
        injection.observe();
        injection.heal();
        return injection.evidence();
    }

    private Evidence upgraded() {
        return evidenceOf(ALL, stack.field());
    }

    private static UpgradeCourse course(Evidence evidence) {
        return JsonMappers.JSON.convertValue(
                evidence.measurements().get(UpgradeCourse.MEASUREMENT), UpgradeCourse.class);
    }

    @Test
    void replicas_serve_while_the_job_runs_and_are_replaced_one_at_a_time() {
        withJobAnd("n1", "n2");

        Evidence evidence = upgraded();

        assertThat(stack.steps)
                .containsExactly("start migrate new", "stop n1", "start n1 new", "stop n2", "start n2 new");
        assertThat(evidence.proved()).isTrue();
        assertThat(evidence.summary())
                .isEqualTo("migrate n1 n2 had image app:1 with settings s, then image app:2 with settings s");
        assertThat(course(evidence).periods())
                .extracting(Period::stage, Period::oldNodes, Period::newNodes)
                .containsExactly(
                        tuple(Stage.SIDE_BY_SIDE, List.of("n2"), List.of("n1")),
                        tuple(Stage.NEW_VERSION, List.of(), List.of("n1", "n2")));
        Period mixed = course(evidence).periods().get(0);
        assertThat(mixed.toNanos() - mixed.fromNanos()).isGreaterThanOrEqualTo(5_000_000_000L);
    }

    @Test
    void a_single_replica_stops_before_the_job_and_its_downtime_is_excused() {
        withJobAnd("n1");
        Fault fitted = ALL.fittedTo(stack.field(), false).orElseThrow();

        upgraded();

        assertThat(stack.steps).containsExactly("stop n1", "start migrate new", "start n1 new");
        assertThat(fitted.targets()).containsExactly("n1");
        assertThat(fitted.stopped()).containsExactly("n1");
        assertThat(Claim.conflict(fitted, PAUSE)).isEmpty();
    }

    @Test
    void without_side_by_side_all_old_replicas_stop_first() {
        withJobAnd("n1", "n2");
        stack.sideBySide = false;

        upgraded();

        assertThat(stack.steps)
                .containsExactly("stop n1", "stop n2", "start migrate new", "start n1 new", "start n2 new");
    }

    @Test
    void the_members_of_a_cluster_roll_although_each_is_a_service_of_its_own() {
        stack.cluster("db", "n1", "n2");
        assertThat(ALL.fittedTo(stack.field(), false).orElseThrow().stopped()).isEmpty();

        assertThat(course(upgraded()).periodsOf(Stage.SIDE_BY_SIDE)).hasSize(1);
    }

    @Test
    void an_aim_takes_only_its_group_and_the_jobs_that_it_waits_for() {
        stack.job("migrate").group("cache", true, Set.of(), "n3").group("api", true, Set.of("migrate"), "n1");

        evidenceOf(upgrade("n3"), stack.field());
        assertThat(stack.steps).containsExactly("stop n3", "start n3 new");

        stack.steps.clear();
        evidenceOf(upgrade("n1"), stack.field());
        assertThat(stack.steps).containsExactly("stop n1", "start migrate new", "start n1 new");
    }

    @Test
    void a_stack_that_stays_new_gets_no_second_upgrade() {
        withJobAnd("n1");

        upgraded();

        assertThat(ALL.fittedTo(stack.field(), false)).isEmpty();
    }

    @Test
    void a_rollback_goes_the_same_way_back_and_load_follows() {
        withJobAnd("n1");
        stack.rollback = true;

        Evidence evidence = upgraded();

        assertThat(stack.steps).endsWith("start n1 new", "stop n1", "start migrate old", "start n1 old");
        assertThat(evidence.proved()).isTrue();
        assertThat(course(evidence).periodsOf(Stage.ROLLBACK)).hasSize(1);
        assertThat(ALL.fittedTo(stack.field(), false)).isPresent();
    }

    @Test
    void a_stack_without_a_changed_service_is_no_proof() {
        stack.group("api", false, Set.of(), "n1");

        Evidence evidence = upgraded();

        assertThat(evidence.proved()).isFalse();
        assertThat(evidence.summary()).startsWith("the stack is unchanged");
        assertThat(stack.steps).isEmpty();
    }

    @Test
    void another_name_for_the_same_image_is_no_proof() {
        withJobAnd("n1");
        stack.sameImage = true;

        Evidence evidence = upgraded();

        assertThat(evidence.proved()).isFalse();
        assertThat(evidence.summary()).startsWith("the stack is unchanged");
    }

    @Test
    void a_service_that_is_no_node_may_end_with_0_although_nothing_waits_for_that() {
        stack.oneOff("assets").group("api", true, Set.of(), "n1");

        assertThat(course(upgraded()).failures()).isEmpty();
        assertThat(stack.steps).containsExactly("start assets new", "stop n1", "start n1 new");
    }

    @Test
    void a_job_that_fails_is_recorded_with_its_error_and_the_old_version_serves_again() {
        withJobAnd("n1");
        stack.failingStarts.add("start migrate new");

        assertThat(course(upgraded()).failures())
                .containsExactly(new Failure(Stage.JOB, "migrate exited with 1; its log says: ERROR no such column"));
        assertThat(stack.steps).endsWith("start n1 old").doesNotContain("start n1 new");
    }

    @Test
    void a_new_version_that_does_not_start_ends_the_upgrade_and_spares_the_other_replica() {
        withJobAnd("n1", "n2");
        stack.failingStarts.add("start n1 new");

        assertThat(course(upgraded()).failures()).extracting(Failure::stage).containsExactly(Stage.START);
        assertThat(stack.steps).endsWith("start n1 old").doesNotContain("stop n2");
    }

    @Test
    void an_old_replica_that_exits_on_the_new_schema_is_recorded_and_the_upgrade_goes_on() {
        withJobAnd("n1", "n2");
        stack.exitsAfter.put("start migrate new", "n2");

        Evidence evidence = upgraded();

        assertThat(course(evidence).failures())
                .containsExactly(
                        new Failure(Stage.SIDE_BY_SIDE, "n2 exited with 1; its log says: ERROR no such column"));
        assertThat(evidence.proved()).isTrue();
    }

    @Test
    void an_old_replica_may_exit_once_when_a_service_before_it_is_replaced() {
        stack.group("db", true, Set.of(), "n4").group("api", true, Set.of("db"), "n1", "n2");
        stack.exitsAfter.put("start n4 new", "n2");

        assertThat(course(upgraded()).failures()).isEmpty();
        assertThat(stack.steps).contains("start n2 old");
    }

    @Test
    void after_a_rollback_that_fails_the_new_version_serves_the_final_reads() {
        withJobAnd("n1");
        stack.rollback = true;
        stack.failingStarts.add("start n1 old");

        assertThat(course(upgraded()).failures()).extracting(Failure::stage).containsExactly(Stage.ROLLBACK);
        assertThat(stack.steps).endsWith("start n1 old", "start migrate new", "start n1 new");
    }

    @Test
    void a_member_that_another_fault_keeps_from_starting_is_no_failure_of_the_upgrade() {
        stack.cluster("db", "n1", "n2", "n3");
        stack.failingStarts.add("start n1 new");

        Evidence evidence = evidenceOf(ALL, stack.field().among(DURING_PAUSE));

        assertThat(course(evidence).failures()).isEmpty();
        assertThat(evidence.proved()).isTrue();
        assertThat(stack.steps).contains("start n3 new");
    }

    @Test
    void a_job_that_fails_during_another_fault_only_prevents_the_upgrade() {
        withJobAnd("n1");
        stack.failingStarts.add("start migrate new");

        Evidence evidence = evidenceOf(ALL, stack.field().among(DURING_PAUSE));

        assertThat(course(evidence).failures()).isEmpty();
        assertThat(evidence.proved()).isFalse();
        assertThat(evidence.measurements()).containsKey(Proof.PREVENTED_BY);
    }
}
