package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Terminal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** {@code init --upgrade-to} on the guide's shop with two replicas, whose old version misreads the prices of the new one. */
@ExtendWith(Containers.class)
@Tag("slow")
@Isolated // It replaces System.out.
class InitUpgradeIT {
    private static final Path SHOP = Path.of("../docs/examples/shop");
    private static final String OF_DEPLOYMENT = "(?m)^  upgrade: .*\\n|^    survives-deploy:(?s:.*)";

    @Test
    void all_three_claims_are_tried_and_a_rollback_that_fails_is_not_claimed(@TempDir Path folder) throws Exception {
        try (Stream<Path> files = Files.list(SHOP)) {
            for (Path source : files.filter(Files::isRegularFile).toList()) {
                String name = String.valueOf(source.getFileName()).replace("replicas", "compose.override");
                Files.writeString(folder.resolve(name), Files.readString(source).replaceAll(OF_DEPLOYMENT, ""));
            }
        }
        Files.writeString(folder.resolve(".env"), "BASE=" + Containers.baseImage());
        Path file = folder.resolve("compose.yaml");
        String before = Files.readString(file);

        Terminal.Ended ended = Terminal.run("init", file.toString(), "--upgrade-to", "next.yaml");

        assertThat(ended.code()).as("%s", ended).isZero();
        assertThat(String.join("\n", ended.out()))
                .containsSubsequence(
                        "keeps data    held", "side by side  FAILED", "rollback      FAILED", "side-by-side: false");
        assertThat(file)
                .content()
                .startsWith(before)
                .contains(
                        "survives-deploy: {workload: journey, faults: [upgrade]}",
                        "survives-migration: {workload: journey, trap: every-migration-call}",
                        "side-by-side: true  # Observed:",
                        "rollback: false  # Observed:");
    }
}
