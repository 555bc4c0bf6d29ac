package dev.faultline.systems.reference;

import dev.faultline.harness.client.Sets;
import dev.faultline.node.protocol.SetOperation;
import java.util.Collection;

/** The set client of the reference clusters. It uses a single set. */
record ProtocolSets(ProtocolClient client) implements Sets {
    private static final String NAME = "set";

    @Override
    public void add(long element) throws Exception {
        client.perform(new SetOperation.Add(NAME, element));
    }

    @Override
    public Collection<Long> read() throws Exception {
        return ResponseValues.numbers(client.perform(new SetOperation.Read(NAME)));
    }

    @Override
    public void close() {
        client.close();
    }
}
