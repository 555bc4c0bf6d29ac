package com.example.builds;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;

import dev.faultline.harness.junit.ChaosRun;
import dev.faultline.harness.junit.ChaosTest;
import dev.faultline.harness.junit.Matrix;
import dev.faultline.harness.junit.Seeds;
import dev.faultline.systems.leader.SingleLeader;
import dev.faultline.workloads.register.Register;

/** This test must fail: local reads are stale, and the test does not examine the verdict. */
@ChaosTest(
        system = SingleLeader.class,
        workload = Register.class,
        faults = "partition",
        seconds = 20,
        rate = 100,
        options = "reads=local")
class OverlookedTest {
    @Seeds(values = {1, 3})
    @Matrix(
            name = "nodes",
            values = {"3", "5"})
    void staleReads(ChaosRun run) {
        assertThat(run).everyFaultProved();
    }
}
