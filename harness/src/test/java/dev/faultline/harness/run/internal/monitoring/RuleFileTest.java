package dev.faultline.harness.run.internal.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RuleFileTest {
    @TempDir
    Path folder;

    private List<RuleFile> read(String text) throws IOException {
        return RuleFile.readAll(List.of(Files.writeString(folder.resolve("rules.yaml"), text)));
    }

    private static String text(RuleFile file) {
        return new String(file.content(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void every_prometheus_rule_among_manifests_is_loaded_and_keeps_its_lines(String lineEnd) throws IOException {
        List<RuleFile> files = read("""
            ---
            kind: Service
            spec: {ports: []}
            --- # rules
            spec:
              groups:
            # a comment
                - name: app
                  partial_response_strategy: warn
                  rules: [{alert: Down, expr: up == 0}]
            kind: PrometheusRule
            metadata:
              name: app
            ---
            kind: "PrometheusRule"
            spec: {groups: []}
            """.replace("\n", lineEnd));

        assertThat(files)
                .map(RuleFileTest::text)
                .containsExactly(
                        "\n".repeat(5)
                                + "  groups:\n# a comment\n    - name: app\n\n      rules: [{alert: Down, expr: up == 0}]\n\n\n\n",
                        "\n".repeat(15) + " {groups: []}\n");
    }

    @Test
    void a_plain_rule_file_stays_as_it_is() throws IOException {
        String plain = "groups:\n- name: a\n  rules:\n  - alert: A\n    labels:\n      kind: PrometheusRule\n";
        assertThat(read(plain)).map(RuleFileTest::text).containsExactly(plain);
    }

    @Test
    void manifests_without_rules_are_rejected() {
        assertThatThrownBy(() -> read("kind: ServiceMonitor\nspec: {}"))
                .hasMessageEndingWith("rules.yaml has no YAML document with the line \"kind: PrometheusRule\"");
    }
}
