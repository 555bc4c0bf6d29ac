package dev.faultline.clients.internal.http;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request that is ready to be sent.
 *
 * @param target the path and the query
 */
record PreparedRequest(
        String method,
        String target,
        Map<String, String> headers,
        @Nullable String body) {

    /** Each line of NDJSON ends with a newline, which a declaration's request does not keep. */
    PreparedRequest {
        if (body != null
                && !body.endsWith("\n")
                && headers.entrySet().stream()
                        .anyMatch(header -> header.toString().matches("(?i)content-type=.*nd-?json.*"))) {
            body += "\n";
        }
    }

    PreparedRequest to(String otherTarget) {
        return new PreparedRequest(method, otherTarget, headers, body);
    }

    boolean hasHeader(String name) {
        return headers.keySet().stream().anyMatch(name::equalsIgnoreCase);
    }

    PreparedRequest withHeader(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new PreparedRequest(method, target, more, body);
    }

    /** The request for messages, without its headers and secrets. */
    @Override
    public String toString() {
        return method + " " + Reply.excerpt(target) + (body == null ? "" : " " + Reply.excerpt(body));
    }
}
