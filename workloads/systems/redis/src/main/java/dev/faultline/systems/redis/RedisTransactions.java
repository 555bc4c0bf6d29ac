package dev.faultline.systems.redis;

import dev.faultline.clients.keyvalue.KeyValueTransactions;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Optimistic transactions on Redis keys, through one server. A serializable transaction watches the keys that it reads.
 * All writes execute together if no watched key has changed.
 */
final class RedisTransactions extends KeyValueTransactions<RedisConnection> {
    private final boolean watchesReads;

    RedisTransactions(Isolation isolation, Opening<RedisConnection> opening) throws Exception {
        super(isolation, opening);
        this.watchesReads = isolation == Isolation.SERIALIZABLE;
    }

    @Override
    protected boolean readsOneMoment() {
        return false;
    }

    @Override
    protected Steps begin(RedisConnection connection) {
        return new WatchedSteps(connection);
    }

    private final class WatchedSteps implements Steps {
        private final RedisConnection connection;
        private final Set<String> watched = new HashSet<>();

        WatchedSteps(RedisConnection connection) {
            this.connection = connection;
        }

        @Override
        public Map<String, Held> read(Collection<String> records) throws Exception {
            return watchesReads ? watch(records) : held(records, connection.read(t -> t.mget(keys(records))));
        }

        private Map<String, Held> watch(Collection<String> records) throws Exception {
            watched.addAll(records);
            return held(records, connection.watch(keys(records)));
        }

        /** What was read without being watched is read again, and watched from then on. */
        @Override
        public boolean commit(Map<String, Long> unchanged, Map<String, List<Long>> changes) throws Exception {
            Map<String, Long> unwatched = new HashMap<>(unchanged);
            unwatched.keySet().removeAll(watched);
            if (!unwatched.isEmpty()
                    && !versions(readFirst(() -> watch(unwatched.keySet()))).equals(unwatched)) {
                return false;
            }
            Map<String, String> texts = new HashMap<>();
            changes.forEach((record, values) -> texts.put(key(record), text(values)));
            boolean done = connection.execute(texts);
            watched.clear();
            if (done && !changes.isEmpty()) {
                connection.awaitReplicas();
            }
            return done;
        }

        @Override
        public void close() {
            if (!watched.isEmpty()) {
                connection.unwatch();
            }
        }
    }

    /** Redis has no versions. Rows are watched wherever they are compared, and a list grows with each write: its length is its version. */
    private static Map<String, Held> held(Collection<String> records, List<@Nullable String> texts) {
        Map<String, Held> held = new HashMap<>();
        int i = 0;
        for (String record : records) {
            String text = texts.get(i++);
            List<Long> values = text == null ? List.of() : values(text);
            held.put(record, new Held(values, values.size()));
        }
        return held;
    }

    private static Map<String, Long> versions(Map<String, Held> held) {
        Map<String, Long> versions = new HashMap<>();
        held.forEach((record, each) -> versions.put(record, each.version()));
        return versions;
    }

    private static String[] keys(Collection<String> records) {
        return records.stream().map(RedisTransactions::key).toArray(String[]::new);
    }

    private static String key(String record) {
        return "record/" + record;
    }
}
