package dev.faultline.harness.support.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.fault.record.FailedStarts.Failure;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogLineClassifierTest {
    private static final String STAMP = "2026-11-22T15:30:11.000000001Z ";
    private static final String LATER = "2026-11-22T15:30:12.000000001Z ";

    @Test
    void a_failed_start_has_the_first_error_since_that_start() {
        String earlier = "ERROR of an earlier start\n";
        String last = "java -XX:+ExitOnOutOfMemoryError\nINFO no error so far\nx.JournalException: cut\n"
                + "\tat x.Error.f(Error.java:1)\n".repeat(2_000) + "closing\n".repeat(40);
        Failure failure = Failure.of(
                "n1",
                "",
                false,
                "",
                earlier.lines().toList(),
                (earlier + last).lines().toList());

        assertThat(failure.firstError()).isEqualTo("x.JournalException: cut");
        assertThat(failure.log())
                .startsWith("x.JournalException: cut", "...", "closing")
                .hasSize(32);
    }

    @Test
    void a_heading_is_the_first_error_only_if_nothing_else_is() {
        String heading = "------ Error report ------";

        assertThat(LogLineClassifier.firstError(List.of(heading, "ERROR bad page")))
                .contains("ERROR bad page");
        assertThat(LogLineClassifier.firstError(List.of(heading, "bad page"))).contains(heading);
    }

    @Test
    void added_lines_are_found_after_the_window_has_moved_or_a_line_was_continued() {
        assertThat(LogLineClassifier.added(List.of("a", "b", "c"), List.of("b", "c", "d")))
                .containsExactly("d");
        assertThat(LogLineClassifier.added(List.of("a", "a"), List.of("a", "a", "a")))
                .containsExactly("a");
        assertThat(LogLineClassifier.added(List.of("a", "b"), List.of("a", "bc", "d")))
                .containsExactly("bc", "d");
        assertThat(LogLineClassifier.added(List.of("a"), List.of("x"))).containsExactly("x");
    }

    @Test
    void a_line_of_source_in_a_boxed_traceback_is_no_error() {
        assertThat(LogLineClassifier.isError("│   119 │   │   except exceptions.CancelledError:   │"))
                .isFalse();
        assertThat(LogLineClassifier.isError("│ Error: no such option │")).isTrue();
    }

    @Test
    void only_the_timestamps_of_the_container_runtime_are_removed() {
        String part = "x".repeat(16 << 10);
        BitSet frames = new BitSet();
        frames.set(STAMP.length());
        frames.set(STAMP.length() + 3);

        assertThat(TimestampedLogLine.of(STAMP + part + STAMP + "y" + LATER).text())
                .isEqualTo(part + "y" + LATER);
        assertThat(TimestampedLogLine.of(STAMP + "cut" + LATER + "restarted", frames)
                        .text())
                .isEqualTo("cutrestarted");
        assertThat(TimestampedLogLine.of(STAMP + LATER + "own", frames).text()).isEqualTo(LATER + "own");
        assertThat(TimestampedLogLine.of("no stamp")).isEqualTo(new TimestampedLogLine(null, "no stamp"));
    }
}
