package dev.faultline.nodeimage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the clock and disk helpers on arm64, under emulation. */
@Tag("slow")
class ArmGuestIT {
    private static final long SECOND = 1_000_000_000;

    @TempDir
    static Path folder;

    @BeforeAll
    static void build() throws IOException, InterruptedException {
        ArmGuest.build(folder);
    }

    @Nested
    class Clock extends ClockIT {
        @Override
        Nodes start() {
            return new ArmGuest(folder);
        }
    }

    @Nested
    class Disk extends DiskIT {
        @Override
        Nodes start() {
            return new ArmGuest(folder);
        }
    }

    /** These tests take the time from the programs' own output, and not from the helper. */
    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class Programs {
        private final ArmGuest guest = new ArmGuest(folder);

        @AfterAll
        void stop() {
            guest.close();
        }

        private String on(String line) {
            return guest.on(guest.node(), line);
        }

        private String start(String program) {
            return on("rm -f /tmp/out; " + program
                    + " >>/tmp/out 2>&1 & echo $!; until [ -s /tmp/out ]; do sleep 0.01; done");
        }

        @ParameterizedTest
        @ValueSource(strings = {"times-c clock_gettime", "times-c gettimeofday", "times-go"})
        void a_program_sees_each_shape_and_then_the_right_time(String program) {
            String pid = start(program);
            assertShape(pid, "bump", "3600000", passed -> passed + 3600 * SECOND);
            assertShape(pid, "bump", "-1500", passed -> passed - SECOND * 3 / 2);
            assertShape(pid, "drift", "500000", passed -> passed + passed / 2);
            assertShape(pid, "drift", "-250000", passed -> passed - passed / 4);
            assertShape(pid, "freeze", "", passed -> 0);
            assertShape(pid, "strobe", "2000 50", passed -> passed + (passed / 50_000_000 % 2 == 0 ? 2 : -2) * SECOND);
            on("kill " + pid);
        }

        /** {@code seen} maps the real time since the change to the time that has passed for the program. */
        private void assertShape(String pid, String shape, String amount, LongUnaryOperator seen) {
            long base = Long.parseLong(on("faultline-clock " + shape + " " + pid + " " + amount));
            assertNextTimes(shape, real -> base + seen.applyAsLong(real - base));
            on("faultline-clock reset " + pid);
            assertNextTimes("after " + shape, real -> real);
        }

        private void assertNextTimes(String when, LongUnaryOperator expected) {
            // The first line may have been measured before the change.
            String lines =
                    on(": >/tmp/out; until [ $(wc -l </tmp/out) -gt 20 ]; do sleep 0.1; done; sed -n 2,21p /tmp/out");
            assertThat(lines.lines()).as(when).hasSize(20).allSatisfy(line -> {
                long[] times = Arrays.stream(line.split(" ", -1))
                        .mapToLong(Long::parseLong)
                        .toArray();
                long error = Math.min(
                        Math.abs(times[1] - expected.applyAsLong(times[0])),
                        Math.abs(times[1] - expected.applyAsLong(times[2])));
                // gettimeofday cuts off up to a microsecond.
                assertThat(error).isLessThan(times[2] - times[0] + 1000);
            });
        }

        @Test
        void reading_the_time_does_not_prolong_a_sleep() {
            String pid = start("times-c sleep");
            on("for i in $(seq 20); do faultline-clock read " + pid + "; sleep 0.1; done");
            assertThat(on("cat /tmp/out; kill " + pid)).isEqualTo("ready\nawake");
        }

        @Test
        void reading_a_skewed_time_keeps_the_vector_registers() {
            String pid = start("times-c vectors");
            on("faultline-clock bump " + pid + " 1000 && for i in 1 2 3; do faultline-clock read " + pid
                    + " || exit; done");
            assertThat(on("cat /tmp/out; kill " + pid)).isEqualTo("ready");
        }
    }
}
