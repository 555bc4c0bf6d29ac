package dev.faultline.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kotlin chooses among overloads by the number of a lambda's parameters, so the manual's form needs exactly one to fit. */
class KotlinFormsTest {
    @ParameterizedTest
    @ValueSource(strings = {"always", "eventually", "sometimes", "control"})
    void one_overload_takes_a_lambda_with_one_parameter(String name) {
        assertThat(Arrays.stream(Chaos.class.getMethods())
                        .filter(method -> method.getName().equals(name))
                        .flatMap(method -> Arrays.stream(method.getParameterTypes()[1].getMethods()))
                        .filter(method ->
                                Modifier.isAbstract(method.getModifiers()) && method.getParameterCount() == 1))
                .hasSize(1);
    }
}
