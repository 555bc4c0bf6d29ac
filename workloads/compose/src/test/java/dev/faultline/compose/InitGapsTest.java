package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code init} looks beyond names, and says which files, passwords and steps a project leaves to its user. */
class InitGapsTest extends SmallProject {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        an application named with its database | sso: {image: a/keycloak-postgres, depends_on: [db]}, db: {image: postgres} | - | port: 8080 calls: [db]
        an application named with a balancer | blog: {image: a/wordpress-nginx, depends_on: [db]}, db: {image: mysql} | - | client: http://
        an image that has a database's address | wiki: {image: a/wiki-postgres, ports: ['81:81'], environment: [DB_HOST=db]}, db: {image: postgres} | - | nodes: [wiki] port: 81 calls: [db]
        a service for backups | db: {image: postgres}, backups: {image: postgres, command: crond, depends_on: [db]} | - | without faults: backups.
        a service that dumps | db: {image: postgres}, nightly: {image: postgres, command: pg_dump -h db, depends_on: [db]} | - | without faults: nightly.
        a tool that is the only application | sonarqube: {image: sonarqube, ports: ['9000:9000'], depends_on: [db]}, db: {image: postgres} | - | entry: sonarqube
        a dashboard behind a balancer | lb: {image: nginx, volumes: ['./n.conf:/etc/nginx/nginx.conf']}, grafana: {image: grafana/grafana, depends_on: [db]}, \
          db: {image: postgres} | n.conf >> proxy_pass http://grafana:3000; | calls: [grafana]
        """)
    void a_word_in_a_name_does_not_decide_the_role(String rule, String services, String files, String expected)
            throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        an import | lb: {image: caddy, volumes: ['./c:/etc/caddy']}, app: {image: a/app} \
          | c/Caddyfile >> import sites/*.site ;; c/sites/a.site >> :81 { ~ __reverse_proxy app:82 ~ } | port: 81 calls: [app] app: nodes: [app] port: 82
        a template | lb: {image: caddy, volumes: ['./c:/etc/caddy']}, app: {image: a/app} | c/Caddyfile.sample >> :81 { ~ __reverse_proxy app:82 ~ } | port: 81
        the step for a template | lb: {image: caddy, volumes: ['./c:/etc/caddy']} | c/Caddyfile.sample >> :81 | To do: use ./c/Caddyfile.sample for the missing ./c/Caddyfile.
        a path of another machine | lb: {image: nginx, volumes: ['/no/such/web/n.conf:/etc/nginx/nginx.conf']}, app: {image: a/app} | web/n.conf >> proxy_pass http://app:82; | nodes: [app] port: 82
        a source with a leading slash | lb: {build: .}, app: {image: a/app} | Dockerfile >> FROM nginx ~ COPY /lb/n.conf /etc/nginx/ ;; lb/n.conf >> proxy_pass http://app:82; | nodes: [app] port: 82
        a template of Jinja | lb: {build: .}, app: {image: a/app} | Dockerfile >> FROM nginx ~ COPY n.j2 /n.j2 ;; n.j2 >> proxy_pass http://app:82; | nodes: [app] port: 82
        an entry point in Python | r1: {build: .}, r2: {build: .} | Dockerfile >> FROM redis ~ COPY entrypoint.py / ~ CMD /entrypoint.py ;; entrypoint.py >> run("redis-server --port 7001") | port: 7001
        no configuration | lb: {image: haproxy, depends_on: [app]}, app: {image: a/app} | - | Guess: the port and the calls of lb, because init found no configuration
        """)
    void configuration_is_read_or_a_comment_says_that_it_is_missing(
            String rule, String services, String files, String expected) throws IOException {
        assertThat(section(services, files)).contains(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a directory of configuration | c: {image: clickhouse, volumes: ['./made:/etc/clickhouse-server']} | Makefile >> mkdir made \
          | To do: supply ./made for c. Then delete this section and run init again. See Makefile
        a file that a command names | r: {image: redis, command: redis-server /conf/r.conf, volumes: ['./c:/conf']} | - | To do: supply ./c/r.conf for r.
        certificates | c: {image: consul, volumes: ['./c:/conf']} | c/a.json >> {"ca_file": "/conf/a.pem", "key_file": "/conf/b.pem"} | To do: supply ./c/a.pem and 1 more for c.
        a migration | app: {image: a/app, ports: ['80:80']}, migrate: {image: a/app, command: till migrate} | - | once: {service: migrate}
        a gateway that needs its migration | kong: {image: kong}, migrate: {image: kong, command: kong migrations bootstrap} | - | To do: make the gateway wait for migrate
        routes | kong: {build: ., environment: [KONG_PG_HOST=db]} | Dockerfile >> FROM kong ;; routes.sh >> curl -d name=a localhost:8001/services \
          | loads the routes of kong. init found no container that does this. See routes.sh
        a script that the image holds but does not run | kong: {build: ., command: kong start, environment: [KONG_PG_HOST=db]} \
          | Dockerfile >> FROM kong ~ COPY routes.sh / ;; routes.sh >> curl -d name=a localhost:8001/services | loads the routes of kong.
        users of a proxy | p: {image: proxysql/proxysql, volumes: ['./p.cnf:/etc/proxysql.cnf']}, db: {image: mysql} | p.cnf >> mysql_variables={} | loads the users of p.
        a security index | s: {image: a/opensearch, environment: [DISABLE_INSTALL_DEMO_CONFIG=true]} | - | loads the security index of s.
        a login | s: {image: a/opensearch} | - | Fill in the settings user and password
        an announced address | r: {image: redis, command: redis-server --cluster-announce-ip 192.168.7.7} | - | replace 192.168.7.7 with the container's own address.
        """)
    void what_the_user_must_add_is_named(String rule, String services, String files, String expected)
            throws IOException {
        assertThat(section(services, files)).contains(expected);
    }
}
