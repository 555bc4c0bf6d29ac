package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.secret.Secret;
import dev.faultline.harness.secret.Secrets;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code init} reads the configuration and the scripts of particular products. */
class InitProductsTest extends SmallProject {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a script without an extension | s1: &a {build: ., expose: [81]}, s2: *a \
          | Dockerfile >> FROM debian ~ COPY . / ~ ENTRYPOINT ["/boot"] ;; boot >> storectl cluster join s1 | "{port}"] END
        an image that is built elsewhere | s1: &a {image: a/store, expose: [81], command: /opt/form.sh}, s2: *a \
          | form.sh >> storectl cluster join s1 | "{port}"] END
        the command of the project's Dockerfile | q1: &a {image: a/my-rabbitmq}, q2: *a \
          | Dockerfile >> FROM rabbitmq ~ CMD /form.sh ;; form.sh >> rabbitmqctl join_cluster rabbit@q1 | "{port}"] END
        an application that only names a primary | app: {build: ., expose: [80], depends_on: [r1]}, r1: &r {image: redis}, r2: *r \
          | Dockerfile >> FROM python ~ CMD python main.py ;; main.py >> MASTER_HOST = find() | # To do: add the setting once
        a Dockerfile that the image does not come from | q1: &a {image: rabbitmq}, q2: *a \
          | Dockerfile >> FROM rabbitmq ~ CMD /form.sh ;; form.sh >> rabbitmqctl join_cluster rabbit@q1 | See form.sh
        """)
    void the_script_of_an_image_may_form_the_cluster(String rule, String services, String files, String expected)
            throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        users that differ | a: {image: mysql, environment: [MYSQL_DATABASE=d, MYSQL_USER=u, MYSQL_PASSWORD=p, MYSQL_ROOT_PASSWORD=r]}, \
          b: {image: mysql, depends_on: [a], environment: [MYSQL_DATABASE=d, MYSQL_USER=v, MYSQL_PASSWORD=p, MYSQL_ROOT_PASSWORD=r]} \
          | - | d?user=root&password=r
        root passwords that differ | primary: {image: mysql, command: --server-id=1, environment: [MYSQL_ROOT_PASSWORD=a]}, \
          replica: {image: mysql, command: --server-id=2, environment: [MYSQL_ROOT_PASSWORD=b]} \
          | - | nodes: [replica] port: 3306 # To do: give all servers of mysql the same login
        """)
    void one_login_must_fit_all_mysql_servers(String rule, String services, String files, String expected)
            throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @Test
    void the_command_for_mysql_replicas_has_nothing_to_mask() throws IOException {
        String section = section(
                "primary: {image: mysql, command: --server-id=1}, replica: {image: mysql, command: --server-id=2}",
                "-");

        assertThat(Secrets.mask(section, Secret.in(section))).contains("GET_SOURCE_PUBLIC_KEY=1;");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        another port for replication | c: {image: clickhouse, volumes: ['./c.xml:/c.xml']} \
          | c.xml >> <interserver_http_port>9019</interserver_http_port> | peer-ports: 9019
        Keeper | keeper: {image: clickhouse-keeper, volumes: ['./k.xml:/k.xml']} \
          | k.xml >> <keeper_server><server><port>9444</port> ~ <hostname>keeper</hostname></server></keeper_server> | peer-ports: 9444
        Keeper inside the server | c: {image: clickhouse, volumes: ['./c.xml:/c.xml']} \
          | c.xml >> <remote_servers><replica><port>9000</port></replica></remote_servers> ~ \
          <keeper_server><tcp_port>9181</tcp_port><server><port>9234</port></server></keeper_server> | peer-ports: [9009, 9000, 9234, 9181]
        """)
    void clickhouse_has_several_peer_ports(String rule, String services, String files, String expected)
            throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        reverse_proxy app1:81 ~ reverse_proxy app2:81 | [app1, app2]
        reverse_proxy { ~ to app1:81 ~ lb_policy first ~ to app2:81 ~ } | [app1, app2]
        reverse_proxy /a/* app1:81 ~ reverse_proxy /b/* app2:81 | [app1]
        handle /a/* { ~ reverse_proxy app1:81 ~ } ~ reverse_proxy app2:81 | [app1]
        """)
    void caddy_pools_the_servers_for_the_same_requests(String site, String nodes) throws IOException {
        String services = "lb: {image: caddy, volumes: ['./Caddyfile:/Caddyfile']}, app1: &a {image: a/app}, app2: *a";

        assertThat(section(services, "Caddyfile >> :80 { ~ " + site + " ~ }")).contains("nodes: " + nodes);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        PostgreSQL | vault1: &v {image: vault, volumes: ['./v.hcl:/v.hcl']}, vault2: *v, db: {image: postgres} \
          | v.hcl >> storage "postgresql" { ~ } | nodes: [vault1, vault2] port: 8200 quorum: 1 calls: [db]
        Raft beside a database | vault1: &v {image: vault, volumes: ['./v.hcl:/v.hcl']}, vault2: *v, db: {image: postgres} \
          | v.hcl >> storage "raft" { ~ } | nodes: [vault1, vault2] port: 8200 # Guess: both nodes are needed, so a run accepts an outage while either is down. quorum: majority # Guess: a node answers
        """)
    void vault_calls_its_storage(String rule, String services, String files, String expected) throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        Sentinel beside the nodes | r1: {image: redis}, r2: {image: redis, command: --replicaof r1 6379}, \
          s: {image: redis, command: redis-sentinel /s.conf} | - | quorum: 1
        Sentinel in the nodes | r1: &r {image: redis, command: sh /run.sh, volumes: ['./run.sh:/run.sh']}, r2: *r, r3: *r \
          | run.sh >> redis-sentinel /s.conf & ~ redis-server --replicaof r1 6379 | quorum: majority
        writes that need a replica | r1: {image: redis, command: --min-replicas-to-write 1}, \
          r2: &r {image: redis, command: --replicaof r1 6379}, r3: *r, s: {image: redis, command: redis-sentinel /s.conf} | - | quorum: majority
        """)
    void the_quorum_with_sentinel_depends_on_its_setup(String rule, String services, String files, String expected)
            throws IOException {
        assertThat(section(services, files)).contains(expected);
    }
}
