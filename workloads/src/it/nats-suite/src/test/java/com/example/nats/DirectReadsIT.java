package com.example.nats;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;

import dev.faultline.harness.junit.ChaosRun;
import dev.faultline.harness.junit.ChaosTest;
import dev.faultline.harness.junit.Option;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.workloads.register.Register;
import org.junit.jupiter.api.Test;

/** The schedule keeps one follower half a second behind the others, which is too little to cause an election. */
@ChaosTest(
        workload = Register.class,
        schedule = "src/test/resources/slow-follower.json",
        nodes = 3,
        seconds = 15,
        rate = 50,
        opTimeout = "5s",
        seed = 1)
class DirectReadsIT {
    static final SystemUnderTest NATS = Nats.SYSTEM;

    /** NATS 2.9 also has a bug in compare-and-set, which must not pass for a stale read. */
    @Test
    @Option("reads=direct")
    @Option("cas=no")
    void registersAreStaleWhereAnyReplicaAnswers(ChaosRun run) {
        assertThat(run).isInvalid().because("is not linearizable").injected("slow");
    }
}
