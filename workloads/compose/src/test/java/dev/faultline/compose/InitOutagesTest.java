package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code init} writes no quorum, call or port that silently hides an outage. */
class InitOutagesTest extends SmallProject {
    @Test
    void the_services_that_profiles_leave_out_are_named() throws IOException {
        assertThat(section("db: {image: redis}, api: {image: a/api, profiles: [prod]}", ""))
                .contains("Guess: the test needs none of the services that their profiles leave out: api.");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        an unknown quorum | h1: &h {image: hazelcast/hazelcast}, h2: *h, h3: *h | `` | give that number. quorum: majority
        a majority of two | e1: &e {image: etcd}, e2: *e | `` | while either is down. quorum: majority
        brokers that do not vote | b1: &b {image: emqx}, b2: *b, b3: *b | `` | port: 1883 quorum: 1
        a lock in another group | v1: &v {image: vault}, v2: *v, c: {image: consul} | `` | port: 8200 quorum: 1 calls: [c]
        storage of its own | v1: &v {image: vault, volumes: ['./v.hcl:/v.hcl']}, v2: *v, v3: *v, c: {image: consul} \
          | v.hcl >> storage "raft" {} | run without faults: c.
        an unknown quorum with a coordinator | b1: &b {image: a/bookkeeper}, b2: *b, z: {image: zookeeper} | `` \
          | one of them is enough. quorum: 1 calls: [z]
        """)
    void a_majority_needs_evidence(String rule, String services, String files, String expected) throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a configuration server | api: {image: a/api, expose: [80], depends_on: [config, db]}, db: {image: mysql}, \
          config: {image: a/c, expose: [81]} | `` | port: 80 calls: [db]
        a registry | api: {image: a/api, expose: [80], depends_on: [eureka]}, eureka: {image: a/e, expose: [81]} | `` \
          | Guess: the other groups need eureka only to start.
        a list of packages | api: {build: ., ports: [80], depends_on: [db]}, db: {image: mysql}, redis: {image: redis} \
          | Dockerfile >> FROM python ~ COPY pyproject.toml . ;; pyproject.toml >> dev = ["helper[mysql,redis]"] | calls: [db]
        """)
    void a_call_is_what_requests_need(String rule, String services, String files, String expected) throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        Traefik's own entry point | lb: {image: traefik, command: '--entrypoints.traefik.address=:8080 --entrypoints.web.address=:81'}, \
          app: {image: a/app, labels: ['traefik.http.routers.a.rule=Path(/)']} | `` | nodes: [lb] port: 81
        Traefik with TOML | lb: {image: traefik, volumes: ['./d.toml:/d.toml']}, east: {image: a/e}, west: {image: a/w} \
          | d.toml >> [[http.services.s.loadBalancer.servers]] ~ url = "http://east:81" \
          ~ [[http.services.s.loadBalancer.servers]] ~ url = "http://west:82" | nodes: [east, west]
        Traefik with YAML | lb: {image: traefik, volumes: ['./d.yml:/d.yml']}, app1: &a {image: a/app}, app2: *a, app3: *a \
          | d.yml >> s: ~ __loadBalancer: ~ ____servers: ~ ____- url: http://app1:81 ~ ____- url: http://app2:81 \
          ~ t: ~ __loadBalancer: ~ ____servers: ~ ____- url: http://app3:81 | nodes: [app1, app2] port
        different products | lb: {image: haproxy, volumes: ['./h.cfg:/h.cfg']}, east: {image: httpd}, west: {image: nginx} \
          | h.cfg >> backend web ~ server e east:80 ~ server w west:80 | nodes: [east, west]
        KrakenD | krakend: {image: krakend, ports: [80], volumes: ['./k.json:/k.json']}, app1: &a {image: a/app}, app2: *a \
          | k.json >> [{"host": ["http://app1:81"]}, {"host": ["http://app2:81"]}] | calls: [app1, app2]
        """)
    void a_list_of_servers_decides_the_replicas(String rule, String services, String files, String expected)
            throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a list of peers | n1: &n {image: a/kv, expose: [80], environment: ['PEERS=n1:81,n2:81']}, n2: *n | `` | port: 80 peer-ports: 81
        peers on the port of clients | n1: &n {image: a/kv, ports: [80, 81], environment: ['PEERS=n1:80,n2:80']}, n2: *n | `` \
          | port: 80 peer-ports: 80
        a console | c1: &c {image: cockroach, ports: [26257, 8080]}, c2: *c, c3: *c | `` \
          | peer-ports: 26257 quorum: majority client: jdbc
        two ports in one address | z1: &z {image: zookeeper, environment: ['ZOO_SERVERS=server.1=z1:2888:3888']}, z2: *z | `` \
          | peer-ports: [2888, 3888]
        no evidence | h1: &h {image: hazelcast, ports: [5701, 8080]}, h2: *h | `` | that they publish: 8080. If they do not, set peer-ports.
        a port for operators | kv: {image: a/kv, ports: [6000, 7000], volumes: ['./kv.yml:/kv.yml']} | kv.yml >> admin: ~ __port: 6000 | port: 7000
        a port for workers | app: {image: a/app, ports: [5000], environment: [APP_PORT=5000]}, \
          worker: {image: a/w, environment: ['TASKS=http://app:5001']} | `` | port: 5000
        """)
    void each_port_has_its_purpose(String rule, String services, String files, String expected) throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "postgres, /var/lib/postgresql/data, /wal, false",
        "postgres, /var/lib/postgresql/data, /backups, true",
        "zookeeper, /var/lib/zookeeper, /datalog, false",
        "zookeeper, /var/lib/zookeeper, /logs, true",
        "a/app, /data, /uploads, false"
    })
    void one_of_two_volumes_holds_all_data_only_if_the_other_is_for_something_else(
            String image, String data, String other, boolean holdsAll) throws IOException {
        String section = section("s: {image: %s, volumes: [%s, %s]}".formatted(image, data, other), "");

        assertThat(section.contains(" data: ")).as(section).isEqualTo(holdsAll);
    }
}
