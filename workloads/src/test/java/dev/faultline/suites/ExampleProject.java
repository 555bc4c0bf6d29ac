package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * A copy of a project that users can begin with, built by plain Maven against this build's jars.
 *
 * @param output of the build
 */
record ExampleProject(Path folder, List<String> output) {
    private static final Path TARGET = Path.of("target", "it").toAbsolutePath();

    /** @param options of Maven */
    static ExampleProject verified(String name, String... options) throws IOException, InterruptedException {
        IsolatedRepository repository =
                IsolatedRepository.of(Path.of("..").toAbsolutePath().normalize(), TARGET.resolve(name + "-repository"));
        Path project = TARGET.resolve(name);
        IsolatedRepository.delete(project);
        copy(Path.of("src", "it", name), project);
        List<String> command = new ArrayList<>(List.of(
                "mvn",
                "-B",
                "-ntp",
                "-Dmaven.repo.local=" + repository.root(),
                "-Dfaultline.version=" + repository.version(),
                "-Dfaultline.docker=required",
                "verify"));
        command.addAll(List.of(options));
        Path log = project.resolve("build.log");
        new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        return new ExampleProject(project, Files.readAllLines(log, StandardCharsets.UTF_8));
    }

    /** What each test of a class says that it failed with; nothing where it passed. */
    Map<String, String> failures(String type) throws Exception {
        Path report = folder.resolve("target/failsafe-reports/TEST-" + type + ".xml");
        Map<String, String> failures = new LinkedHashMap<>();
        if (!Files.exists(report)) {
            return failures;
        }
        NodeList cases = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(report.toFile())
                .getElementsByTagName("testcase");
        for (int i = 0; i < cases.getLength(); i++) {
            Element test = (Element) cases.item(i);
            assertThat(test.getElementsByTagName("skipped").getLength()).isZero();
            assertThat(test.getElementsByTagName("error").getLength()).isZero();
            NodeList failure = test.getElementsByTagName("failure");
            failures.put(
                    test.getAttribute("name"),
                    failure.getLength() == 0 ? "" : ((Element) failure.item(0)).getAttribute("message"));
        }
        return failures;
    }

    /** The file names of the jars that a test class ran with. */
    List<String> jars(String type) throws IOException {
        String classPath = Files.readString(folder.resolve("target/failsafe-reports/TEST-" + type + ".xml"))
                .replaceFirst("(?s).*name=\"surefire.test.class.path\" value=\"(.*?)\".*", "$1");
        return Stream.of(classPath.split(File.pathSeparator))
                .filter(entry -> entry.endsWith(".jar") && !entry.startsWith(folder.resolve("target") + File.separator))
                .map(entry -> Path.of(entry).getFileName().toString())
                .toList();
    }

    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy);
                }
            }
        }
    }
}
