package dev.faultline.systems.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.MessageLogs.Message;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.VoidSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which errors are fail and which info, with the driver's own producer in memory. */
class ProducingTest {
    private static final Message MESSAGE = new Message(0, 7);

    private Errors answer = Errors.NONE;
    private final MockProducer<Void, Long> driver =
            new MockProducer<>(true, null, new VoidSerializer(), new LongSerializer()) {
                @Override
                public synchronized Future<RecordMetadata> send(ProducerRecord<Void, Long> record) {
                    return answer == Errors.NONE
                            ? super.send(record)
                            : CompletableFuture.failedFuture(answer.exception());
                }
            };
    private final TopicProducer once = new TopicProducer("log", true, id -> driver);

    @ParameterizedTest
    @CsvSource({
        "NOT_ENOUGH_REPLICAS, true",
        "INVALID_TIMESTAMP, true",
        "NOT_ENOUGH_REPLICAS_AFTER_APPEND, false",
        "NOT_LEADER_OR_FOLLOWER, false",
        "REQUEST_TIMED_OUT, false",
        "NETWORK_EXCEPTION, false",
        "KAFKA_STORAGE_ERROR, false"
    })
    void a_send_has_failed_only_if_its_one_attempt_was_refused_before_the_append(Errors error, boolean failed) {
        answer = error;
        assertThat(catchThrowable(() -> once.send(MESSAGE)))
                .isInstanceOf(failed ? DefiniteFailure.class : KafkaException.class);
        assertThatThrownBy(() -> new TopicProducer("log", false, id -> driver).send(MESSAGE))
                .isSameAs(error.exception());
    }

    @Test
    void nothing_is_sent_while_the_partitions_are_not_known() {
        driver.partitionsForException = new TimeoutException("no metadata");
        assertThatThrownBy(() -> once.send(MESSAGE)).isInstanceOf(DefiniteFailure.class);
        assertThat(driver.history()).isEmpty();
    }

    @Test
    void a_transaction_has_failed_only_once_its_abort_is_acknowledged() {
        answer = Errors.REQUEST_TIMED_OUT;
        assertThatThrownBy(() -> once.transact(List.of(MESSAGE), true)).isInstanceOf(DefiniteFailure.class);
        driver.abortTransactionException = new TimeoutException("no answer");
        assertThatThrownBy(() -> once.transact(List.of(MESSAGE), true)).isSameAs(driver.abortTransactionException);
    }

    @Test
    void a_commit_without_an_answer_is_unknown_and_not_aborted() {
        driver.commitTransactionException = new TimeoutException("no answer");
        assertThatThrownBy(() -> once.transact(List.of(MESSAGE), true)).isSameAs(driver.commitTransactionException);
        assertThat(driver.transactionAborted()).isFalse();
    }
}
