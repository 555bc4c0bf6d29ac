package com.example.raft;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;

import dev.faultline.harness.junit.ChaosRun;
import dev.faultline.harness.junit.ChaosTest;
import dev.faultline.harness.junit.Option;
import dev.faultline.harness.junit.Seeds;
import dev.faultline.workloads.register.Register;

@ChaosTest(
        system = MicroRaft.class,
        workload = Register.class,
        faults = {"partition", "kill", "pause"},
        seconds = 30,
        rate = 50,
        safetyOnly = true)
class MicroRaftIT {
    @Seeds(values = {1, 2, 3})
    void linearizableReadsAreLinearizable(ChaosRun run) {
        assertThat(run).isValid().everyFaultProved();
    }

    @Seeds(values = 58)
    @Option("reads=leader-lease")
    void aNewLeaderServesAStaleLeaseRead(ChaosRun run) {
        assertThat(run).isInvalid().because("is not linearizable");
    }
}
