package dev.faultline.systems.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse.PartitionMetadata;
import org.junit.jupiter.api.Test;

class TopicHealthTest {
    private static final TopicPartition PARTITION = new TopicPartition("log", 0);
    private static final List<Integer> ALL = List.of(1, 2, 3);

    /** Without ends a broker does not answer. */
    private record Told(int least, Set<Long> ends) implements TopicRecoveryCheck.Brokers {
        @Override
        public Map<TopicPartition, Set<Long>> endsOnReplicas(String topic) throws IOException {
            if (ends.isEmpty()) {
                throw new IOException("broker 1 is away");
            }
            return Map.of(PARTITION, ends);
        }

        @Override
        public int leastInSync(String topic) {
            return least;
        }
    }

    private static Optional<String> amiss(List<Integer> inSync, Long... ends) {
        return amiss(inSync, new Told(1, Set.of(ends)));
    }

    private static Optional<String> amiss(List<Integer> inSync, Told told) {
        PartitionMetadata partition = new PartitionMetadata(
                Errors.NONE, PARTITION, inSync.stream().findFirst(), Optional.of(1), ALL, inSync, List.of());
        return TopicRecoveryCheck.amiss(List.of(partition), ALL.size(), told);
    }

    @Test
    void replicas_in_sync_may_be_a_message_apart() {
        assertThat(amiss(ALL, 7L, 8L)).isEmpty();
    }

    @Test
    void one_that_is_out_of_sync_is_waited_for_while_it_differs_and_no_longer() {
        assertThat(amiss(List.of(2, 3), 5L, 8L)).contains("log-0 has only [2, 3] in sync");
        assertThat(amiss(List.of(2, 3), 8L)).isEmpty();
    }

    @Test
    void one_that_is_level_is_waited_for_where_writes_are_refused_without_it() {
        assertThat(amiss(List.of(2, 3), new Told(3, Set.of(8L)))).contains("log-0 has only [2, 3] in sync");
    }

    @Test
    void a_replica_that_does_not_answer_is_told_as_such() {
        assertThat(amiss(List.of(2, 3)))
                .contains("log-0 has only [2, 3] in sync, and its replicas cannot be compared: broker 1 is away");
    }

    @Test
    void a_partition_needs_a_leader_and_a_majority_in_sync_in_any_case() {
        assertThat(amiss(List.of(), 0L)).contains("log-0 has no leader");
        assertThat(amiss(List.of(3), 0L)).contains("log-0 has only [3] in sync");
    }
}
