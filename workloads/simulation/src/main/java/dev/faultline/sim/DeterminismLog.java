package dev.faultline.sim;

import dev.faultline.node.Env;
import dev.faultline.node.sim.Observer;
import dev.faultline.node.sim.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Records what the nodes of one run did, and finds the first event at which a second run differs. */
final class DeterminismLog implements Observer {
    /** Beyond this many bytes, only a hash of all events is kept. */
    private static final long BYTES_MAX = 64 << 20;

    private static final int BYTES_PER_EVENT = 64;
    private static final int SHOWN_MAX = 160;
    private static final byte[] NOTHING = {};

    private final World world;
    private final @Nullable DeterminismLog first;
    private final List<Event> events = new ArrayList<>();
    private long bytes;
    private int count;
    private long hash;
    private List<String> difference = List.of();

    /** A message to another node or a client, or something else that a node did if the message is empty. */
    private static final class Event {
        final long nanos;
        final int node;
        final String action;
        final byte[] message;

        Event(long nanos, int node, String action, byte[] message) {
            this.nanos = nanos;
            this.node = node;
            this.action = action;
            this.message = message;
        }

        boolean isSameAs(Event other) {
            return nanos == other.nanos
                    && node == other.node
                    && action.equals(other.action)
                    && Arrays.equals(message, other.message);
        }
    }

    /** @param first the log of the run that this one repeats; null for the first run */
    DeterminismLog(World world, @Nullable DeterminismLog first) {
        this.world = world;
        this.first = first;
    }

    @Override
    public void sent(long nanos, int from, int to, long packet, byte[] message) {
        add(new Event(nanos, from, "sends to " + name(to), message));
    }

    /** The details are left out, because a log line may well contain an address. */
    @Override
    public void told(long nanos, int node, Env.Event event) {
        add(new Event(nanos, node, "reports the event " + event.kind(), NOTHING));
    }

    @Override
    public void threw(long nanos, int node, Throwable thrown) {
        add(new Event(nanos, node, "dies of " + thrown.getClass().getSimpleName(), NOTHING));
    }

    private void add(Event event) {
        hash = 31 * (31 * hash + event.nanos + event.node) + event.action.hashCode() + Arrays.hashCode(event.message);
        if (first == null) {
            bytes += BYTES_PER_EVENT + event.message.length;
            if (bytes <= BYTES_MAX) {
                events.add(event);
            }
        } else if (difference.isEmpty() && count < first.events.size() && !event.isSameAs(first.events.get(count))) {
            difference = lines(first.events.get(count), event);
        }
        count++;
    }

    /** Where this run differs from the first one; empty if it does not. */
    List<String> difference() {
        if (first == null || !difference.isEmpty() || (hash == first.hash && count == first.count)) {
            return difference;
        }
        return List.of(String.format(
                Locale.ROOT,
                "The first %,d events are the same. The first run has %,d events in all, and the second has %,d.",
                Math.min(count, first.events.size()),
                first.count,
                count));
    }

    private List<String> lines(Event was, Event is) {
        List<String> lines = new ArrayList<>(
                List.of(String.format(Locale.ROOT, "The first difference is in event %,d:", count + 1)));
        String before = describe(was);
        String now = describe(is);
        int same = Math.max(0, Arrays.mismatch(before.toCharArray(), now.toCharArray()));
        lines.add("  first run:  " + heading(was) + excerpt(before, same));
        lines.add("  second run: " + heading(is) + excerpt(now, same));
        int offset = Arrays.mismatch(was.message, is.message);
        if (before.equals(now) && offset >= 0) {
            lines.add("  The messages differ from byte " + offset + " on.");
        }
        return lines;
    }

    private static String heading(Event event) {
        return String.format(Locale.ROOT, "at %.6f s, %s %s", event.nanos / 1e9, name(event.node), event.action);
    }

    private String describe(Event event) {
        return event.message.length == 0 ? "" : world.describe(Math.max(1, event.node), event.message);
    }

    /** The part of a text around an offset. */
    private static String excerpt(String text, int offset) {
        int from = offset < SHOWN_MAX - 20 ? 0 : offset - SHOWN_MAX / 2;
        int to = Math.min(text.length(), from + SHOWN_MAX);
        return text.isEmpty()
                ? ""
                : (from > 0 ? ": ..." : ": ") + text.substring(from, to) + (to < text.length() ? "..." : "");
    }

    private static String name(int node) {
        return node == SimulatedCluster.CLIENTS ? "a client" : "n" + node;
    }
}
