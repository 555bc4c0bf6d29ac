package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.nodeimage.provision.Progress;
import dev.faultline.nodeimage.provision.Provisioner;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Builds the images of the release set that {@code provision --all} does not know. {@code verify --release} runs it first, so that no
 * build takes the processor from a test. The Kubernetes cluster builds its image when it starts, while nothing else runs.
 */
@ExtendWith(Containers.class)
@Isolated
@Tag("slow")
class ReleaseImagesIT {
    @Test
    void the_images_of_the_suites_can_be_built(@TempDir Path scratch) throws Exception {
        Provisioner provisioner = Provisioner.ofThisMachine();
        String node = Containers.imageWithEtcd();
        ShopIT.buildImages();
        for (String image : List.of(
                provisioner.withPrometheus(node, Progress.silent()),
                provisioner.withTierPrograms(node, Progress.silent()),
                LentHosts.imageWithSystemd(scratch),
                EtcdReleases.image(EtcdUpgradeIT.FIVE, scratch),
                EtcdReleases.image(EtcdUpgradeIT.SIX, scratch))) {
            assertThat(Harness.lines("docker", "image", "inspect", "--format={{.Os}}", image))
                    .containsExactly("linux");
        }
    }
}
