package dev.faultline.clients.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Operations and completions as lines of JSON, in the words of a history in JSON: {@code {"process":3,"type":"invoke","f":"write",
 * "value":["0",5]}} is answered by {@code {"type":"ok","value":["0",5]}}, or with {@code fail} or {@code info} and an {@code error}.
 */
public final class OperationJsonCodec {
    private static final int SHOWN_MAX = 200;
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_LONG_FOR_INTS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private OperationJsonCodec() {}

    public static String of(Invocation invocation) {
        Map<String, @Nullable Object> operation = new LinkedHashMap<>();
        operation.put("process", invocation.process());
        operation.put("type", "invoke");
        operation.put("f", invocation.function());
        operation.put("value", JsonValues.plain(invocation.value()));
        try {
            return JSON.writeValueAsString(operation);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("no JSON can be made of " + invocation, e);
        }
    }

    /**
     * Parses a response line as the completion of this invocation.
     *
     * @throws IOException if the line is not a valid completion of it
     */
    public static Completion completion(Invocation invocation, String line) throws IOException {
        Map<?, ?> answer = object(line);
        Object function = answer.get("f");
        if (function != null && !function.equals(invocation.function())) {
            throw new IOException("the client answered to " + function + ", not to " + invocation.function());
        }
        Object value = answer.containsKey("value")
                ? JsonValues.inWordsOf(invocation.value(), answer.get("value"))
                : invocation.value();
        Object error = answer.get("error");
        String why = error == null ? "the client gave no reason" : error.toString();
        Object type = answer.get("type");
        if ("ok".equals(type)) {
            if (!answer.containsKey("value")) {
                throw new IOException("the client answered ok without a value: " + shown(line));
            }
            return Completion.ok(value);
        } else if ("fail".equals(type)) {
            return Completion.fail(value, why);
        } else if ("info".equals(type)) {
            return Completion.info(value, why);
        }
        throw new IOException("the client answered with no type ok, fail or info: " + shown(line));
    }

    private static Map<?, ?> object(String line) throws IOException {
        try {
            if (JSON.readValue(line, Object.class) instanceof Map<?, ?> object) {
                return object;
            }
        } catch (JsonProcessingException e) {
            throw new IOException("the client answered with no JSON: " + shown(line), e);
        }
        throw new IOException("the client answered with no JSON object: " + shown(line));
    }

    private static String shown(String line) {
        return line.length() <= SHOWN_MAX ? line : line.substring(0, SHOWN_MAX) + "...";
    }
}
