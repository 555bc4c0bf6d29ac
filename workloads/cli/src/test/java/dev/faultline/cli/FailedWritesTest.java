package dev.faultline.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A limit on the size of files and the device {@code /dev/full} stand for a full disk. */
@EnabledOnOs(OS.LINUX)
class FailedWritesTest {
    private static final Path FULL = Path.of("/dev/full");

    @TempDir
    Path folder;

    @Test
    void initLeavesTheComposeFileAsItWas() throws Exception {
        String before = "services:\r\n  web: {image: nginx, ports: ['8080:80']}\r\n" + "#".repeat(940) + "\r\n";
        Path file = Files.writeString(folder.resolve("compose.yaml"), before);

        Process init = command(1, "init", "compose.yaml").start();

        assertEnds(init, 254, "cannot write compose.yaml: File too large");
        assertThat(contents(folder)).isEqualTo(Map.of(file, before));
    }

    @Test
    void aStoredRunSurvivesTheCommandsThatReplaceItsFiles() throws Exception {
        assertThat(simulate().code()).isZero();
        Path run = folder.resolve("latest").toRealPath();
        Map<Path, String> before = contents(folder);

        assertEnds(command(0, "report", run.toString()).start(), 255, "report.html: File too large");
        assertEnds(command(0, "analyze", run.toString()).start(), 255, ".json: File too large");

        assertThat(contents(folder)).isEqualTo(before);
    }

    @Test
    void analyzeFailsIfItCannotReplaceTheReport() throws IOException {
        simulate();
        Path run = folder.resolve("latest").toRealPath();
        Files.delete(run.resolve("report.html"));
        Files.createDirectory(run.resolve("report.html"));

        Terminal.Ended ended = Terminal.run("analyze", run.toString());

        assertThat(ended.code()).isEqualTo(255);
        assertThat(ended.err()).singleElement().asString().endsWith("report.html: Is a directory");
        assertThat(run.resolve("diagnosis.json")).exists();
    }

    @Test
    void aFailureAfterWhichTheCommandGoesOnStillDecidesItsExitCode() throws Exception {
        simulate();
        Files.delete(folder.resolve("index.html"));
        Files.createSymbolicLink(folder.resolve("index.html"), FULL);

        assertEnds(command("report", "latest", "--results=.").start(), 255, "index.html: No space left on device");
    }

    @Test
    void aFullStandardOutputIsAnError() throws Exception {
        Process generate =
                command("generate", "register").redirectOutput(FULL.toFile()).start();

        assertEnds(generate, 255, "cannot write standard output: No space left on device");
    }

    @Test
    void aClosedPipeStopsTheCommandSilently() throws Exception {
        Process generate =
                command("generate", "register", "--operations", "100000000").start();
        try {
            assertThat(generate.getInputStream().read()).isEqualTo('{');
            generate.getInputStream().close();

            assertThat(generate.waitFor(20, TimeUnit.SECONDS)).isTrue();
            assertThat(generate.exitValue()).isEqualTo(141);
            assertThat(generate.getErrorStream()).isEmpty();
        } finally {
            generate.destroyForcibly();
        }
    }

    @Test
    void aReportOnStandardOutputComesOnceAndAfterWhatWasPrinted() throws Exception {
        Terminal.run("generate", "register", "--operations=10", "--out=" + folder.resolve("h.edn"));
        File log = Files.writeString(folder.resolve("log"), "earlier\n").toFile();

        Process check = command("check", "h.edn", "--junit", "/dev/stdout")
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log))
                .start();

        assertThat(check.waitFor()).isZero();
        assertThat(log)
                .content()
                .startsWith("earlier\n")
                .containsOnlyOnce("<testsuite ")
                .containsSubsequence("h.edn  valid", "<testsuite ", "errors=\"0\"");
    }

    private Terminal.Ended simulate() {
        return Terminal.run("run", "--system=single-leader", "--time-limit=1", "--seed=1", "--results=" + folder);
    }

    private ProcessBuilder command(String... arguments) {
        return inFolder(Background.faultline(arguments));
    }

    /** A command that cannot make any file larger than this. */
    private ProcessBuilder command(int kibibytes, String... arguments) {
        List<String> words = new ArrayList<>(List.of("bash", "-c", "ulimit -f " + kibibytes + "; exec \"$@\"", "bash"));
        List<String> java = Background.faultline(arguments);
        java.add(1, "-XX:-UsePerfData");
        words.addAll(java);
        return inFolder(words);
    }

    private ProcessBuilder inFolder(List<String> words) {
        ProcessBuilder builder = new ProcessBuilder(words).directory(folder.toFile());
        builder.environment().put("LC_ALL", "C.UTF-8");
        return builder;
    }

    private static void assertEnds(Process process, int code, String ending) throws Exception {
        String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
        assertThat(errors.lines())
                .singleElement()
                .asString()
                .startsWith("cannot write ")
                .endsWith(ending);
        assertThat(process.waitFor()).isEqualTo(code);
    }

    private static Map<Path, String> contents(Path top) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(top)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readString(file, ISO_8859_1));
            }
        }
        return contents;
    }
}
