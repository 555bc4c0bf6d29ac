package dev.faultline.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a copy of {@code .ci/lint} in a small project that has no git history. */
@Tag("gate")
class LintTest {
    private static final String BAD_SHELL = "#!/bin/sh\nrm $1\n";
    private static final String UNTYPED_PYTHON = "def twice(number):\n    return 2 * number\n";
    private static final String MISTYPED_PYTHON = "def twice(number: int) -> str:\n    return 2 * number\n";

    @TempDir
    Path project;

    @TempDir
    Path machine;

    private record Result(int exit, String output) {}

    @BeforeEach
    void startWithoutOldFiles() throws IOException {
        old();
    }

    @Test
    void new_shell_scripts_are_found_by_name_or_shebang_and_old_ones_are_skipped() throws Exception {
        write("old.sh", BAD_SHELL);
        old("old.sh");
        assertThat(lintWith("shellcheck").exit()).isZero();

        write("a folder/start", BAD_SHELL);
        write("stop.sh", "rm $1\n");
        Result result = lintWith("shellcheck");

        assertThat(result.exit()).isOne();
        assertThat(result.output())
                .contains("a folder/start", "stop.sh", "SC2086")
                .doesNotContain("old.sh");
    }

    @Test
    void new_python_needs_annotations_even_in_tests() throws Exception {
        write("src/test/untyped", "#!/usr/bin/env python3\n" + UNTYPED_PYTHON);

        Result result = lintWith("ruff, mypy");

        assertThat(result.exit()).isOne();
        assertThat(result.output()).contains("src/test/untyped", "ANN001");
    }

    @Test
    void types_are_checked_only_outside_tests() throws Exception {
        write("src/test/wrong.py", MISTYPED_PYTHON);
        assertThat(lintWith("ruff, mypy").exit()).isZero();

        write("src/main/wrong.py", MISTYPED_PYTHON);
        Result result = lintWith("ruff, mypy");

        assertThat(result.exit()).isOne();
        assertThat(result.output()).contains("src/main/wrong.py", "return-value");
    }

    @Test
    void the_script_of_a_page_needs_types_and_must_not_build_markup_from_strings() throws Exception {
        write(".ci/eslint.config.cjs", Files.readString(Path.of("../.ci/eslint.config.cjs")));
        write("harness/src/main/page.js", "export function show(words) {\n  document.body.innerHTML = words;\n}\n");

        Result result = lintWith("eslint, tsc");

        assertThat(result.exit()).isOne();
        assertThat(result.output()).contains("no-restricted-properties", "implicitly has an 'any' type");
    }

    @Test
    void new_clojure_goes_to_clj_kondo_whose_findings_fail_the_run() throws Exception {
        write("old.clj", "(inc)\n");
        write("new.clj", "(inc)\n");
        old("old.clj");

        Result result = lint(machineWithFailing("clj-kondo"));

        assertThat(result.exit()).isOne();
        assertThat(result.output()).contains("--lint ./new.clj").doesNotContain("old.clj");
    }

    @Test
    void a_linter_that_cannot_be_installed_is_skipped_unless_it_is_required() throws Exception {
        write("new.py", UNTYPED_PYTHON);
        Map<String, String> environment = machineWithFailing("python3");

        Result optional = lint(environment);
        Result required = lint(environment, "--required");

        assertThat(optional.exit()).isZero();
        assertThat(optional.output()).contains("ruff, mypy SKIPPED");
        assertThat(required.exit()).isOne();
        assertThat(required.output()).contains("ruff, mypy FAILED");
    }

    @Test
    void the_list_of_old_files_may_neither_grow_nor_name_a_missing_file() throws Exception {
        old("gone.sh");
        write(".ci/old-files.txt", ".ci/lint\ngone.sh\nadded.sh\n");

        Result result = lint(Map.of());

        assertThat(result.exit()).isOne();
        assertThat(result.output()).contains("gone.sh, which does not exist", "may only shrink");
    }

    /** The script itself is listed too, so that a test needs only the linter that it is about. */
    private void old(String... files) throws IOException {
        String script = Files.readString(Path.of("../.ci/lint"));
        write(".ci/lint", script.replaceFirst("old_max=\\d+", "old_max=" + (files.length + 1)));
        write(
                ".ci/old-files.txt",
                Stream.of(files).map(file -> file + "\n").collect(joining("", "# A comment.\n.ci/lint\n", "")));
    }

    private void write(String name, String text) throws IOException {
        Path file = project.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** Returns an environment with an empty cache, in which this program prints its arguments and fails. */
    private Map<String, String> machineWithFailing(String program) throws IOException {
        Path stub = Files.writeString(machine.resolve(program), "#!/bin/sh\necho \"$@\"\nexit 2\n");
        assertThat(stub.toFile().setExecutable(true)).isTrue();
        return Map.of("PATH", machine + ":" + System.getenv("PATH"), "XDG_CACHE_HOME", machine.toString());
    }

    private Result lintWith(String linter) throws Exception {
        Result result = lint(Map.of());
        assumeFalse(result.output().contains(linter + " SKIPPED"), result.output());
        return result;
    }

    private Result lint(Map<String, String> environment, String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("bash", project + "/.ci/lint").redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), output);
    }
}
