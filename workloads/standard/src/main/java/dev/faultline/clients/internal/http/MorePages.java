package dev.faultline.clients.internal.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds a field by which a reply suggests that it is only one page of a list. Names are a guess, and prove nothing. */
final class MorePages {
    private static final Pattern NEXT = Pattern.compile(
            "(?i)next(page)?(cursor|link|url|token)?|odatanextlink|continuationtoken|(has)?more|hasnext(page)?|istruncated");
    private static final Pattern TOTAL =
            Pattern.compile("(?i)count|odatacount|total(count|elements|items|rows|results|hits)?");

    private MorePages() {}

    /**
     * The first such field with its value. Lists are not searched, because their items are the user's data.
     *
     * @param listed how many elements the reply has
     */
    static Optional<String> sign(JsonNode document, int listed) {
        for (Map.Entry<String, JsonNode> field : document.properties()) {
            if (isSign(field.getKey().replaceAll("[\\W_]", ""), field.getValue(), listed)) {
                return Optional.of(Reply.excerpt(Reply.json(Map.of(field.getKey(), field.getValue()))));
            }
            Optional<String> inner = sign(field.getValue(), listed);
            if (inner.isPresent()) {
                return inner;
            }
        }
        return Optional.empty();
    }

    private static boolean isSign(String name, JsonNode value, int listed) {
        if (NEXT.matcher(name).matches()) {
            return !Reply.text(value).matches("|null|false|0|\\{}");
        }
        if (TOTAL.matcher(name).matches()) {
            return (value.isObject() ? value.path("value") : value).asLong() > listed;
        }
        return name.equals("last") && value.isBoolean() && !value.asBoolean();
    }
}
