package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.architecture.Manual;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The findings page is the output of {@code list --found}, without intermittent weaknesses and the commands of the others. Its last two sections are written by hand. */
class FindingsPageTest {
    private static final String NOTE =
            "\n\n<!-- FindingsPageTest generates this page, except for its last two sections, from the matrix.txt files. -->\n\n";

    private final String found =
            String.join("\n", Terminal.run("list", "--found").out());

    @Test
    void the_page_is_current() throws IOException {
        String page = found.lines()
                .filter(line -> !line.startsWith("    ") && !line.startsWith("- *Intermittent:*"))
                .collect(Collectors.joining("\n", "", "\n"));

        Path file = Manual.TOP.resolve("docs/reference/findings.md");
        String present = Manual.text(file);
        Manual.assertRecorded(
                file,
                page.replaceFirst("\n\n", NOTE) + present.substring(present.indexOf("\n## Bugs in Raft libraries")));
    }

    @Test
    void the_list_has_each_weakness_with_its_command_and_no_test_that_passes_or_tests_faultline() {
        assertThat(found)
                .contains("as etcd documents. (`reads=serializable`)\n    ```sh\n    ./faultline run --system etcd ")
                .containsOnlyOnce("its successor gives their offsets to other messages")
                .doesNotContain("--expect valid", "--expect unknown", "Seeded bug", "Control:", "### single-leader");
    }
}
