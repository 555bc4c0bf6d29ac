package dev.faultline.harness.verdict;

import static dev.faultline.harness.verdict.WrittenDeployment.OLD_REPLICA;
import static dev.faultline.harness.verdict.WrittenDeployment.STUCK_LOCK;
import static dev.faultline.harness.verdict.WrittenDeployment.WRONG_PRICES;
import static dev.faultline.harness.verdict.WrittenDeployment.kill;
import static dev.faultline.harness.verdict.WrittenDeployment.ofClaims;
import static dev.faultline.harness.verdict.WrittenDeployment.ofMigration;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.store.CheckResultRecord;
import dev.faultline.harness.store.Clause;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.launch.LaunchRecord;
import dev.faultline.harness.store.launch.RegressionTestPrinter;
import dev.faultline.harness.store.view.Symptoms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeploymentRulesTest {
    @TempDir
    private Path directory;

    private static List<String> story(VerdictRecord verdict) {
        return verdict.clauses(Clause.Role::isInStory).stream()
                .map(Clause::text)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "PASSED PASSED PASSED, '', valid",
        "PASSED NOT_REACHED PASSED, PASSED NOT_SELECTED NOT_SELECTED, valid",
        "PASSED NOT_REACHED NOT_REACHED, '', unknown deployment-undecided",
        "NOT_REACHED NOT_SELECTED, PASSED PASSED, unknown deployment-undecided",
        "PASSED UNDECIDED PASSED, '', unknown deployment-undecided",
        "PASSED FAILED PASSED, '', unknown deployment-undecided",
        "PASSED PASSED NOT_TRIED, '', unknown deployment-undecided",
        "NOT_SELECTED, '', unknown deployment-undecided",
        "'', '', unknown no-migration"
    })
    void a_migration_without_a_failure_passes_only_if_enough_trials_have(String kills, String races, String expected)
            throws IOException {
        ofMigration(kills, races).run().assertVerdict(directory, expected);
    }

    @ParameterizedTest
    @CsvSource({
        "HELD HELD HELD, 12, valid",
        "HELD NOT_APPLICABLE NOT_CLAIMED, 12, valid",
        "HELD HELD HELD, 0, unknown deployment-undecided",
        "HELD UNDECIDED HELD, 12, unknown deployment-undecided",
        "HELD HELD FAILED, 12, unknown deployment-undecided",
        "NOT_CLAIMED NOT_CLAIMED NOT_CLAIMED, 12, unknown deployment-undecided"
    })
    void a_deployment_without_a_failure_passes_only_if_its_claims_have_held(String states, int fields, String expected)
            throws IOException {
        WrittenDeployment written = ofClaims(states);
        written.fields = fields;

        written.run().assertVerdict(directory, expected);
    }

    @Test
    void a_named_trap_must_be_reached() throws IOException {
        WrittenDeployment written = ofMigration("PASSED PASSED NOT_REACHED", "");
        written.traps = List.of(kill(1), kill(2), kill(3));

        written.run().assertVerdict(directory, "unknown deployment-undecided");
    }

    @Test
    void a_search_that_has_doubts_or_ended_early_is_unknown() throws IOException {
        WrittenDeployment written = ofClaims("HELD HELD HELD");
        written.unfinished = "the time limit ended the search";
        written.doubts.add("two new replicas disagree");

        assertThat(written.run().verdict(directory).sentence())
                .isEqualTo("the time limit ended the search; two new replicas disagree");
    }

    @Test
    void a_valid_migration_claims_only_the_calls_that_were_tried() throws IOException {
        VerdictRecord verdict = ofMigration("PASSED NOT_SELECTED PASSED", "PASSED NOT_REACHED NOT_SELECTED")
                .run()
                .verdict(directory);

        assertThat(verdict.sentence())
                .isEqualTo(
                        "from shop:1 to shop:2: killed after 2 of 3 durable calls, the new version started and 12 fields matched;"
                                + " two replicas started at once at 1 call");
        assertThat(verdict.notChecked())
                .containsExactly(
                        "a kill after 1 of 3 durable calls",
                        "two replicas at 1 of 3 durable calls",
                        "1 trial whose call did not come (race before app/db COMMIT 3 during upgrade)",
                        "kills during a statement, and large tables and their locks");
    }

    @Test
    void a_valid_deployment_names_what_held_what_was_not_claimed_and_its_warnings() throws IOException {
        WrittenDeployment written = ofClaims("HELD NOT_APPLICABLE NOT_CLAIMED");
        written.warnings.add("step list has the extra field $.tax");

        VerdictRecord verdict = written.run().verdict(directory);

        assertThat(verdict.sentence())
                .contains("12 fields matched", "reads the old version's data")
                .doesNotContain("rollback", "side");
        assertThat(verdict.notChecked())
                .contains(
                        "whether old and new replicas work side by side (no changed service has several replicas)",
                        "whether the old version works after a rollback (the test does not claim it)");
        assertThat(story(verdict)).containsExactly("WARNING: step list has the extra field $.tax");
    }

    @Test
    void each_failure_has_its_symptom_and_its_test_and_the_first_heads_the_verdict() throws IOException {
        VerdictRecord verdict = ofMigration("FAILED FAILED NOT_TRIED", "")
                .failing(WRONG_PRICES, OLD_REPLICA, STUCK_LOCK)
                .run()
                .verdict(directory);

        assertThat(verdict.sentence()).isEqualTo(WRONG_PRICES.sentence());
        assertThat(Symptoms.of(verdict))
                .containsExactly("migration: wrong data", "migration: stuck lock", "deploy: old replica fails");
        assertThat(Symptoms.ofDoubts(verdict)).isEmpty();
        assertThat(verdict.logError()).isNull();
        assertThat(String.join("\n", story(verdict)))
                .containsSubsequence(
                        "trap: \"" + kill(2),
                        STUCK_LOCK.sentence(),
                        "trap: \"" + kill(1),
                        "known: {",
                        "\"migration: stuck lock\": \"not fixed yet\"",
                        "not checked: a kill after 1 of 3 durable calls; two replicas that start at once");
    }

    @ParameterizedTest
    @CsvSource({"FALSE, invalid check-false deployment-failed", "NO_ANSWER, invalid deployment-failed"})
    void a_check_of_the_user_counts_beside_a_failure_only_if_it_was_false(
            CheckResultRecord.Outcome outcome, String expected) throws IOException {
        CheckResultRecord result = new CheckResultRecord(
                "stock", CheckResultRecord.When.ALWAYS, CheckResultRecord.Phase.LOAD, outcome, 0L, 1L, "", List.of());

        ofClaims("HELD FAILED HELD")
                .failing(OLD_REPLICA)
                .run()
                .file(folder -> CheckResultRecord.append(folder, List.of(result)))
                .assertVerdict(directory, expected);

        assertThat(Symptoms.ofDoubts(Json.read(new RunFolder(directory).verdict(), VerdictRecord.class)))
                .isEmpty();
    }

    @Test
    void a_printed_test_is_named_after_its_trap_and_expects_no_failure() {
        LaunchRecord launch = LaunchRecord.ofWords(List.of("faultline", "run", "--expect", "invalid"));

        assertThat(RegressionTestPrinter.printForUpgrade(kill(2), "journey", launch))
                .isEqualTo("survives-kill-after-app-db-commit-2-during-upgrade: {workload: journey, trap: \"" + kill(2)
                        + "\"}");
    }

    @Test
    void a_muted_failure_hides_no_doubt_of_the_search() throws IOException {
        WrittenDeployment written = ofClaims("HELD FAILED UNDECIDED").failing(OLD_REPLICA);
        written.doubts.add("the rollback failed only once");

        VerdictRecord verdict = written.run().verdict(directory);

        assertThat(Symptoms.ofDoubts(verdict)).containsExactly("deployment-undecided");
        assertThat(story(verdict)).contains("undecided: the rollback failed only once");
    }
}
