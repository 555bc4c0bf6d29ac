package dev.faultline.systems.kafka;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.MetadataResponse.PartitionMetadata;

/**
 * Checks whether a topic has recovered. After a pause, Kafka 4.3 can leave a replica of an idle partition out of sync
 * for ten minutes or more. Such a replica lacks no messages, so recovery does not wait for it if enough others are in
 * sync.
 */
final class TopicRecoveryCheck {

    /** The broker queries that are needed only when a replica is out of sync. */
    interface Brokers {
        /** The distinct end offsets of each partition's replicas. There is only one if all have caught up. */
        Map<TopicPartition, Set<Long>> endsOnReplicas(String topic) throws IOException;

        /** With fewer replicas in sync, {@code acks=all} is refused. */
        int leastInSync(String topic) throws IOException;
    }

    private TopicRecoveryCheck() {}

    /** Returns why the topic is unhealthy, or empty if it is healthy. */
    static Optional<String> amiss(List<PartitionMetadata> partitions, int replicas, Brokers brokers) {
        for (PartitionMetadata partition : partitions) {
            if (partition.leaderId.isEmpty()) {
                return Optional.of(partition.topicPartition + " has no leader");
            }
        }
        List<PartitionMetadata> degraded = partitions.stream()
                .filter(partition -> partition.inSyncReplicaIds.size() < replicas)
                .toList();
        if (degraded.isEmpty()) {
            return Optional.empty();
        }
        try {
            Map<TopicPartition, Set<Long>> ends =
                    brokers.endsOnReplicas(degraded.get(0).topic());
            int needed = Math.max(
                    replicas / 2 + 1, brokers.leastInSync(degraded.get(0).topic()));
            return degraded.stream()
                    .filter(partition -> partition.inSyncReplicaIds.size() < needed
                            || ends.getOrDefault(partition.topicPartition, Set.of())
                                            .size()
                                    != 1)
                    .map(TopicRecoveryCheck::lack)
                    .findFirst();
        } catch (IOException e) {
            return Optional.of(lack(degraded.get(0)) + ", and its replicas cannot be compared: " + e.getMessage());
        }
    }

    private static String lack(PartitionMetadata partition) {
        return partition.topicPartition + " has only " + partition.inSyncReplicaIds + " in sync";
    }
}
