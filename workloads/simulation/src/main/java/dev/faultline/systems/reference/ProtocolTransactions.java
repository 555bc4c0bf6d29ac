package dev.faultline.systems.reference;

import dev.faultline.harness.client.VersionedTransactions;
import dev.faultline.node.protocol.RecordOperation;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Transactions on records. */
final class ProtocolTransactions extends VersionedTransactions {
    private final ProtocolClient client;

    ProtocolTransactions(ProtocolClient client, Isolation isolation) {
        super(isolation);
        this.client = client;
    }

    @Override
    protected Steps begin() {
        return new RecordSteps();
    }

    /** The reads of a transaction do not share a snapshot. */
    @Override
    protected boolean readsOneMoment() {
        return false;
    }

    @Override
    public void close() {
        client.close();
    }

    private final class RecordSteps implements Steps {
        @Override
        public Map<String, Held> read(Collection<String> records) throws Exception {
            List<String> names = List.copyOf(records);
            List<List<Long>> rows = ResponseValues.rows(client.perform(new RecordOperation.Read(names)));
            Map<String, Held> held = new HashMap<>();
            for (int i = 0; i < names.size(); i++) {
                List<Long> row = rows.get(i);
                held.put(names.get(i), new Held(row.subList(1, row.size()), row.get(0)));
            }
            return held;
        }

        @Override
        public boolean commit(Map<String, Long> unchanged, Map<String, List<Long>> changes) throws Exception {
            return ResponseValues.yes(
                    client.perform(new RecordOperation.Commit(new TreeMap<>(unchanged), new TreeMap<>(changes))));
        }
    }
}
