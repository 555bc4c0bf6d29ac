package dev.faultline.harness.run.internal.results;

import dev.faultline.harness.system.SystemUnderTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds the commit of the user's project. */
final class ProjectCommit {
    private static final int SECONDS_MAX = 5;

    private ProjectCommit() {}

    /** The directory of the file that describes the system, or else the working directory. */
    static Path project(SystemUnderTest system) {
        return system.origin()
                .map(origin -> Path.of(origin.word().split(",", -1)[0]).toAbsolutePath())
                .filter(Files::exists)
                .map(path -> Files.isDirectory(path) ? path : path.getParent())
                .orElse(Path.of("."));
    }

    /** Prefers {@code FAULTLINE_COMMIT}, then Git's answer, and then the variables of GitHub, GitLab and Jenkins. */
    static Optional<String> of(Path project, Map<String, String> environment) {
        return variable(environment, "FAULTLINE_COMMIT")
                .or(() -> head(project))
                .or(() -> variable(environment, "GITHUB_SHA", "CI_COMMIT_SHA", "GIT_COMMIT"))
                .map(commit -> commit.strip().replaceFirst("^([0-9a-f]{12})[0-9a-f]{28,}$", "$1"));
    }

    private static Optional<String> variable(Map<String, String> environment, String... names) {
        return Stream.of(names)
                .map(name -> environment.getOrDefault(name, ""))
                .filter(value -> !value.isBlank())
                .findFirst();
    }

    private static Optional<String> head(Path project) {
        try {
            Process git = new ProcessBuilder("git", "-C", project.toString(), "rev-parse", "--verify", "HEAD")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                return git.waitFor(SECONDS_MAX, TimeUnit.SECONDS) && git.exitValue() == 0
                        ? Optional.of(new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                        : Optional.empty();
            } finally {
                git.destroy();
            }
        } catch (IOException e) {
            return Optional.empty(); // Git is not installed.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
