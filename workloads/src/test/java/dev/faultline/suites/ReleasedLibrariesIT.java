package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.faultline.architecture.Modules;
import dev.faultline.release.Finished;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Projects outside the checkout take the libraries from a release's Maven repository. With {@code -Dfaultline.archive=FILE},
 * the test takes that archive and the repository beside it, instead of building a release and signing it with a throwaway key.
 */
@Tag("slow")
@Tag("release")
@ExtendWith(Containers.class)
@Isolated("the builds take all cores")
class ReleasedLibrariesIT {
    private static final String GIVEN = System.getProperty("faultline.archive", "");
    private static final String CANDIDATE = "9.8.7-rc2";
    private static final String URL = "https://example.org/faultline";

    @TempDir
    static Path home;

    @TempDir
    Path project;

    private static Path archive;
    private static String version;

    @BeforeAll
    static void release() throws Exception {
        if (GIVEN.isEmpty()) {
            try {
                shell(home, "gpg --batch --passphrase '' --quick-generate-key throwaway ed25519 sign 1d")
                        .exitsWith(0);
                shell(
                                Modules.TOP,
                                ".ci/release %s --url %s --developer 'R&D <test@example.org>' --key throwaway"
                                        .formatted(CANDIDATE, URL))
                        .exitsWith(0);
            } finally {
                shell(home, "gpgconf --kill gpg-agent");
            }
        }
        archive = Modules.TOP.resolve(GIVEN.isEmpty() ? "target/release/faultline-" + CANDIDATE + ".tar.gz" : GIVEN);
        version = archive.getFileName().toString().replaceAll("^faultline-|\\.tar\\.gz$", "");
        shell(archive.getParent(), "sha256sum --check faultline-" + version + "-maven.zip.sha256")
                .exitsWith(0);
    }

    private static Finished shell(Path directory, String command) throws Exception {
        // Ryuk's image would need a registry.
        Map<String, String> variables = Map.of(
                "GNUPGHOME",
                home.toString(),
                "TESTCONTAINERS_RYUK_DISABLED",
                "true",
                "GRADLE_OPTS",
                "-Dorg.gradle.daemon=false");
        return Finished.of(directory, variables, List.of("bash", "-c", command));
    }

    /** Also gives the project a local repository without Faultline. */
    private Path unpackLibraries() throws Exception {
        IsolatedRepository.withoutFaultline(project.resolve("local"));
        Path repository = Files.createDirectory(project.resolve("faultline-repository"));
        shell(repository, "jar -xf '" + archive.resolveSibling("faultline-" + version + "-maven.zip") + "'")
                .exitsWith(0);
        return repository;
    }

    private Finished maven(String arguments) throws Exception {
        return shell(
                project,
                "mvn -B -ntp --strict-checksums -Dmaven.repo.local=local -Dfaultline.version=" + version + " "
                        + arguments);
    }

    @Test
    void a_signed_release_has_all_that_maven_central_requires() throws Exception {
        assumeTrue(GIVEN.isEmpty(), "the key of the given release is not known");
        Path group = unpackLibraries().resolve("dev/faultline");
        for (Path module : Stream.concat(Stream.of(Modules.TOP), Modules.folders().stream())
                .toList()) {
            String artifact = Modules.artifactOf(module);
            String base = group.resolve(artifact).resolve(version) + "/" + artifact + "-" + version;
            assertThat(Path.of(base + ".pom"))
                    .content()
                    .contains("<name>", "<description>")
                    .doesNotContain("SNAPSHOT");
            for (String suffix : Modules.hasJar(module)
                    ? List.of(".pom", ".jar", "-sources.jar", "-javadoc.jar")
                    : List.of(".pom")) {
                assertSignedWithChecksums(base + suffix);
            }
        }
        assertThat(shell(group, "jar -tf harness/*/*-javadoc.jar").exitsWith(0)).contains("junit/ChaosTest.html");
        assertThat(group.resolve("faultline-bom/%1$s/faultline-bom-%1$s.pom".formatted(version)))
                .content()
                .contains(
                        "<url>" + URL + "<",
                        "<connection>scm:git:" + URL + "<",
                        "<license>",
                        "<name>R&amp;D<",
                        "<email>test@example.org<");
    }

    private static void assertSignedWithChecksums(String file) throws Exception {
        shell(home, "gpg --verify '%1$s.asc' '%1$s'".formatted(file)).exitsWith(0);
        for (String algorithm : List.of("md5", "sha1")) {
            byte[] digest = MessageDigest.getInstance(algorithm).digest(Files.readAllBytes(Path.of(file)));
            assertThat(Path.of(file + "." + algorithm))
                    .hasContent(HexFormat.of().formatHex(digest));
        }
    }

    @Test
    void the_project_that_the_archive_writes_passes_with_docker_and_fails_without_it() throws Exception {
        shell(home, "tar -xzf '" + archive + "'").exitsWith(0);
        assertThat(shell(project, "'" + home + "'/faultline-*/faultline init --java .")
                        .exitsWith(0))
                .contains("faultline-" + version + "-maven.zip into faultline-repository");
        unpackLibraries();

        assertThat(maven("verify").exitsWith(0)).contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
        assertThat(shell(project, "DOCKER_HOST=unix://$PWD/absent.sock mvn -B -Dmaven.repo.local=local verify")
                        .exitsWith(1))
                .contains("CHAOS TEST DID NOT RUN");
    }

    @ParameterizedTest
    @CsvSource({"3.5.16, 5.12, 1.21", "4.2.1, 6., 2.0"})
    void spring_boot_keeps_its_dependencies_and_faultline_runs_on_them(String boot, String junit, String testcontainers)
            throws Exception {
        ExampleProject.copy(Path.of("src/it/build-tools"), project);
        unpackLibraries();
        Path pom = project.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replace(">3.5.16<", ">" + boot + "<"));
        String list = "dependency:list -Dsort -DincludeScope=runtime -DoutputFile=";

        maven(list + "without.txt").exitsWith(0);
        String output = maven(list + "with.txt -Pfaultline -Dfaultline.docker=required verify")
                .exitsWith(0);

        assertThat(project.resolve("with.txt"))
                .hasSameTextualContentAs(project.resolve("without.txt"))
                .content()
                .contains("netty", "jackson");
        assertThat(output)
                .contains("Tests run: 3, Failures: 0, Errors: 0, Skipped: 0")
                .doesNotContain("Faultline supports");
        assertThat(new ExampleProject(project, List.of()).jars("com.example.builds.ContainersIT"))
                .anyMatch(jar -> jar.startsWith("junit-jupiter-api-" + junit))
                .anyMatch(jar -> jar.startsWith("testcontainers-" + testcontainers));
    }

    @Test
    void gradle_runs_the_tests_and_the_command_of_a_failure_repeats_only_that_run() throws Exception {
        assumeTrue(shell(home, "command -v gradle").code() == 0, "Gradle is not installed");
        ExampleProject.copy(Path.of("src/it/build-tools"), project);
        unpackLibraries();
        Files.writeString(project.resolve("gradle.properties"), "faultlineVersion=" + version);
        String again = "FAULTLINE_TEST_MATRIX=nodes=5 FAULTLINE_TEST_SEED=3 gradle :chaosTest --rerun --tests"
                + " com.example.builds.OverlookedTest.staleReads";

        assertThat(shell(project, "gradle chaosTest").exitsWith(1))
                .contains("7 tests completed, 4 failed\n", "did not examine the verdict", "again:  " + again)
                .doesNotContain("ContainersIT");
        assertThat(shell(project, again).exitsWith(1)).contains("1 test completed, 1 failed", "again:  " + again);
    }
}
