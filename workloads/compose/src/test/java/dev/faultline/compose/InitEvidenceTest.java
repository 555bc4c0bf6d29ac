package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code init} writes what the project's files are evidence for. A case has a name, the services, the other files as
 * {@code NAME >> TEXT ;; NAME >> TEXT} with a tilde for a line break, and a part of the section on one line.
 */
class InitEvidenceTest {
    @TempDir
    Path folder;

    private String section(String services, String files) throws IOException {
        for (String file : (files + " ;; compose.yaml >> services: {" + services + "}").split(";;", -1)) {
            String[] parts = file.split(">>", 2);
            if (parts.length == 2) {
                Path path = folder.resolve("project").resolve(parts[0].strip()).normalize();
                Files.createDirectories(path.getParent());
                Files.writeString(path, parts[1].strip().replaceAll("\\s+~\\s+", "\n") + "\n");
            }
        }
        return Section.addTo(folder.resolve("project/compose.yaml"), "compose.yaml", Map.of())
                        .replaceAll("(?<=\\S)  # Guess: .*", "")
                        .replaceAll("# (?!Guess:|To do:|Fill in).*", "")
                        .replaceAll("\\s+", " ")
                + "END";
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        an application named after its proxy | proxysql-shop: {build: shop, ports: [8000], depends_on: [proxysql]}, \
          proxysql: {image: proxysql}, db: {image: mysql} | shop/Dockerfile >> FROM python | client: http://
        a published port of another protocol | c: {image: clickhouse, ports: [9000], volumes: ['./c.xml:/c.xml']}, \
          d: {image: clickhouse, ports: [9000, 9009]} | c.xml >> <port>9000</port> | port: 8123
        a balancer for another protocol | lb: {image: haproxy, volumes: ['./h.cfg:/h.cfg']}, c: {image: clickhouse} \
          | h.cfg >> listen native ~ bind :9000 ~ mode tcp ~ server c c:9000 | # Fill in your client: no built-in client
        an HTTP balancer before a database | lb: {image: nginx, volumes: ['./n.conf:/n.conf']}, e: {image: etcd} \
          | n.conf >> server { listen 80; location / { proxy_pass http://e:2379; } } | # Fill in your client: no built-in client
        the product behind the chosen port | lb: {image: haproxy, volumes: ['./h.cfg:/h.cfg']}, r: {image: redis}, p: {image: postgres} \
          | h.cfg >> listen sql ~ bind :5000 ~ server p p:5432 ~ listen admin ~ bind :5001 ~ server r r:6379 | client: jdbc:postgresql
        a balancer whose image is built elsewhere | lb: {image: me/shop-haproxy}, app: {image: me/shop} \
          | ../haproxy/Dockerfile >> FROM haproxy ~ COPY h.cfg /etc/ ;; ../haproxy/h.cfg >> listen a ~ bind :80 ~ server a app:5001 \
          | nodes: [app] port: 5001
        the port of a framework | lb: {image: nginx, depends_on: [app]}, app: {build: app} \
          | app/Dockerfile >> FROM python ~ CMD uvicorn main:app | port: 8000
        a program that is mounted | site: {build: php, ports: [80], volumes: ['./www:/var/www/html']}, data: {image: mysql}, \
          other: {image: redis} | php/Dockerfile >> FROM php ;; www/index.php >> $host = 'data'; | calls: [data]
        Spilo's own password | patroni: {image: zalando/spilo-17} | - | user=postgres&password=zalando
        a login only for routes | n: {image: nats, command: -js, volumes: ['./n.conf:/n.conf']} \
          | n.conf >> cluster { ~ authorization { ~ user: peer ~ } ~ } | 6222 client: nats
        a pooler beside Traefik | lb: {image: traefik}, app: {image: a/app, expose: [80], labels: [traefik.enable=true], depends_on: [pool]}, \
          pool: {image: pgpool, depends_on: [db]}, db: {image: postgres} | - | nodes: [app] port: 80 calls: [pool]
        """)
    void the_client_and_the_ports_fit_together(String rule, String services, String files, String expected)
            throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        one image in two roles | shop: {image: a/app, expose: [80], environment: [ROLE=web]}, \
          jobs: {image: a/app, expose: [80], environment: [ROLE=jobs]} | - | nodes: [shop]
        one build, of which one serves | shop: {build: ., expose: [80]}, jobs: {build: .} \
          | Dockerfile >> FROM node ~ EXPOSE 80 | nodes: [shop]
        balancers for different services | outer: {image: haproxy, links: [app]}, inner: {image: haproxy, links: [db]}, \
          app: {image: a/app, expose: [80], links: [inner]}, db: {image: mysql} | - | entry: outer
        a balancer for a console | lb: {image: haproxy, links: [app]}, side: {image: haproxy, links: [look]}, \
          app: {image: a/app, expose: [80]}, look: {image: adminer} | - | without faults: side, look.
        """)
    void replicas_need_evidence(String rule, String services, String files, String expected) throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a location in a location | location / { proxy_pass http://front; location /api/ { proxy_pass http://api/; } } \
          | app.get('/items', list) | {port}/api/items END
        only the front end has a known page | location / { proxy_pass http://front; } location /api/ { proxy_pass http://api; } \
          | app.post('/api/items', add) | find one. client: http://{host}:{port}{path}
        a prefix that needs its slash | location /api { rewrite /api(.*) $1 break; proxy_pass http://api; } \
          | app.get('/', list) | {port}/api/ END
        a page for errors | location / { proxy_pass http://api; error_page 404 @other; } location @other { proxy_pass http://front; } \
          | app.get('/items', list) | {port}/items END
        the browser calls the API | location / { proxy_pass http://front; } location /api/ { proxy_pass http://api; } \
          | app.get('/api/items', list) | nodes: [front] port: 80 client:
        """)
    void the_probe_passes_the_front_end(String rule, String locations, String code, String expected)
            throws IOException {
        String services = "lb: {image: nginx, volumes: ['./n.conf:/n.conf']}, api: {build: api, expose: [80]},"
                + " front: {image: a/pages, expose: [80], depends_on: [api]}";
        String files = "api/Dockerfile >> FROM node ;; api/a.js >> %s ;; n.conf >> server { %s }";

        assertThat(section(services, files.formatted(code, locations))).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        Axum | a.rs >> let part = Router::new().route("/new", post(add)).route("/items", get(list)); ~ \
          Router::new().nest("/api", part) | /api/items
        Actix | a.rs >> #[get("/items")] ~ async fn list() {} ;; b.rs >> App::new().service(scope("/api").service(list)) | /api/items
        Chi | a.go >> r.Route("/api", func(r chi.Router) { ~ r.Get("/items", list) ~ }) | /api/items
        Gin | a.go >> func Add(r *gin.RouterGroup) { ~ r.GET("/items", list) ~ } ;; b.go >> v := e.Group("/v1") ~ Add(v) | /v1/items
        Flask | a.py >> app.add_url_rule("/items", "items", show) | /items
        Fastify | shop.js >> app.get('/items', list) ;; a.js >> app.register(shopRoutes, {prefix: '/api'}) | /api/items
        """)
    void a_route_has_the_prefix_of_what_mounts_it(String framework, String files, String path) throws IOException {
        assertThat(section("app: {build: ., expose: [80]}", "Dockerfile >> FROM node ;; " + files))
                .contains("{port}" + path + " END");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a page of the product | site: {image: wordpress} | - | {port}/wp-admin/install.php
        a gateway's own page | gateway: {image: a/gw, expose: [80], healthcheck: {test: 'curl localhost/up'}}, \
          api: {image: a/api, expose: [81]} | - | misses their outages. client: http://{host}:{port}/up
        a bootstrap flag without peers | galera1: {image: mariadb, command: --wsrep-new-cluster}, galera2: {image: mariadb} \
          | - | # To do: add the setting once
        a mounted script that nothing runs | m: {image: mongo, command: --replSet rs, volumes: ['./rs.sh:/rs.sh']} \
          | rs.sh >> mongosh --eval 'rs.initiate()' | no container connects these servers
        a script that works in the containers | a: {image: redis}, b: {image: redis, command: --replicaof a 6379} \
          | deploy >> #!/bin/sh ~ docker compose up -d ~ docker exec a prepare | without the commands that deploy runs
        a cluster that forms itself | a: {image: redis}, b: {image: redis, command: --replicaof a 6379} | - | {port} END
        brokers that advertise their addresses | k: {image: kafka, networks: {n: {ipv4_address: 10.1.1.2}}, \
          environment: ['KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://10.1.1.2:9092']}} ~ \
          networks: {n: {ipam: {config: [{subnet: 10.1.1.0/24}]}} | - | port: 9092 client: kafka
        a certificate that a mounted directory lacks | lb: {image: nginx, volumes: ['./n.conf:/n.conf', './tls:/etc/tls']}, \
          app: {image: a/app, expose: [81]} | tls/README >> none ;; \
          n.conf >> server { listen 80; ssl_certificate /etc/tls/site.crt; location / { proxy_pass http://app:81; } } \
          | # To do: supply tls/site.crt, unless a container creates it. lb needs it.
        a file that a Dockerfile copies | app: {build: app, expose: [81]} | app/Dockerfile >> FROM node ~ COPY site.pem /etc/ \
          | # To do: supply app/site.pem, unless a container creates it. app needs it.
        a balancer that redirects to HTTPS | lb: {image: haproxy, ports: [80, 443], volumes: ['./h.cfg:/h.cfg']}, \
          app: {image: a/app, expose: [81]} | h.cfg >> listen web ~ bind :80 ~ bind :443 ssl ~ \
          redirect scheme https if !{ ssl_fc } ~ server a app:81 | # To do: add the setting tls
        a variable that this balancer does not read | lb: {image: nginx, volumes: ['./n.conf:/n.conf']}, \
          app: {image: a/app, expose: [81], environment: [VIRTUAL_HOST=shop.test], healthcheck: {test: 'curl localhost/up'}} \
          | n.conf >> server { listen 80; location /api { proxy_pass http://app:81; } } | # To do: replace {path}
        one missing key in two services | e1: &a {image: etcd, volumes: ['./a.key:/a.key']}, e2: *a \
          | - | path not found: ./a.key (in 2 places) nodes:
        """)
    void a_warning_has_a_reason(String rule, String services, String files, String expected) throws IOException {
        assertThat(section(services, files)).contains(expected);
    }
}
