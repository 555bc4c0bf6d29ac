package dev.faultline.nodeimage.provision;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.SystemUnderTest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** The image directories of all product modules. */
class ProductImagesTest {
    @Test
    void every_system_has_a_dockerfile_that_stands_on_the_node_image() {
        assertThat(SystemImage.names()).contains("redis").allSatisfy(system -> {
            SortedMap<String, byte[]> files = ClasspathResources.filesBelow("systems/" + system);
            assertThat(files).containsKey("Dockerfile");
            assertThat(new String(files.getOrDefault("Dockerfile", new byte[0]), UTF_8))
                    .contains("ARG BASE\nFROM ${BASE}\n");
        });
    }

    @Test
    void every_release_that_a_system_accepts_has_its_own_image() {
        List<String> images = ServiceLoader.load(SystemUnderTest.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(system ->
                        system.options().stream().anyMatch(o -> o.allowed().contains(Option.ANY_RELEASE)))
                .map(system -> system.image(Options.resolve(system.options(), Map.of("version", "20.1.2"))))
                .map(Optional::orElseThrow)
                .toList();

        assertThat(images).contains("etcd@20.1.2", "valkey@20.1.2").allSatisfy(image -> {
            SystemImage.requireKnown(image);
            assertThat(SystemImage.nameOf(image, "base").split(":")[1])
                    .isNotEqualTo(SystemImage.nameOf(image + "0", "base").split(":")[1]);
        });
        assertThat(SystemImage.below("kafka@3.8.0")).contains("kafka");
        assertThat(SystemImage.below("etcd@3.5.2")).isEmpty();
    }

    @Test
    void an_image_can_be_built_on_one_from_another_module() {
        assertThat(SystemImage.below("pipeline")).contains("kafka");
        assertThat(SystemImage.names()).contains("kafka");
    }
}
