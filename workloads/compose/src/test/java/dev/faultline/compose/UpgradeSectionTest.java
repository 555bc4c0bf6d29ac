package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.compose.section.UpgradeDraft;
import dev.faultline.harness.search.record.DeploymentSeen.Claim;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.version.HasTwoVersions;
import dev.faultline.harness.system.version.StackVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeSectionTest {
    private static final String SECTION = """
        x-faultline:
          entry: api  # mine
          groups:
            api: {port: 80, quorum: 1, calls: [db]}
            db: {port: 5432}
          client: http://{host}:{port}/ready
          tests:
            mine: {faults: [kill]}
        """;
    private static final String SERVICES = """

        # My services.
        services:
          api: {image: "api:1", scale: 2}
          db: {image: "db:1"}
        """;
    private static final String NEXT_API = "services: {api: {image: 'api:2'}}";

    @TempDir
    Path folder;

    private Path file() {
        return folder.resolve("compose.yaml");
    }

    private UpgradeSection section(String text, StackVersion version, String name, String override) throws IOException {
        Files.writeString(file(), text);
        return new UpgradeSection(file(), Map.of(), version, Files.writeString(folder.resolve(name), override));
    }

    private UpgradeSection section(String override) throws IOException {
        return section(SECTION + SERVICES, StackVersion.NEW, "next.yaml", override);
    }

    private static UpgradeDraft draft(State sideBySide, State rollback) {
        return new UpgradeDraft(
                "probe",
                List.of(
                        new ClaimResult(Claim.KEEPS_DATA, State.HELD, ""),
                        new ClaimResult(Claim.SIDE_BY_SIDE, sideBySide, "api-2 said no"),
                        new ClaimResult(Claim.ROLLBACK, rollback, "")));
    }

    private HasTwoVersions saved() {
        return (HasTwoVersions)
                ComposeSystem.read(file(), "compose.yaml", Map.of()).system();
    }

    @Test
    void the_setting_and_both_tests_are_added_and_the_text_of_the_user_stays() throws IOException {
        section(NEXT_API).save(draft(State.HELD, State.HELD));

        assertThat(file()).hasContent(SECTION + """
                # Replaces the old version by the new one, and checks the claims under upgrade.
                survives-deploy: {workload: probe, faults: [upgrade]}
                # Kills the new version after each durable call of its start, and checks that it recovers.
                survives-migration: {workload: probe, trap: every-migration-call}
              upgrade:
                to: next.yaml
                side-by-side: true  # Observed: old and new replicas worked together
                rollback: true  # Observed: the old version worked again afterwards
            """ + SERVICES);
        assertThat(saved().promisesRollback()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"FAILED, FAILED, will fail", "UNDECIDED, undecided, may not pass"})
    void side_by_side_stays_claimed_unless_it_held_but_a_rollback_does_not(State state, String word, String forecast)
            throws IOException {
        UpgradeDraft draft = draft(state, state);

        section(NEXT_API).save(draft);

        assertThat(saved().promisesSideBySide()).isTrue();
        assertThat(saved().promisesRollback()).isFalse();
        assertThat(draft.lines())
                .startsWith("keeps data    held", "side by side  " + word + ": api-2 said no", "rollback      " + word)
                .anySatisfy(line -> assertThat(line).contains("survives-deploy " + forecast, "side-by-side: false"));
        assertThat(file()).content().doesNotContain("api-2 said no");
    }

    @Test
    void a_claim_that_does_not_apply_is_not_written() throws IOException {
        assertThat(section(NEXT_API).save(draft(State.NOT_APPLICABLE, State.HELD)))
                .contains("rollback: true")
                .doesNotContain("side-by-side");
    }

    @Test
    void a_trial_without_results_decides_no_claim() {
        assertThat(new UpgradeDraft("probe", List.of()).lines())
                .startsWith("keeps data    undecided", "side by side  undecided", "rollback      undecided");
    }

    @Test
    void the_trial_claims_everything_without_a_change_to_the_file() throws IOException {
        SystemUnderTest system = section(NEXT_API).withAllClaims(folder);

        assertThat(((HasTwoVersions) system).promisesRollback()).isTrue();
        assertThat(file()).hasContent(SECTION + SERVICES);
    }

    @Test
    void a_test_of_the_same_name_is_kept() throws IOException {
        String own = SECTION.replace("mine: ", "survives-deploy: ");

        section(own + SERVICES, StackVersion.NEW, "next.yaml", NEXT_API).save(draft(State.HELD, State.HELD));

        assertThat(file())
                .content()
                .startsWith(own)
                .containsOnlyOnce("survives-deploy")
                .contains("survives-migration");
    }

    @Test
    void an_odd_name_of_the_old_version_is_quoted() throws IOException {
        section(SECTION + SERVICES, StackVersion.OLD, "it's #$1.yaml", NEXT_API).save(draft(State.HELD, State.HELD));

        assertThat(file()).content().contains("from: 'it''s #$$1.yaml'");
        assertThat(saved().promisesRollback()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        api: {image: "api:2"}                                         | true
        db: {image: "db:2"}                                           | false
        job: {image: "job:1", depends_on: [db]}                       | true
        job: {image: "job:1", environment: {URL: "postgres://db/db"}} | true
        job: {image: "job:1", command: convert /data}                 | false
        """)
    void the_migration_is_tested_only_if_a_changed_service_calls_another(String service, boolean isTested)
            throws IOException {
        String added = section("services: {" + service + "}").save(draft(State.HELD, State.HELD));

        assertThat(added.contains("survives-migration")).isEqualTo(isTested);
    }
}
