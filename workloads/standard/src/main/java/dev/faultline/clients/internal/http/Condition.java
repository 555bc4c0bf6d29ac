package dev.faultline.clients.internal.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A status and tests that a reply must all meet: {@code 404}, {@code 5xx}, {@code 409 /error=no funds}, {@code $=false}
 * or {@code no /item and has /id}. A condition without a status applies to successful replies (2xx).
 *
 * @param status three digits, or one digit for a class of statuses
 */
record Condition(String status, Set<Test> tests) {
    private static final Pattern FORM = Pattern.compile("(?s)(?:([2-5])(\\d\\d|xx)(?:\\s+(?:and\\s+)?|$))?(.*)");
    private static final String PLACE = "(?:[/$]|(?:header|cookie)\\s+)";
    private static final Pattern TEST =
            Pattern.compile("(?s)(no|has)\\s+(" + PLACE + "\\S*)|(" + PLACE + "[^=]*?)\\s*=\\s*(.*)");

    /** A value may contain the word "and", so the word separates only before another test. */
    private static final Pattern AND =
            Pattern.compile("\\s+and\\s+(?=(?:no|has)\\s+" + PLACE + "|" + PLACE + "[^=]*=)");

    enum Truth {
        TRUE,
        FALSE,
        /** The body may be truncated, or is not in a form that the test can read. */
        UNDECIDED;

        static Truth of(boolean holds) {
            return holds ? TRUE : FALSE;
        }

        Truth and(Truth other) {
            return this == FALSE || other == TRUE ? this : other;
        }
    }

    /**
     * A test of one place in a reply.
     *
     * @param present whether the reply must have something there
     * @param value what it must have there; empty for anything
     */
    record Test(Selector place, boolean present, Optional<String> value) {
        Truth on(Reply reply) {
            Optional<JsonNode> found = place.find(reply);
            if (!place.isInBody()) {
                return Truth.of(found.filter(this::matches).isPresent() == present);
            }
            if (reply.isEncoded() || reply.isCut()) {
                return Truth.UNDECIDED;
            }
            if (!present) {
                // An error page lacks every field, so only a JSON document can show that one is missing.
                return reply.content().isContainerNode() ? Truth.of(found.isEmpty()) : Truth.UNDECIDED;
            }
            if (found.isEmpty()) {
                return reply.isJson() || reply.isEmpty() ? Truth.FALSE : Truth.UNDECIDED;
            }
            boolean mayGoOn = !reply.isComplete()
                    && value.filter(whole -> whole.startsWith(Reply.text(found.get())))
                            .isPresent();
            return mayGoOn ? Truth.UNDECIDED : Truth.of(matches(found.get()));
        }

        private boolean matches(JsonNode found) {
            return value.map(Reply.text(found)::equals).orElse(true);
        }
    }

    /** @throws IllegalArgumentException if the text is not a condition */
    static Condition of(String text) {
        Matcher form = FORM.matcher(text.strip());
        if (text.isBlank() || !form.matches()) {
            throw wrong(text);
        }
        Set<Test> tests = new HashSet<>();
        for (String one : form.group(3).isEmpty() ? new String[0] : AND.split(form.group(3), -1)) {
            Matcher test = TEST.matcher(one);
            if (!test.matches()) {
                throw wrong(text);
            }
            tests.add(new Test(
                    Selector.of(test.group(2) == null ? test.group(3) : test.group(2)),
                    !"no".equals(test.group(1)),
                    Optional.ofNullable(test.group(4))));
        }
        return new Condition(
                form.group(1) == null ? "2" : form.group(1) + form.group(2).replace("xx", ""), Set.copyOf(tests));
    }

    private static IllegalArgumentException wrong(String text) {
        return new IllegalArgumentException("\"" + text + "\" must be a status (404, 5xx), tests of the reply"
                + " (/state=done, no /item, has /error) joined by \"and\", or a status followed by such tests");
    }

    Truth test(Reply reply) {
        Truth truth = Truth.of(Integer.toString(reply.status()).startsWith(status));
        for (Test test : tests) {
            truth = truth == Truth.FALSE ? truth : truth.and(test.on(reply));
        }
        return truth;
    }

    boolean hasTests() {
        return !tests.isEmpty();
    }

    boolean testsBody() {
        return tests.stream().anyMatch(test -> test.place().isInBody());
    }

    /** A test of the reply is more specific than an exact status, which is more specific than a class of statuses. */
    int specificity() {
        return (hasTests() ? 2 : 0) + (status.length() > 1 ? 1 : 0);
    }

    /** Whether it has all tests of the other condition, and more. */
    boolean narrows(Condition other) {
        return tests.size() > other.tests.size() && tests.containsAll(other.tests);
    }
}
