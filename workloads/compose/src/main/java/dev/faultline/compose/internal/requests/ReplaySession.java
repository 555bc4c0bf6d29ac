package dev.faultline.compose.internal.requests;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.checkers.internal.journey.JourneyRequest;
import dev.faultline.clients.internal.http.TrialExchange;
import dev.faultline.clients.internal.web.Cookies;
import dev.faultline.harness.client.internal.TimedOutConnectionHolder;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.internal.TimeoutScaling;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Sends requests to a node of Faultline's own copy of the stack, whatever host they named. It follows no redirect. It
 * keeps the cookies, and the latest reply to each request, from which references get their values.
 */
public final class ReplaySession {
    private static final Duration POLL = Duration.ofMillis(250);
    private static final long FIRST_VALUE = 7_300_000;

    public final Captures captures;
    public final Map<Integer, TrialExchange> replies = new HashMap<>();
    final Node node;
    public final int port;
    public final Duration patience;

    /** What {@code {value}} stands for. It is too long to occur in a reply by chance. */
    public long value = FIRST_VALUE;

    /** What {@code {fresh}} stands for. It stays below the numbers of a proof on the same stack. */
    public int fresh = JourneyRequest.FIRST_JOURNEY - 100_000;

    public Cookies cookies = Cookies.NONE;

    /** A client without a cookie jar ignores new cookies. Some servers set another one for each write. */
    boolean takesCookies = true;

    private final BooleanSupplier stopped;

    /** What the replies so far have given to later requests. */
    public record State(Cookies cookies, Map<Integer, TrialExchange> replies) {}

    /** @param patience how long a write may take to become visible */
    public ReplaySession(RequestFile file, Node node, Duration patience, BooleanSupplier stopped) {
        this.captures = file.captures;
        this.node = node;
        this.port = file.entry().port();
        this.patience = patience;
        this.stopped = stopped;
    }

    /** A failure that ends the derivation: what happened, and the one thing to change. */
    public static IllegalStateException failure(String seen, String advice) {
        return new ReplayException(seen, advice);
    }

    public boolean await(Duration timeout, BooleanSupplier condition) {
        return Await.until(Clock.system(), timeout, POLL, condition);
    }

    /** Whether this text is one of the values so far. */
    boolean hasWritten(String text) {
        return text.matches("\\d{1,18}") && Long.parseLong(text) >= FIRST_VALUE && Long.parseLong(text) <= value;
    }

    public State state() {
        return new State(cookies, Map.copyOf(replies));
    }

    public void restore(State earlier) {
        cookies = earlier.cookies();
        replies.putAll(earlier.replies());
    }

    TrialExchange reply(RecordedRequest request) {
        return Objects.requireNonNull(replies.get(request.number()));
    }

    public TrialExchange send(RecordedRequest request) {
        try {
            return send(request, TimeoutScaling.seconds(15));
        } catch (IOException e) {
            throw failure(
                    request.place() + ": " + e.getMessage(),
                    "make the service answer plain HTTP on port " + port + " of all its addresses");
        }
    }

    TrialExchange send(RecordedRequest request, Duration timeout) throws IOException {
        try (TimedOutConnectionHolder overdue = new TimedOutConnectionHolder()) {
            return send(request, node, timeout, overdue);
        }
    }

    public TrialExchange send(RecordedRequest request, Node to, Duration timeout, TimedOutConnectionHolder overdue)
            throws IOException {
        requireRunning();
        RecordedRequest filled = fill(request);
        TrialExchange reply = TrialExchange.send(
                URI.create("http://" + to.endpoint(port)), filled.line(), filled.headers(), timeout, overdue);
        replies.put(request.number(), reply);
        for (Map.Entry<String, String> header : reply.headers()) {
            if (takesCookies
                    && header.getKey().equalsIgnoreCase("Set-Cookie")
                    && request.headers().containsKey("Cookie")) {
                cookies = cookies.with(header.getValue());
            }
        }
        for (ReplyValue found : ReplyValue.in(reply)) {
            if (found.isToken()
                    && !found.text().contains(Long.toString(value))
                    && !found.text().contains(Integer.toString(fresh))) {
                Secrets.addSetting(found.name(), found.text());
            }
        }
        return reply;
    }

    public void requireRunning() {
        if (stopped.getAsBoolean()) {
            throw new IllegalStateException("the command was interrupted");
        }
    }

    /** The request with its cookies, and with values in place of references, except for those of pages. */
    public RecordedRequest fill(RecordedRequest request) {
        UnaryOperator<String> inUrl = text -> URLEncoder.encode(text, UTF_8).replace("+", "%20");
        String target = request.line().substring(0, request.targetEnd());
        String body = request.line().substring(request.targetEnd());
        // A target that is one reference is a link, of which only the path and the query count.
        return request.withLine(fill(target, target.contains("/") ? inUrl : ReplaySession::local, request)
                        + fill(body, request.hasType(RecordedRequest.FORM) ? inUrl : text -> text, request))
                .withHeaders(all -> {
                    all.replaceAll((name, text) -> fill(text, plain -> plain, request));
                    if (!cookies.equals(Cookies.NONE)) {
                        all.put(
                                "Cookie",
                                cookies.sentTo(request.path()).entrySet().stream()
                                        .map(Object::toString)
                                        .collect(Collectors.joining("; ")));
                    }
                    all.remove("Cookie", "");
                });
    }

    public static String local(String link) {
        return link.replaceFirst("^(\\w+:)?//[^/?]*", "");
    }

    /** A write and its fetch share an {@code {id}}, but not in a header, where it is an idempotency key. */
    private String fill(String text, UnaryOperator<String> escape, RecordedRequest request) {
        String filled = text.replace(Captures.VALUE, Long.toString(value))
                .replace(Captures.FRESH, Integer.toString(fresh))
                .replace(
                        Captures.ID,
                        new Invocation(value, 0, text.equals(Captures.ID) ? request.number() : -1, "add", null)
                                .id()
                                .toString());
        for (Map.Entry<String, Captures.Source> used : captures.usedBy(text).entrySet()) {
            Optional<TrialExchange> source =
                    Optional.ofNullable(replies.get(used.getValue().request()));
            String place = used.getValue().place().replace(Captures.FRESH, Integer.toString(fresh));
            String found = source.flatMap(reply -> reply.find(place))
                    .orElseThrow(() -> failure(
                            request + " needs " + place + " of an earlier reply, but "
                                    + source.map(Object::toString).orElse("that request was left out"),
                            "name a field that this reply has, or add the request that creates it"));
            filled = filled.replace(Captures.reference(used.getKey()), escape.apply(found));
        }
        return filled;
    }
}
