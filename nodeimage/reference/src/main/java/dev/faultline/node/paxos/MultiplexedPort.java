package dev.faultline.node.paxos;

import dev.faultline.node.Env;
import dev.faultline.node.part.Port;
import dev.faultline.node.wire.ByteWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Multiplexes a port by prefixing each message and journal record with a number. */
record MultiplexedPort(Port port, int number) implements Port {
    @Override
    public Env env() {
        return port.env();
    }

    @Override
    public void send(int peer, ByteWriter message) {
        port.send(peer, numbered(message));
    }

    @Override
    public void send(Collection<Integer> peers, ByteWriter message) {
        port.send(peers, numbered(message));
    }

    @Override
    public boolean keep(List<ByteWriter> changes) {
        List<ByteWriter> all = new ArrayList<>(changes.size());
        for (ByteWriter change : changes) {
            all.add(numbered(change));
        }
        return port.keep(all);
    }

    private ByteWriter numbered(ByteWriter bytes) {
        return new ByteWriter(1 + bytes.length()).u8(number).raw(bytes);
    }
}
