package dev.faultline.suites;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Marks a slow test that only the nightly build runs. For the suite of a built-in system, see {@link OfSystem#slow}. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@EnabledIfSystemProperty(
        named = "faultline.shapes",
        matches = "all",
        disabledReason = "it is slow: run verify -Dfaultline.shapes=all")
public @interface Nightly {}
