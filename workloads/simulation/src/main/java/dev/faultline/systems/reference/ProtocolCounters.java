package dev.faultline.systems.reference;

import dev.faultline.harness.client.Counters;
import dev.faultline.node.protocol.CounterOperation;

/** The counter client of the reference clusters. */
record ProtocolCounters(ProtocolClient client) implements Counters {
    @Override
    public void add(String name, long delta) throws Exception {
        client.perform(new CounterOperation.Add(name, delta));
    }

    @Override
    public long read(String name) throws Exception {
        return ResponseValues.number(client.perform(new CounterOperation.Read(name)));
    }

    @Override
    public void close() {
        client.close();
    }
}
