package dev.faultline.harness.store.internal;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Counts the errors of operations. Errors that differ only in numbers and IDs are of one kind. */
public final class ErrorTally {
    private static final int KINDS_MAX = 100;

    /** A UUID, a hexadecimal ID, or a number that is no HTTP status. */
    private static final Pattern VARIES = Pattern.compile(
            "\\b\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\b\\p{XDigit}{8,}+\\b|(?<!HTTP |\\d)\\d+");

    /** @param example the first error of this kind */
    public record Kind(String example, long count) {}

    private final Map<String, Kind> kinds = new LinkedHashMap<>();

    /** The error with {@code #} for each part that varies. */
    public static String kindOf(String error) {
        return VARIES.matcher(error).replaceAll("#");
    }

    public void add(String error) {
        String kind = kindOf(error);
        if (kinds.size() < KINDS_MAX || kinds.containsKey(kind)) {
            kinds.merge(kind, new Kind(error, 1), (first, next) -> new Kind(first.example, first.count + 1));
        }
    }

    public Optional<Kind> commonest() {
        return kinds.values().stream().max(Comparator.comparingLong(Kind::count));
    }
}
