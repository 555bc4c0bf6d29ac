package dev.faultline.capacity.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CpuLimitTest {
    private static Settings settings(Double cpus, boolean steady) {
        return new Settings(List.of(), 50, 1000, Duration.ofSeconds(5), cpus, steady, null);
    }

    /** The limits that are set when the same work takes each of these times for five seconds. */
    private static List<Double> limits(Settings settings, long... nanos) {
        List<Double> limits = new ArrayList<>();
        try (MachineSpeed speed = new MachineSpeed()) {
            CpuLimit limit = new CpuLimit(settings, speed, limits::add);
            speed.add(1); // A glitch of the clock must not become the best speed.
            for (long each : nanos) {
                for (int sample = 0; sample < 250; sample++) {
                    speed.add(each);
                }
                limit.update();
            }
        }
        return limits;
    }

    @Test
    void a_steady_limit_follows_the_machine_up_to_twice_the_cores() {
        assertThat(limits(settings(0.25, true), 400, 500, 502, 2000, 400)).containsExactly(0.25, 0.3125, 0.5, 0.25);
    }

    @Test
    void a_plain_limit_is_set_once() {
        assertThat(limits(settings(0.25, false), 400, 500)).containsExactly(0.25);
        assertThat(limits(settings(null, false), 400, 500)).isEmpty();
    }

    @Test
    void a_clock_that_is_too_coarse_leaves_the_limit_alone() {
        assertThat(limits(settings(0.25, true), 0, 15_000_000)).containsExactly(0.25);
    }

    @Test
    void there_must_be_a_limit_to_hold_steady() {
        assertThatThrownBy(() -> settings(null, true))
                .hasMessageContaining("--steady-cpus")
                .hasMessageContaining("--cpus");
    }
}
