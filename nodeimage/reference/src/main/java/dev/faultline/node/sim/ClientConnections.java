package dev.faultline.node.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The client connections that wait for responses. An ID combines a table slot with that slot's generation, so a stale
 * ID matches no connection.
 */
final class ClientConnections {
    private static final class Place {
        private long uses;
        private int node;
        private @Nullable Consumer<byte[]> answered;
        private @Nullable Runnable broken;
    }

    private final Agenda agenda;
    private final SimulatedNetwork network;
    private final List<Place> places = new ArrayList<>();
    private final ArrayDeque<Integer> free = new ArrayDeque<>();

    ClientConnections(Agenda agenda, SimulatedNetwork network) {
        this.agenda = agenda;
        this.network = network;
    }

    long open(int node, Consumer<byte[]> answered, Runnable broken) {
        Integer known = free.pollLast();
        int at = known == null ? places.size() : known;
        if (known == null) {
            places.add(new Place());
        }
        Place place = places.get(at);
        place.uses++;
        place.node = node;
        place.answered = answered;
        place.broken = broken;
        return place.uses << 24 | at;
    }

    /** Delivers the response and closes the connection. */
    void answer(long client, byte[] frame) {
        Place place = find(client);
        Consumer<byte[]> answered = place == null ? null : place.answered;
        if (answered != null) {
            close(client);
            answered.accept(frame);
        }
    }

    boolean isOpen(long client) {
        return find(client) != null;
    }

    /** Drops the connection without notifying the client. */
    void close(long client) {
        Place place = find(client);
        if (place != null) {
            place.answered = null;
            place.broken = null;
            free.add((int) (client & 0xffffff));
        }
    }

    /** Resets the connection. The client finds out after the link's latency, unless the link is blocked. */
    void refuse(long client) {
        Place place = find(client);
        if (place == null) {
            return;
        }
        long arrival = network.arrivalNanos(place.node, 0);
        if (arrival < 0) {
            close(client);
        } else {
            // A response that is in flight may still arrive first.
            agenda.at(arrival, () -> notifyBroken(client));
        }
    }

    private void notifyBroken(long client) {
        Place place = find(client);
        Runnable broken = place == null ? null : place.broken;
        if (broken != null) {
            close(client);
            broken.run();
        }
    }

    /** Resets all connections to a node whose process has exited. */
    void broken(int node) {
        for (int i = 0; i < places.size(); i++) {
            Place place = places.get(i);
            if (place.node == node && place.answered != null) {
                refuse(place.uses << 24 | i);
            }
        }
    }

    private @Nullable Place find(long client) {
        int at = (int) (client & 0xffffff);
        if (client <= 0 || at >= places.size()) {
            return null;
        }
        Place place = places.get(at);
        return place.uses == client >>> 24 && place.answered != null ? place : null;
    }
}
