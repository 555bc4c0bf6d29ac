package dev.faultline.systems.reference;

import dev.faultline.harness.client.Memberships;
import dev.faultline.node.protocol.MemberRequest;
import dev.faultline.node.protocol.RegisterOperation;
import dev.faultline.node.protocol.Value;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The register and membership client of the reference clusters.
 *
 * @param addresses maps a node's number to its peer address
 */
record ProtocolRegisters(ProtocolClient client, IntFunction<String> addresses) implements Memberships {
    @Override
    public @Nullable Long read(String key) throws Exception {
        return ResponseValues.numberOrNull(client.perform(new RegisterOperation.Read(key)));
    }

    @Override
    public void write(String key, long value) throws Exception {
        client.perform(new RegisterOperation.Write(key, value));
    }

    @Override
    public void delete(String key) throws Exception {
        client.perform(new RegisterOperation.Write(key, null));
    }

    @Override
    public boolean compareAndSet(String key, long expected, long value) throws Exception {
        return ResponseValues.yes(client.perform(new RegisterOperation.CompareAndSet(key, expected, value)));
    }

    @Override
    public void remove(int node) throws Exception {
        client.ask(new MemberRequest.Remove(node));
    }

    @Override
    public void add(int node) throws Exception {
        client.ask(new MemberRequest.Add(node, addresses.apply(node)));
    }

    @Override
    public List<Integer> members() throws Exception {
        Value answer = client.ask(new MemberRequest.Members());
        return ResponseValues.numbers(answer).stream().map(Math::toIntExact).toList();
    }

    @Override
    public void close() {
        client.close();
    }
}
