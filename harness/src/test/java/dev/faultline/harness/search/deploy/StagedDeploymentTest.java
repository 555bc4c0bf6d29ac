package dev.faultline.harness.search.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.search.record.DeploymentSeen.Failure;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import dev.faultline.harness.search.record.SearchRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
class StagedDeploymentTest {
    private final LoopbackDeployment search = new LoopbackDeployment();
    private final LoopbackNotes notes = search.notes;

    private DeploymentSeen deploy() throws InterruptedException {
        SearchRecord record = search.deploy();
        assertThat(record.unfinished()).isNull();
        return (DeploymentSeen) record.seen();
    }

    private static List<State> states(DeploymentSeen seen) {
        return seen.claims().stream().map(ClaimResult::state).toList();
    }

    /** The new version stores cents in the column in which the old one stores euros. */
    private void changeUnits(boolean migrates) {
        notes.startUp = replica -> {
            if (migrates && replica.isNew() && notes.database.marks.add("migrated")) {
                notes.database.execute("cents");
            }
        };
        notes.stored = replica -> replica.isNew() ? 300 : 3;
        notes.shown = (replica, price) -> Map.of("$.euros", Long.toString(replica.isNew() ? price / 100 : price));
    }

    @Test
    void anAddedFieldThatOldRowsLackIsOnlyAWarning() throws Exception {
        notes.rollback = true;
        notes.stored = replica -> replica.isNew() ? 13 : 3;
        notes.shown = (replica, stored) -> replica.isNew()
                ? Map.of("$.euros", "3", "$.author", stored > 10 ? "\"me\"" : "null")
                : Map.of("$.euros", "3");

        DeploymentSeen seen = deploy();

        assertThat(states(seen)).containsExactly(State.HELD, State.HELD, State.HELD);
        assertThat(seen.doubts()).isEmpty();
        assertThat(seen.warnings()).singleElement().asString().contains("extra fields", "$.author of step show");
    }

    @Test
    void dataThatTheJourneyDeletesLaterMustReadRightToo() throws Exception {
        changeUnits(false);
        notes.sideBySide = false;

        DeploymentSeen seen = deploy();

        assertThat(states(seen)).containsExactly(State.FAILED, State.NOT_CLAIMED, State.NOT_CLAIMED);
        assertThat(seen.failures()).singleElement().satisfies(failure -> {
            assertThat(failure.symptom()).isEqualTo("wrong data");
            assertThat(failure.sentence()).contains("notes:2", "step show (GET /notes) had $.euros = 0 instead of 3");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChangeOfUnitsKeepsTheDataButBreaksBothOtherClaims(boolean choosesReplica) throws Exception {
        search.choosesReplica = choosesReplica;
        notes.rollback = true;
        changeUnits(true);

        DeploymentSeen seen = deploy();

        assertThat(states(seen)).containsExactly(State.HELD, State.FAILED, State.FAILED);
        assertThat(seen.failures()).extracting(Failure::symptom).containsExactly("side by side", "rollback");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theErrorOfAnOldReplicaOnTheNewSchemaIsQuoted(boolean choosesReplica) throws Exception {
        search.choosesReplica = choosesReplica;
        notes.shown = (replica, price) -> {
            if (!replica.isNew() && notes.replicas.get(0).isNew()) {
                throw new IllegalStateException("no such column: price");
            }
            return Map.of("$.euros", "3");
        };

        assertThat(deploy().failures())
                .singleElement()
                .extracting(Failure::sentence)
                .asString()
                .contains("got 500 instead of 200", "its log says: ERROR no such column: price");
    }

    @Test
    void replicasThatDisagreeInOneVersionTooProveNothingAboutVersions() throws Exception {
        notes.shown = (replica, price) -> Map.of("$.euros", replica.name().equals("n1") ? "3" : "0");

        DeploymentSeen seen = deploy();

        assertThat(states(seen)).containsExactly(State.HELD, State.UNDECIDED, State.NOT_CLAIMED);
        assertThat(seen.doubts()).singleElement().asString().contains("two new replicas disagree too");
    }

    @Test
    void aNewVersionThatStartsOnlyWithoutOldReplicasFailsSideBySide() throws Exception {
        notes.startUp = replica -> {
            if (!notes.replicas.get(1).isNew()) {
                throw new IllegalStateException("another version is connected");
            }
        };

        DeploymentSeen seen = deploy();

        assertThat(states(seen)).containsExactly(State.HELD, State.FAILED, State.NOT_CLAIMED);
        assertThat(seen.failures().get(0).sentence()).contains("n1 exited with 1", "another version is connected");
    }

    @Test
    void aNewVersionThatStartsOnlyOnceFails() throws Exception {
        notes.startUp = replica -> {
            if (!notes.database.marks.add("started " + replica.name())) {
                throw new IllegalStateException("the checksum has changed");
            }
        };

        assertThat(deploy().failures())
                .singleElement()
                .extracting(Failure::sentence)
                .asString()
                .contains("did not start a second time", "checksum");
    }

    @Test
    void aServerErrorThatARepetitionCuresIsAWarning() throws Exception {
        notes.shown = (replica, price) -> {
            if (replica.isNew() && notes.database.marks.add("planned")) {
                throw new IllegalStateException("the cached plan is stale");
            }
            return Map.of("$.euros", "3");
        };

        assertThat(deploy().warnings()).singleElement().asString().contains("step show (GET /notes) got 500");
    }

    @Test
    void anOldVersionThatDoesNotStartAgainFailsTheRollback() throws Exception {
        notes.rollback = true;
        notes.startUp = replica -> {
            if (!replica.isNew()) {
                throw new IllegalStateException("unknown revision");
            }
        };

        DeploymentSeen seen = deploy();

        assertThat(states(seen)).containsExactly(State.HELD, State.HELD, State.FAILED);
        assertThat(seen.failures().get(0).sentence())
                .contains("rollback to the old version (notes:1)", "unknown revision");
        assertThat(notes.replicas).allMatch(LoopbackNotes.Replica::isReady);
    }

    @Test
    void aJourneyWhoseReadsShowNothingOfItsWritesIsNoEvidence() throws Exception {
        notes.shown = (replica, price) -> Map.of();

        assertThat(deploy().doubts()).singleElement().asString().contains("no read of the journey shows");
    }

    @Test
    void anUnchangedStackEndsTheSearch() throws Exception {
        notes.isChanged = false;

        assertThat(search.deploy().unfinished()).contains("nothing to deploy");
    }
}
