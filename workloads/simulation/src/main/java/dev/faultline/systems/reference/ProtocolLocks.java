package dev.faultline.systems.reference;

import dev.faultline.harness.client.Locks;
import dev.faultline.node.protocol.LockOperation;
import dev.faultline.node.protocol.Value;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The client for locks and the resources that they protect. It remembers the token of each lock that it acquired. */
final class ProtocolLocks implements Locks {
    private record HeldLock(long token, Duration lease) {}

    private final ProtocolClient client;
    private final Map<String, HeldLock> held = new HashMap<>();

    ProtocolLocks(ProtocolClient client) {
        this.client = client;
    }

    @Override
    public @Nullable Long acquire(String lock, Duration lease) throws Exception {
        Long token = ResponseValues.numberOrNull(client.perform(new LockOperation.Acquire(lock, lease.toMillis())));
        if (token != null) {
            held.put(lock, new HeldLock(token, lease));
        }
        return token;
    }

    @Override
    public boolean renew(String lock) throws Exception {
        HeldLock mine = held.get(lock);
        return mine != null
                && ResponseValues.yes(client.perform(
                        new LockOperation.Renew(lock, mine.token(), mine.lease().toMillis())));
    }

    @Override
    public boolean release(String lock) throws Exception {
        HeldLock mine = held.get(lock);
        return mine != null && ResponseValues.yes(client.perform(new LockOperation.Release(lock, mine.token())));
    }

    @Override
    public boolean write(String lock, long token, long value, boolean fenced) throws Exception {
        return ResponseValues.yes(client.perform(new LockOperation.ResourceWrite(lock, token, value, fenced)));
    }

    @Override
    public @Nullable Written read(String lock) throws Exception {
        Value value = client.perform(new LockOperation.ResourceRead(lock));
        if (value == Value.Nothing.VALUE) {
            return null;
        }
        if (value instanceof Value.Pair pair) {
            return new Written(pair.first(), pair.second());
        }
        throw ResponseValues.unexpected("token and value", value);
    }

    @Override
    public void close() {
        client.close();
    }
}
