package dev.faultline.node.replicas;

import dev.faultline.node.datum.Datum;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** After a membership change, fetches this node's newly assigned keys from their previous owners. */
final class NewKeyFetcher {
    private static final int KEYS_AT_ONCE = 100;

    private final ReplicaStore store;
    private final PreferenceList.Wire wire;
    private final int self;

    /** For each source node, the key after which its next page starts. */
    private final Map<Integer, String> next = new TreeMap<>();

    private final Set<Integer> responders = new TreeSet<>();
    private boolean all;

    NewKeyFetcher(ReplicaStore store, PreferenceList.Wire wire, int self) {
        this.store = store;
        this.wire = wire;
        this.self = self;
    }

    /** Starts fetching. If {@code everything} is true, it includes the keys that this node already owned. */
    void begin(Set<Integer> from, boolean everything) {
        next.clear();
        responders.clear();
        all = everything;
        from.stream().filter(node -> node != self).forEach(node -> next.put(node, ""));
        ask();
    }

    void end() {
        next.clear();
    }

    /** Requests the next page from each unfinished source. */
    void ask() {
        Map.copyOf(next).forEach(this::ask);
    }

    private void ask(int node, String after) {
        wire.tell(node, new EpochMessage.Fetch(all, after));
    }

    /** Stores a page, and returns whether it was the peer's last. */
    boolean take(int peer, EpochMessage.Page page) {
        if (!page.after().equals(next.get(peer)) || !store.put(self, page.copies())) {
            return false;
        }
        if (page.last()) {
            next.remove(peer);
            responders.add(peer);
        } else {
            next.put(peer, page.copies().lastKey());
            ask(peer, page.copies().lastKey());
        }
        return page.last();
    }

    /** The sources that have sent all of their pages. */
    Set<Integer> responders() {
        return responders;
    }

    /** Builds the next page for another node that is catching up. */
    EpochMessage.Page page(EpochMessage.Fetch fetch, Predicate<String> wanted) {
        SortedMap<String, Datum> page = new TreeMap<>();
        for (Map.Entry<String, Datum> copy :
                store.of(self).tailMap(fetch.after()).entrySet()) {
            if (copy.getKey().equals(fetch.after()) || !wanted.test(copy.getKey())) {
                continue;
            }
            if (page.size() == KEYS_AT_ONCE) {
                return new EpochMessage.Page(fetch.after(), false, page);
            }
            page.put(copy.getKey(), copy.getValue());
        }
        return new EpochMessage.Page(fetch.after(), true, page);
    }
}
