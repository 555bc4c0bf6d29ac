package dev.faultline.checkers.eventual;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a history tells of one log. Operations are numbered as in {@link dev.faultline.checkers.history.History#operations}.
 */
final class PartitionLog {
    static final int NOBODY = -1;

    final Object key;

    /** The greatest offset that a poll returned, and that poll. */
    long highest = LogSteps.NOWHERE;

    int highestBy = NOBODY;

    /** The read of the whole log that began last. */
    int readBy = NOBODY;

    private final Map<@Nullable Object, Message> messages = new LinkedHashMap<>();
    private final Long2ObjectOpenHashMap<Place> places = new Long2ObjectOpenHashMap<>();

    /** All offsets, ascending; known once all has been read. */
    private long[] offsets = {};

    /** By place in {@link #offsets}: how many before it were polled, and the change in how many consumers passed from there on. */
    private int[] polledBefore = {};

    private int[] passes = {};

    /** A message, of which each is sent once. */
    static final class Message {
        final @Nullable Object value;
        int sentBy = NOBODY;
        int failedBy = NOBODY;
        boolean acknowledged;

        /** The poll that ended first with it, and when. */
        int polledBy = NOBODY;

        int polledRank = Integer.MAX_VALUE;

        /** The same of polls and reads of the whole log together. */
        int shownBy = NOBODY;

        int shownRank = Integer.MAX_VALUE;

        /** Of the reads that had it, the one that began last. */
        int readBy = NOBODY;

        /** How many times polls returned it. */
        int polls;

        /** Where it was first seen, and who saw that. */
        long offset = LogSteps.NOWHERE;

        int placedBy = NOBODY;
        boolean duplicated;

        Message(@Nullable Object value) {
            this.value = value;
        }
    }

    /** What stands at one offset. */
    static final class Place {
        final Message message;
        final int seenBy;
        boolean disputed;

        /** When the first poll ended that returned it. */
        int polledBy = Integer.MAX_VALUE;

        Place(Message message, int seenBy) {
            this.message = message;
            this.seenBy = seenBy;
        }

        /** Whether consumers should be given it, as one was. */
        boolean isGiven() {
            return polledBy < Integer.MAX_VALUE && message.sentBy != NOBODY;
        }
    }

    PartitionLog(Object key) {
        this.key = key;
    }

    Message message(@Nullable Object value) {
        return messages.computeIfAbsent(value, Message::new);
    }

    Collection<Message> messages() {
        return messages.values();
    }

    /** What stands at the offset, which is this message when none was known there. */
    Place place(long offset, Message message, int seenBy) {
        return places.computeIfAbsent(offset, at -> new Place(message, seenBy));
    }

    /** Orders the offsets, once all is read. */
    void order() {
        offsets = places.keySet().toLongArray();
        Arrays.sort(offsets);
        polledBefore = new int[offsets.length + 1];
        passes = new int[offsets.length + 1];
        for (int i = 0; i < offsets.length; i++) {
            polledBefore[i + 1] = polledBefore[i] + (placeAt(i).isGiven() ? 1 : 0);
        }
    }

    private Place placeAt(int index) {
        return places.get(offsets[index]);
    }

    private int firstFrom(long offset) {
        int at = Arrays.binarySearch(offsets, offset);
        return at < 0 ? -at - 1 : at;
    }

    /** Whether nothing is known to stand between two offsets, as where one follows the other. */
    boolean areNeighbours(long from, long to) {
        return to == from + 1 || (to > from && firstFrom(to) == firstFrom(from + 1));
    }

    /** How many messages between two offsets were given to somebody. */
    int missedBetween(long from, long to) {
        return to <= from + 1 ? 0 : polledBefore[firstFrom(to)] - polledBefore[firstFrom(from + 1)];
    }

    /** The same, where one consumer was given these offsets one after the other, and must have come by what is between. */
    int pass(long from, long to) {
        if (to > from + 1) {
            passes[firstFrom(from + 1)]++;
            passes[firstFrom(to)]--;
        }
        return missedBetween(from, to);
    }

    /** The first message between two offsets that somebody polled. */
    Message missed(long from) {
        int at = firstFrom(from + 1);
        while (!placeAt(at).isGiven()) {
            at++;
        }
        return placeAt(at).message;
    }

    /**
     * The polls around an offset whose message none returned.
     *
     * @param passed whether a consumer was given what stands before and after it, or something else in its place
     * @param until when the first poll ended that returned an offset after it
     */
    record Gap(boolean passed, int until) {}

    /** By place in {@link #offsets}; to be asked once all consumers have been followed. */
    Gap[] gaps() {
        Gap[] gaps = new Gap[offsets.length];
        int[] until = new int[offsets.length + 1];
        until[offsets.length] = Integer.MAX_VALUE;
        for (int i = offsets.length - 1; i >= 0; i--) {
            until[i] = Math.min(until[i + 1], placeAt(i).polledBy);
        }
        int passing = 0;
        for (int i = 0; i < offsets.length; i++) {
            passing += passes[i];
            boolean polled = placeAt(i).polledBy < Integer.MAX_VALUE;
            gaps[i] = new Gap(polled || passing > 0, until[i + 1]);
        }
        return gaps;
    }

    /** The place in the order of offsets. */
    int index(long offset) {
        return firstFrom(offset);
    }
}
