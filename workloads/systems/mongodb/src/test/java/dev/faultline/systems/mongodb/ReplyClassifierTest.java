package dev.faultline.systems.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.client.DefiniteFailure;
import java.io.IOException;
import org.bson.Document;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplyClassifierTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {ok: 1.0, n: 1}                                                | ok
            {ok: 1.0, n: 1, writeConcernError: {code: 64}}                 | unknown
            {ok: 1.0, n: 1, writeConcernError: {code: 10107}}              | unknown
            {ok: 1.0, writeErrors: [{code: 11000}]}                        | conflict
            {ok: 1.0, writeErrors: [{code: 11602}]}                        | unknown
            {ok: 0.0, code: 10107}                                         | failed
            {ok: 0.0, code: 189}                                           | unknown
            {ok: 0.0, code: 112, errorLabels: ['TransientTransactionError']} | conflict
            {ok: 0.0, code: 251, errorLabels: ['TransientTransactionError']} | failed
            {ok: 0.0, code: 251, writeConcernError: {code: 64}}            | unknown
            {ok: 0.0, code: 251}                                           | unknown
            """)
    void a_reply_is_a_failure_only_if_it_rules_out_an_effect(String reply, String outcome) {
        assertThat(outcome("update", Document.parse(reply))).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {ok: 0.0, code: 10107}                                           | unknown
            {ok: 0.0, code: 13435}                                           | unknown
            {ok: 0.0, code: 251, errorLabels: ['TransientTransactionError']} | failed
            """)
    void a_commit_on_a_former_primary_has_an_unknown_outcome(String reply, String outcome) {
        assertThat(outcome("commitTransaction", Document.parse(reply))).isEqualTo(outcome);
    }

    private static String outcome(String command, Document reply) {
        try {
            ReplyClassifier.require(new Document(command, 1), reply);
            return "ok";
        } catch (DefiniteFailure e) {
            return String.valueOf(e.getMessage()).startsWith("conflict") ? "conflict" : "failed";
        } catch (IOException e) {
            return "unknown";
        }
    }
}
