package dev.faultline.harness.verdict;

import static dev.faultline.harness.verdict.WrittenDeployment.OLD_REPLICA;
import static dev.faultline.harness.verdict.WrittenDeployment.STUCK_LOCK;
import static dev.faultline.harness.verdict.WrittenDeployment.WRONG_PRICES;
import static dev.faultline.harness.verdict.WrittenDeployment.kill;
import static dev.faultline.harness.verdict.WrittenDeployment.ofClaims;
import static dev.faultline.harness.verdict.WrittenDeployment.ofMigration;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.report.Report;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.record.VersionTimeline;
import dev.faultline.harness.system.version.record.VersionTimeline.Change;
import dev.faultline.harness.verdict.record.Diagnosis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeploymentReportTest {
    private static final long SECOND = 1_000_000_000;

    @TempDir
    private Path directory;

    private String page(EditedRun run) throws IOException {
        run.verdict(directory);
        RunFolder folder = new RunFolder(directory);
        Report.write(folder);
        String page = Files.readString(folder.report());
        return page.substring(page.indexOf("<header data-block"));
    }

    private static Change change(String container, StackVersion version, String image, long seconds) {
        return new Change(
                container,
                container,
                null,
                container.equals("migrate"),
                !container.equals("db"),
                version == StackVersion.NEW,
                image,
                seconds * SECOND);
    }

    @Test
    void a_migration_shows_each_failure_and_then_its_calls_in_order() throws IOException {
        String page = page(ofMigration("FAILED FAILED FAILED", "PASSED NOT_REACHED NOT_TRIED")
                .failing(WRONG_PRICES, STUCK_LOCK)
                .run());

        assertThat(page)
                .containsSubsequence(
                        "Wrong data",
                        "COMMIT of UPDATE prices",
                        kill(2),
                        "&lt;b&gt;120000&lt;/b&gt;",
                        "survives-kill-after-app-db-commit-2-during-upgrade",
                        "Stuck lock",
                        "&lt;script&gt;alert(1)",
                        "The migration from shop:1 to shop:2",
                        "COMMIT of UPDATE lock",
                        ">stuck lock<",
                        ">passed<",
                        "COMMIT of UPDATE prices",
                        ">wrong data<",
                        ">not reached<",
                        "Keep this test in CI")
                .doesNotContain("<script>alert", "<b>120000", "Crash images", "Inject the same faults", "Shrink it");
        assertThat(Diagnosis.read(new RunFolder(directory)).orElseThrow().faultKinds())
                .containsEntry("migration: stuck lock", List.of("upgrade"));
    }

    @Test
    void a_deployment_shows_what_became_of_each_claim() throws IOException {
        assertThat(page(ofClaims("HELD FAILED NOT_CLAIMED").failing(OLD_REPLICA).run()))
                .containsSubsequence(
                        "step add (POST /items)", "deploy: old replica fails", "The deployment from shop:1")
                .containsSubsequence(
                        "accepts writes", ">held<", "side by side", ">failed<", "rollback", ">not claimed<");
    }

    @Test
    void the_heading_of_a_valid_search_claims_no_more_than_its_verdict() throws IOException {
        assertThat(page(ofMigration("PASSED NOT_SELECTED PASSED", "").run()))
                .contains("id=\"reason\">From shop:1 to shop:2: killed after 2 of 3 durable calls")
                .doesNotContain("No check found a violation", "requested but not injected");
    }

    @Test
    void the_timeline_has_the_versions_of_each_changed_container() throws IOException {
        VersionTimeline versions = new VersionTimeline(
                "shop:1",
                "shop:2",
                List.of(
                        change("db", StackVersion.OLD, "postgres:17", -3),
                        change("migrate", StackVersion.OLD, "", -2),
                        change("api", StackVersion.OLD, "shop:1", -1),
                        change("migrate", StackVersion.NEW, "flyway:13", 3),
                        change("api", StackVersion.NEW, "shop:2", 4),
                        change("api", StackVersion.OLD, "shop:1", 16)));

        assertThat(page(new EditedRun().fault("upgrade", 3000, 6000).file(versions::write))
                        .replace('"', '\''))
                .contains(
                        "'name':'migrate job','note':'','bars':[{'look':'version v1','from':3.0,",
                        "'name':'api version','note':'','bars':[{'look':'version v0','from':0.0,'to':4.0,'label':'old, shop:1'},"
                                + "{'look':'version v1','from':4.0,'to':16.0,'label':'new, shop:2'},{'look':'version v0','from':16.0,",
                        "old version: shop:1",
                        "new version: flyway:13, shop:2")
                .doesNotContain("postgres:17");
    }
}
