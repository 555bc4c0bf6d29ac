package dev.faultline.harness.run.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.checkers.verdict.Witness;
import dev.faultline.harness.fault.internal.trap.LostData;
import dev.faultline.harness.run.Recorded;
import dev.faultline.harness.store.FaultsRecord.Proof;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.internal.CrashPoints;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnsupportedSyncCaveatTest {
    private static final Verdict INVALID = Verdict.invalid(Witness.of("an element was lost"));
    private static final Map<String, Object> BYTES = new LostData(9, 9, 1, 0, 0, 0).numbers();
    private static final Map<String, Object> NAME = new LostData(0, 0, 0, 1, 0, 0).numbers();

    @SuppressWarnings("deprecation")
    private static List<RuleResult.Remark> remarks(
            Verdict verdict, String shape, Map<String, Object> numbers, String... firstStart) {
        Proof proof = new Proof(true, 2, 3, "", "", numbers);
        List<String> hit = List.of("n3");
        Window fault = new Window(
                "F1", "disk", shape, "", hit, List.of(), List.of(), hit, List.of(), 1L, 2L, 3L, 4L, 1, proof, null);
        ObjectMapper mapper = new ObjectMapper();
        ObjectNode test = mapper.<ObjectNode>valueToTree(Recorded.test("disk")).put("faultline", "0.5.0");
        return new RecordedRun(
                        mapper.convertValue(test, TestRecord.class),
                        Recorded.healthy().history(),
                        Recorded.faults(fault))
                .apply(
                        new CrashPoints(List.of(), List.of(), List.of(firstStart))::write,
                        run -> UnsupportedSyncCaveat.of(run, verdict));
    }

    @Test
    void a_failure_after_discarded_changes_names_the_limit() {
        assertThat(remarks(INVALID, "trap-lose", BYTES))
                .singleElement()
                .asString()
                .contains("syncfs()");
        assertThat(remarks(Verdict.unknown("no recovery"), "lose", Map.of("n3", NAME)))
                .hasSize(1);
        assertThat(remarks(INVALID, "slow", Map.of(), "n1 lost power before a sync of wal"))
                .hasSize(1);
    }

    @Test
    void a_verdict_that_the_limit_cannot_explain_does_not_name_it() {
        assertThat(remarks(Verdict.valid(), "trap-lose", BYTES)).isEmpty();
        assertThat(remarks(INVALID, "trap-lose", LostData.NONE.numbers())).isEmpty();
        assertThat(remarks(INVALID, "lie", Map.of("n3", BYTES))).isEmpty();
        assertThat(remarks(INVALID, "slow", Map.of(), "n1 was killed before a sync of wal"))
                .isEmpty();
    }
}
