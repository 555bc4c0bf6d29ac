package dev.faultline.harness.system.internal;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognizes the assertions in a user's Java checks and loads. */
public final class UserAssertions {
    /** A user's error can also be created in the JDK, by reflection or by {@code orElseThrow(AssertionError::new)}. */
    private static final Pattern JDK_INTERNALS =
            Pattern.compile("jdk\\.internal\\.(?!reflect\\.)|(com\\.)?sun\\.|javax?\\.(net|nio)\\.");

    private UserAssertions() {}

    /** Build tools also enable the assertions inside the JDK's HTTP client. A broken connection can trip them, whatever the data. */
    public static boolean isFailure(Throwable thrown) {
        return thrown instanceof AssertionError
                && Stream.of(thrown.getStackTrace())
                        .limit(1)
                        .noneMatch(frame ->
                                JDK_INTERNALS.matcher(frame.getClassName()).lookingAt());
    }

    /** Accepts what AssertJ and {@code assertThrows} return. Any other result is an answer that nothing has compared. */
    public static void requireAsserted(@Nullable Object result) {
        String type = result == null ? "null" : result.getClass().getName();
        if (!(result instanceof Throwable) && !type.contains("Assert")) {
            throw new IllegalArgumentException(
                    "its result (" + type + ") would be ignored; return a boolean, or put its assertions in braces");
        }
    }
}
