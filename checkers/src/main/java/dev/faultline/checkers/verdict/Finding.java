package dev.faultline.checkers.verdict;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The result of one checker.
 *
 * @param checker the checker's name, unique within a {@link Judgement}
 * @param details further results in display order, as strings, numbers, booleans, lists and string-keyed maps
 */
public record Finding(String checker, Verdict verdict, Map<String, Object> details) {
    /** The key of a one-sentence detail that should be shown together with a valid verdict. */
    public static final String REMARK = "remark";

    /**
     * The key of a list of short phrases that name what a valid verdict does not cover. Each completes "not checked:", and
     * says how the user could have it checked, as in {@code duplicates (--option duplicates=no)}.
     */
    public static final String NOT_CHECKED = "not checked";

    public Finding {
        if (checker.isBlank()) {
            throw new IllegalArgumentException("checker: a finding names its checker");
        }
        details = Collections.unmodifiableMap(new LinkedHashMap<>(details));
    }
}
