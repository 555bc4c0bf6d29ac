package dev.faultline.clients.internal.http;

import dev.faultline.checkers.history.Keyword;
import dev.faultline.clients.internal.http.Outcomes.Meaning;
import dev.faultline.clients.internal.http.Sender.Sent;
import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Performs one process's operations as HTTP requests.
 *
 * @param endpoints the workload's operations, by function
 * @param resends whether a request with an idempotency key is sent again after an unknown outcome
 * @param added the elements that any process of the run has sent to a paged set, except in adds that failed
 */
record HttpProcess(Map<String, Endpoint> endpoints, Sender sender, Duration timeout, boolean resends, Set<Object> added)
        implements ClientProcess {
    private static final Keyword ATTEMPTS = Keyword.of("attempts");

    @Override
    public Completion invoke(Invocation invocation) throws Exception {
        Endpoint endpoint = endpoints.get(invocation.function());
        if (endpoint == null) {
            return Completion.fail(invocation.value(), "not sent: the client declares no " + invocation.function());
        }
        Map<String, Object> values = placeholders(endpoint, invocation);
        if (addsToPages(invocation)) {
            Object element = Objects.requireNonNull(values.get("value"));
            added.add(element);
            Completion completion = perform(endpoint, invocation, values);
            if (completion.outcome() == Completion.Outcome.FAIL) {
                added.remove(element);
            }
            return completion;
        }
        if (!endpoint.template().uses("account")) {
            return perform(endpoint, invocation, values);
        }
        for (Map.Entry<?, ?> account : ((Map<?, ?>) Objects.requireNonNull(invocation.value())).entrySet()) {
            Invocation one = new Invocation((Long) account.getKey(), 0, -1, invocation.function(), null);
            values.putAll(Map.of("account", account.getKey(), "balance", account.getValue(), Signature.ID, one.id()));
            Completion opened = perform(endpoint, invocation, values);
            if (opened.outcome() != Completion.Outcome.OK) {
                return opened;
            }
        }
        return Completion.ok(invocation.value());
    }

    private boolean addsToPages(Invocation invocation) {
        Endpoint read = endpoints.get("read");
        return invocation.function().equals("add")
                && read != null
                && read.pages().style() != Pages.Style.SINGLE;
    }

    /** The operations' values are described in the manual's page on the client protocol. */
    private static Map<String, Object> placeholders(Endpoint endpoint, Invocation invocation) {
        Map<String, Object> values = new HashMap<>(Map.of("key", "0"));
        if (endpoint.hasIdempotencyKey()) {
            values.put(Signature.ID, invocation.id());
        }
        if (endpoint.pages().style() != Pages.Style.SINGLE) {
            values.putAll(Map.of(Pages.CURSOR, "", Pages.OFFSET, 0L));
        }
        Object argument = invocation.value();
        if (argument instanceof List<?> keyed) {
            values.put("key", keyed.get(0));
            argument = keyed.get(1);
        }
        if (argument instanceof List<?> change) {
            values.putAll(Map.of("old", change.get(0), "value", change.get(1)));
        } else if (argument instanceof Map<?, ?> fields && invocation.function().equals("transfer")) {
            fields.forEach((name, value) -> values.put(((Keyword) name).name(), value));
        } else if (argument != null) {
            values.put(argument instanceof Map ? "balances" : "value", argument);
        }
        return values;
    }

    private Completion perform(Endpoint endpoint, Invocation invocation, Map<String, Object> values) throws Exception {
        long deadline = sender.clock().nanos() + timeout.toNanos();
        Request request = endpoint.request(values);
        Sent sent =
                resends && endpoint.hasIdempotencyKey() && endpoint.signature().changesData()
                        ? sender.untilKnown(request, endpoint.outcomes(), deadline)
                        : sender.once(request, endpoint.outcomes(), deadline);
        Object argument = invocation.value();
        try {
            return switch (sent.meaning()) {
                case OK ->
                    Completion.ok(
                            endpoint.signature().hasResult()
                                    ? keyed(argument, result(endpoint, values, sent, deadline))
                                    : withAttempts(argument, sent.attempts()));
                case ABSENT -> Completion.ok(keyed(argument, absent(endpoint)));
                case REJECTED ->
                    Completion.fail(argument, Objects.requireNonNull(Signature.REJECTIONS.get(invocation.function())));
                case FAILED -> Completion.fail(argument, sent.error());
                case UNKNOWN -> Completion.info(argument, unknown(endpoint, sent));
            };
        } catch (MissingPage e) {
            return Completion.info(argument, String.valueOf(e.getMessage()));
        } catch (UnusableReply e) {
            String name = endpoint.signature().section() + "." + invocation.function();
            return Completion.info(argument, TakesOperations.UNREAD_REPLY + name + ": " + e.getMessage());
        }
    }

    /** The error of an unknown outcome. A probe checks no data, so any reply that is not ok only counts as downtime. */
    private static String unknown(Endpoint endpoint, Sent sent) throws UnusableReply {
        Reply reply = sent.reply();
        if (reply != null && !endpoint.signature().section().equals(Signature.PROBE)) {
            Optional<String> gap =
                    endpoint.outcomes().gap(reply, endpoint.signature().hasResult());
            if (gap.isPresent()) {
                throw new UnusableReply(gap.get());
            }
        }
        return sent.error();
    }

    private Object result(Endpoint endpoint, Map<String, Object> values, Sent sent, long deadline) throws Exception {
        Reply reply = whole(sent);
        return switch (endpoint.signature().section()) {
            case "set" ->
                endpoint.pages().read(endpoint, values, reply, added, next -> page(endpoint, next, deadline)).stream()
                        .sorted()
                        .toList();
            case "bank" -> endpoint.results().balances(reply);
            case "unique-ids" -> endpoint.results().id(reply);
            default -> endpoint.results().number(reply);
        };
    }

    private Reply page(Endpoint endpoint, Request request, long deadline) throws MissingPage {
        Sent sent = sender.once(request, endpoint.outcomes(), deadline);
        if (sent.meaning() != Meaning.OK) {
            boolean late = sender.clock().nanos() >= deadline;
            throw new MissingPage(
                    late
                            ? "the pages did not end within --op-timeout; raise it, or request larger pages"
                            : "a page after the first failed: " + sent.error());
        }
        return whole(sent);
    }

    private static Reply whole(Sent sent) throws MissingPage {
        Reply reply = Objects.requireNonNull(sent.reply());
        if (reply.isCut() && reply.hasBody()) {
            throw new MissingPage(sent.error());
        }
        return reply;
    }

    private static @Nullable Object absent(Endpoint endpoint) {
        return switch (endpoint.signature().section()) {
            case "set" -> List.of();
            case "counter" -> 0L;
            default -> null;
        };
    }

    private static @Nullable Object keyed(@Nullable Object argument, @Nullable Object result) {
        return argument instanceof List<?> keyed
                ? Collections.unmodifiableList(Arrays.asList(keyed.get(0), result))
                : result;
    }

    /** A counterexample can then point to the transfers that were sent more than once. */
    private static @Nullable Object withAttempts(@Nullable Object argument, int attempts) {
        if (attempts == 1 || !(argument instanceof Map<?, ?> fields)) {
            return argument;
        }
        Map<Object, Object> noted = new LinkedHashMap<>(fields);
        noted.put(ATTEMPTS, (long) attempts);
        return noted;
    }

    @Override
    public void close() {
        sender.connection().close();
    }
}
