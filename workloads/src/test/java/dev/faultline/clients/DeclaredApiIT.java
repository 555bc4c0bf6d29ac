package dev.faultline.clients;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.clients.TokenApi.Bug;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.junit.Chaos;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.workloads.queue.Queue;
import dev.faultline.workloads.register.Register;
import dev.faultline.workloads.set.GrowOnlySet;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole runs of a declared client against an API with a login, numbered pages and ETags. */
class DeclaredApiIT {
    private static final int OPERATIONS = 600;
    private static final Map<String, ?> PAGES = Map.of("request", "GET /orders?page={page}", "first", 1);
    private static final Map<String, ?> PUT =
            Map.of("request", "PUT /items/{key} {value}", "headers", Map.of("If-Match", "{etag}"), "rejected", 412);

    @TempDir
    private Path results;

    private VerdictRecord run(Bug bug, Workload<?> workload, Object readOrders) throws Exception {
        Map<String, ?> readItem =
                Map.of("request", "GET /items/{key}", "absent", 404, "capture", Map.of("etag", "header ETag"));
        Map<String, ?> declaration = Map.of(
                "login", Map.of("request", "POST /login {password}", "capture", Map.of("token", "/token")),
                "headers", Map.of("Authorization", "Bearer {token}"),
                "set", Map.of("add", "POST /orders {value}", "read", readOrders),
                "queue",
                        Map.of(
                                "enqueue",
                                "PUT /old-queue/{key} {value}",
                                "dequeue",
                                Map.of("request", "DELETE /old-queue/{key}", "absent", 404)),
                "register", Map.of("read", readItem, "write", "PUT /items/{key} {value}", "cas", PUT));
        Login login = new Login(Optional.empty(), Optional.of(TokenApi.PASSWORD));
        ClientKind kind = ClientKinds.of(declaration, Ports.client(80), Path.of(""), login, Map.of());
        try (TokenApi api = new TokenApi(bug)) {
            VerdictRecord verdict = Chaos.test(ServedSystem.with(kind), limited(workload))
                    .nodes(1)
                    .concurrency("4")
                    .rate(400)
                    .opTimeout(Duration.ofSeconds(20))
                    .timeLimit(Duration.ofMinutes(2))
                    .seed(1)
                    .results(results)
                    .run(new Loopback(api.port()))
                    .verdict();
            assertNoCredentialIsStored();
            return verdict;
        }
    }

    /** The run ends after a number of operations, so that a busy machine changes no verdict. */
    private static Workload<?> limited(Workload<?> workload) {
        return (Workload<?>) Proxy.newProxyInstance(
                Workload.class.getClassLoader(), new Class<?>[] {Workload.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(workload, arguments);
                    return method.getName().equals("operations") ? ((Generator) result).limit(OPERATIONS) : result;
                });
    }

    private void assertNoCredentialIsStored() throws IOException {
        try (Stream<Path> files = Files.walk(results)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, ISO_8859_1))
                        .as("%s", file)
                        .doesNotContain(TokenApi.PASSWORD, TokenApi.TOKEN);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"NONE, valid", "HIDES_FROM_GUESTS, valid", "DROPS_ORDER, invalid", "STORES_DESPITE_401, invalid"})
    void a_set_behind_a_login_and_numbered_pages_gets_its_verdict(Bug bug, String expected) throws Exception {
        VerdictRecord verdict = run(bug, new GrowOnlySet(), PAGES);

        assertThat(verdict.verdict()).as(verdict.sentence()).isEqualTo(expected);
        assertThat(verdict.story().toString().contains("GET /orders?page=1 got HTTP "))
                .as("%s", verdict.story())
                .isEqualTo(expected.equals("invalid"));
    }

    @ParameterizedTest
    @CsvSource({"NONE, valid", "CHANGES_ETAGS, valid", "IGNORES_ETAGS, invalid", "REFUSES_ETAGS_LATER, unknown"})
    void a_register_with_etags_gets_its_verdict(Bug bug, String expected) throws Exception {
        VerdictRecord verdict = run(bug, new Register(), PAGES);

        assertThat(verdict.verdict()).as(verdict.sentence()).isEqualTo(expected);
        assertThat(verdict.sentence().contains("sent the current version were all refused"))
                .isEqualTo(bug == Bug.REFUSES_ETAGS_LATER);
    }

    @Test
    void a_read_of_the_wrong_list_names_both_causes() throws Exception {
        VerdictRecord verdict = run(Bug.NONE, new GrowOnlySet(), "GET /orders?page=999");

        assertThat(verdict.verdict()).isEqualTo("invalid");
        assertThat(String.join("\n", verdict.story()))
                .contains("either the client's declaration is wrong", "or the server", "page=999 got HTTP 200 []");
    }

    @Test
    void a_capped_list_is_unknown_unless_it_is_declared_to_be_whole() throws Exception {
        VerdictRecord capped = run(Bug.NONE, new GrowOnlySet(), "GET /orders?page=1");
        VerdictRecord whole = run(Bug.NONE, new GrowOnlySet(), Map.of("request", "GET /orders?page=1", "last", 200));

        assertThat(capped.verdict()).isEqualTo("unknown");
        assertThat(capped.sentence()).contains("stopped growing at 10 rows");
        assertThat(capped.advice().orElseThrow()).contains("next, cursor, {offset} or {page}");
        assertThat(whole.verdict()).isEqualTo("invalid");
    }

    @Test
    @Tag("slow")
    void a_page_that_cannot_be_read_is_reported_once_and_before_its_consequences() throws Exception {
        VerdictRecord verdict = run(
                Bug.NONE,
                new GrowOnlySet(),
                Map.of("request", "GET /orders?page=1", "cursor", "/next", "headers", Map.of("After", "{cursor}")));

        assertThat(verdict.sentence()).containsOnlyOnce("there is no cursor or link at /next");
        assertThat(verdict.advice().orElseThrow()).startsWith("what to do (unread-replies)");
    }

    @Test
    void elements_that_nobody_enqueued_get_a_hint() throws Exception {
        assertThat(run(Bug.NONE, new Queue(), PAGES).story()).anyMatch(line -> line.endsWith("from before the test"));
    }

    @Test
    void a_wrong_place_of_the_result_stops_the_run() {
        assertThatThrownBy(() ->
                        run(Bug.NONE, new GrowOnlySet(), Map.of("request", "GET /orders?page=1", "result", "/data")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("nothing at /data", "GET /orders?page=1 got HTTP 200 []");
    }
}
