package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.architecture.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Rebuilds members of the etcd example, whose image has no shell. */
@ExtendWith(Containers.class)
@Tag("slow")
class RebuildIT {
    @TempDir
    static Path example;

    @TempDir
    Path results;

    @BeforeAll
    static void buildBothReleases() throws IOException, InterruptedException {
        try (Stream<Path> files = Files.list(Manual.TOP.resolve("workloads/src/it/compose/etcd"))) {
            for (Path file : files.toList()) {
                Files.copy(file, example.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        String build = ". workloads/published-bugs/for-engine.sh && cd \"$1\" && go build -o etcd .";
        CurrentReleaseBugsIT.buildImage("sh", "-c", build, "build", example.toString());
        CurrentReleaseBugsIT.buildImage("workloads/published-bugs/build-image", "etcd", "3.6.18");
    }

    private Harness run(Path file, int exitCode, String... options) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("run", "--system=" + file, "--workload=set", "--rate=50"));
        words.addAll(List.of(options));
        Harness run = Harness.start(results, Map.of(), words.toArray(String[]::new));
        assertThat(run.exitCode()).as(run.output()).isEqualTo(exitCode);
        return run;
    }

    @Test
    void a_member_that_is_rebuilt_before_an_upgrade_can_be_relied_on() throws IOException, InterruptedException {
        Path schedule = Files.writeString(results.resolve("schedule.json"), """
            {"version": 1, "faults": [
              {"atMillis": 3000, "holdMillis": 2000, "kind": "membership", "shape": "rebuild", "targets": ["n2"]},
              {"atMillis": 15000, "holdMillis": 1000, "kind": "upgrade", "shape": "rolling", "targets": ["n1", "n2", "n3"]}]}
            """);
        Harness run = run(example.resolve("compose.yaml"), 0, "--schedule=" + schedule, "--time-limit=30");

        assertThat(run.verdict().claims())
                .flatExtracting(claim -> claim.evidence())
                .anySatisfy(evidence -> assertThat(evidence).contains("when only the rebuilt member b had"));
    }

    @Test
    void a_member_that_exits_for_lack_of_the_setting_is_no_violation() throws IOException, InterruptedException {
        String declared = Files.readString(example.resolve("compose.yaml"));
        Path file = Files.writeString(
                example.resolve("undeclared.yaml"), declared.substring(0, declared.indexOf("  rebuild:")));
        Harness run = run(file, 2, "--faults=membership", "--time-limit=8", "--recovery-time=5s");

        assertThat(run.verdict().causes().get(0).code()).isEqualTo("rebuild-undeclared");
    }
}
