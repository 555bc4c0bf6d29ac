package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.fault.FaultPlan;
import dev.faultline.harness.fault.Planned;
import dev.faultline.harness.fault.catalogue.FaultShape;
import dev.faultline.harness.fault.kind.membership.MemberRebuild;
import dev.faultline.harness.run.TestBuilder;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.system.RebuildSteps;
import dev.faultline.harness.system.RebuildsMembers;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Seed;
import dev.faultline.workloads.register.Register;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeclaredRebuildsTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4");
    private static final String GROUPS = "entry: api, groups: {api: {port: 80, calls: db}, db: {port: 7000%s}}";

    @TempDir
    Path folder;

    /** One api on n1, and three members of db. */
    private SystemUnderTest read(String settings) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), """
            services: {api: {image: acme/api}, db: {image: acme/db, deploy: {replicas: 3}}}
            x-faultline: {client: [cat], %s}
            """.formatted(settings));
        return ComposeSystem.read(file, "compose.yaml", Map.of()).system();
    }

    private static FaultPlan plan(SystemUnderTest system, String faults) {
        return new TestBuilder(system, new Register())
                .with(Setting.FAULTS, List.of(faults))
                .build(new Seed(1))
                .plan();
    }

    @Test
    void the_setting_applies_to_the_members_of_its_group() throws IOException {
        SystemUnderTest system = read(GROUPS.formatted(", rebuild: {run: [forget], environment: [A=b], timeout: 2m}"));
        RebuildSteps steps = ((RebuildsMembers) system).rebuildSteps("n3").orElseThrow();

        assertThat(steps.command()).isPresent();
        assertThat(steps.variables()).isEqualTo(Map.of("A", "b"));
        assertThat(steps.timeout()).isEqualTo(Duration.ofMinutes(2));
        assertThat(((RebuildsMembers) system).rebuildSteps("n1")).isEmpty();
    }

    @Test
    void only_a_declared_rebuild_is_used_without_being_named() throws IOException {
        SystemUnderTest plain = read(GROUPS.formatted(""));

        assertThat(MemberRebuild.declaredBy(plain, NODES)).isEmpty();
        assertThat(FaultShape.of(plain, 4, any -> true))
                .extracting(shape -> shape.kind().name())
                .doesNotContain("membership");
        assertThat(MemberRebuild.declaredBy(read(GROUPS.formatted(", rebuild: {}")), NODES))
                .containsExactly("membership:rebuild@db:one");
    }

    @Test
    void random_faults_wipe_one_member_and_spare_an_only_copy() throws IOException {
        assertThat(plan(read(GROUPS.formatted("")), "membership").faults())
                .isNotEmpty()
                .map(entry -> ((Planned) entry).resolveAmong(NODES, List.of()))
                .allSatisfy(fault -> {
                    assertThat(fault.shape()).isEqualTo("rebuild");
                    assertThat(fault.targets()).hasSize(1).doesNotContain("n1");
                });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        nodes: api, port: 80                               | membership        | would destroy the only copy
        nodes: db, port: 80, quorum: all                   | membership        | needs all its 3 members
        entry: api, groups: {api: {port: 80}, db: {}}      | membership@api    | api has one member
        nodes: db, port: 80                                | membership:remove | rebuild
        nodes: db, port: 80, rebuild: {before: x}          | membership        | after-start
        nodes: db, port: 80, rebuild: {timeout: 2h}        | membership        | rebuild.timeout: must be from 1s to 1h
        nodes: db, port: 80, rebuild: {run: []}            | membership        | rebuild.run: must be a command
        groups: {db: {port: 80}}, rebuild: {}              | membership        | belongs in each group
        """)
    void a_mistake_gets_one_line(String settings, String faults, String message) {
        assertThatThrownBy(() -> plan(read(settings), faults))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("\n");
    }
}
