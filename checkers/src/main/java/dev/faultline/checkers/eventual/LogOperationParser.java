package dev.faultline.checkers.eventual;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Keyword;
import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the steps of a log operation, which has one of two forms. In the plain form, {@code send [key value]} returns
 * {@code [key [offset value]]}, and {@code poll} returns {@code {key [[offset value] ...]}}. The other form, which
 * transactions require and any call may use, is a list of {@code [:send key value]} and {@code [:poll]} steps with the
 * same results.
 */
final class LogOperationParser {
    /** No offset is known. */
    static final long NO_OFFSET = -1;

    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    /** Receives the steps in order. */
    interface Visitor {
        /**
         * Receives a send.
         *
         * @param offset the offset of the message, or {@link #NO_OFFSET}
         */
        void sent(Object key, @Nullable Object value, long offset);

        /**
         * Receives the result of a poll for one log.
         *
         * @param messages the messages, in the order in which the poll returned them
         */
        void polled(Object key, List<?> messages);
    }

    private LogOperationParser() {}

    /** Whether calls of that function have steps. */
    static boolean has(String function) {
        return function.equals("send") || function.equals("poll") || function.equals("txn");
    }

    /** Whether the call is a poll or contains one. */
    static boolean polls(Operation call) {
        return call.function().equals("poll")
                || (isSteps(call.argument())
                        && list(call, call.argument()).stream().anyMatch(step -> isNamed(step, "poll")));
    }

    /**
     * Passes the steps to the visitor. For a call that failed or has an unknown outcome, it passes only the sends.
     *
     * @throws MalformedOperation if the call has neither form
     */
    static void visit(Operation call, Visitor visitor) {
        if (isSteps(call.argument()) || call.function().equals("txn")) {
            visitEach(call, visitor);
        } else if (call.function().equals("send")) {
            List<?> request = pair(call, call.argument());
            Object answer = call.isOk() && call.result() != null
                    ? pair(call, call.result()).get(1)
                    : request.get(1);
            visitor.sent(key(request.get(0)), request.get(1), offset(call, request.get(1), answer));
        } else if (call.isOk()) {
            if (isSteps(call.result())) {
                list(call, call.result()).forEach(step -> polled(call, step, visitor));
            } else {
                byKey(call, call.result(), visitor::polled);
            }
        }
    }

    private static void visitEach(Operation call, Visitor visitor) {
        List<?> request = list(call, call.argument());
        List<?> answered = call.isOk() && call.result() != null ? list(call, call.result()) : request;
        if (answered.size() != request.size()) {
            throw new MalformedOperation(call + ": expected an answer to each step");
        }
        for (int i = 0; i < request.size(); i++) {
            List<?> step = list(call, request.get(i));
            List<?> answer = list(call, answered.get(i));
            if (isNamed(step, "send") && step.size() == 3 && answer.size() == 3) {
                visitor.sent(key(step.get(1)), step.get(2), offset(call, step.get(2), answer.get(2)));
            } else if (!isNamed(step, "poll")) {
                throw new MalformedOperation(call + ": expected steps [:send key value] and [:poll]");
            } else if (call.isOk()) {
                polled(call, answer, visitor);
            }
        }
    }

    private static void polled(Operation call, @Nullable Object step, Visitor visitor) {
        List<?> answer = list(call, step);
        if (answer.size() > 1) {
            byKey(call, answer.get(1), visitor::polled);
        }
    }

    /** Passes each log's messages in the result of a poll or read to the callback. */
    static void byKey(Operation call, @Nullable Object answer, BiConsumer<Object, List<?>> action) {
        if (answer == null || (answer instanceof List<?> list && list.isEmpty())) {
            return;
        }
        if (!(answer instanceof Map<?, ?> logs)) {
            throw new MalformedOperation(call + ": expected {key [[offset value] ...]}");
        }
        logs.forEach((key, messages) -> action.accept(key(key), list(call, messages)));
    }

    /** The offset in {@code [offset value]}; an answer that only says the value has none. */
    private static long offset(Operation call, @Nullable Object value, @Nullable Object answer) {
        if (call.outcome() != Outcome.OK || Objects.equals(answer, value)) {
            return NO_OFFSET;
        }
        List<?> placed = pair(call, answer);
        if (!Objects.equals(placed.get(1), value)) {
            throw new MalformedOperation(call + ": expected the message that was sent in the answer");
        }
        return offset(call, placed);
    }

    /** The offset of a message {@code [offset value]}, or {@link #NO_OFFSET}. */
    static long offset(Operation call, List<?> message) {
        Object offset = message.get(0);
        if (offset == null) {
            return NO_OFFSET;
        }
        if (offset instanceof Long number && number >= 0) {
            return number;
        }
        throw new MalformedOperation(call + ": expected [offset value], the offset a whole number of 0 or more");
    }

    /** A value of two parts. */
    static List<?> pair(Operation call, @Nullable Object value) {
        if (value instanceof List<?> parts && parts.size() == 2) {
            return parts;
        }
        throw new MalformedOperation(call + ": expected a pair, not " + Edn.print(value));
    }

    /** The keys of {@code assign} and {@code subscribe}, or the steps of a transaction. */
    static List<?> list(Operation call, @Nullable Object value) {
        if (value instanceof List<?> list) {
            return list;
        }
        throw new MalformedOperation(call + ": expected a list, not " + Edn.print(value));
    }

    /** Normalizes a key, because the keys of a JSON object are strings: "3" there means the key 3. */
    static Object key(@Nullable Object key) {
        if (key instanceof String text && NUMBER.matcher(text).matches()) {
            return Long.valueOf(text);
        }
        return key instanceof Keyword keyword ? key(keyword.name()) : key == null ? "nil" : key;
    }

    private static boolean isSteps(@Nullable Object value) {
        return value instanceof List<?> steps
                && !steps.isEmpty()
                && steps.stream().allMatch(step -> isNamed(step, "send") || isNamed(step, "poll"));
    }

    private static boolean isNamed(@Nullable Object step, String name) {
        if (!(step instanceof List<?> parts) || parts.isEmpty()) {
            return false;
        }
        Object first = parts.get(0);
        return name.equals(first)
                || (first instanceof Keyword keyword && keyword.name().equals(name));
    }
}
