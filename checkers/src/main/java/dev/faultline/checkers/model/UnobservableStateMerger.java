package dev.faultline.checkers.model;

import dev.faultline.checkers.history.Operation;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Merges the states of a {@link KeyValue} that no operation can observe. A string or list that is not a prefix of any
 * observed value stays unobservable under appends, so all such strings are equivalent until the next put. The same
 * holds for such lists, and for other values that are never observed.
 */
final class UnobservableStateMerger implements UnaryOperator<KeyValue> {
    private final TreeSet<String> foundTexts = new TreeSet<>();
    private final PrefixTrie foundLists = new PrefixTrie();
    private final Set<Object> foundOthers = new HashSet<>();

    /** The first unobservable state of each type, which represents the others. */
    private final Map<ValueType, KeyValue> unfound = new EnumMap<>(ValueType.class);

    /** Collects the values that the given gets and compare-and-sets may observe. */
    UnobservableStateMerger(List<Operation> operations) {
        for (Operation operation : operations) {
            if (KeyValue.gets(operation.function()) && operation.isOk()) {
                addFound(operation.value());
            } else if (operation.function().equals("cas")) {
                addFound(operation.pair().first());
            }
        }
    }

    private void addFound(@Nullable Object value) {
        if (value instanceof String text) {
            foundTexts.add(text);
        } else if (value instanceof List<?> list) {
            foundLists.add(list);
        } else if (value != null) {
            foundOthers.add(value);
        }
    }

    @Override
    public KeyValue apply(KeyValue state) {
        Object value = state.value();
        // An append can turn either of these two into a string or a list.
        if (value == null || value.equals("") || isFound(value)) {
            return state;
        }
        ValueType kind =
                value instanceof String ? ValueType.TEXT : value instanceof List ? ValueType.LIST : ValueType.OTHER;
        KeyValue earlier = unfound.putIfAbsent(kind, state);
        return earlier == null ? state : earlier;
    }

    private boolean isFound(Object value) {
        if (value instanceof String text) {
            String next = foundTexts.ceiling(text);
            return next != null && next.startsWith(text);
        }
        return value instanceof List<?> list ? foundLists.contain(list) : foundOthers.contains(value);
    }

    /** Types of value. They are merged separately because they accept different appends. */
    private enum ValueType {
        TEXT,
        LIST,
        OTHER
    }

    /** A trie of lists. */
    private static final class PrefixTrie {
        private final Map<@Nullable Object, PrefixTrie> longer = new HashMap<>();

        void add(List<?> list) {
            PrefixTrie at = this;
            for (Object element : list) {
                at = at.longer.computeIfAbsent(element, none -> new PrefixTrie());
            }
        }

        /** Whether the list is a prefix of one that was added. */
        boolean contain(List<?> list) {
            PrefixTrie at = this;
            for (Object element : list) {
                at = at.longer.get(element);
                if (at == null) {
                    return false;
                }
            }
            return true;
        }
    }
}
