package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operations;
import dev.faultline.checkers.model.KeyValue;
import dev.faultline.checkers.model.Model;
import java.util.List;
import java.util.TreeSet;

/**
 * A fast path for string keys with put, append and get, if each observed string can be produced in only one way. A get
 * of "a b c" shows that a was put, and that b and c were appended with no write in between. Those appends act as
 * compare-and-sets, so the key reduces to a register with unique values ({@link RegisterFastPath}). An unobserved append
 * acts as a write that is never read: it must follow all observations of the current string, and a put must precede the
 * next get.
 *
 * <p>A get of nil requires the initial state of a key that did not exist. A delete restores that state, so histories
 * with deletes are left to the search.
 *
 * <p>The time is O(n log n), plus the total length of the observed strings times the number of distinct append lengths.
 */
final class StringAppendFastPath implements FastPath {
    @Override
    public String name() {
        return "text-chains";
    }

    @Override
    public String about() {
        return "keys with put, append and get of strings, where each string can be produced in only one way";
    }

    @Override
    public Answer decide(Operations operations, Model<?> model) {
        if (!(model instanceof KeyValue key) || !(key.value() instanceof String initial)) {
            return new Answer.NotMine("the model is not a key that holds a string");
        }
        StringDerivations texts = new StringDerivations(operations, initial, key.exists());
        Answer early = texts.read();
        if (early != null) {
            return early;
        }
        CasChains chains = new CasChains(operations, texts.columns());
        chains.assignWriters();
        chains.keepNeeded();
        Answer answer = chains.decide();
        return answer instanceof Answer.Impossible impossible
                ? new Answer.Impossible(withReads(impossible.clash(), texts), impossible.because())
                : answer;
    }

    /** Adds the gets that observed the conflicting appends, because only they show what each append followed. */
    private static List<Integer> withReads(List<Integer> clash, StringDerivations texts) {
        TreeSet<Integer> all = new TreeSet<>(clash);
        clash.stream()
                .map(texts::seenBy)
                .filter(get -> get != RegisterTransitions.NONE)
                .forEach(all::add);
        return List.copyOf(all);
    }
}
