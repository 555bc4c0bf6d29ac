package dev.faultline.nodeimage.provision;

import static dev.faultline.nodeimage.provision.ScriptedMachine.says;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DebianTest {
    private final ScriptedMachine machine = new ScriptedMachine().on("apt-get", says(""));

    private List<String> installed() {
        return machine.lines().stream()
                .filter(line -> line.contains(" install "))
                .map(line -> line.replaceAll(".* --no-install-recommends ", ""))
                .toList();
    }

    @Test
    void the_client_is_installed_by_itself_where_the_engine_comes_without_one() {
        new OsReleaseAndApt(machine).installDocker();
        assertThat(installed()).containsExactly("docker.io iptables", "docker-cli");
    }

    @Test
    void the_client_is_not_asked_for_where_the_engine_brought_it() {
        machine.on("docker --version", says("Docker version 20.10.24+dfsg1\n"));
        new OsReleaseAndApt(machine).installDocker();
        assertThat(installed()).containsExactly("docker.io iptables");
    }

    @Test
    void apt_hears_of_proxies_by_the_names_that_it_reads() {
        machine.variables.putAll(Map.of("HTTPS_PROXY", "http://proxy:1", "http_proxy", "http://proxy:2"));
        new OsReleaseAndApt(machine).install("anything");
        assertThat(machine.commands)
                .allSatisfy(command -> assertThat(command.environment())
                        .containsEntry("https_proxy", "http://proxy:1")
                        .containsEntry("http_proxy", "http://proxy:2"));
    }
}
