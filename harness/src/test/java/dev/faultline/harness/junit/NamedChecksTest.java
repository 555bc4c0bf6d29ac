package dev.faultline.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that are lambdas, in runs on a cluster in memory. */
class NamedChecksTest {
    @TempDir
    private Path results;

    private Chaos chaos() {
        return Chaos.test(new Memory.System(), new Memory.Work())
                .nodes(2)
                .rate(100)
                .timeLimit(Duration.ofSeconds(1))
                .recoveryTime(Duration.ofSeconds(1))
                .results(results);
    }

    private static boolean isWritten() {
        return !Memory.System.store.isEmpty();
    }

    @Test
    void checks_that_hold_are_named_in_the_verdict() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        ChaosRun run = chaos().always("two nodes", cluster -> cluster.nodes().size() == 2)
                .eventually("settles", () -> calls.incrementAndGet() > 2)
                .sometimes("written", NamedChecksTest::isWritten)
                .run();

        assertThat(run.verdict().verdict()).isEqualTo("valid");
        assertThat(run.verdict().sentence()).endsWith("the checks \"two nodes\", \"settles\", \"written\" held");
    }

    @Test
    void an_assertion_that_fails_once_under_load_makes_the_run_invalid() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        ChaosRun run = chaos().timeLimit(Duration.ofMillis(2500))
                .always("stock", () -> {
                    assertThat(calls.incrementAndGet())
                            .withFailMessage("one is missing")
                            .isNotEqualTo(2);
                    return true;
                })
                .eventually("drains", () -> false)
                .run();

        assertThat(run.verdict().verdict()).isEqualTo("invalid");
        assertThat(run.verdict().sentence())
                .matches("the check \"stock\" was false at .*, before any fault: one is missing");
        assertThat(run.verdict().story()).anyMatch(line -> line.startsWith("the check \"drains\" was still false"));
    }

    @Test
    void a_check_that_stops_answering_makes_the_run_unknown() throws Exception {
        ChaosRun run = chaos().always("stock", () -> {
                    if (isWritten()) {
                        throw new IOException("refused");
                    }
                    return true;
                })
                .run();

        assertThat(run.verdict().verdict()).isEqualTo("unknown");
        assertThat(run.verdict().sentence()).contains("gave no answer after the recovery: IOException: refused");
    }

    @Test
    void an_unusable_check_stops_the_test_before_the_load() {
        Chaos misspelled = chaos().sometimes("orders", () -> {
            throw new IOException("no such table");
        });

        assertThatThrownBy(misspelled::run).hasMessage("the check \"orders\" cannot run: IOException: no such table");
        assertThat(isWritten()).isFalse();
        assertThatThrownBy(chaos().always("stock", () -> false)::run).hasMessageContaining("is false before any load");
        assertThatThrownBy(chaos().always("a", () -> true).sometimes("a", () -> true)::run)
                .hasMessageContaining("different names");
    }
}
