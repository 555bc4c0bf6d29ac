package dev.faultline.cli.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.internal.options.ClassPathOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChosenNamedTestTest {
    @Test
    void the_command_that_repeats_a_test_sets_the_variables_of_the_shell(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), """
                services: {db: {image: db, expose: [80], command: "${SYNC} ${DB_PASSWORD} ${PATH}"}}
                x-faultline:
                  client: "redis://{host}:{port}"
                  tests: {mine: {env: {SYNC: "off", DB_PASSWORD: kq83hd72ms}}}
                """);
        ChosenNamedTest test = ChosenNamedTest.allIn(file).get(0);
        var options = test.toRun(List.of(), new ClassPathOption()).options;

        assertThat(test.command(
                        "./faultline", 7, options.resolve(options.seed()).system(), options.classPath))
                .contains(" PATH=")
                .doesNotContain("SYNC", "DB_PASSWORD")
                .endsWith(" mine --seed 7");
    }
}
