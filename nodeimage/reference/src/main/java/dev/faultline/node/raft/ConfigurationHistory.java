package dev.faultline.node.raft;

import dev.faultline.node.Env;
import java.util.Map;
import java.util.TreeMap;

/**
 * The configurations in the log. The latest one applies even before it commits (4.1), so truncating the log rolls it
 * back.
 */
final class ConfigurationHistory {
    private final Env env;
    private final TreeMap<Long, Configuration> byIndex = new TreeMap<>();

    ConfigurationHistory(Env env) {
        this.env = env;
    }

    /** Resets to a log that starts after {@code index}. */
    void startFrom(long index, Configuration configuration) {
        byIndex.clear();
        appended(index, configuration);
    }

    void appended(Entry entry) {
        if (entry.kind() == Entry.Kind.CONFIGURATION) {
            appended(entry.index(), Configuration.decode(entry.data()));
        }
    }

    private void appended(long index, Configuration configuration) {
        byIndex.put(index, configuration);
        configuration.addresses().forEach((server, address) -> {
            if (server != env.self() && !address.isEmpty()) {
                env.locate(server, address);
            }
        });
    }

    void truncatedFrom(long index) {
        byIndex.tailMap(index, true).clear();
    }

    /** Drops the configurations that were superseded by {@code index}. */
    void compactedTo(long index) {
        byIndex.headMap(byIndex.floorKey(index), false).clear();
    }

    Configuration latest() {
        return byIndex.lastEntry().getValue();
    }

    long latestIndex() {
        return byIndex.lastKey();
    }

    Configuration at(long index) {
        Map.Entry<Long, Configuration> entry = byIndex.floorEntry(index);
        return entry == null ? byIndex.firstEntry().getValue() : entry.getValue();
    }
}
