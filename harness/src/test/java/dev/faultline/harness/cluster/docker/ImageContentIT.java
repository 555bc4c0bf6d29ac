package dev.faultline.harness.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Containerized.class)
class ImageContentIT {
    @TempDir
    Path folder;

    @Test
    @Tag("slow")
    void an_image_changes_only_with_its_layers_or_its_configuration() throws IOException {
        String first = contentWith("LABEL built=monday");

        assertThat(contentWith("LABEL built=tuesday")).isEqualTo(first);
        assertThat(contentWith("STOPSIGNAL SIGINT")).isNotEqualTo(first);
        assertThat(contentWith("COPY Dockerfile /")).isNotEqualTo(first);
    }

    private String contentWith(String instruction) throws IOException {
        Files.writeString(folder.resolve("Dockerfile"), "FROM " + Containerized.proxyImage() + "\n" + instruction);
        return GuestImages.content(GuestImages.required(Engine.client(), ImageBuild.of(folder)));
    }
}
