package dev.faultline.checkers.verdict;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The result of checking a history: valid, invalid or unknown. When verdicts are combined, invalid takes precedence
 * over unknown, and unknown over valid.
 */
public sealed interface Verdict permits Valid, Invalid, Unknown {

    static Verdict valid() {
        return new Valid(List.of());
    }

    static Verdict invalid(Witness witness) {
        return new Invalid(witness);
    }

    static Verdict unknown(String cause) {
        return new Unknown(cause);
    }

    /**
     * Combines verdicts: the first invalid one; otherwise unknown, with all causes and the kind of the first;
     * otherwise valid. An empty list gives unknown, because nothing was checked.
     */
    static Verdict compose(List<Verdict> verdicts) {
        Set<String> causes = new LinkedHashSet<>();
        Unknown.Kind first = Unknown.Kind.OTHER;
        for (Verdict verdict : verdicts) {
            if (verdict instanceof Invalid) {
                return verdict;
            }
            if (verdict instanceof Unknown unknown) {
                first = causes.isEmpty() ? unknown.kind() : first;
                causes.add(unknown.cause());
            }
        }
        if (verdicts.isEmpty()) {
            return Unknown.Kind.NOTHING_TESTED.because("nothing was checked");
        }
        if (!causes.isEmpty()) {
            return first.because(String.join("; ", causes));
        }
        return verdicts.size() == 1 ? verdicts.get(0) : valid();
    }

    /** The name that users see: {@code valid}, {@code invalid}, {@code unknown}. */
    default String word() {
        return getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }
}
