package dev.faultline.systems.reference;

import dev.faultline.harness.client.Queues;
import dev.faultline.node.protocol.QueueOperation;
import org.jspecify.annotations.Nullable;

/** The queue client of the reference clusters. */
record ProtocolQueues(ProtocolClient client) implements Queues {
    @Override
    public void enqueue(String queue, long value) throws Exception {
        client.perform(new QueueOperation.Enqueue(queue, value));
    }

    @Override
    public @Nullable Long dequeue(String queue) throws Exception {
        return ResponseValues.numberOrNull(client.perform(new QueueOperation.Dequeue(queue)));
    }

    @Override
    public void close() {
        client.close();
    }
}
