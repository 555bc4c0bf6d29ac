package dev.faultline.harness.time.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CpuLoadMeterTest {
    @Test
    void the_load_is_unknown_if_the_jdk_cannot_find_its_control_group() {
        assertThat(CpuLoadMeter.busyShare(() -> {
                    throw new NullPointerException();
                }))
                .isNegative();
    }
}
