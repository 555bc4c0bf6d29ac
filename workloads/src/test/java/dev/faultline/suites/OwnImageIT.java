package dev.faultline.suites;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;

import dev.faultline.clients.ClientKinds;
import dev.faultline.harness.image.Systems;
import dev.faultline.harness.junit.ChaosRun;
import dev.faultline.harness.junit.ChaosTest;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.workloads.register.Register;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testcontainers.containers.GenericContainer;

/** An image of one's own on trial. */
@ExtendWith(Containers.class)
@Tag("slow")
@Tag("release")
@ChaosTest(workload = Register.class, faults = "kill", seconds = 15, nodes = 1)
class OwnImageIT {
    static SystemUnderTest store() {
        return Systems.of(() -> new GenericContainer<>(Containers.imageWithEtcd())
                        .withCreateContainerCmdModifier(command -> command.withEntrypoint("etcd"))
                        .withExposedPorts(2379)
                        .withEnv("ETCD_LISTEN_CLIENT_URLS", "http://0.0.0.0:2379")
                        .withEnv("ETCD_ADVERTISE_CLIENT_URLS", "http://n1:2379"))
                .client(ClientKinds.of("etcd://{host}:2379"))
                .build();
    }

    @Test
    void keeps_what_it_acknowledged(ChaosRun run) {
        assertThat(run).isValid().everyFaultProved();
    }
}
