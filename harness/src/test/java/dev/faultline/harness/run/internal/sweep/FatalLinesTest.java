package dev.faultline.harness.run.internal.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FatalLinesTest {
    @Test
    void a_repeated_line_is_new_and_an_old_one_is_not() {
        List<String> before = List.of("1 start", "panic", "2 start");

        assertThat(FatalLines.added(before, before)).isEmpty();
        assertThat(FatalLines.added(before, List.of("panic", "2 start", "3 ready")))
                .containsExactly("3 ready");
        assertThat(FatalLines.added(before, List.of("panic", "2 start", "panic")))
                .containsExactly("panic");
    }

    @Test
    void an_incomplete_line_is_read_again() {
        assertThat(FatalLines.added(List.of("start", "pa"), List.of("start", "panic")))
                .containsExactly("panic");
    }

    @Test
    void tails_without_an_overlap_are_compared_by_their_text() {
        assertThat(FatalLines.added(List.of(), List.of("panic"))).containsExactly("panic");
        assertThat(FatalLines.added(List.of("out 1", "panic"), List.of("out 1", "out 2", "panic")))
                .containsExactly("out 2");
    }
}
