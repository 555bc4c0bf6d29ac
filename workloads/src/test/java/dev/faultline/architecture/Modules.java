package dev.faultline.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The Maven modules that every build has, read from the root pom. */
public final class Modules {
    public static final Path TOP = Path.of("..").toAbsolutePath().normalize();

    private Modules() {}

    public static List<Path> folders() {
        return foldersIn(pom(TOP).replaceFirst("(?s)<profiles>.*", ""));
    }

    /** Also the modules that only a profile adds. */
    static List<Path> foldersOfAllProfiles() {
        return foldersIn(pom(TOP));
    }

    private static List<Path> foldersIn(String pom) {
        return Pattern.compile("<module>(.+?)</module>")
                .matcher(pom)
                .results()
                .map(module -> TOP.resolve(module.group(1)))
                .toList();
    }

    public static String artifactOf(Path module) {
        return pom(module).replaceFirst("(?s)(?:.*?</parent>)?.*?<artifactId>(.+?)</artifactId>.*", "$1");
    }

    public static boolean hasJar(Path module) {
        return !pom(module).contains("<packaging>pom</packaging>");
    }

    static String pom(Path module) {
        try {
            return Files.readString(module.resolve("pom.xml"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
