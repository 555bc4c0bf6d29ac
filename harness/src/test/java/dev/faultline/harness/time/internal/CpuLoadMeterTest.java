package dev.faultline.harness.time.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CpuLoadMeterTest {
    @TempDir
    Path directory;

    private static Object withoutControlGroup() {
        throw new NullPointerException();
    }

    @Test
    void the_kernel_tells_the_load_if_the_jdk_cannot_find_its_control_group() throws IOException {
        Path stat = Files.writeString(directory.resolve("stat"), "cpu  100 0 0 900 0 0 0 0 0 0\n");
        CpuLoadMeter meter = new CpuLoadMeter(CpuLoadMeterTest::withoutControlGroup, stat);
        assertThat(meter.measure()).isEqualTo(0.1);

        Files.writeString(stat, "cpu  160 0 30 903 2 0 5 0 40 0\n");
        assertThat(meter.measure()).isEqualTo(0.95);
        assertThat(meter.measure()).as("when no time has passed").isNegative();
    }

    @Test
    void the_load_is_unknown_without_either_source() {
        CpuLoadMeter meter = new CpuLoadMeter(CpuLoadMeterTest::withoutControlGroup, directory.resolve("stat"));

        assertThat(meter.measure()).isNegative();
    }
}
