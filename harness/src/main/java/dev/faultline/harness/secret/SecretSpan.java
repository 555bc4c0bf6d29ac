package dev.faultline.harness.secret;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A part of a text that must be masked.
 *
 * @param name of the setting that it comes from
 */
record SecretSpan(int start, int end, String name) {

    /** Sorts the spans and joins those that overlap or touch, so that no part of either value is left. */
    static List<SecretSpan> joined(List<SecretSpan> spans) {
        List<SecretSpan> sorted = new ArrayList<>(spans);
        sorted.sort(Comparator.comparingInt(SecretSpan::start).thenComparingInt(span -> -span.end));
        List<SecretSpan> joined = new ArrayList<>();
        for (SecretSpan span : sorted) {
            int last = joined.size() - 1;
            if (last >= 0 && span.start <= joined.get(last).end) {
                SecretSpan before = joined.get(last);
                joined.set(last, new SecretSpan(before.start, Math.max(before.end, span.end), before.name));
            } else if (span.start < span.end) {
                joined.add(span);
            }
        }
        return joined;
    }
}
