package dev.faultline.harness.option;

import java.util.List;

/**
 * An option of a system or a workload, set by {@code --option name=value}.
 *
 * @param preset the default value
 * @param allowed the allowed values, the default first; empty for a whole number; for a string, an example of its form
 * @param least the smallest allowed number; ignored if {@code allowed} lists the values; the smallest possible value
 *     marks a string option
 * @param meaning one line for the help
 */
public record Option(String name, String preset, List<String> allowed, long least, String meaning) {
    /** As one of the allowed values, this stands for any release number, such as {@code 3.5.2} or {@code 12.3}. */
    public static final String ANY_RELEASE = "X.Y.Z";

    private static final long TEXT = Long.MIN_VALUE;

    public Option {
        allowed = List.copyOf(allowed);
    }

    /** Creates an option that takes one of these values. The first is the default. */
    public static Option oneOf(String name, String meaning, String... values) {
        return new Option(name, values[0], List.of(values), 0, meaning);
    }

    /** Creates an option that takes a whole number. */
    public static Option number(String name, String meaning, long byDefault, long min) {
        return new Option(name, Long.toString(byDefault), List.of(), min, meaning);
    }

    /**
     * A string, empty by default. The system or workload validates it.
     *
     * @param example its form, such as {@code NAME:TAG}
     */
    public static Option text(String name, String meaning, String example) {
        return new Option(name, "", List.of(example), TEXT, meaning);
    }

    /** What this option takes, for error messages. */
    public String range() {
        return allowed.isEmpty() ? "a whole number, " + least + " or more" : String.join(", ", allowed);
    }

    /** Whether it takes any text. */
    public boolean isText() {
        return least == TEXT;
    }

    boolean accepts(String value) {
        if (isText()) {
            return true;
        }
        if (!allowed.isEmpty()) {
            boolean isRelease = allowed.contains(ANY_RELEASE) && value.matches("\\d{1,4}(\\.\\d{1,4}){1,2}");
            return isRelease || (allowed.contains(value) && !value.equals(ANY_RELEASE));
        }
        try {
            return Long.parseLong(value) >= least;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
