package dev.faultline.harness.search.callpoints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.fault.call.CallEffect;
import dev.faultline.harness.relay.CallLink;
import dev.faultline.harness.relay.CallMessage;
import dev.faultline.harness.relay.Durability;
import dev.faultline.harness.relay.Footprint;
import dev.faultline.harness.search.record.Trial.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperationTraceTest {
    private final OperationTrace trace = new OperationTrace("api");

    private CallMessage pass(int connection, String call, String result) {
        CallMessage message = new CallMessage(
                new CallLink("api", "db", "n1", "n2"),
                call,
                List.of(call),
                0,
                Durability.DURABLE,
                result,
                0,
                Footprint.unknown(Durability.DURABLE),
                connection,
                List.of());
        trace.add(message);
        return message;
    }

    private void call(int connection, String call) {
        pass(connection, call, "");
        pass(connection, call, "ok");
    }

    private List<String> ofRival() {
        return trace.steps().stream().filter(Step::rival).map(Step::text).toList();
    }

    @Test
    void a_rival_that_ends_during_the_hold_has_only_the_calls_of_that_time_on_whichever_connection() {
        boolean first = trace.clientSends("close");
        call(2, "SELECT issue");
        trace.markHeld(pass(1, "UPDATE issue", ""), CallEffect.RACE);
        boolean second = trace.clientSends("delete");
        call(2, "DELETE issue");
        trace.clientGets("204", second);
        pass(1, "UPDATE issue", "ok");
        call(2, "UPDATE repository");
        trace.clientGets("200", first);

        assertThat(ofRival()).containsExactly("delete", "DELETE issue", "DELETE issue = ok", "204");
    }

    @Test
    void after_the_release_the_connection_tells_the_calls_of_a_blocked_rival() {
        boolean first = trace.clientSends("close");
        trace.markHeld(pass(1, "COMMIT", ""), CallEffect.RACE);
        boolean second = trace.clientSends("delete");
        pass(2, "DELETE issue", "");
        pass(1, "COMMIT", "ok");
        pass(2, "DELETE issue", "ok");
        call(1, "SELECT issue");
        trace.clientGets("200", first);
        pass(1, "SELECT repository", "");
        trace.clientGets("204", second);
        trace.clientSends("read");
        call(2, "SELECT label");

        assertThat(ofRival())
                .containsExactly("delete", "DELETE issue", "DELETE issue = ok", "SELECT repository", "204");
    }

    @Test
    void another_fault_has_no_rival() {
        trace.clientSends("close");
        trace.markHeld(pass(1, "COMMIT", ""), CallEffect.RESET);
        trace.clientSends("close");
        call(2, "COMMIT");

        assertThat(ofRival()).isEmpty();
    }
}
