package dev.faultline.ci.internal;

import java.io.Serializable;
import java.util.List;
import java.util.Locale;

/**
 * One result for a CI server: a run, a hunt or a checked file.
 *
 * @param headline the verdict and its reason
 * @param details further sentences
 * @param figures what was measured, such as {@code availability: 99.20 %}
 * @param report the path of the HTML report; empty if there is none
 * @param command repeats the test; empty if there is no such command
 */
public record TestCase(
        String name,
        Status status,
        String headline,
        List<String> details,
        List<String> figures,
        String report,
        String command,
        double seconds)
        implements Serializable {

    /** How a CI server counts a test case. */
    public enum Status {
        PASSED,
        /** The verdict is definite, and is not the expected one. */
        FAILED,
        /** There is no definite verdict. */
        ERROR,
        SKIPPED;

        /** The status of a verdict, which may also be {@code crashed}. */
        public static Status of(String verdict, String expected) {
            if (verdict.equals(expected)) {
                return PASSED;
            }
            return verdict.equals("valid") || verdict.equals("invalid") ? FAILED : ERROR;
        }
    }

    public TestCase {
        details = List.copyOf(details);
        figures = List.copyOf(figures);
    }

    /** A test case that consists of one sentence. */
    public static TestCase of(String name, Status status, String headline) {
        return new TestCase(name, status, headline, List.of(), List.of(), "", "", 0);
    }

    public static String headline(String verdict, String reason) {
        return (verdict.toUpperCase(Locale.ROOT) + " " + reason).strip();
    }

    public TestCase named(String other) {
        return new TestCase(other, status, headline, details, figures, report, command, seconds);
    }

    static long count(List<TestCase> cases, Status status) {
        return cases.stream().filter(test -> test.status == status).count();
    }
}
