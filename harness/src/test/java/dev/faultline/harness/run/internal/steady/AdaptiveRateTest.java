package dev.faultline.harness.run.internal.steady;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.store.internal.LoadWaitsRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdaptiveRateTest {
    /** The rates that are announced in six seconds, if the system answers at most this many operations a second. */
    private static List<Double> rates(double machineLoad, double capacity) {
        List<Double> announced = new ArrayList<>();
        AdaptiveRate fitted = new AdaptiveRate(200, () -> machineLoad, announced::add);
        for (long now = 0; now < 6e9; now += Math.round(1e9 / Math.min(capacity, fitted.rate()))) {
            fitted.completed(now);
        }
        return announced;
    }

    @Test
    void a_saturated_machine_gets_a_rate_that_it_can_keep_up_with() {
        assertThat(rates(1, 70)).containsExactly(100.0, 50.0);
    }

    @Test
    void a_slow_system_on_an_idle_machine_keeps_the_rate() {
        assertThat(rates(0.4, 70)).isEmpty();
    }

    @Test
    void a_busy_machine_that_keeps_up_keeps_the_rate() {
        assertThat(rates(1, 500)).isEmpty();
    }

    @Test
    void the_commands_that_repeat_the_run_get_the_lowered_rate() {
        LoadWaitsRecord load =
                new LoadWaitsRecord(null, List.of(), null, List.of(), List.of(), Map.of(), 50.0, List.of());
        assertThat(load.withChosenRate("faultline run --seed 7")).isEqualTo("faultline run --rate 50 --seed 7");
        assertThat(load.withChosenRate("mvn test -Dfaultline.seed=7"))
                .isEqualTo("mvn test -Dfaultline.rate=50 -Dfaultline.seed=7");
    }

    @ParameterizedTest(name = "machine load {0}, {1} op/s from {2} ms on")
    @CsvSource({"1, 70, 300, 100, 3100", "1, 70, 1500, 100, 3600", "0.4, 70, 300, 200, 1400", "1, 500, 50, 200, 1000"})
    void a_fault_that_is_due_after_a_second_waits_for_the_rate_only_if_the_clients_are_behind(
            double machineLoad, double capacity, long firstReplyMillis, double rate, long faultMillisMax) {
        AdaptiveRate fitted = new AdaptiveRate(200, () -> machineLoad, lower -> {});
        long due = 1_000_000_000;
        long now = firstReplyMillis * 1_000_000;
        do {
            fitted.completed(now);
            now += Math.round(1e9 / Math.min(capacity, fitted.rate()));
        } while (now < due || !fitted.isSettled(now - due));
        assertThat(fitted.rate()).isEqualTo(rate);
        assertThat(now / 1_000_000).isLessThanOrEqualTo(faultMillisMax);
    }
}
