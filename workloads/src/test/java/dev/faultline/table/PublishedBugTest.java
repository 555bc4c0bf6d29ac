package dev.faultline.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublishedBugTest {
    private static final String ROW = """
            VERSION=1.0 SYNC=no --system bugs/db/compose.yaml --workload set --safety-only --expect invalid
                #: bug The database loses writes | https://example.com/1
                #: shows Writes are lost.
                #: symptom were lost
                #: fixed VERSION=1.1
                #: measured hit=10 miss=40 hit=20 fixed=45
            """;

    private static PublishedBug bug(String text) {
        return PublishedBug.in(Table.rows("matrix.txt", text)).get(0);
    }

    @Test
    void the_fix_is_the_same_command_with_another_version_and_must_be_valid() {
        Row fixed = bug(ROW).fixed().orElseThrow();

        assertThat(fixed.line().text())
                .isEqualTo("VERSION=1.1 SYNC=no --system bugs/db/compose.yaml --workload set --safety-only"
                        + " --expect valid");
        assertThat(PublishedBug.imageCommand(fixed)).containsExactly("bugs/build-image", "db", "1.1");
    }

    @Test
    void the_findings_give_its_source_fix_and_commands_and_say_if_runs_miss_it() {
        assertThat(TableText.page(List.of(bug(ROW).row())))
                .contains("(https://example.com/1)\n\n*Intermittent:* Writes are lost. Fix: `VERSION=1.1`.")
                .contains("\nbugs/build-image db 1.0\nVERSION=1.0 SYNC=no ./faultline run --system bugs/db/");
        assertThat(TableText.page(List.of(bug(ROW.replace(" miss=40", "")).row())))
                .doesNotContain("Intermittent");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            https://example.com/1 ! somewhere        ! TITLE | https://SOURCE
            symptom were lost     ! tries 2          ! symptom is missing
            symptom were lost     ! symptom (        ! must be a regular expression
            fixed VERSION=1.1     ! tries 0          ! from 1 to 99
            fixed VERSION=1.1     ! tries 2          ! fixed is missing
            hit=10 miss=40 hit=20 ! miss=40          ! must include a hit
            hit=10                ! hit=soon         ! hit=SECONDS
            --safety-only         ! --seed 1         ! no --seed
            VERSION=1.0           ! RELEASE=1.0      ! needs VERSION=
            : bug                 ! bug              ! only in the row of a bug
            """)
    void a_bug_with_a_missing_or_malformed_note_is_rejected_with_its_line(String good, String bad, String complaint) {
        assertThatThrownBy(() -> bug(ROW.replace(good, bad)))
                .hasMessageStartingWith("matrix.txt:1: ")
                .hasMessageContaining(complaint);
    }

    @Test
    void the_image_of_every_bug_in_a_compose_file_has_a_recipe() {
        assertThat(PublishedBug.in(Table.rows()).stream().map(PublishedBug::row).filter(Row::isComposeFile))
                .isNotEmpty()
                .allSatisfy(row -> {
                    List<String> command = PublishedBug.imageCommand(row);
                    Path script = Path.of("..", command.get(0));
                    assertThat(script).isExecutable();
                    assertThat(script.resolveSibling(command.get(1)).resolve("Dockerfile"))
                            .exists();
                });
    }

    @Test
    void every_row_of_an_old_release_names_its_rate() {
        assertThat(PublishedBug.in(Table.rows()).stream().map(PublishedBug::row).filter(Row::isComposeFile))
                .isNotEmpty()
                .noneMatch(row -> row.values("--rate").isEmpty());
    }
}
