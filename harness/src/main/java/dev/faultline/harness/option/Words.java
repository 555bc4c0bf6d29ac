package dev.faultline.harness.option;

import dev.faultline.checkers.internal.OptionValueParser;
import dev.faultline.harness.internal.ShellQuoting;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Looks up names that users type, and suggests a correction for a misspelt one. */
public final class Words {
    private Words() {}

    /**
     * Returns the value with this name.
     *
     * @throws IllegalArgumentException in one line: {@code --workload: no workload "registr". Did you mean register? (...)}
     */
    public static <T> T lookUp(String option, String kind, String word, Map<String, T> known) {
        return OptionValueParser.lookUp(option, kind, word, known);
    }

    /** The error for a name that is not known. */
    public static IllegalArgumentException unknown(String option, String kind, String word, Collection<String> known) {
        return OptionValueParser.unknown(option, kind, word, known);
    }

    /** Indexes the values by name. */
    public static <T> Map<String, T> byName(List<T> items, java.util.function.Function<T, String> name) {
        Map<String, T> map = new TreeMap<>();
        items.forEach(item -> map.put(name.apply(item), item));
        return map;
    }

    /** Converts a class name to a command-line name: {@code order-book} for {@code OrderBook}. */
    public static String nameOf(Class<?> type) {
        return type.getSimpleName()
                .replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "-")
                .toLowerCase(Locale.ROOT);
    }

    /** Splits a comma-separated list. */
    public static List<String> list(String text) {
        return OptionValueParser.list(text);
    }

    /** Quotes and joins the arguments for a POSIX shell. */
    public static String inShell(List<String> words) {
        return ShellQuoting.words(words);
    }

    /** Quotes one argument for a POSIX shell. */
    public static String inShell(String word) {
        return ShellQuoting.word(word);
    }
}
