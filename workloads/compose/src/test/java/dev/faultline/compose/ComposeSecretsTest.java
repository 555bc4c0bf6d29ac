package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SecretFinder;
import dev.faultline.compose.file.SourceFiles;
import dev.faultline.harness.secret.Placeholders;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.store.RecordedVariables;
import dev.faultline.harness.system.Origin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a run keeps of a Compose file and its variables. The set of secrets belongs to the process, so no other test uses these values. */
class ComposeSecretsTest {
    private static final String SECTION = "x-faultline: {client: 'redis://{host}:{port}', port: 1}\n";

    @TempDir
    Path folder;

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private Origin read(String text, Map<String, String> shell) throws IOException {
        return ComposeSystem.read(write("compose.yaml", text), "compose.yaml", shell)
                .system()
                .origin()
                .orElseThrow();
    }

    private ClientUrl client(String text, Map<String, String> shell) throws IOException {
        SourceFiles sources = SourceFiles.of(write("compose.yaml", text), "compose.yaml", shell);
        ComposeFile file = ComposeFile.read(sources, shell);
        return ClientUrl.of(file.top().need(ComposeFile.SECTION), SecretFinder.of(file, sources));
    }

    @Test
    void the_credentials_of_an_http_login_are_masked_but_not_its_placeholders() throws IOException {
        Origin origin = read("""
                services: {db: {image: api}}
                x-faultline:
                  port: 1
                  client:
                    login:
                      request: 'POST /login {"password": "written-0ut", "client_secret": "${CS}"}'
                      capture: {token: /access_token}
                    headers: {Authorization: "Bearer {token}", Cookie: "sid={token}"}
                    probe: GET /
                """, Map.of("CS", "from-the-shell"));

        assertThat(Placeholders.withoutNames(origin.text()))
                .contains("/access_token", "Bearer {token}", "sid={token}")
                .doesNotContain("written-0ut", "from-the-shell");
        assertThat(origin.variables().values()).doesNotContainKey("CS");
    }

    @Test
    void every_variable_that_the_file_or_its_client_reads_is_recorded_and_no_other() throws IOException {
        write(".env", "TAG=7\nUNUSED=1\n");
        write("db.env", "MODE=${MODE}-x\n");
        write("more.yaml", "services: {tool: {image: 'tool:${TOOL:-1}', profiles: [debug]}}");

        RecordedVariables variables = read(
                        """
                        include: [more.yaml]
                        services:
                          db:
                            image: redis:${TAG} # ${COMMENT}
                            command: run --w ${W:-majority} --fsync ${FSYNC:-always} $$HOME ${PWD}
                            environment: [PASSED]
                            env_file: db.env
                        x-faultline: {client: [sh], port: 1, env: [RETRIES, PATIENCE]}
                        """,
                        Map.of(
                                "W",
                                "1",
                                "MODE",
                                "a",
                                "PASSED",
                                "",
                                "RETRIES",
                                "3",
                                "HOME",
                                "/home/ann",
                                "COMMENT",
                                "c"))
                .variables();

        assertThat(variables.values())
                .isEqualTo(Map.of("TAG", "7", "W", "1", "MODE", "a", "PASSED", "", "RETRIES", "3"));
        assertThat(variables.unset())
                .containsExactly(
                        "COMPOSE_ENV_FILES",
                        "COMPOSE_FILE",
                        "COMPOSE_PROFILES",
                        "COMPOSE_PROJECT_NAME",
                        "DOCKER_DEFAULT_PLATFORM",
                        "FSYNC",
                        "PATIENCE",
                        "TOOL");
        assertThat(variables.secret()).isEmpty();
    }

    @Test
    void a_secret_is_recorded_by_its_name_alone_whatever_the_variable_is_called() throws IOException {
        write(".env", "SEED=${SALT}\nFILED_TOKEN=Fq81mm-Lz\n");

        Origin origin = read(
                """
                    services:
                      db:
                        image: redis
                        command: redis-server --requirepass ${PW} --min-replicas-to-write ${W}
                        healthcheck: {test: "redis-cli -a ${PW} ping"}
                        environment: {API_KEY: "${SEED}", UPSTREAM: "${URL}", FILED_TOKEN: }
                        secrets: [licence]
                    secrets: {licence: {environment: LICENCE}}
                    """ + SECTION,
                Map.of("PW", "1", "W", "1", "SALT", "Hy64nn-Kw", "URL", "amqp://u:p@mq", "LICENCE", "Jt27bb-Xv"));

        assertThat(origin.variables().values()).isEqualTo(Map.of("W", "1"));
        assertThat(origin.variables().secret()).isEqualTo(Set.of("PW", "SALT", "URL", "LICENCE"));
        assertThat(origin.variables().unset()).contains("SEED", "FILED_TOKEN");
        assertThat(Placeholders.withoutNames(origin.text()))
                .contains("--requirepass *** --min-replicas-to-write 1", "redis-cli -a *** ping")
                .doesNotContain("Hy64", "u:p@");
        assertThat(Placeholders.withoutNames(Secrets.mask("Fq81mm-Lz Hy64nn-Kw Jt27bb-Xv 1")))
                .isEqualTo("*** *** *** 1");
    }

    @Test
    void secrets_that_stand_in_the_file_or_beside_it_are_masked() throws IOException {
        write("db.env", "ADMIN_PASSWORD=Aa11-env\n");
        write("licence.txt", "Bb22-file\n");

        String stored = read("""
            services:
              db:
                image: redis
                command: [serve, --api-token, "Cc33 word", "--secret=Dd44 flag", --port, "7"]
                environment: ["DB_PASSWORD=Ee55 list", "PIN_KEY=7", "URL=mongodb://ann:Ff66%2Furl@a,b/shop"]
                env_file: db.env
                secrets: [licence, inline]
                configs: [conf]
            secrets: {licence: {file: licence.txt}, inline: {content: Gg77-inline}}
            configs: {conf: {content: "port 7\\nrequirepass Hh88-conf\\n"}}
            """ + SECTION, Map.of()).text();

        assertThat(Placeholders.withoutNames(stored))
                .doesNotContainPattern("[A-H][a-h]\\d\\d|word\\b(?<!password)|flag|list")
                .contains("PIN_KEY=***", "mongodb://ann:***@a,b/shop", "port 7", "licence.txt");
        assertThat(Placeholders.withoutNames(Secrets.mask(
                        "Aa11-env,Bb22-file,Cc33 word,Dd44 flag,Ee55 list,Ff66/url,Gg77-inline,Hh88-conf,7")))
                .isEqualTo("***,".repeat(8) + "7");
    }

    /** Each row has a password of its own, so that none is known from another row. */
    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
        command: redis-server --masterauth Zq01 --port 7                     ~ --masterauth *** --port 7
        command: redis-cli -p 7 -a Zq02 ping                                 ~ -p 7 -a *** ping
        healthcheck: {test: [CMD, valkey-cli, -a, 'Zq03 Zq', ping]}          ~ ping
        healthcheck: {test: [CMD, mysqladmin, ping, -u, root, -pZq04]}       ~ -p***
        command: mariadb -uroot -p'Zq05 Zq' -P7                              ~ -p'***' -P7
        command: mongosh -u ann -p Zq06 --quiet                              ~ -p *** --quiet
        healthcheck: {test: [CMD, cqlsh, -u, ann, -p, Zq07]}                 ~ ann
        healthcheck: {test: [CMD, curl, -u, 'ann:Zq08', -f]}                 ~ ann:***
        command: etcdctl --user=root:Zq09 endpoint health                    ~ root:*** endpoint
        command: sh -c 'echo "sentinel auth-pass main Zq10" >> s.conf'       ~ auth-pass main ***
        command: sh -c 'echo "requirepass Zq11" >> r.conf'                   ~ requirepass ***
        command: psql -c "CREATE ROLE copy LOGIN PASSWORD 'Zq12'"            ~ PASSWORD '***'
        command: mysql -e "CREATE USER copy IDENTIFIED BY 'Zq13'"            ~ BY '***'
        command: [mongosh, --eval, 'db.createUser({pwd: "Zq14"})']           ~ pwd: "***"
        command: [mongosh, --eval, 'db.auth("ann", "Zq15")']                 ~ "ann", "***"
        command: mysqld --wsrep-sst-auth=sst:Zq16                            ~ --wsrep-sst-auth=***
        environment: [REDISCLI_AUTH=Zq17, RABBITMQ_ERLANG_COOKIE=Zq18]       ~ REDISCLI_AUTH=***
        environment: {NEO4J_AUTH: neo4j/Zq19, CLIENT_CERT_AUTH: strict}      ~ strict
        command: pg_basebackup -d 'host=a password=Zq20 port=7'              ~ password=*** port=7
        command: sh -c 'chown mysql d && mkdir -pv e; psql -h mongo -p 7'    ~ mkdir -pv e; psql -h mongo -p 7
        """)
    void passwords_in_the_commands_of_database_clients_are_masked(String setting, String kept) throws IOException {
        String stored = read("services:\n  db:\n    image: db\n    " + setting + "\n" + SECTION, Map.of())
                .text();

        assertThat(Placeholders.withoutNames(stored).replaceAll("\\s+", " "))
                .doesNotContain("Zq")
                .contains(kept);
    }

    @Test
    void a_variable_that_only_a_client_takes_as_its_password_is_a_secret() throws IOException {
        Origin origin = read(
                "services: {db: {image: db, command: [redis-cli, -p, '${P}', -a, '${A}']}}\n" + SECTION,
                Map.of("P", "7", "A", "Yr31-word"));

        assertThat(origin.variables().values()).isEqualTo(Map.of("P", "7"));
        assertThat(origin.variables().secret()).containsExactly("A");
    }

    @Test
    void a_password_that_is_the_name_of_the_image_is_masked_only_as_that_setting() throws IOException {
        Origin origin = read(
                "services: {db: {image: 'pebbles:3', user: '${WHO}', environment: {DB_PASSWORD: pebbles}}}\n" + SECTION,
                Map.of("WHO", "pebbles"));

        assertThat(Placeholders.withoutNames(origin.text()))
                .contains("pebbles:3", "user: pebbles", "DB_PASSWORD: '***'");
        assertThat(origin.variables().values()).containsEntry("WHO", "pebbles");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "x-faultline: {client: 'redis://:${PW}@{host}:{port}/x', port: 1}|must have the form",
                "x-faultline: {client: 'jdbc:none://{host}/db?password=${PW}', port: 1}|no JDBC driver",
                "x-faultline: {client: 'couchdb://ann:${PW}@{host}', port: 1}|is not a known kind",
                "x-faultline: {client: 'mongodb://ann:${PW}@{host}', port: 1}|must have the form",
                "x-faultline: {client: [sh], port: 1, env: [A=1]}|x-faultline.env[0]: must be the name of a variable",
                "x-faultline: {client: [sh], port: 1, password: '${PW}'}|only for URLs of these schemes:"
                        + " etcd, jdbc, kafka, mongodb, nats, redis, zookeeper, http",
                "x-faultline: {client: 'jdbc:postgresql://{host}/db?password=a', port: 1, password: '${PW}'}|remove"
                        + " one of them"
            })
    void a_file_is_rejected_without_its_password(String section, String complaint) {
        assertThatThrownBy(() -> read("services: {db: {image: db}}\n" + section, Map.of("PW", "Mm99&/Nn00")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(complaint)
                .satisfies(e -> assertThat(e.getMessage()).doesNotContain("Mm99", "Nn00"));
    }

    /** The server gets the first value and the URL the second. Where the password is missing, the driver decodes the URL as before. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "q7+Zx&k ^/|q7+Zx&k ^/|q7+Zx&k ^/",
                "''|q7+Zx&k ^/|q7+Zx&k ^/",
                "q7+Zx&k|q7%2BZx%26k|q7+Zx&k",
                "q7 Zx|q7+Zx|q7 Zx",
                "q7%41Zx|q7%41Zx|q7%41Zx",
                "''|q7%Zx|q7%Zx",
                "''|q7%2BZx|"
            })
    void a_variable_in_the_url_holds_the_password_or_its_encoding(String server, String variable, String password)
            throws IOException {
        Map<String, String> urls = Map.of(
                "jdbc:postgresql://{host}/db?password=${PW}&user=me", "jdbc:postgresql://{host}/db?user=me",
                "jdbc:postgresql://{host}/db?user=me&password=${PW}", "jdbc:postgresql://{host}/db?user=me",
                "redis://me:${PW}@{host}:1", "redis://me@{host}:1");
        for (Map.Entry<String, String> url : urls.entrySet()) {
            ClientUrl client = client(
                    "services: {db: {image: db, environment: {DB_PASSWORD: '${SERVER}'}}}\nx-faultline: {client: '"
                            + url.getKey() + "'}",
                    Map.of("SERVER", server, "PW", variable));

            assertThat(client.login().password().orElse(null)).isEqualTo(password);
            assertThat(client.client())
                    .isEqualTo(password == null ? url.getKey().replace("${PW}", variable) : url.getValue());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{image: postgres, environment: {POSTGRES_PASSWORD: 'q7+Zx&k ^/'}}",
                "{image: postgres, environment: {POSTGRES_PASSWORD: '${PW}'}}",
                "{image: redis, command: 'redis-server --requirepass \"q7+Zx&k ^/\"'}",
                "{image: redis, command: [redis-server, --requirepass, '${PW:?must be set}']}"
            })
    void init_writes_a_password_so_that_it_stays_as_it_is(String service) throws IOException {
        Map<String, String> shell = Map.of("PW", "q7+Zx&k ^/");
        Path file = write("compose.yaml", "services:\n  db: " + service + "\n");

        String added = Section.addTo(file, "compose.yaml", shell);

        assertThat(added.contains("q7")).isEqualTo(service.contains("q7"));
        assertThat(client(Files.readString(file), shell).login().password()).contains("q7+Zx&k ^/");
    }
}
