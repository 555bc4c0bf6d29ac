package dev.faultline.nodeimage.provision;

import static dev.faultline.nodeimage.provision.ScriptedMachine.says;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalKubernetesTest {
    private final ScriptedMachine machine = new ScriptedMachine();
    private final Provisioner provisioner;
    private final LocalKubernetes cluster;

    LocalKubernetesTest(@TempDir Path cache) {
        provisioner = new Provisioner(machine, new CacheFolder(cache));
        cluster = provisioner.kubernetes("k");
    }

    @Test
    void the_network_hides_no_route_of_the_machine() {
        // 0.0.0.0/0, a VPN's 0.0.0.0/1, 10.220.7.0/24 and 10.222.0.0/15
        String routes = """
            Iface Destination Gateway Flags RefCnt Use Metric Mask MTU Window IRTT
            eth0 00000000 0100A8C0 0003 0 0 0 00000000 0 0 0
            tun0 00000000 0100A8C0 0003 0 0 0 00000080 0 0 0
            tun0 0007DC0A 00000000 0001 0 0 0 00FFFFFF 0 0 0
            tun0 0000DE0A 00000000 0001 0 0 0 0000FEFF 0 0 0
            """;
        assertThat(IntStream.range(220, 230).filter(second -> LocalKubernetes.isRouted(second, routes)))
                .containsExactly(220, 222, 223);
    }

    @Test
    void a_wrong_number_of_nodes_is_rejected_before_anything_is_built() {
        assertThatThrownBy(() -> cluster.start(OptionalInt.of(10), Progress.silent()))
                .hasMessage("--nodes: must be from 1 to 9, not 10");
        assertThat(machine.lines()).isEmpty();
    }

    @Test
    void the_tools_image_is_pushed_only_to_a_registry_that_is_named() {
        for (String repository : List.of("team/tools", "tools", "registry.test", "registry.test/tools:1", "-a.b/c")) {
            assertThatThrownBy(() -> provisioner.pushKubernetesTools(repository, Progress.silent()))
                    .hasMessageStartingWith("--push-tools: must be");
        }
        assertThat(machine.lines()).isEmpty();
    }

    @Test
    void an_image_is_copied_only_to_the_nodes_that_lack_it() {
        machine.on("docker image inspect", says("sha256:1"))
                .on("docker ps", says("k-2 running 2 Up 2 minutes\nk-1 running 2 Up 2 minutes"))
                .on("docker exec k-1", says(""))
                .on("docker exec k-2", says("app:1=sha256:1"))
                .on("sh -c", says(""));

        cluster.load(List.of("app:1", "db"), Progress.silent());

        assertThat(machine.lines())
                .filteredOn(line -> line.startsWith("sh -c"))
                .singleElement()
                .asString()
                .endsWith("sh k-2 app:1=sha256:1");
    }

    @Test
    void loading_needs_the_image_and_the_cluster() {
        assertThatThrownBy(() -> cluster.load(List.of("app"), Progress.silent()))
                .hasMessage("--load: Docker has no image \"app\"; build or pull it first");
        machine.on("docker image inspect", says("sha256:1")).on("docker ps", says(""));
        assertThatThrownBy(() -> cluster.load(List.of("app"), Progress.silent()))
                .hasMessageContaining("the cluster k does not exist");
    }
}
