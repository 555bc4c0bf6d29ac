package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options of the searches that upgrade a stack. Only its new version has the job {@code migrate}. */
class UpgradeSearchOptionTest {
    private static final String UPGRADE = "upgrade: {to: next.yaml}";

    @TempDir
    Path folder;

    private Terminal.Ended dryRun(String setting, String arguments) throws IOException {
        Files.writeString(folder.resolve("next.yaml"), """
                services:
                  migrate: {image: "api:2"}
                  api: {image: "api:2", depends_on: {migrate: {condition: service_completed_successfully}}}
                """);
        Path file = Files.writeString(folder.resolve("compose.yaml"), """
                services: {api: {image: "api:1"}, db: {image: db}}
                x-faultline:
                  %s
                  tests:
                    migration: {trap: every-migration-call}
                    deploy: {workload: journey, faults: [upgrade]}
                  entry: api
                  groups: {api: {port: 80, calls: [db]}, db: {port: 5432}}
                  client:
                    set: {add: "POST /orders {value}", read: GET /orders}
                    probe: GET /health
                    register: {write: "PUT /items/{key} {value}", read: {request: "GET /items/{key}", absent: 404}}
                    journey: {steps: [{name: add, request: "POST /lists/{fresh}"}, {name: read, request: "GET /lists/{fresh}"}]}
                """.formatted(setting));
        Stream<String> own = Stream.of(arguments.split(", ", -1));
        return Terminal.run(Stream.concat(
                        Stream.of("run", "--dry-run", "--results=" + folder),
                        arguments.startsWith("--")
                                ? Stream.concat(Stream.of("--system=" + file), own)
                                : Stream.concat(Stream.of(file.toString()), own))
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            migration                                                           | set · single operations · race kill
            migration, --shard=1/2, --trial-time=1m                             | set · single operations · race kill
            deploy                                                              | journey · single operations · upgrade
            --workload=journey, --trap=kill every-migration-call                | journey · single operations · kill
            --workload=probe, --trap=race every-migration-call                  | probe · single operations · race
            --trap=kill after migrate/db ALTER notes 2 during upgrade           | set · single operations · kill
            --trap=race before api/db COMMIT 3 during upgrade                   | set · single operations · race
            """)
    void such_a_test_is_one_search_with_single_operations(String arguments, String headline) throws IOException {
        Terminal.Ended ended = dryRun(UPGRADE, arguments);

        assertThat(ended.code()).as("%s", ended).isZero();
        assertThat(ended.toString()).contains(headline).doesNotContain("goes on with");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --trap=reset every-migration-call                                   | kill, race
            --trap=close after api/db COMMIT during upgrade                     | kill, race
            --trap=every-migration-calls                                        | must be
            --trap=kill after api/db A then kill after api/db B during upgrade  | CALLER/CALLEE
            --trap=kill after seed/db COMMIT during upgrade                     | migrate
            --trap=every-migration-call, --trap=every-write                     | cannot be mixed
            --trap=every-migration-call, --faults=upgrade                       | leave out --faults
            --trap=every-migration-call, --stacks=2                             | --stacks: must be 1
            --trap=kill after api/db COMMIT during upgrade, --shard=1/2         | --shard: needs a search
            --workload=journey, --faults=upgrade, --final-restart               | leave out --final-restart
            --workload=journey, --faults=upgrade,kill                           | upgrade as its only fault
            """)
    void a_mistake_gets_one_line(String arguments, String message) throws IOException {
        Terminal.Ended ended = dryRun(UPGRADE, arguments);

        assertThat(ended.code()).isEqualTo(254);
        assertThat(ended.err()).singleElement().asString().contains(message);
    }

    @Test
    void a_stack_with_one_version_is_told_the_setting() throws IOException {
        for (String test : new String[] {"migration", "deploy"}) {
            assertThat(dryRun("", test).err()).singleElement().asString().contains("x-faultline.upgrade");
        }
    }
}
