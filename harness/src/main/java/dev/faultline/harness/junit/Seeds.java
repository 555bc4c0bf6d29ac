package dev.faultline.harness.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test method that is called once for each seed, with a run of its own: {@code @Seeds(5)}, or
 * {@code @Seeds(values = {1, 2, 3})}. Each call is named {@code seed 42}. In a class without {@link ChaosTest}, the seed
 * applies to the runs that the method starts with {@link Chaos} or {@link ChaosContainers}.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@TestTemplate
@ExtendWith(SeedsExtension.class)
public @interface Seeds {

    /** The number of consecutive seeds, starting at {@link ChaosTest#seed} or at a new seed. */
    int value() default 0;

    /** The seeds to use, instead of a number of seeds. */
    long[] values() default {};
}
