package dev.faultline.compose;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderProbeTimeoutTest {
    private final LeaderProbeTimeout timeout = new LeaderProbeTimeout();

    @Test
    void it_is_generous_until_a_leader_was_found() {
        timeout.observe(List.of(ofMillis(100)), false);

        assertThat(timeout.next(ZERO)).hasSeconds(30);
        assertThat(timeout.next(ofSeconds(45))).hasSeconds(45);
    }

    @Test
    void a_paused_leader_holds_up_a_quick_probe_for_three_seconds_only() {
        timeout.observe(List.of(ofMillis(100), ofMillis(100), ofMillis(100)), true);
        timeout.observe(List.of(ofMillis(100), ofMillis(100)), false);

        assertThat(timeout.next(ofSeconds(45))).hasSeconds(3);
    }

    @Test
    void a_slow_probe_gets_three_times_what_it_took_and_more_when_no_node_answers() {
        timeout.observe(List.of(ofSeconds(2), ofSeconds(9)), true);
        assertThat(timeout.next(ZERO)).hasSeconds(27);

        timeout.observe(List.of(), false);
        assertThat(timeout.next(ZERO)).hasSeconds(30);
    }
}
