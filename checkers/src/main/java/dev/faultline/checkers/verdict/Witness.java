package dev.faultline.checkers.verdict;

import java.util.List;
import java.util.Map;

/**
 * A counterexample: the evidence that a history is invalid. {@code toString()} gives the whole explanation in a few
 * lines.
 *
 * <p>Faultline builds its verdict and report from {@link #summary}, {@link #story} and {@link #cited}, so a checker
 * only needs to provide these three.
 */
public interface Witness {

    /** Creates a witness from a one-sentence summary and the operations involved. */
    static Witness of(String summary, Cited... cited) {
        return of(summary, List.of(), cited);
    }

    /** Creates a witness that also has the further sentences of a {@link #story}. */
    static Witness of(String summary, List<String> story, Cited... cited) {
        return new FixedTextWitness(summary, List.copyOf(story), List.of(cited));
    }

    /** Describes the violation in one sentence without a line break. */
    String summary();

    /**
     * Further sentences, one per line, that explain the violation and its extent. The harness adds which faults were
     * active.
     */
    default List<String> story() {
        return List.of();
    }

    /** The operations involved, in the order in which they should be shown. */
    default List<Cited> cited() {
        return List.of();
    }

    /** The witness as data: strings, numbers, booleans, lists and string-keyed maps, ready for JSON or EDN. */
    Map<String, Object> toData();
}
