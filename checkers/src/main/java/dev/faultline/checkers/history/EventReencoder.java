package dev.faultline.checkers.history;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;

/**
 * Translates events from the tables of one builder to those of another, and appends them. It looks up each value only
 * once.
 */
final class EventReencoder implements EncodedEventSink {
    private static final int UNKNOWN = -1;

    private final HistoryBuilder from;
    private final HistoryBuilder to;
    private final ValueInterner source;
    private final ValueInterner target;

    /** By the number in {@link #from}: the number in {@link #to}, or {@link #UNKNOWN}. */
    private final int[] processes;

    private final int[] functions;
    private final int[] details;

    /** The same for the codes of values that are not small numbers. */
    private final int[] codes;

    /** The translated elements of the vectors that are being translated, innermost last. */
    private int[] elements = new int[64];

    /** The numbers of vectors translated and prefetched so far. Vectors are translated in numerical order. */
    private int vectorsDone;

    private int vectorsPrefetched;
    private final int[] homes = new int[128];

    EventReencoder(HistoryBuilder from, HistoryBuilder to) {
        this.from = from;
        this.to = to;
        this.source = from.values();
        this.target = to.values();
        this.processes = unknown(from.processes().size());
        this.functions = unknown(from.functionCount());
        this.details = unknown(from.details().size());
        this.codes = unknown(source.codeLimit());
    }

    private static int[] unknown(int count) {
        int[] numbers = new int[count];
        Arrays.fill(numbers, UNKNOWN);
        return numbers;
    }

    @Override
    public void add(int type, int process, int function, int value, long time, long index, int detail) {
        if (processes[process] == UNKNOWN) {
            processes[process] = to.processes().number(from.processes().id(process));
        }
        if (functions[function] == UNKNOWN) {
            functions[function] = to.function(from.functionName(function));
        }
        if (vectorsDone >= vectorsPrefetched) {
            prefetch();
        }
        to.append(type, processes[process], functions[function], code(value, 0), time, index, detail(detail));
    }

    /** Prefetches the slots of the next vectors whose elements are already known, since most lookups in a large table miss the cache. */
    private void prefetch() {
        VectorInterner vectors = source.vectors();
        int end = Math.min(vectors.size(), vectorsDone + homes.length);
        int count = 0;
        for (int number = vectorsDone; number < end; number++) {
            int length = vectors.length(number);
            if (length <= elements.length) {
                vectors.copy(number, elements, 0);
                if (translateKnown(length)) {
                    homes[count++] = target.vectors().home(elements, 0, length);
                }
            }
        }
        target.vectors().prefetch(homes, count);
        vectorsPrefetched = end;
    }

    /** Translates the first of {@link #elements}, and returns false if one has no translation yet. */
    private boolean translateKnown(int length) {
        for (int at = 0; at < length; at++) {
            if (!ValueInterner.isSmall(elements[at])) {
                elements[at] = codes[elements[at]];
                if (elements[at] == UNKNOWN) {
                    return false;
                }
            }
        }
        return true;
    }

    private int detail(int detail) {
        if (detail < 0) {
            return detail;
        }
        if (details[detail] == UNKNOWN) {
            IntArrayList parts = new IntArrayList(from.details().codes(detail));
            for (int i = 0; i < parts.size(); i++) {
                parts.set(i, code(parts.getInt(i), 0));
            }
            details[detail] = to.details().number(parts);
        }
        return details[detail];
    }

    /**
     * Translates a value code.
     *
     * @param free the first unused position in {@link #elements}
     */
    private int code(int code, int free) {
        if (ValueInterner.isSmall(code)) {
            return code;
        }
        if (codes[code] == UNKNOWN) {
            codes[code] = ValueInterner.isVector(code) ? vector(code, free) : target.of(source.value(code));
        }
        return codes[code];
    }

    private int vector(int vector, int free) {
        int length = source.length(vector);
        int end = free + length;
        vectorsDone += ValueInterner.isPair(vector) ? 0 : 1;
        if (end > elements.length) {
            elements = Arrays.copyOf(elements, 2 * end);
        }
        source.copyElements(vector, elements, free);
        for (int at = free; at < end; at++) {
            if (!ValueInterner.isSmall(elements[at])) {
                int element = code(elements[at], end); // This may replace the array.
                elements[at] = element;
            }
        }
        return target.vector(elements, free, length);
    }
}
