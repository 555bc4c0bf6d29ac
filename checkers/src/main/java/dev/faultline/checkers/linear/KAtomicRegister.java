package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.model.Access;
import dev.faultline.checkers.model.HoldsOneValue;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.model.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A k-atomic register: a read may return any of the last k values, but a compare-and-set needs the latest. */
final class KAtomicRegister implements Model<KAtomicRegister> {
    private final HoldsOneValue holder;
    private final int count;

    /** The latest first; at most {@code count}. */
    private final List<@Nullable Object> values;

    /** The search looks every state up in a hash table, so this is computed once. */
    private final int hash;

    private KAtomicRegister(HoldsOneValue holder, int count, List<@Nullable Object> values) {
        this.holder = holder;
        this.count = count;
        this.values = values;
        // List.hashCode multiplies by 31, so lists of small numbers would often collide.
        int mixed = 0;
        for (Object value : values) {
            mixed = (mixed + Objects.hashCode(value)) * 0x9E3779B1;
        }
        this.hash = mixed;
    }

    /** Creates a register whose reads may return any of the last {@code count} values; 1 gives an ordinary register. */
    static KAtomicRegister of(HoldsOneValue holder, int count) {
        return new KAtomicRegister(holder, count, Collections.singletonList(holder.held()));
    }

    @Override
    public Step<KAtomicRegister> step(Operation operation) {
        Access access = holder.access(operation);
        if (access.needs() && !(access.puts() ? values.subList(0, 1) : values).contains(access.needed())) {
            return illegal("%s, but the latest values are %s", access.needed(), values);
        }
        if (!access.puts()) {
            return same();
        }
        List<@Nullable Object> next = new ArrayList<>(values.size() + 1);
        next.addAll(values);
        next.add(0, access.put());
        if (next.size() > count) {
            next.remove(count);
        }
        return to(new KAtomicRegister(holder, count, next));
    }

    @Override
    public boolean changesNothing(Operation operation) {
        return !holder.access(operation).puts();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KAtomicRegister recent && hash == recent.hash && values.equals(recent.values);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return "one of " + values;
    }
}
