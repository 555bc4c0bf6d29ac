package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.TestRecord;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Another job on the same engine gives the names of a run's images to an image of its own. */
@ExtendWith(Containers.class)
class MovedImageNamesIT {
    private static final String REPOSITORY =
            "faultline/moved-" + ProcessHandle.current().pid();

    /** Only {@code app} has a Dockerfile of its own. The base comes last, and has no container. */
    private static final String STACK = """
        x-etcd: &etcd
          entrypoint: [sh, -c, 'cat /commit; exec etcd --data-dir /tmp/data --listen-client-urls http://0.0.0.0:2379
            --advertise-client-urls http://localhost:2379']
        services:
          worker: {<<: *etcd, image: "REPOSITORY:app"}
          app: {<<: *etcd, image: "REPOSITORY:app", build: app}
          present: {<<: *etcd, image: "REPOSITORY:present"}
          base: {image: "REPOSITORY:base", build: base, scale: 0}
        x-faultline:
          entry: app
          client: etcd://{host}:{port}
          groups: {app: {port: 2379}, worker: {port: 2379}, present: {port: 2379}}
        """;

    /** Stands in for the other job. It moves the base's name just before its first use, and the others after each build. */
    private static final String DOCKER = """
        #!/bin/sh
        PATH=${PATH#*:}
        case "$*" in
          build*:app*) mkdir "$0.once" 2>/dev/null && docker tag REPOSITORY:theirs REPOSITORY:base ;;
          build*:base*) ;;
          *) exec docker "$@" ;;
        esac
        docker "$@" && docker tag REPOSITORY:theirs REPOSITORY:app && docker tag REPOSITORY:theirs REPOSITORY:present
        """;

    @TempDir
    Path project;

    @TempDir
    Path results;

    @AfterEach
    void removeImages() throws IOException, InterruptedException {
        for (String tag : List.of("app", "base", "present", "theirs")) {
            Harness.lines("docker", "rmi", REPOSITORY + ":" + tag);
        }
    }

    @Test
    void a_run_tests_the_images_that_it_built_or_found_and_then_releases_them() throws Exception {
        for (String commit : List.of("base", "present", "theirs")) {
            write(commit + "/Dockerfile", "FROM " + Containers.imageWithEtcd() + "\nCOPY commit /\n");
            write(commit + "/commit", "commit of " + commit + "\n");
        }
        for (String commit : List.of("present", "theirs")) {
            String context = project.resolve(commit).toString();
            Harness.lines("docker", "build", "--tag", REPOSITORY + ":" + commit, context);
        }
        write("app/Dockerfile", "ARG TAG=base\nFROM REPOSITORY:${TAG}\nLABEL part=app\n");
        Path docker = write("bin/docker", DOCKER);
        assertThat(docker.toFile().setExecutable(true)).isTrue();

        Harness run = Harness.start(
                results,
                Map.of("PATH", docker.getParent() + File.pathSeparator + System.getenv("PATH")),
                "run",
                "--system=" + write("compose.yaml", STACK),
                "--workload=set",
                "--time-limit=2",
                "--rate=20",
                "--seed=1");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(project.resolve("bin/docker.once")).exists();
        assertThat(loggedCommits(run))
                .containsExactlyInAnyOrder(
                        "app.log: commit of base", "worker.log: commit of base", "present.log: commit of present");
        assertThat(Json.read(run.folder().test(), TestRecord.class)
                        .environment()
                        .values())
                .filteredOn(value -> value.matches("sha256:\\w+ \\(" + REPOSITORY + ":(app|present)\\)"))
                .hasSize(3);
        assertThat(Harness.lines("docker", "images", "--format={{.Tag}}", "faultline/run"))
                .noneMatch(tag -> tag.contains("-" + run.pid() + "-"));
    }

    private Path write(String name, String text) throws IOException {
        Path file = project.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text.replace("REPOSITORY", REPOSITORY));
    }

    private static List<String> loggedCommits(Harness run) throws IOException {
        try (Stream<Path> files = Files.walk(run.folder().path().resolve("node logs"))) {
            List<String> lines = new ArrayList<>();
            for (Path log : files.filter(Files::isRegularFile).toList()) {
                Files.readAllLines(log).stream()
                        .filter(line -> line.contains("commit of "))
                        .forEach(line -> lines.add(log.getFileName() + ": " + line.replaceFirst(".*commit", "commit")));
            }
            return lines;
        }
    }
}
