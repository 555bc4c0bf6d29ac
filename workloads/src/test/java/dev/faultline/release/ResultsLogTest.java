package dev.faultline.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class ResultsLogTest {
    private static final List<String> RAN = new ArrayList<>();
    private static final List<String> FAILING = new ArrayList<>();

    @TempDir
    Path folder;

    static class Plain {
        @Test
        void only() {
            step("only");
        }

        @AfterAll
        static void teardown() {
            step("teardown");
        }
    }

    static class Cases {
        @ParameterizedTest(name = "{0}")
        @ValueSource(ints = {1, 2})
        void each(int number) {
            step("case " + number);
        }
    }

    private static void step(String name) {
        RAN.add(name);
        assertThat(FAILING).doesNotContain(name);
    }

    /** Returns the steps that ran. */
    private List<String> run(String commit, String accepted, String... failing) throws IOException {
        RAN.clear();
        FAILING.addAll(List.of(failing));
        Files.deleteIfExists(folder.resolve("table"));
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(Plain.class), selectClass(Cases.class))
                                .enableImplicitConfigurationParameters(false)
                                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                                .configurationParameter("faultline.log", folder + "/log")
                                .configurationParameter("faultline.log.table", folder + "/table")
                                .configurationParameter("faultline.log.commit", commit)
                                .configurationParameter("faultline.log.accept", accepted)
                                .build(),
                        new ResultsLog());
        FAILING.clear();
        return List.copyOf(RAN);
    }

    @Test
    void a_second_run_repeats_only_what_has_not_passed_and_its_table_has_every_test() throws IOException {
        assertThat(run("a", "a", "case 2")).hasSize(4);
        assertThat(run("b", "a,b")).containsExactly("case 2");
        assertThat(Files.readAllLines(folder.resolve("table")))
                .map(line -> line.replaceFirst("\\S+\t(\\w+)\t(\\w+)\t\\d+\t.*\\$", "$1 $2 "))
                .containsExactly("a passed Cases each 1", "b passed Cases each 2", "a passed Plain only");
        assertThat(folder.resolve("log")).content().hasLineCount(4).containsOnlyOnce("\ta\tFAILED\t");
    }

    @Test
    void a_pass_counts_only_at_an_accepted_commit_and_until_the_test_fails() throws IOException {
        run("a", "a");
        assertThat(run("b", "b", "case 1")).hasSize(4);
        assertThat(run("b", "a,b")).containsExactly("case 1");
    }

    @Test
    void a_failed_teardown_repeats_the_tests_of_its_class() throws IOException {
        run("a", "a", "teardown");
        assertThat(run("a", "a")).containsExactly("only", "teardown");
    }

    @Test
    void a_line_that_a_kill_has_cut_is_dropped() throws IOException {
        run("a", "a", "case 1");
        Files.writeString(
                folder.resolve("log"), "now\ta\tpassed\t1\tResultsLogTest$Cases each 1", StandardOpenOption.APPEND);
        assertThat(run("a", "a")).containsExactly("case 1");
        assertThat(run("a", "a")).isEmpty();
    }
}
