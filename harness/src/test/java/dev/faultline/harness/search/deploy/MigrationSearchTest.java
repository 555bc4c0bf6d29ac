package dev.faultline.harness.search.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.fault.call.CallPoint;
import dev.faultline.harness.fault.call.DurableCall;
import dev.faultline.harness.fault.trap.Traps;
import dev.faultline.harness.search.frame.TrialSelection;
import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.DeploymentSeen.Failure;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.search.record.Trial;
import dev.faultline.harness.search.record.Trial.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class MigrationSearchTest {
    private final LoopbackDeployment search = new LoopbackDeployment();
    private final LoopbackNotes notes = search.notes;

    /** The new version stores cents, and runs these statements unless the mark {@code history} is set. */
    private void migrateWith(String... statements) {
        notes.stored = replica -> replica.isNew() ? 300 : 3;
        notes.shown = (replica, price) -> Map.of("$.euros", Long.toString(replica.isNew() ? price / 100 : price));
        notes.startUp = replica -> {
            if (!notes.database.marks.contains("history")) {
                Stream.of(statements).forEach(replica::execute);
            }
        };
    }

    private static DeploymentSeen seen(SearchRecord record) {
        assertThat(record.unfinished()).isNull();
        return (DeploymentSeen) record.seen();
    }

    @Test
    void aKillBetweenAChangeAndItsHistoryShowsTheRepeatedChange() throws Exception {
        migrateWith("cents", "history");

        SearchRecord record = search.migrate("kill every-migration-call");

        assertThat(record.trials()).extracting(Trial::outcome).containsExactly(Outcome.FAILED, Outcome.PASSED);
        assertThat(seen(record).failures()).singleElement().satisfies(failure -> {
            assertThat(failure.symptom()).isEqualTo("wrong data");
            assertThat(failure.sentence()).contains("killed after POST /cents", "$.euros = 300 instead of 3");
            assertThat(failure.traps()).containsExactly("kill after api/db POST /cents = 200 during upgrade");
        });
    }

    @Test
    void oneTransactionPassesItsKill() throws Exception {
        migrateWith("cents+history");

        SearchRecord record = search.migrate("kill every-migration-call");

        assertThat(record.trials()).extracting(Trial::outcome).containsExactly(Outcome.PASSED);
        assertThat(seen(record).fieldsCompared()).isPositive();
    }

    @Test
    void startsThatFailAlikeAreOneFinding() throws Exception {
        migrateWith("column", "index", "cents+history");

        assertThat(seen(search.migrate("kill every-migration-call")).failures())
                .singleElement()
                .satisfies(failure -> {
                    assertThat(failure.symptom()).isEqualTo("half-applied change");
                    assertThat(failure.sentence())
                            .contains("n1 exited with 1", "column already exists", "1 of 2 trials");
                    assertThat(failure.traps()).hasSize(2);
                });
        assertThat(notes.replicas).allMatch(LoopbackNotes.Replica::isReady);
    }

    @Test
    void aStartThatWaitsForEverHasAStuckLock() throws Exception {
        migrateWith();
        notes.startUp = replica -> {
            replica.await(() -> !notes.database.marks.contains("busy"));
            if (!notes.database.marks.contains("history")) {
                Stream.of("busy", "cents+history+drop-busy").forEach(replica::execute);
            }
        };

        assertThat(seen(search.migrate("kill after api/db POST /busy = 200 during upgrade"))
                        .failures())
                .singleElement()
                .extracting(Failure::sentence)
                .asString()
                .contains("a stuck lock remained: n1 was not ready within");
    }

    @Test
    void aLockWhoseLeaseEndsWithinTheRecoveryTimeIsOnlyAWarning() throws Exception {
        search.recoveryTime = Duration.ofSeconds(20);
        migrateWith();
        notes.startUp = replica -> {
            long leaseEnd = System.nanoTime() + Duration.ofSeconds(7).toNanos();
            replica.await(() -> !notes.database.marks.contains("busy") || System.nanoTime() > leaseEnd);
            if (!notes.database.marks.contains("history")) {
                replica.tryExecute("busy");
                replica.execute("cents+history+drop-busy");
            }
        };

        SearchRecord record = search.migrate("kill after api/db POST /busy = 200 during upgrade");

        assertThat(record.trials()).extracting(Trial::outcome).containsExactly(Outcome.PASSED);
        assertThat(seen(record).warnings()).singleElement().asString().contains("went away within the recovery time");
    }

    @Test
    void aFieldThatOnlyTimeChangesIsNoWrongData() throws Exception {
        migrateWith("cents+history");
        AtomicInteger starts = new AtomicInteger();
        notes.startUp = notes.startUp.andThen(replica -> starts.incrementAndGet());
        notes.shown = (replica, price) -> Map.of("$.age", starts.get() > 4 ? "a minute" : "a moment");

        assertThat(search.migrate("kill every-migration-call").trials())
                .extracting(Trial::outcome)
                .containsExactly(Outcome.PASSED);
    }

    @Test
    void dataThatNoReadShowsIsNoEvidence() throws Exception {
        migrateWith("cents+history");
        notes.shown = (replica, price) -> Map.of("$.length", "0");

        assertThat(search.migrate("every-migration-call").unfinished())
                .contains("no read shows what the old version had written");
    }

    @Test
    void twoReplicasWithoutALockMigrateTwice() throws Exception {
        migrateWith("cents+history");

        assertThat(seen(search.migrate("race every-migration-call")).failures())
                .singleElement()
                .extracting(Failure::sentence)
                .asString()
                .contains("a second replica of api started before", "300 instead of 3");
    }

    @Test
    void aReplicaThatLosesTheRaceAndStartsAgainDoesNoDamage() throws Exception {
        migrateWith("history", "cents");

        SearchRecord record = search.migrate("race before api/db POST /history during upgrade");

        assertThat(record.trials()).extracting(Trial::outcome).containsExactly(Outcome.PASSED);
    }

    @Test
    void anUpgradeThatFailsByItselfBlamesNoTrap() throws Exception {
        migrateWith("column", "column");

        SearchRecord record = search.migrate("every-migration-call");

        assertThat(record.unfinished()).contains("the upgrade fails without any fault", "column already exists");
        assertThat(((DeploymentSeen) record.seen()).failures()).isEmpty();
    }

    @Test
    void aLongMigrationIsSampledEvenly() {
        List<DurableCall> calls = IntStream.rangeClosed(1, 260)
                .mapToObj(number -> new CallPoint(true, "api", "db", "COMMIT", "", number))
                .map(point -> new DurableCall(point, point, "COMMIT"))
                .toList();

        MigrationPlan plan =
                MigrationPlan.of(Traps.parse(List.of("every-migration-call")), calls, any -> false, TrialSelection.ALL);

        assertThat(plan.all()).hasSize(260);
        assertThat(plan.selected().stream()
                        .map(trial -> trial.trap.point().occurrence() / 33)
                        .distinct())
                .containsExactlyInAnyOrder(0, 1, 2, 3, 4, 5, 6, 7);
        assertThat(plan.all())
                .filteredOn(trial -> trial.outcome == Outcome.NOT_SELECTED)
                .hasSize(248);
    }
}
