package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.model.Access;
import dev.faultline.checkers.model.HoldsOneValue;
import java.util.List;

/**
 * The value that each operation on a single-value object requires, and the value that it writes. Values are numbered,
 * and {@link RegisterTransitions#NONE} stands for no value.
 */
final class ValueColumns {
    final int[] needed;
    final int[] put;

    /** The number of the initial value. */
    final int initial;

    final int valueCount;

    private final ValueNumbering<Object> values;

    ValueColumns(List<Operation> operations, HoldsOneValue model) {
        this(operations, model, new ValueNumbering<>());
    }

    /** Wraps columns that the caller filled with its own numbering of values. */
    ValueColumns(int[] needed, int[] put, int initial, int valueCount) {
        this.values = new ValueNumbering<>();
        this.needed = needed;
        this.put = put;
        this.initial = initial;
        this.valueCount = valueCount;
    }

    private ValueColumns(List<Operation> operations, HoldsOneValue model, ValueNumbering<Object> values) {
        this.values = values;
        this.needed = new int[operations.size()];
        this.put = new int[operations.size()];
        this.initial = values.of(model.held());
        for (int op = 0; op < needed.length; op++) {
            Access access = model.access(operations.get(op));
            needed[op] = access.needs() ? values.of(access.needed()) : RegisterTransitions.NONE;
            put[op] = access.changesNothing() ? RegisterTransitions.NONE : values.of(access.put());
        }
        this.valueCount = values.count();
    }

    /** Builds columns for other operations, sharing and possibly extending this numbering of values. */
    ValueColumns alsoOf(List<Operation> operations, HoldsOneValue model) {
        return new ValueColumns(operations, model, values);
    }
}
