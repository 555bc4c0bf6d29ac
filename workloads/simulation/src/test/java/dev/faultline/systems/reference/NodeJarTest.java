package dev.faultline.systems.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar that nodes get runs a node with nothing else on its class path. */
class NodeJarTest {

    @TempDir
    Path folder;

    @Test
    void a_node_begins_with_the_jar_alone() throws IOException, InterruptedException {
        Path jar = Files.write(folder.resolve("node.jar"), NodeJarBuilder.bytes());
        Process node = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-jar",
                        jar.toString(),
                        "--id=1")
                .redirectErrorStream(true)
                .start();
        String said = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(node.waitFor()).as(said).isEqualTo(254);
        assertThat(said).startsWith("faultline-node: unknown option --id=1");
    }
}
