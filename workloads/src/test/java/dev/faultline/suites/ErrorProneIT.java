package dev.faultline.suites;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a copy of {@code .ci/error-prone} on a module with known mistakes. */
@Tag("slow")
class ErrorProneIT {
    private static final String RETURNS_NULL = "String name() { return null; }";
    private static final String IGNORES_RESULT = "void trim(String text) { text.trim(); }";

    @TempDir
    Path project;

    @Test
    void it_checks_nullness_in_main_sources_and_the_other_rules_also_in_new_tests() throws Exception {
        for (String file : List.of("pom.xml", "harness/bom/pom.xml", ".mvn/jvm.config", ".ci/error-prone")) {
            write(file, Files.readString(Path.of("..", file)));
        }
        write(".ci/old-files.txt", "m/src/test/java/p/Old.java\n");
        Path annotations = Path.of(NullMarked.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        write("m/target/libraries.txt", annotations.toString());
        write("m/src/main/java/p/package-info.java", "@org.jspecify.annotations.NullMarked package p;");
        write("m/src/main/java/p/Main.java", "package p; class Main { " + RETURNS_NULL + " }");
        write("m/src/test/java/p/Old.java", "package p; class Old { " + IGNORES_RESULT + " }");
        write("m/src/test/java/p/New.java", "package p; class New { " + RETURNS_NULL + " }");
        assertThat(check()).startsWith("1 ").contains("Main.java:1: error: [NullAway]");

        write("m/src/main/java/p/Main.java", "package p; class Main {}");
        assertThat(check()).startsWith("0 ");

        write("m/src/test/java/p/New.java", "package p; class New { " + IGNORES_RESULT + " }");
        assertThat(check()).startsWith("1 ").contains("New.java:1: error: [ReturnValueIgnored]");
    }

    private void write(String name, String text) throws IOException {
        Path file = project.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** Returns the exit code and the output. */
    private String check() throws IOException, InterruptedException {
        Process process = new ProcessBuilder("bash", project + "/.ci/error-prone", "m")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return process.waitFor() + " " + output;
    }
}
