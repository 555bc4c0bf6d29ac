package dev.faultline.checkers.eventual;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of one log, as reconstructed from a history. Operations are numbered as in
 * {@link dev.faultline.checkers.history.History#operations}.
 */
final class PartitionLog {
    static final int NONE = -1;

    final Object key;

    /** The greatest offset that a poll returned, and that poll. */
    long highest = LogOperationParser.NO_OFFSET;

    int highestBy = NONE;

    /** The read of the whole log that began last. */
    int readBy = NONE;

    private final Map<@Nullable Object, Message> messages = new LinkedHashMap<>();
    private final Long2ObjectOpenHashMap<Place> places = new Long2ObjectOpenHashMap<>();

    /** All offsets in ascending order. It is set after all operations have been processed. */
    private long[] offsets = {};

    /**
     * Indexed like {@link #offsets}: prefix sums of the polled messages, and a difference array of the number of
     * consumers that passed each offset.
     */
    private int[] polledBefore = {};

    private int[] passes = {};

    /** A message. Each message is sent only once. */
    static final class Message {
        final @Nullable Object value;
        int sentBy = NONE;
        int failedBy = NONE;
        boolean acknowledged;

        /** The first poll to return the message, and its completion rank. */
        int polledBy = NONE;

        int polledRank = Integer.MAX_VALUE;

        /** The first poll or read of the whole log to return the message, and its completion rank. */
        int shownBy = NONE;

        int shownRank = Integer.MAX_VALUE;

        /** The last invoked read that contained the message. */
        int readBy = NONE;

        /** How many times polls returned it. */
        int polls;

        /** The offset at which the message was first seen, and the operation that saw it. */
        long offset = LogOperationParser.NO_OFFSET;

        int placedBy = NONE;
        boolean duplicated;

        Message(@Nullable Object value) {
            this.value = value;
        }
    }

    /** The content of one offset. */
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

        /** Whether one consumer received this message, so that the others must receive it too. */
        boolean isGiven() {
            return polledBy < Integer.MAX_VALUE && message.sentBy != NONE;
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

    /** Returns the content of the offset, and stores this message there if the offset is new. */
    Place place(long offset, Message message, int seenBy) {
        return places.computeIfAbsent(offset, at -> new Place(message, seenBy));
    }

    /** Sorts the offsets. Call this after all operations have been processed. */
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

    /** Whether {@code to} follows {@code from} with no known message between them. */
    boolean areNeighbours(long from, long to) {
        return to == from + 1 || (to > from && firstFrom(to) == firstFrom(from + 1));
    }

    /** The number of messages between two offsets that some consumer received. */
    int missedBetween(long from, long to) {
        return to <= from + 1 ? 0 : polledBefore[firstFrom(to)] - polledBefore[firstFrom(from + 1)];
    }

    /** Records that a consumer went straight from one offset to the other, and returns {@link #missedBetween}. */
    int pass(long from, long to) {
        if (to > from + 1) {
            passes[firstFrom(from + 1)]++;
            passes[firstFrom(to)]--;
        }
        return missedBetween(from, to);
    }

    /** The first message after the offset that some consumer received. */
    Message missed(long from) {
        int at = firstFrom(from + 1);
        while (!placeAt(at).isGiven()) {
            at++;
        }
        return placeAt(at).message;
    }

    /**
     * Describes the polls around an offset whose message no poll returned.
     *
     * @param passed whether a consumer received the messages on both sides of it, or another message at that offset
     * @param until the completion rank of the first poll that returned a later offset
     */
    record Gap(boolean passed, int until) {}

    /** Returns the gaps, indexed like {@link #offsets}. Call this after all consumers have been processed. */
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

    /** The index of the offset in {@link #offsets}. */
    int index(long offset) {
        return firstFrom(offset);
    }
}
