package com.example.nats;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;

import dev.faultline.harness.junit.ChaosRun;
import dev.faultline.harness.junit.ChaosTest;
import dev.faultline.harness.junit.Option;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.workloads.register.Register;
import org.junit.jupiter.api.Test;

/** Faults hold 15 s, as it takes up to nine until another server leads. */
@ChaosTest(workload = Register.class, faults = {"partition", "kill"}, faultHold = "15s", nodes = 3, seed = 1)
class NatsIT {
    static final SystemUnderTest NATS = Nats.SYSTEM;

    @Test
    void registersAreLinearizable(ChaosRun run) {
        assertThat(run).isValid().everyFaultProved();
    }

    @Test
    @Option("cas=no")
    void registersAreLinearizableWithoutCompareAndSet(ChaosRun run) {
        assertThat(run).isValid();
    }
}
