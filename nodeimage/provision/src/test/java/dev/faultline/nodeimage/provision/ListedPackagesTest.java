package dev.faultline.nodeimage.provision;

import static dev.faultline.nodeimage.provision.ScriptedMachine.fails;
import static dev.faultline.nodeimage.provision.ScriptedMachine.says;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ListedPackagesTest {
    private final ScriptedMachine machine = new ScriptedMachine();

    private void fetch(String file) {
        new ListedPackageDownloader(machine, "patroni-18").fetch(Set.of(file), Path.of("context"));
    }

    @Test
    void packages_are_for_the_engines_processor_and_the_images_glibc() {
        machine.on("docker version", says("arm64\n")).on("micromamba", says("")).on("pip3", says(""));
        fetch("conda.txt");
        CommandSpec create = machine.commands.get(machine.commands.size() - 1);
        assertThat(create.words()).contains("--platform=linux-aarch64").doesNotContain("--quiet");
        assertThat(create.environment()).containsEntry("CONDA_OVERRIDE_GLIBC", "2.36");
        fetch("requirements.txt");
        assertThat(machine.lines()).last().asString().contains("--platform=manylinux_2_28_aarch64");
    }

    @Test
    void an_image_without_lists_needs_no_client() {
        fetch("Dockerfile");
        assertThat(machine.commands).isEmpty();
    }

    @Test
    void a_missing_client_and_a_missing_package_are_told() {
        machine.on("micromamba --version", fails("not found"));
        assertThatThrownBy(() -> fetch("conda.txt")).hasMessage("the image of patroni-18 needs micromamba on the PATH");

        machine.on("pip3 --version", says("pip 25")).on("pip3 download", fails("no matching distribution"));
        assertThatThrownBy(() -> fetch("requirements.txt"))
                .hasMessageStartingWith("downloading the packages of patroni-18");
    }
}
