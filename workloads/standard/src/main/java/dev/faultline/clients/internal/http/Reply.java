package dev.faultline.clients.internal.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.faultline.harness.secret.Secrets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;
import org.jspecify.annotations.Nullable;

/** An HTTP response that has been read to its end. */
final class Reply {
    private static final int EXCERPT_MAX = 120;
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .build();

    private final HttpResponse head;
    private final String text;
    private final boolean delimited;
    private @Nullable JsonNode content;
    private boolean json;

    /**
     * @param head the status and the headers
     * @param delimited whether the server marked the end of the body other than by closing the connection
     */
    Reply(HttpResponse head, String text, boolean delimited) {
        this.head = head;
        this.text = text.startsWith("\uFEFF") ? text.substring(1) : text;
        this.delimited = delimited;
    }

    int status() {
        return head.getCode();
    }

    List<String> header(String name) {
        return Stream.of(head.getHeaders(name)).map(Header::getValue).toList();
    }

    /** The body as JSON. A body that is not JSON becomes one string, without the white space around it. */
    JsonNode content() {
        if (content == null) {
            Optional<JsonNode> parsed = parsed(text);
            json = parsed.isPresent();
            content = parsed.orElseGet(() -> new TextNode(text.strip()));
        }
        return content;
    }

    boolean isPlainText() {
        return header("content-type").stream().anyMatch(type -> type.startsWith("text/plain"));
    }

    boolean hasBody() {
        return !text.isBlank();
    }

    boolean isJson() {
        content();
        return json;
    }

    /** Whether the server said that there is no body. */
    boolean isEmpty() {
        return delimited && !hasBody();
    }

    /** Whether the body is compressed, although the request asked for no content coding. */
    boolean isEncoded() {
        return hasBody() && header("content-encoding").stream().anyMatch(coding -> !coding.matches("(?i)identity|"));
    }

    /**
     * Whether the body cannot have been cut short. A body that ends with the connection can (RFC 9112, section 6.3),
     * but every JSON value except a number marks its own end.
     */
    boolean isComplete() {
        return delimited || (isJson() && !content().isNumber());
    }

    /** Whether the connection ended before the body or in the middle of JSON, as it does when a server is killed. */
    boolean isCut() {
        return !isComplete() && (!hasBody() || "{[\"".indexOf(text.strip().charAt(0)) >= 0);
    }

    /** The status and the beginning of the body, for error messages. */
    @Override
    public String toString() {
        String body = isEncoded() ? "with Content-Encoding " + excerpt(header("content-encoding")) : excerpt(text);
        return ("HTTP " + status() + " " + body).strip();
    }

    /** Secrets are masked first, because a part of a secret would no longer be recognized. */
    static String excerpt(Object value) {
        String line = Secrets.mask(value.toString()).strip().replaceAll("[\\s\\p{Cntrl}]+", " ");
        return line.length() <= EXCERPT_MAX ? line : line.substring(0, EXCERPT_MAX) + "...";
    }

    static Optional<JsonNode> parsed(String text) {
        try {
            return Optional.of(JSON.readTree(text)).filter(node -> !node.isMissingNode());
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    static String json(Object value) {
        return value instanceof Long
                ? value.toString()
                : JSON.valueToTree(value).toString();
    }
}
