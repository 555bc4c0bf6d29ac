package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code init} writes what the project's files are evidence for. */
class InitEvidenceTest extends SmallProject {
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
        nginx with PHP in one container | nginx: {build: ., ports: [80]}, db: {image: postgres} \
          | Dockerfile >> FROM nginx ~ RUN apt-get install php-fpm | client: http://
        Vault's listener | v: {image: vault, volumes: ['./v.hcl:/v.hcl']} \
          | v.hcl >> listener "tcp" { ~ cluster_address = "v:9201" ~ address = "[::]:9200" ~ } | port: 9200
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
        replicas that pass on some requests | lb: {image: haproxy, links: [u1, u2]}, u2: &u {image: own, \
          volumes: ['./n.conf:/n.conf']}, u1: *u | n.conf >> server { location /a { proxy_pass http://u2:81; } } | quorum: 1
        a balancer with the application's image | edge: {image: own, volumes: ['./sites:/etc/nginx/sites-enabled']}, \
          u1: &u {image: own, depends_on: [edge]}, u2: *u | sites/default >> upstream a { ~ server u1:81; ~ server u2:81; ~ } ~ \
          server { listen 80; location / { proxy_pass http://a; } } | entry: edge groups: edge: nodes: [edge] port: 80 calls: [app]
        """)
    void replicas_need_evidence(String rule, String services, String files, String expected) throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a page of the product | site: {image: wordpress} | - | {port}/wp-admin/install.php
        a gateway's own page | gateway: {image: a/gw, expose: [80], healthcheck: {test: 'curl localhost/up'}}, \
          api: {image: a/api, expose: [81]} | - | misses outages of api. client: http://{host}:{port}/up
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
        one missing key in two services | e1: &a {image: etcd, volumes: ['./a.key:/a.key']}, e2: *a \
          | - | path not found: ./a.key (in 2 places) nodes:
        """)
    void a_warning_has_a_reason(String rule, String services, String files, String expected) throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        Vault's default | v: {image: vault, volumes: ['./v.hcl:/v.hcl']} | v.hcl >> listener "tcp" { ~ } | authority. client: https://
        Vault without TLS | v: {image: vault, volumes: ['./v.hcl:/v.hcl']} | v.hcl >> listener "tcp" { ~ tls_disable = 1 ~ } \
          | client: http://
        a balancer that speaks TLS only to Vault | lb: {image: nginx, volumes: ['./n.conf:/n.conf']}, \
          v: {image: vault, environment: ['VAULT_API_ADDR=https://v:8200']} \
          | n.conf >> server { listen 80; location / { proxy_pass https://v:8200; } } | servers. client: http://
        a health check with TLS | s: {image: a/app, expose: [81], healthcheck: {test: 'curl -k https://localhost:81/up'}} | - | client: https://
        TLS on an unusual port | lb: {image: nginx, volumes: ['./n.conf:/n.conf']}, app: {image: a/app} \
          | n.conf >> server { listen 8000 ssl; location / { proxy_pass http://app:81; } } | client: https://
        a login that a step creates | c: {image: cockroach, command: start --certs-dir=/c --join c}, c-init: {image: a/client, \
          depends_on: [c], environment: [DATABASE_NAME=shop, DATABASE_USER=me, DATABASE_PASSWORD=pw]} \
          | - | {port}/shop user: me password: {service: c-init, variable: DATABASE_PASSWORD}
        a login without a database | c: {image: cockroach, command: start-single-node --certs-dir=/c, \
          environment: [COCKROACH_USER=me, COCKROACH_PASSWORD=pw]} | - | authority. client: jdbc:postgresql://{host}:{port}/defaultdb user: me
        """)
    void a_server_that_requires_tls_gets_it(String rule, String services, String files, String expected)
            throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        shop.test ~ reverse_proxy app:81 | 443 | probe: "GET /up", headers: {Host: shop.test}}
        shop.test { ~ reverse_proxy app:81 ~ } | 443 | # To do: give Caddy a certificate
        { ~ admin off ~ } ~ {$SITE:localhost}:2015 { ~ reverse_proxy app:81 ~ } | 2015 | {url: "https://
        old.test { ~ redir /a ~ } ~ shop.test:80 { ~ reverse_proxy app:81 ~ } | 80 | {url: "http://{host}:{port}", probe: "GET /up", headers: {Host: shop.test}}
        :8000 { ~ reverse_proxy app:81 ~ } | 8000 | client: http://
        """)
    void the_address_of_a_site_decides_how_caddy_serves_it(String sites, int port, String client) throws IOException {
        String services = "lb: {image: caddy, ports: [80, 443], volumes: ['./Caddyfile:/etc/caddy/Caddyfile']},"
                + " app: {image: a/app, healthcheck: {test: 'curl localhost:81/up'}}";

        assertThat(section(services, "Caddyfile >> " + sites)).contains("nodes: [lb] port: " + port + " ", client);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a migration that only the README has | app: {image: a/app, expose: [81], depends_on: [db]}, db: {image: postgres} \
          | README.md >> Run python manage.py migrate first. | add the migration in README.md
        a migration that a container runs | app: {image: a/app, expose: [81], depends_on: [db], command: manage.py migrate}, \
          db: {image: postgres} | README.md >> Run python manage.py migrate first. | {path} END
        a script that cannot be read | db: {image: postgres}, extra: {image: postgres, command: /run.sh, depends_on: [db]} \
          | - | user=postgres END
        a service with a health check | db: {image: postgres}, extra: {image: postgres, command: /run.sh, depends_on: [db], \
          volumes: ['./run.sh:/run.sh'], healthcheck: {test: pg_isready}} | run.sh >> serve | user=postgres END
        a service that starts like a node | db: &a {image: postgres, command: /run.sh, volumes: ['./run.sh:/run.sh'], expose: [5432]}, \
          extra: {<<: *a, expose: [], depends_on: [db]} | run.sh >> serve | user=postgres END
        an unknown product's step | s1: &a {image: a/store, expose: [81]}, s2: *a \
          | Makefile >> up: ~ docker exec s2 store cluster join s1 | the commands in Makefile to form a cluster
        a step that a container has | s1: {image: a/store, expose: [81]}, s2: {image: a/store, expose: [81], \
          volumes: ['./up.sh:/bin/up.sh']} | up.sh >> storectl cluster join s1 ;; README.md >> storectl cluster join s1 | "{port}"] END
        prose about a cluster | s1: &a {image: a/store, expose: [81]}, s2: *a | README.md >> The cluster setup is automatic. ~ storectl reinit cluster | "{port}"] END
        a known product without a command | c1: {image: couchdb}, c2: {image: couchdb} \
          | form.sh >> curl -X POST c1:5984/_cluster_setup | See form.sh
        """)
    void a_setup_step_needs_evidence(String rule, String services, String files, String expected) throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "/incr, false",
        "/api/setValue, false",
        "/cart/add, false",
        "/db_seed, false",
        "/useradd, false",
        "/incrby, false",
        "/address, true",
        "/save, false",
        "/settings, true",
        "/assets, true",
        "/posts, true"
    })
    void a_probe_changes_no_data(String path, boolean reads) throws IOException {
        assertThat(section("app: {image: a/app, expose: [80], healthcheck: {test: 'curl localhost" + path + "'}}", ""))
                .contains("{port}" + (reads ? path : "{path}") + " END");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ["/lib/systemd/systemd", "--system"] | true
        /usr/sbin/sshd -D | true
        sleep infinity | true
        service ssh start && tail -f /dev/null | true
        ["sh", "-c", "while true; do sleep 5; done"] | true
        sleep 5 && store serve | false
        store serve & tail -f /dev/null | false
        /sbin/init ~ RUN systemctl enable store | false
        """)
    void a_container_without_a_server_gets_a_warning(String command, boolean idle) throws IOException {
        String section =
                section("n1: &n {build: ., expose: [81]}, n2: *n", "Dockerfile >> FROM debian ~ CMD " + command);

        assertThat(section.contains("# To do: start a server in n1, n2."))
                .as(section)
                .isEqualTo(idle);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a health check with HTTP | lb: {image: haproxy, volumes: ['./h.cfg:/h.cfg']}, \
          a1: &a {image: a/app, healthcheck: {test: 'curl localhost:81/up'}}, a2: *a \
          | h.cfg >> listen a ~ bind :1234 ~ mode tcp ~ server a a1:81 ~ server b a2:81 | client: http://{host}:{port}/up
        a usual port for HTTP | lb: {image: nginx, volumes: ['./n.conf:/n.conf']}, app: {image: a/app} \
          | n.conf >> stream { ~ server { listen 1234; proxy_pass app:8080; } } | client: http://{host}:{port}{path}
        no sign of HTTP | lb: {image: nginx, volumes: ['./n.conf:/n.conf']}, app: {image: a/app} \
          | n.conf >> stream { ~ server { listen 1234; proxy_pass app:81; } } | # Fill in your client
        """)
    void a_tcp_proxy_passes_on_the_protocol_of_its_servers(String rule, String services, String files, String expected)
            throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a start order across networks | api: {image: a/api, expose: [80], depends_on: [db, mq], networks: [a]}, \
          db: {image: postgres, networks: {a: {}, b: {}}}, mq: {image: nats, networks: [b]} | - | calls: [db] db:
        the default network | api: {image: a/api, expose: [80], depends_on: [db, mq]}, \
          db: {image: postgres, networks: [default, b]}, mq: {image: nats, networks: [b]} | - | calls: [db] db:
        """)
    void a_call_needs_a_shared_network(String rule, String services, String files, String expected) throws IOException {
        assertThat(section(services, files)).contains(expected);
    }
}
