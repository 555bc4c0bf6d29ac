package com.example.builds;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.faultline.clients.ClientKinds;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.image.Systems;
import dev.faultline.harness.junit.ChaosRun;
import dev.faultline.harness.junit.ChaosTest;
import dev.faultline.harness.junit.Seeds;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.workloads.register.Register;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/** Uses the versions of JUnit, Testcontainers, Jackson and Netty that the build has selected. */
@ChaosTest(workload = Register.class, faults = "kill", faultHold = "2s", seconds = 12, rate = 30, nodes = 1)
class ContainersIT {
    static final SystemUnderTest STORE = Systems.of(
                    ContainersIT::etcd, (container, node, cluster) -> container.withEnv("ETCD_NAME", node.name()))
            .ports(Ports.client(2379))
            .client(ClientKinds.of("etcd://{host}:2379"))
            .build();

    private static GenericContainer<?> etcd() {
        return new GenericContainer<>("faultline/etcd")
                .withCreateContainerCmdModifier(container -> container.withEntrypoint("etcd"))
                .withEnv("ETCD_LISTEN_CLIENT_URLS", "http://0.0.0.0:2379")
                .withEnv("ETCD_ADVERTISE_CLIENT_URLS", "http://localhost:2379")
                .withExposedPorts(2379)
                .waitingFor(Wait.forHttp("/health"));
    }

    @Seeds(values = 1)
    void keepsWhatItAcknowledged(ChaosRun run) {
        assertThat(run).isValid().everyFaultProved();
        assertThat(run.report()).isNotEmptyFile();
    }

    @Test
    void testcontainersStillWorksByItself() throws Exception {
        try (GenericContainer<?> etcd = etcd()) {
            etcd.start();
            assertThat(etcd.execInContainer("etcd", "--version").getStdout()).contains("etcd Version");
        }
    }

    @Test
    void onlyAnOldKafkaDriverIsRejected() {
        Throwable thrown = catchThrowable(() -> ClientKinds.of("kafka://{host}:9092"));
        if (System.getProperty("java.class.path").contains("kafka-clients-3.")) {
            assertThat(thrown).hasMessageContaining("needs kafka-clients 4.1 or newer");
        } else {
            assertThat(thrown).isNull();
        }
    }
}
