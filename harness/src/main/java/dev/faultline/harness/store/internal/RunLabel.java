package dev.faultline.harness.store.internal;

import dev.faultline.harness.store.RunFolder;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@code label.json}: the test to which a run belongs.
 *
 * @param accepted the run's verdict if the test passed with it, and otherwise null
 */
public record RunLabel(String test, @Nullable String accepted) {
    public RunLabel {
        Objects.requireNonNull(test, "test is missing");
    }

    public static Path file(RunFolder run) {
        return run.path().resolve("label.json");
    }
}
