package dev.faultline.node.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The messages, requests and timers that wait for a busy or paused process. They are taken in the order of their arrival, unless
 * they have been shuffled.
 */
final class ProcessBacklog {
    /** The sender of all timers. Nodes have positive numbers, and each client has a negative one. */
    static final long TIMERS = 0;

    private final ArrayDeque<Item> items = new ArrayDeque<>();

    private record Item(long sender, ProcessEvent work) {}

    boolean isEmpty() {
        return items.isEmpty();
    }

    void add(long sender, ProcessEvent work) {
        items.add(new Item(sender, work));
    }

    @Nullable
    ProcessEvent poll() {
        Item item = items.poll();
        return item == null ? null : item.work();
    }

    void clear() {
        items.clear();
    }

    /** Orders the items as a real process may read its sockets: it picks any sender, and reads some or all of that one's items. */
    void shuffle(Dice dice) {
        Map<Long, ArrayDeque<Item>> bySender = new LinkedHashMap<>();
        items.forEach(item -> bySender.computeIfAbsent(item.sender(), any -> new ArrayDeque<>())
                .add(item));
        items.clear();
        List<ArrayDeque<Item>> sockets = new ArrayList<>(bySender.values());
        while (!sockets.isEmpty()) {
            int chosen = dice.nextInt(sockets.size());
            ArrayDeque<Item> socket = sockets.get(chosen);
            do {
                items.add(socket.remove());
            } while (!socket.isEmpty() && dice.happens(0.5));
            if (socket.isEmpty()) {
                sockets.remove(chosen);
            }
        }
    }
}
