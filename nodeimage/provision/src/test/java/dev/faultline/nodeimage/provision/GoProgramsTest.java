package dev.faultline.nodeimage.provision;

import static dev.faultline.nodeimage.provision.ScriptedMachine.fails;
import static dev.faultline.nodeimage.provision.ScriptedMachine.says;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class GoProgramsTest {
    private final ScriptedMachine machine =
            new ScriptedMachine().on("go version", says("go version go1.26.8 darwin/arm64"));

    private void build() {
        new GoToolBuilder(machine).build("nats", Path.of("context"));
    }

    @Test
    void programs_are_built_for_nodes_whatever_this_machine_is() {
        machine.on("go -C context build", says(""));
        build();
        assertThat(machine.commands.get(machine.commands.size() - 1).environment())
                .containsEntry("GOOS", "linux")
                .containsEntry("CGO_ENABLED", "0");
    }

    @Test
    void a_build_that_fails_and_a_missing_go_are_told() {
        machine.on("go -C context build", fails("go.mod requires go >= 1.27"));
        assertThatThrownBy(this::build).hasMessageStartingWith("building the programs of nats");
        machine.on("go version", fails("not found"));
        assertThatThrownBy(this::build).hasMessageStartingWith("the image of nats needs a current Go");
    }
}
