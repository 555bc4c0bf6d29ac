package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code init} copes with generated files and odd values. */
class InitOddFilesTest extends SmallProject {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a secret in the README | app: {image: a/app, ports: ['80:80']} | README.md >> curl -H "X-Api-Key: s3cr3t99" http://localhost/items | {port}{path}
        """)
    void a_value_that_does_not_fit_is_not_copied(String rule, String services, String files, String expected)
            throws IOException {
        assertThat(section(services, files)).contains(expected);
    }
}
