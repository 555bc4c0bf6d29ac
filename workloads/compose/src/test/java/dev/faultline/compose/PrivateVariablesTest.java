package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SourceFiles;
import dev.faultline.compose.service.PrivateVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateVariablesTest {
    @TempDir
    Path folder;

    private Path compose;
    private PrivateVariables variables;

    @BeforeEach
    void writeProject() throws IOException {
        compose = Files.writeString(folder.resolve("compose.yaml"), """
                services:
                  web: {image: web, expose: [80], environment: {PROMPT: "${PROMPT:-?}"}}
                x-faultline:
                  client:
                    headers: {X-Shop: "${TEST_SHOP_SECRET:-?}", X-Price: "$${PRICE:-?}"}
                    set:
                      add: POST /orders voucher=${TEST_VOUCHER_SECRET:-?}&ref={value}
                      read: GET /orders?voucher=${TEST_VOUCHER_SECRET:-?}
                """);
        variables = new PrivateVariables(folder);
    }

    private String voucher(Map<String, String> environment) {
        ComposeSystem.read(compose, "compose.yaml", environment);
        return ComposeFile.read(SourceFiles.of(compose, "compose.yaml", environment), environment)
                .project()
                .variables()
                .get("TEST_VOUCHER_SECRET");
    }

    @Test
    void values_are_kept_outside_the_project_in_a_private_file_with_a_line_for_each() throws IOException {
        String awkward = " a \"$b\" ${c} \\n '#\r\n\tü\\";
        variables.add(Map.of("ONE", awkward));
        variables.add(Map.of("TWO", "2"));

        assertThat(variables.read(Map.of())).isEqualTo(Map.of("ONE", awkward, "TWO", "2"));
        assertThat(Files.readAllLines(variables.file())).hasSize(2);
        assertThat(Files.getPosixFilePermissions(variables.file()))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(folder.toFile().list()).containsExactly("compose.yaml");
    }

    @Test
    void the_shell_overrides_dot_env_which_overrides_the_text_from_ci_which_overrides_the_file() throws IOException {
        variables.add(Map.of("TEST_VOUCHER_SECRET", "Fq1file", "TEST_SHOP_SECRET", "Fq1shop"));
        assertThat(voucher(Map.of())).isEqualTo("Fq1file");

        Map<String, String> inCi = Map.of(PrivateVariables.VARIABLE, "TEST_VOUCHER_SECRET=\"Fq1text\"\r\n");
        assertThat(voucher(inCi)).isEqualTo("Fq1text");

        Files.writeString(folder.resolve(".env"), "TEST_VOUCHER_SECRET=Fq1dotenv");
        assertThat(voucher(inCi)).isEqualTo("Fq1dotenv");
        assertThat(voucher(Map.of("TEST_VOUCHER_SECRET", "Fq1shell"))).isEqualTo("Fq1shell");
    }

    @Test
    void one_line_names_each_variable_of_the_section_that_is_missing_or_empty() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> voucher(Map.of("TEST_SHOP_SECRET", "")))
                .withMessageContainingAll(
                        "x-faultline: needs a value for TEST_SHOP_SECRET, TEST_VOUCHER_SECRET;",
                        PrivateVariables.VARIABLE,
                        variables.file().toString())
                .withMessageNotContaining("\n");
    }

    @Test
    void the_stack_can_be_recorded_again_without_them() {
        assertThat(new ObservedSection(compose, Map.of(), List.of()).trial()).isNotNull();
    }

    @Test
    void a_malformed_text_is_not_quoted() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> voucher(Map.of(PrivateVariables.VARIABLE, "A=1\nB=\"Fq1open")))
                .withMessageContainingAll(PrivateVariables.VARIABLE, "is missing its closing quote")
                .withMessageNotContaining("Fq1open");
    }

    @Test
    void values_that_are_too_large_to_read_again_leave_the_file_as_it_was() {
        variables.add(Map.of("ONE", "1"));

        assertThatIllegalArgumentException().isThrownBy(() -> variables.add(Map.of("TWO", "a".repeat(5 << 20))));
        assertThat(variables.read(Map.of())).isEqualTo(Map.of("ONE", "1"));
    }
}
