package dev.faultline.systems.zookeeper;

import static dev.faultline.systems.zookeeper.ZooKeeperSession.ANY_VERSION;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.clients.keyvalue.KeyValueTransactions;
import dev.faultline.systems.zookeeper.ZooKeeperSession.Content;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.jspecify.annotations.Nullable;

/**
 * Optimistic transactions on znodes, through one server. Reads do not share a snapshot, so the commit validates them
 * even if the transaction writes nothing.
 */
final class ZooKeeperTransactions extends KeyValueTransactions<ZooKeeperSession> {
    private final ReadMode reads;

    ZooKeeperTransactions(ZooKeeperEndpoint endpoint, Isolation isolation, ReadMode reads, Duration timeout)
            throws Exception {
        super(isolation, () -> new ZooKeeperSession(endpoint, timeout));
        this.reads = reads;
    }

    @Override
    protected boolean readsOneMoment() {
        return false;
    }

    @Override
    protected Steps begin(ZooKeeperSession session) {
        return new OverSession(session);
    }

    private final class OverSession implements Steps {
        private final ZooKeeperSession session;
        private final Map<String, Held> seen = new HashMap<>();

        OverSession(ZooKeeperSession session) {
            this.session = session;
        }

        @Override
        public Map<String, Held> read(Collection<String> records) throws Exception {
            session.await(reads.prepare(session));
            return fetch(records);
        }

        private Map<String, Held> fetch(Collection<String> records) throws Exception {
            Map<String, CompletableFuture<Optional<Content>>> pending = new LinkedHashMap<>();
            records.forEach(record -> pending.put(record, session.get(path(record))));
            Map<String, Held> held = new HashMap<>();
            for (Map.Entry<String, CompletableFuture<Optional<Content>>> each : pending.entrySet()) {
                held.put(
                        each.getKey(),
                        session.await(each.getValue())
                                .map(ZooKeeperTransactions::held)
                                .orElse(Held.NOTHING));
            }
            seen.putAll(held);
            return held;
        }

        @Override
        public boolean commit(Map<String, Long> unchanged, Map<String, List<Long>> changes) throws Exception {
            // Creating and updating are different operations, so the commit must know whether each znode exists.
            Set<String> unseen = new HashSet<>(changes.keySet());
            unseen.removeAll(seen.keySet());
            readFirst(() -> fetch(unseen));
            Set<String> records = new TreeSet<>(unchanged.keySet());
            records.addAll(changes.keySet());
            return session.await(session.doAll(records.stream()
                    .flatMap(record -> operations(record, unchanged.containsKey(record), changes.get(record)))
                    .toList()));
        }

        /**
         * The only way to check that a znode is still absent is to create it. The same transaction then deletes it,
         * unless it writes the record.
         */
        private Stream<Op> operations(String record, boolean compared, @Nullable List<Long> change) {
            String path = path(record);
            byte[] data = text(change == null ? List.of() : change).getBytes(UTF_8);
            long version = seen.getOrDefault(record, Held.NOTHING).version();
            if (version == Held.NOTHING.version()) {
                Op make = Op.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                return change == null ? Stream.of(make, Op.delete(path, ANY_VERSION)) : Stream.of(make);
            }
            int expected = compared ? Math.toIntExact(version - 1) : ANY_VERSION;
            return Stream.of(change == null ? Op.check(path, expected) : Op.setData(path, data, expected));
        }
    }

    /** Adds 1 to ZooKeeper's version, which starts at 0, because here 0 means a missing record. */
    private static Held held(Content content) {
        return new Held(values(content.text()), content.version() + 1L);
    }

    private static String path(String record) {
        return "/record-" + record;
    }
}
