package dev.faultline.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An API on the loopback interface, with a login, a list in pages that count from 1, and items with ETags. It serves one
 * request at a time. A token expires after a number of requests, and the replies to writes repeat it.
 */
final class TokenApi implements AutoCloseable {
    static final String PASSWORD = "passw0rd-of-the-api";
    static final String TOKEN = "t0ken-of-the-api-";

    private static final int USES_OF_TOKEN = 40;
    private static final int PAGE = 10;

    enum Bug {
        NONE,
        /** Not a bug: every third read gives the item a new ETag. */
        CHANGES_ETAGS,
        /** Not a bug: the token that added the last order has expired, and a guest sees no orders. */
        HIDES_FROM_GUESTS,
        DROPS_ORDER,
        STORES_DESPITE_401,
        IGNORES_ETAGS,
        /** Only the first conditional write with a current ETag succeeds. */
        REFUSES_ETAGS_LATER
    }

    private record Answer(int status, Object body) {}

    private final Bug bug;
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<String> orders = new ArrayList<>();
    private final Map<String, String> items = new HashMap<>();
    private final Map<String, Integer> versions = new HashMap<>();
    private int logins;
    private int uses;
    private int loginOfLastAdd;
    private int chances;
    private int oldElements = 3;

    TokenApi(Bug bug) throws IOException {
        this.bug = bug;
        server.createContext("/", exchange -> {
            Answer answer =
                    answer(exchange, new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            byte[] body = answer.body().toString().getBytes(UTF_8);
            // On a connection that stays open, each body would wait 40 ms for the acknowledgement of its headers.
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(answer.status(), body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    private Answer answer(HttpExchange exchange, String body) {
        String path = exchange.getRequestURI().getPath();
        if (path.equals("/login")) {
            uses = 0;
            return body.equals(PASSWORD)
                    ? new Answer(200, "{\"token\": \"" + TOKEN + ++logins + "\"}")
                    : new Answer(403, "wrong password");
        }
        String token = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        boolean adds = exchange.getRequestMethod().equals("POST");
        loginOfLastAdd = adds ? logins : loginOfLastAdd;
        if (bug == Bug.HIDES_FROM_GUESTS && !adds && logins == loginOfLastAdd) {
            return new Answer(200, "[]");
        }
        if (!token.equals("Bearer " + TOKEN + logins) || ++uses > USES_OF_TOKEN) {
            if (adds && bug == Bug.STORES_DESPITE_401) {
                orders.add(body);
            }
            return new Answer(401, token + " has expired");
        }
        if (adds) {
            if (bug != Bug.DROPS_ORDER || ++chances != 3) {
                orders.add(body);
            }
            return new Answer(201, "stored for " + token);
        }
        if (path.startsWith("/old-queue")) {
            boolean empty = exchange.getRequestMethod().equals("DELETE") && oldElements-- <= 0;
            return new Answer(empty ? 404 : 200, 900_000 + oldElements);
        }
        if (path.equals("/orders")) {
            long page = Long.parseLong(exchange.getRequestURI().getQuery().replace("page=", ""));
            return new Answer(
                    200, orders.stream().skip((page - 1) * PAGE).limit(PAGE).toList());
        }
        return exchange.getRequestMethod().equals("GET") ? get(exchange, path) : put(exchange, path, body);
    }

    private Answer get(HttpExchange exchange, String path) {
        String item = items.get(path);
        if (item == null) {
            return new Answer(404, "no such item");
        }
        exchange.getResponseHeaders().set("ETag", etag(path));
        if (bug == Bug.CHANGES_ETAGS && ++chances % 3 == 0) {
            versions.merge(path, 1, Integer::sum);
        }
        return new Answer(200, item);
    }

    private Answer put(HttpExchange exchange, String path, String body) {
        String condition = exchange.getRequestHeaders().getFirst("If-Match");
        if (condition != null
                && bug != Bug.IGNORES_ETAGS
                && (!condition.equals(etag(path)) || (bug == Bug.REFUSES_ETAGS_LATER && ++chances > 1))) {
            return new Answer(412, "outdated");
        }
        items.put(path, body);
        versions.merge(path, 1, Integer::sum);
        return new Answer(200, "stored");
    }

    private String etag(String path) {
        return "\"" + versions.get(path) + "\"";
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
