package dev.faultline.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class RateShapeTest {
    @ChaosTest(system = Memory.System.class, workload = Memory.Work.class, rateShape = "5..50", openLoop = true)
    private static class Ramp {
        @SuppressWarnings("UnusedMethod") // The suite finds it by reflection.
        void method() {}
    }

    private static String words(Map<String, String> matrix) throws NoSuchMethodException {
        ChaosMethod suite = ChaosMethod.of(Ramp.class, Ramp.class.getDeclaredMethod("method"))
                .orElseThrow();
        return String.join(" ", suite.resolve(new MatrixCell(matrix, 1)).words());
    }

    @Test
    void the_annotation_and_a_matrix_set_the_shape_of_an_open_loop() throws NoSuchMethodException {
        assertThat(words(Map.of())).contains("--rate 5..50 --open-loop");
        assertThat(words(Map.of("rate", "5:1s,9"))).contains("--rate 5:1s,9 --open-loop");
    }
}
