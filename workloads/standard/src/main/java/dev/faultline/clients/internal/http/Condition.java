package dev.faultline.clients.internal.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A test of a reply: {@code 404}, {@code 5xx}, {@code 409 /error=no funds}, {@code $=false} or {@code no /item}. A
 * condition without a status applies to successful replies (2xx).
 *
 * @param status three digits, or one digit for a class of statuses
 * @param value what the body must have at {@code place}; if empty, the body must have nothing there
 */
record Condition(String status, Optional<Selector> place, Optional<String> value) {
    private static final Pattern FORM =
            Pattern.compile("(?s)(?:([2-5])(\\d\\d|xx)(?:\\s+|$))?(?:no\\s+([/$]\\S*)|([/$][^=]*?)\\s*=\\s*(.*))?");

    enum Truth {
        TRUE,
        FALSE,
        /** The body may be truncated, or is not in a form that the test can read. */
        UNDECIDED;

        static Truth of(boolean holds) {
            return holds ? TRUE : FALSE;
        }
    }

    /** @throws IllegalArgumentException if the text is not a condition */
    static Condition of(String text) {
        Matcher form = FORM.matcher(text.strip());
        if (text.isBlank() || !form.matches()) {
            throw new IllegalArgumentException("\"" + text + "\" must be a status (404, 5xx), a test of the body"
                    + " (/state=done, no /item), or a status followed by such a test");
        }
        return new Condition(
                form.group(1) == null ? "2" : form.group(1) + form.group(2).replace("xx", ""),
                Optional.ofNullable(form.group(3) == null ? form.group(4) : form.group(3))
                        .map(Selector::of),
                Optional.ofNullable(form.group(5)));
    }

    Truth test(Reply reply) {
        if (!Integer.toString(reply.status()).startsWith(status)) {
            return Truth.FALSE;
        }
        if (place.isEmpty()) {
            return Truth.TRUE;
        }
        if (reply.isEncoded() || reply.isCut()) {
            return Truth.UNDECIDED;
        }
        Optional<JsonNode> found = place.get().find(reply.content());
        if (value.isEmpty()) {
            // An error page lacks every field, so only a JSON document can show that one is missing.
            return reply.content().isContainerNode() ? Truth.of(found.isEmpty()) : Truth.UNDECIDED;
        }
        if (found.isEmpty()) {
            return reply.isJson() || reply.isEmpty() ? Truth.FALSE : Truth.UNDECIDED;
        }
        String text =
                found.get().isTextual() ? found.get().asText() : found.get().toString();
        return !reply.isComplete() && value.get().startsWith(text)
                ? Truth.UNDECIDED
                : Truth.of(text.equals(value.get()));
    }

    /** A test of the body is more specific than an exact status, which is more specific than a class of statuses. */
    int specificity() {
        return (place.isPresent() ? 2 : 0) + (status.length() > 1 ? 1 : 0);
    }
}
