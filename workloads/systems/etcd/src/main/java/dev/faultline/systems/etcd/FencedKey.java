package dev.faultline.systems.etcd;

import static dev.faultline.systems.etcd.EtcdConnection.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.systems.fencing.FencedResource;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import java.util.Locale;
import java.util.Optional;

/**
 * A key whose value includes the writer's fencing token. A fenced write compares the tokens and writes in one
 * transaction. Reads always go through Raft, because a stale read would look like a write with an old token.
 */
record FencedKey(EtcdConnection connection, String name) implements FencedResource {
    private static final Op[] NOTHING = {};

    @Override
    public boolean write(long token, String value, boolean fenced) throws Exception {
        KV kv = connection.client().getKVClient();
        ByteSequence key = bytes(name);
        ByteSequence content = bytes(padded(token) + " " + value);
        if (!fenced) {
            connection.await(kv.put(key, content));
            return true;
        }
        Op put = Op.put(key, content, PutOption.DEFAULT);
        Cmp exists = new Cmp(key, Cmp.Op.GREATER, CmpTarget.version(0));
        Cmp notNewer = new Cmp(key, Cmp.Op.LESS, CmpTarget.value(bytes(padded(token + 1))));
        TxnResponse outer = connection.await(kv.txn()
                .If(exists)
                .Then(Op.txn(new Cmp[] {notNewer}, new Op[] {put}, NOTHING))
                .Else(put)
                .commit());
        return !outer.isSucceeded() || outer.getTxnResponses().get(0).isSucceeded();
    }

    @Override
    public Optional<Stamped> read() throws Exception {
        return connection.await(connection.client().getKVClient().get(bytes(name))).getKvs().stream()
                .findFirst()
                .map(found -> Stamped.parse(found.getValue().toString(UTF_8)));
    }

    /** Pads with zeros, because etcd compares values byte by byte. */
    private static String padded(long token) {
        return String.format(Locale.ROOT, "%019d", token);
    }
}
