package dev.faultline.checkers.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.checkers.txn.Isolation;
import dev.faultline.checkers.txn.RwRegisterChecker;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlumeReaderTest {
    private static History read(String steps) throws IOException {
        byte[] bytes = steps.replace(' ', '\n').getBytes(StandardCharsets.UTF_8);
        return History.read(new ByteArrayInputStream(bytes), "steps", bytes.length, Set.of());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        write skew             | r(7,0,1,1) r(8,0,2,2) w(8,3,1,1) w(7,4,2,2) | serializable                | invalid
        one after the other    | r(7,0,1,1) r(8,3,2,2) w(8,3,1,1) w(7,4,2,2) | serializable                | valid
        aborted read           | w(7,3,1,-1) w(7,4,1,1) r(7,3,2,2)           | read-committed              | invalid
        aborted and unread     | w(7,3,1,-1) r(7,9,1,-1) w(7,4,1,1) r(7,4,2,2) | read-committed            | valid
        own write missed       | w(7,3,1,1) r(7,0,1,2)                       | strong-session-serializable | invalid
        sessions are unordered | w(7,3,1,1) r(8,0,2,2) r(7,0,2,3)            | strong-session-serializable | valid
        initial state is first | w(7,0,0,0) w(7,3,1,1) r(7,0,1,2)            | strong-session-serializable | invalid
        zero as a value        | w(7,3,1,1) r(7,3,1,2) w(7,0,1,2) r(7,0,1,3) | strong-session-serializable | valid
        """)
    void stepsAreTransactionsInSessions(String what, String steps, String level, String verdict) throws IOException {
        History history = read(steps);
        RwRegisterChecker checker =
                new RwRegisterChecker().at(Isolation.named(level).orElseThrow());
        assertThat(checker.check(history).word()).isEqualTo(verdict);
        assertThat(history.origin().format()).isEqualTo(Origin.Format.PLUME);
    }

    @Test
    void aLineThatIsNoStepIsNamed() {
        assertThatThrownBy(() -> read("w(7,3,1,1) r(7,x,1,2)"))
                .hasMessageStartingWith("steps:2:5: expected r(key,value,session,transaction)");
    }
}
