package dev.faultline.harness.junit;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A library whose version the user's build selects. A version that Faultline is not tested with gets a warning instead of
 * an error, because it often works.
 */
enum UntestedVersionWarning {
    JUNIT("JUnit", "org.junit.jupiter.api.Test", "org.junit:junit-bom", "5.12 5.13 5.14 6.0 6.1"),
    TESTCONTAINERS(
            "Testcontainers",
            "org.testcontainers.utility.TestcontainersConfiguration",
            "org.testcontainers:testcontainers-bom",
            "1.21 2.0");

    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private final String title;
    private final String anyClass;
    private final String bom;
    private final String minorVersions;

    UntestedVersionWarning(String title, String anyClass, String bom, String minorVersions) {
        this.title = title;
        this.anyClass = anyClass;
        this.bom = bom;
        this.minorVersions = minorVersions;
    }

    /** Prints a line for each library with an unsupported version, once in a JVM. */
    static void warnOnce() {
        if (!WARNED.getAndSet(true)) {
            for (UntestedVersionWarning library : values()) {
                library.version().flatMap(library::warning).ifPresent(System.err::println);
            }
        }
    }

    /** Empty if the library is absent, or if its jar states no version. */
    Optional<String> version() {
        try {
            Class<?> type = Class.forName(anyClass, false, UntestedVersionWarning.class.getClassLoader());
            return Optional.ofNullable(type.getPackage().getImplementationVersion());
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    Optional<String> warning(String version) {
        List<String> supported = List.of(minorVersions.split(" "));
        if (supported.stream().anyMatch(minor -> version.startsWith(minor + "."))) {
            return Optional.empty();
        }
        return Optional.of("warning: Faultline supports " + title + " " + supported.get(0) + " to "
                + supported.get(supported.size() - 1) + ", but the class path has " + version
                + ". If a class or a method is missing, import " + bom + " in a supported version.");
    }
}
