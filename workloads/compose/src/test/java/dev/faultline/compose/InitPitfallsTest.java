package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code init} says what would keep a project from running, and writes no setting that hides an outage. */
class InitPitfallsTest extends SmallProject {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a port of the host | api: {image: a/api, expose: [80], environment: ['STOCK=http://192.168.1.9:7001']}, stock: {image: a/stock, ports: ['7001:81']} \
          | - | To do: in the settings of api, replace 192.168.1.9:7001 with stock:81.
        the call behind it | api: {image: a/api, expose: [80], environment: ['S=host.docker.internal:7001']}, \
          stock: {image: a/stock, ports: [{published: 7001, target: 81}]} | - | calls: [stock] stock: nodes: [stock] port: 81
        an upstream on localhost | lb: {image: nginx, volumes: ['./n.conf:/etc/nginx/nginx.conf']}, app: {image: a/app, ports: ['127.0.0.1:7001:81']} \
          | n.conf >> upstream u { server localhost:7001; } | replace localhost:7001 with app:81.
        another project's name | lb: {image: nginx, volumes: ['./n.conf:/etc/nginx/nginx.conf']}, app: {image: a/app} | n.conf >> upstream u { server till-app-1:81; } | To do: add name: till to this file
        a name of Compose 1 | lb: {image: nginx, volumes: ['./n.conf:/etc/nginx/nginx.conf']}, app: {image: a/app, scale: 2} | n.conf >> upstream u { server till_app_2:81; } | replace till_app_2 with project-app-2.
        an unknown upstream | lb: {image: nginx, volumes: ['./n.conf:/etc/nginx/nginx.conf']}, app: {image: a/app} | n.conf >> upstream u { server app:81; server gone:81; } | To do: lb forwards to gone, but
        """)
    void an_address_that_a_run_lacks_is_a_to_do(String rule, String services, String files, String expected)
            throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a fixed address | lb: {image: nginx, volumes: ['./n.conf:/etc/nginx/nginx.conf']}, app: {image: a/app, ports: ['81:81'], networks: {default: {ipv4_address: 10.1.0.5}}}} \
          ~ networks: {default: {ipam: {config: [{subnet: 10.1.0.0/24}]}} | n.conf >> proxy_pass http://10.1.0.5:81;
        an address for browsers | api: {image: a/api, expose: [80], environment: ['CORS_ORIGIN=http://10.0.0.2:81', 'LINK=http://localhost:81']}, b: {image: a/b, ports: ['81:81']} | -
        a port of its own | k: {image: a/k, ports: ['81:81'], environment: ['SELF=10.0.0.2:81']} | -
        the names of a run | lb: {image: nginx, volumes: ['./n.conf:/etc/nginx/nginx.conf']}, app: {image: a/app, container_name: till_app_1}, b: {image: a/b, links: ['app:shop']} \
          | n.conf >> upstream u { server project-app-1:81; server till_app_1:81; server shop:81; server example.com:81; } ~ proxy_pass http://u;
        """)
    void an_address_that_works_is_left_alone(String rule, String services, String files) throws IOException {
        assertThat(section(services, files)).doesNotContain("To do: in the settings", "To do: add name", "forwards to");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        two primaries by their settings | a: {image: mysql, command: --auto-increment-offset=1}, b: {image: mysql, command: --auto-increment-offset=2} | - | quorum: 1
        two primaries by their names | master1: {image: mariadb}, master2: {image: mariadb} | - | quorum: 1
        two primaries and a replica | master1: &m {image: mysql}, master2: *m, slave: *m | - | quorum: majority
        a primary and its replica | master: &m {image: mysql, command: --auto-increment-offset=1}, slave: *m | - | entry: master groups: master:
        an application needs only the primary | api: {image: a/api, expose: [80], depends_on: [db1, db2]}, db1: {image: postgres}, \
          db2: &r {image: postgres, environment: [PRIMARY_HOST=db1]}, db3: *r | - | port: 80 calls: [db1] db1:
        replicas share a group | db1: {image: postgres}, db2: &r {image: postgres, environment: [PRIMARY_HOST=db1]}, db3: *r \
          | - | db-replicas: # Guess: the system serves without these replicas, so no group calls them. nodes: [db2, db3]
        a leader and followers | kv-leader: &k {image: a/kv, expose: [81]}, kv-follower1: *k, kv-follower2: *k | - | quorum: majority
        """)
    void the_quorum_follows_the_roles(String rule, String services, String files, String expected) throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a path of the API | lb: {image: nginx, volumes: ['./n.conf:/etc/nginx/nginx.conf']}, frontend: {image: a/pages}, \
          api: {image: a/api, healthcheck: {test: 'curl localhost:81/api/items'}} \
          | n.conf >> server { ~ location / { proxy_pass http://frontend:80; } ~ location /api/ { proxy_pass http://api:81; } ~ } | calls: [api]
        several stores | api: {image: a/api, expose: [80], depends_on: [db, mq]}, db: {image: postgres}, mq: {image: rabbitmq} | - | need every group in the calls of api.
        an open path | lb: {image: nginx, volumes: ['./n.conf:/etc/nginx/nginx.conf']}, frontend: {image: a/pages}, api: {image: a/api} \
          | n.conf >> server { ~ location / { proxy_pass http://frontend:80; } ~ location /api/ { proxy_pass http://api:81; } ~ } | no pages of frontend. If it does, add that group. calls: [api]
        """)
    void a_call_that_the_client_may_not_need_is_left_out_or_has_a_warning(
            String rule, String services, String files, String expected) throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        the database stays | gateway: {image: a/gw, expose: [80], depends_on: [cart, shop]}, db: {image: postgres}, \
          cart: {image: a/cart, expose: [81], scale: 10, depends_on: [db]}, shop: {image: a/shop, expose: [81], scale: 9} | - | calls: [db] db: nodes: [db]
        the comment names the limit | gateway: {image: a/gw, expose: [80], depends_on: [cart, shop]}, db: {image: postgres}, \
          cart: {image: a/cart, expose: [81], scale: 10, depends_on: [db]}, shop: {image: a/shop, expose: [81], scale: 9} | - | at most 20 nodes, so these services run without faults: shop.
        a caller names what it lost | api: {image: a/api, expose: [80], scale: 20, depends_on: [db]}, db: {image: postgres} | - | it also calls db, which gets no faults
        """)
    void the_limit_on_nodes_keeps_whole_chains_of_calls(String rule, String services, String files, String expected)
            throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a mount that MySQL ignores | m: {image: mysql, volumes: ['./d:/var/lib/mysql-files']} | d/a >> - | port: 3306 # Fill in
        a mount that PostgreSQL ignores | p: {image: postgres, volumes: ['./d:/data']} | d/a >> - | port: 5432 # Fill in
        a mount that Redis ignores | r: {image: redis, volumes: ['./d:/var/lib/redis']} | d/a >> - | port: 6379 client:
        Redis's own setting | r: {image: redis, command: --dir /srv/r, volumes: ['./d:/srv/r']} | d/a >> - | data: /srv/r
        MySQL's own setting | m: {image: mariadb, command: --datadir=/srv/m, volumes: ['./d:/srv/m']} | d/a >> - | data: /srv/m
        """)
    void data_is_where_the_product_writes(String rule, String services, String files, String expected)
            throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        Consul | c: {image: consul} | - | {port}/v1/catalog/nodes
        CrateDB | c1: &c {image: crate}, c2: *c, c3: *c | - | quorum: majority client: http://{host}:{port}/
        CouchDB | c1: {image: couchdb}, c2: {image: couchdb} | - | Guess: a node answers the path below by itself
        """)
    void a_product_s_probe_fails_without_a_quorum_or_has_a_warning(
            String rule, String services, String files, String expected) throws IOException {
        assertThat(section(services, files)).contains(expected);
    }
}
