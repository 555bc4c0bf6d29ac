package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.compose.internal.init.OpenPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code init} writes an HTTP path only if the files show that an application answers it. */
class InitProbeTest {
    private static final String URL = "http://{host}:{port}";
    private static final String APP = "app: {build: app, expose: [80]}";

    @TempDir
    Path folder;

    /** In the text, a tilde stands for a line break. */
    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text.replace(" ~ ", "\n") + "\n");
    }

    private String client(String services) throws IOException {
        write("app/Dockerfile", "FROM node");
        return Section.addTo(write("compose.yaml", "services: {" + services + "}"), "compose.yaml", Map.of())
                .replaceFirst("(?s).*\n  client: ", "")
                .replaceFirst("(?s)(?:  #|\n).*", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a.js | app.get('/items', list) ~ app.get('/live', ok) | /live
        a.js | app.post('/items', add) ~ axios.get('/other', options) ~ // app.get('/old', f) | {path}
        a.js | app.get('/items', requireAuth, list) ~ app.get('/items/:id', one) ~ app.get('/reset', f) | {path}
        a.js | const users = require('./routes/users') ~ app.use('/api/users', users) | /api/users/
        a.js | const users = require('./routes/users') ~ app.use(PREFIX, users) | {path}
        a.js | app.get('/a', (req, res) => find(req.query.id)) ~ app.get('/items', list) | /items
        main.go | func main() { ~ r.Mount("/api", api) ~ r.Get("/healthz", live) | /healthz
        a.js | http.createServer((req, res) => res.end('hello')) | /
        a.py | r = APIRouter(prefix="/v1") ~ @r.get("/items") ~ def f(): ~ app.include_router(r, prefix="/api") | /api/v1/items
        a.py | @app.route("/", methods=["POST"]) ~ def f(): | {path}
        a.go | v1 := r.Group("/v1") ~ v1.GET("/items", list) | /v1/items
        A.java | @RequestMapping("/api") class A { @GetMapping("/items") List f() { return; } } | /api/items
        A.java | class A { @GetMapping("/items") List f(@RequestParam int a) { return; } } | {path}
        A.cs | [Route("api/[controller]")] class CarsController { [HttpGet] List F() { return; } } | /api/cars
        urls.py | path('admin/', admin.site.urls) | /admin/login/
        pom.xml | spring-boot-starter-actuator | /actuator/health
        """)
    void the_path_is_a_route_of_the_program(String file, String code, String path) throws IOException {
        write("app/" + file, code);
        write("app/routes/users.js", "const router = express.Router() ~ router.get('/', list)");

        assertThat(client(APP)).isEqualTo(URL + path);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        nginx | server { location / { proxy_pass http://app; } } | /health
        nginx | server { location /api/ { proxy_pass http://app/; } } | /api/health
        nginx | server { location /api/ { proxy_pass http://app; } location / { root /html; } } | {path}
        nginx | server { location /v { rewrite ^/v/(.*) /$1 break; proxy_pass http://app; } } | /v/health
        nginx | server { location /health { return 200; } location / { proxy_pass http://app; } } | /items
        haproxy | frontend f ~ bind :80 ~ acl a path_beg /items ~ use_backend b if a ~ backend b ~ server s app:80 | /items
        haproxy | listen f ~ bind :80 ~ option httpchk GET /up ~ server s app:80 | /up
        caddy | :80 { ~ handle_path /api/* { ~ reverse_proxy app:80 ~ } ~ } | /api/health
        """)
    void the_balancer_must_forward_the_path(String image, String configuration, String path) throws IOException {
        write("app/a.js", "app.get('/items', list) ~ app.get('/health', ok)");
        write("lb.conf", configuration);

        assertThat(client("lb: {image: " + image + ", volumes: ['./lb.conf:/lb.conf']}, " + APP))
                .isEqualTo(URL + path);
    }

    @Test
    void the_client_sends_the_host_that_a_rule_requires() throws IOException {
        assertThat(client("""
            lb: {image: traefik}, app: {image: traefik/whoami, labels: ['traefik.http.routers.a.rule=Host(`a.test`)']}""")).isEqualTo("{url: \"" + URL + "\", probe: \"GET /\", headers: {Host: a.test}}");
        assertThat(ComposeSystem.read(folder.resolve("compose.yaml"), "compose.yaml", Map.of()))
                .isNotNull();
    }

    @Test
    void a_file_loads_only_after_its_path_is_settled() throws IOException {
        client(APP);
        Path file = folder.resolve("compose.yaml");
        assertThatThrownBy(() -> ComposeSystem.read(file, "compose.yaml", Map.of()))
                .hasMessageContaining("x-faultline.client: replace {path} with a path that answers a GET");

        OpenPath.settle(file, "/up");

        assertThat(file).content().contains("client: " + URL + "/up\n").doesNotContain("To do");
        assertThat(ComposeSystem.read(file, "compose.yaml", Map.of())).isNotNull();
    }
}
