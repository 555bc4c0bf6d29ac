package dev.faultline.clients.internal.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.faultline.clients.Login;
import dev.faultline.clients.internal.http.ReplyClassifier.Meaning;
import dev.faultline.clients.internal.http.RetryingSender.Sent;
import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.secret.Secret;
import dev.faultline.harness.secret.Secrets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The credentials from the declared login on one node. All processes of that node share them, because a login is often
 * slow or limited in rate. Nodes do not share them, because each may keep its own sessions.
 */
final class LoginSession {
    private final DeclaredOperation endpoint;
    private final Login login;
    private final boolean expires;
    private final Lock loggingIn = new ReentrantLock();

    /** Empty before the first login, and after the credentials have expired. */
    private final AtomicReference<Map<String, Object>> current = new AtomicReference<>(Map.of());

    /** The credentials from before a renewal, which the server has not refused. */
    private volatile Map<String, Object> previous = Map.of();

    LoginSession(DeclaredOperation endpoint, Login login, boolean expires) {
        this.endpoint = endpoint;
        this.login = login;
        this.expires = expires;
    }

    boolean isNeededBy(DeclaredOperation operation) {
        return endpoint.captures().areUsedBy(operation);
    }

    /**
     * The captured values of the login. Logs in if there are none.
     *
     * @throws DefiniteFailure if the server did not answer the login
     * @throws UnusableReply if it refused the login, or its reply lacks a value
     */
    Map<String, Object> credentials(RetryingSender sender, long deadline)
            throws DefiniteFailure, UnusableReply, InterruptedException {
        Map<String, Object> known = Objects.requireNonNull(current.get());
        if (!known.isEmpty()) {
            return known;
        }
        if (!loggingIn.tryLock(deadline - sender.clock().nanos(), TimeUnit.NANOSECONDS)) {
            throw new DefiniteFailure("no reply in the time that --op-timeout allows");
        }
        try {
            known = Objects.requireNonNull(current.get());
            if (known.isEmpty()) {
                known = logInOrKeep(sender, deadline);
                previous = Map.of();
                current.set(known);
            }
            return known;
        } finally {
            loggingIn.unlock();
        }
    }

    /** Forgets these credentials, unless another process has already replaced them. */
    void expire(Map<String, Object> credentials) {
        current.compareAndSet(credentials, Map.of());
    }

    /** Makes the next request log in first, unless the login never expires. */
    void renew() {
        Map<String, Object> known = Objects.requireNonNull(current.get());
        if (expires && !known.isEmpty()) {
            previous = known;
            expire(known);
        }
    }

    /** A server may refuse a second login, for example if it has lost its users. The old credentials can still show that loss. */
    private Map<String, Object> logInOrKeep(RetryingSender sender, long deadline)
            throws DefiniteFailure, UnusableReply {
        try {
            return logIn(sender, deadline);
        } catch (UnusableReply e) {
            if (previous.isEmpty()) {
                throw e;
            }
            return previous;
        }
    }

    private Map<String, Object> logIn(RetryingSender sender, long deadline) throws DefiniteFailure, UnusableReply {
        PreparedRequest request = request(sender.clock().nanos());
        Sent sent = sender.exchange(request, endpoint.outcomes(), deadline);
        if (sent.reply() == null) {
            throw new DefiniteFailure(sent.error());
        }
        Reply reply = Objects.requireNonNull(sent.reply());
        String line = request.method() + " " + request.target().replaceFirst("\\?.*", "");
        // Any reply but an error may hold credentials that are not masked yet.
        String exchange = line + " got " + (reply.status() >= 400 ? reply : reply.outline());
        if (sent.meaning() == Meaning.FAILED
                || ReplyClassifier.isTransient(reply)
                || (reply.isCut() && reply.hasBody())) {
            throw new DefiniteFailure(exchange);
        }
        if (sent.meaning() != Meaning.OK) {
            throw new UnusableReply(exchange);
        }
        Map<String, Object> credentials = endpoint.captures().from(reply);
        credentials.forEach((name, value) -> {
            String text = Reply.text((JsonNode) value);
            Secrets.add(new Secret(name, text, text.length() >= Secret.LENGTH_MIN));
            // A server may repeat the token without its scheme, such as Bearer.
            Secrets.add(Secret.of(name, text.replaceFirst("^[A-Za-z]+ +", "")));
        });
        return credentials;
    }

    /** The settings user, password and token go into a header, unless the request has placeholders for them. */
    private PreparedRequest request(long nanos) {
        Map<String, Object> values = endpoint.captures().missing();
        values.put(OperationSignature.ID, new Invocation(nanos, 0, -2, OperationSignature.LOGIN, null).id());
        login.user().ifPresent(user -> values.put(OperationSignature.USER, user));
        login.password().ifPresent(password -> values.put(OperationSignature.PASSWORD, password));
        PreparedRequest request = endpoint.request(values);
        if (endpoint.template().uses(OperationSignature.USER)
                || endpoint.template().uses(OperationSignature.PASSWORD)) {
            return request;
        }
        Map<String, String> headers = new HashMap<>(request.headers());
        login.authorization().ifPresent(value -> headers.putIfAbsent("Authorization", value));
        return new PreparedRequest(request.method(), request.target(), headers, request.body());
    }
}
