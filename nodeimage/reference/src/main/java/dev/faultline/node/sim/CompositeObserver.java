package dev.faultline.node.sim;

import dev.faultline.node.Check;
import dev.faultline.node.Env;
import java.util.ArrayList;
import java.util.List;

/** Forwards each event to all observers, in order of registration. */
final class CompositeObserver implements Observer {
    private final List<Observer> all = new ArrayList<>();

    void add(Observer observer) {
        all.add(observer);
    }

    void remove(Observer observer) {
        all.remove(observer);
    }

    @Override
    public void told(long nanos, int node, Env.Event event) {
        for (int i = 0; i < all.size(); i++) {
            all.get(i).told(nanos, node, event);
        }
    }

    @Override
    public void checked(long nanos, int node, Check check) {
        for (int i = 0; i < all.size(); i++) {
            all.get(i).checked(nanos, node, check);
        }
    }

    @Override
    public void sent(long nanos, int from, int to, long packet, byte[] message) {
        for (int i = 0; i < all.size(); i++) {
            all.get(i).sent(nanos, from, to, packet, message);
        }
    }

    @Override
    public void delivered(long nanos, int from, int to, long packet, byte[] message) {
        for (int i = 0; i < all.size(); i++) {
            all.get(i).delivered(nanos, from, to, packet, message);
        }
    }

    @Override
    public void dropped(long nanos, int from, int to, long packet, byte[] message, Drop reason) {
        for (int i = 0; i < all.size(); i++) {
            all.get(i).dropped(nanos, from, to, packet, message, reason);
        }
    }

    @Override
    public void started(long nanos, int node, long incarnation) {
        for (int i = 0; i < all.size(); i++) {
            all.get(i).started(nanos, node, incarnation);
        }
    }

    @Override
    public void threw(long nanos, int node, Throwable thrown) {
        all.forEach(observer -> observer.threw(nanos, node, thrown));
    }

    @Override
    public void changed(long nanos, int node, long incarnation, String how) {
        for (int i = 0; i < all.size(); i++) {
            all.get(i).changed(nanos, node, incarnation, how);
        }
    }
}
