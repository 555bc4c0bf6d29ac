package dev.faultline.harness.junit.internal;

import dev.faultline.harness.option.Words;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Builds the command that reruns a test method with the same seed, from the project's root directory. */
public final class RerunCommand {
    private RerunCommand() {}

    /**
     * Returns a command for the module's build tool, or for its wrapper script if the project has one.
     *
     * @param type the class's binary name
     * @param method the method's name; empty for the whole class
     * @param matrix the name of the combination to run; empty for none
     */
    public static String command(String type, String method, String matrix, long seed, Path module, Path top) {
        boolean gradle = PropertySettings.property("org.gradle.test.worker").isPresent()
                || (hasScript(module, "build") && !Files.exists(module.resolve("pom.xml")));
        return gradle ? gradle(type, method, matrix, seed, module) : maven(type, method, matrix, seed, module, top);
    }

    /** Without {@code --rerun}, Gradle would skip a test that has passed with another seed. */
    private static String gradle(String type, String method, String matrix, long seed, Path module) {
        Path top = Stream.iterate(module, Objects::nonNull, Path::getParent)
                .filter(folder -> hasScript(folder, "settings"))
                .findFirst()
                .orElse(module);
        return (matrix.isEmpty() ? "" : "FAULTLINE_TEST_MATRIX=" + Words.inShell(matrix) + " ")
                + "FAULTLINE_TEST_SEED=" + seed + " " + program("gradle", top)
                + (module.equals(top)
                        ? " :"
                        : " -p " + Words.inShell(top.relativize(module).toString()) + " ")
                + gradleTask() + " --rerun --tests " + Words.inShell(method.isEmpty() ? type : type + "." + method);
    }

    /** Gradle names the task only in its worker's temporary directory, {@code build/tmp/TASK/work}. */
    private static String gradleTask() {
        return PropertySettings.property("org.gradle.internal.worker.tmpdir")
                .map(Path::of)
                .filter(folder -> folder.endsWith("work") && folder.getNameCount() > 1)
                .map(folder ->
                        Words.inShell(folder.getName(folder.getNameCount() - 2).toString()))
                .orElse("test");
    }

    private static boolean hasScript(Path folder, String name) {
        return Files.exists(folder.resolve(name + ".gradle")) || Files.exists(folder.resolve(name + ".gradle.kts"));
    }

    private static String program(String tool, Path top) {
        return Files.exists(top.resolve(tool + "w")) ? "./" + tool + "w" : tool;
    }

    /** Failsafe runs the integration tests, and Surefire the others. */
    private static String maven(String type, String method, String matrix, long seed, Path module, Path top) {
        String simple = type.substring(type.lastIndexOf('.') + 1);
        boolean integration = simple.replaceFirst("\\$.*", "").matches("IT.*|.*IT|.*ITCase");
        List<String> words = new ArrayList<>(List.of(program("mvn", top), integration ? "verify" : "test"));
        if (!module.equals(top)) {
            words.addAll(List.of("-pl", top.relativize(module).toString(), "-am"));
            words.add("-Dsurefire.failIfNoSpecifiedTests=false");
            if (integration) {
                words.add("-Dfailsafe.failIfNoSpecifiedTests=false");
            }
        }
        words.add((integration ? "-Dit.test=" : "-Dtest=")
                + Words.inShell(method.isEmpty() ? simple : simple + "#" + method));
        if (!matrix.isEmpty()) {
            words.add("-Dfaultline.matrix=" + Words.inShell(matrix));
        }
        words.add("-Dfaultline.seed=" + seed);
        return String.join(" ", words);
    }
}
