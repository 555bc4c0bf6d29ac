package dev.faultline.checkers.history;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the values of {@link Operations} and the first elements of pairs in one sequence from 0. Equal values have
 * equal numbers, so an element has the same number alone as in {@code [element answer]}.
 */
public final class ValueParts {
    /** The result of {@link #first} for a value that is not a pair. */
    public static final int NO_PAIR = -1;

    private final Operations.ValueTable table;
    private final int[] wholes;
    private final int[] firsts;
    private final int count;

    ValueParts(Operations.ValueTable table) {
        this.table = table;
        this.wholes = new int[table.size()];
        this.firsts = new int[table.size()];
        Arrays.fill(firsts, NO_PAIR);
        DenseValueIds numbers = new DenseValueIds();
        for (int value = 0; value < wholes.length; value++) {
            int code = table.code(value);
            wholes[value] = numbers.of(code);
            if (ValueInterner.isPair(code)) {
                firsts[value] = numbers.of(table.values().first(code));
            }
        }
        this.count = numbers.size();
    }

    /** The number of distinct values and first elements. */
    public int count() {
        return count;
    }

    /** The number of a value of the {@link Operations#valueTable}. */
    public int whole(int value) {
        return wholes[value];
    }

    /** The number of the value's first element, or {@link #NO_PAIR}. */
    public int first(int value) {
        return firsts[value];
    }

    /** The second element of a pair. */
    public @Nullable Object second(int pair) {
        return table.values().value(table.values().second(table.code(pair)));
    }
}
