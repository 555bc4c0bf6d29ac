package dev.faultline.checkers.collections;

import dev.faultline.checkers.history.Operations;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;

/**
 * Matches deliveries to enqueues. A value may be enqueued and delivered several times, and each delivery needs its own
 * enqueue that was invoked before the delivery completed. The matching is maximum, and prefers the enqueues that were
 * acknowledged first. For any point in time, no other matching leaves fewer unmatched messages that were acknowledged
 * before it.
 *
 * <p>This is the scheduling of unit jobs with deadlines. The slots are the deliveries of a value, latest completion
 * first. An enqueue can use a prefix of the slots and takes the last free one, which a disjoint-set forest finds (Gabow
 * and Tarjan, 1985). Apart from sorting, the time is near-linear.
 */
final class DeliveryMatching {
    static final int NONE = -1;

    private final Operations operations;

    /** By delivery: the operation that returned it, the number of its value, and its position in the result. */
    private final IntArrayList operators = new IntArrayList();

    private final IntArrayList values = new IntArrayList();
    private final IntArrayList places = new IntArrayList();

    /** By value: its first slot. */
    private int[] begins = {0};

    /** By slot: its delivery. */
    private int[] slots = {};

    /** The disjoint-set forest, by slot from 1. The root of a slot is the nearest free slot at or below it. */
    private int[] free = {};

    DeliveryMatching(Operations operations) {
        this.operations = operations;
    }

    void add(int operation, int value, int place) {
        operators.add(operation);
        values.add(value);
        places.add(place);
    }

    int size() {
        return operators.size();
    }

    /** The operation that returned the delivery. */
    int operation(int delivery) {
        return operators.getInt(delivery);
    }

    int value(int delivery) {
        return values.getInt(delivery);
    }

    /** The position of the delivery in the result of a drain, from 0. */
    int place(int delivery) {
        return places.getInt(delivery);
    }

    int invoked(int delivery) {
        return operations.invoked()[operation(delivery)];
    }

    int completed(int delivery) {
        return operations.completed()[operation(delivery)];
    }

    /**
     * Computes the matching.
     *
     * @param enqueues the operations, in order of priority
     * @param valueOf by enqueue: the number of its value
     * @param count the number of distinct values
     * @return by enqueue: its delivery, or {@link #NONE}
     */
    int[] match(int[] enqueues, int[] valueOf, int count) {
        sort(count);
        int[] matched = new int[enqueues.length];
        for (int i = 0; i < enqueues.length; i++) {
            int begin = begins[valueOf[i]];
            int slot = lastFree(begin + eligible(valueOf[i], operations.invoked()[enqueues[i]]));
            if (slot <= begin) {
                matched[i] = NONE;
            } else {
                matched[i] = slots[slot - 1];
                free[slot] = slot - 1;
            }
        }
        return matched;
    }

    /** The deliveries that the matching left without an enqueue. */
    int[] unmatched() {
        IntArrayList unmatched = new IntArrayList();
        for (int slot = 1; slot < free.length; slot++) {
            if (free[slot] == slot) {
                unmatched.add(slots[slot - 1]);
            }
        }
        return unmatched.toIntArray();
    }

    private void sort(int count) {
        long[] byEnd = new long[size()];
        begins = new int[count + 1];
        for (int delivery = 0; delivery < byEnd.length; delivery++) {
            byEnd[delivery] = (long) completed(delivery) << 32 | delivery;
            begins[value(delivery) + 1]++;
        }
        for (int value = 0; value < count; value++) {
            begins[value + 1] += begins[value];
        }
        Arrays.sort(byEnd);
        int[] next = begins.clone();
        slots = new int[byEnd.length];
        for (int i = byEnd.length - 1; i >= 0; i--) {
            int delivery = (int) byEnd[i];
            slots[next[value(delivery)]++] = delivery;
        }
        free = new int[byEnd.length + 1];
        Arrays.setAll(free, slot -> slot);
    }

    /** How many deliveries of a value ended after that rank. */
    private int eligible(int value, int rank) {
        int from = begins[value];
        int to = begins[value + 1];
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (completed(slots[middle]) > rank) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from - begins[value];
    }

    private int lastFree(int slot) {
        int at = slot;
        while (free[at] != at) {
            free[at] = free[free[at]];
            at = free[at];
        }
        return at;
    }
}
