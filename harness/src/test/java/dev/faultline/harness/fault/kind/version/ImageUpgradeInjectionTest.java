package dev.faultline.harness.fault.kind.version;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.fault.Evidence;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.StagedCluster;
import dev.faultline.harness.inject.KnownFaults;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.run.Recorded;
import dev.faultline.harness.store.FaultsRecord.Proof;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.system.Upgradable;
import dev.faultline.harness.system.version.record.ProgramSwitch;
import dev.faultline.harness.system.version.record.VersionTimeline.Change;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ImageUpgradeInjectionTest {
    private final StagedCluster cluster = new StagedCluster(3);

    private Evidence upgraded(String... images) {
        Options options =
                Options.resolve(Upgradable.versions(), Map.of(Upgradable.UPGRADE_TO, String.join(",", images)));
        Field field = new Field(cluster, cluster.system, options, cluster.clock);
        ImageUpgradeInjection injection = new ImageUpgradeInjection(field, new TreeSet<>(cluster.names()));
        cluster.clock.pass(Duration.ofSeconds(5));
        injection.observe();
        injection.heal();
        return injection.evidence();
    }

    private List<String> told() {
        return cluster.nodes().stream()
                .map(node -> cluster.system.toldVersion(node).orElse("nothing"))
                .toList();
    }

    @Test
    void nodes_that_tell_another_version_after_the_change_are_a_proof_and_go_back() {
        Evidence evidence = upgraded("db:2");
        assertThat(evidence.proved()).isTrue();
        assertThat(evidence.summary())
                .isEqualTo("nodes reported version 1 before, 2 with the program of db:2, 1 after");
        assertThat(told()).containsOnly("1");
    }

    @Test
    void the_proof_says_when_each_node_had_which_version() {
        Evidence evidence = upgraded("db:2");
        long began = Duration.ofSeconds(7).toNanos();
        Proof proof = new Proof(true, began, began, "", "", evidence.measurements());
        Window fault = new Window(
                "F1",
                "upgrade",
                "rolling",
                "upgrade",
                cluster.names(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                began,
                began,
                began,
                began,
                1,
                proof,
                null,
                null,
                new KnownFaults().add("upgrade", "n1", 0, 1).windows().get(0).traits(),
                List.of());

        List<Change> changes =
                ProgramSwitch.timelineOf(Recorded.faults(fault)).orElseThrow().changes();

        assertThat(changes).hasSize(9);
        List<Change> ofSecond = changes.stream()
                .filter(change -> change.container().equals("n2"))
                .toList();
        assertThat(ofSecond)
                .map(change -> change.isNew() + " " + change.image())
                .containsExactly("false built-in program", "true db:2", "false built-in program");
        assertThat(ofSecond.get(1).nanos()).isGreaterThanOrEqualTo(began);
        assertThat(ofSecond.get(2).nanos() - ofSecond.get(1).nanos())
                .isGreaterThanOrEqualTo(Duration.ofSeconds(5).toNanos());
    }

    @Test
    void where_the_system_allows_no_way_back_they_stay_and_the_reason_is_told() {
        cluster.system.onlyForward = "its data is of version 2";
        Evidence evidence = upgraded("db:2");
        assertThat(evidence.proved()).isTrue();
        assertThat(evidence.summary()).endsWith("2 after; downgrade is not possible: its data is of version 2");
        assertThat(told()).containsOnly("2");
    }

    @Test
    void from_one_image_to_the_next_there_is_no_going_back_in_between() {
        assertThat(upgraded("db:2", "db:3").summary()).contains("1 before, 2 with", "2 after");
        assertThat(upgraded("db:2", "db:3").summary()).contains("2 before, 3 with", "2 after");
        assertThat(told()).containsOnly("2");
    }

    @Test
    void nodes_that_tell_the_same_version_as_before_are_none() {
        Evidence evidence = upgraded("db:1");
        assertThat(evidence.proved()).isFalse();
        assertThat(evidence.summary()).contains("version 1 before, 1 with the program of db:1");
    }

    @Test
    void a_node_on_which_the_other_program_does_not_start_is_no_proof_and_gets_back_what_it_had() {
        cluster.system.stuck = "n2";
        Evidence evidence = upgraded("db:2", "db:3");
        assertThat(evidence.proved()).isFalse();
        assertThat(evidence.summary()).contains("{n1=2, n3=1} with", "n2 was not ready within");
        assertThat(told()).containsOnly("1");
    }

    @Test
    void a_cluster_that_does_not_recover_from_the_first_change_sees_no_second() {
        cluster.system.amiss = "no leader";
        cluster.clock.pass(Duration.ofSeconds(1));
        assertThatThrownBy(() -> upgraded("db:2")).hasMessageContaining("no leader");
        assertThat(told()).containsExactlyInAnyOrder("1", "1", "1");
    }

    @Test
    void where_no_image_is_left_nothing_is_done() {
        cluster.nodes().forEach(node -> cluster.system.changeProgram(node, "db:2"));
        assertThatThrownBy(() -> upgraded("db:2")).hasMessage("option upgrade-to lists no image after db:2");
    }
}
