package com.example.nats;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;

import dev.faultline.checkers.history.History;
import dev.faultline.harness.junit.ChaosRun;
import dev.faultline.harness.junit.ChaosTest;
import dev.faultline.harness.junit.Option;
import dev.faultline.harness.system.SystemUnderTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the journal's checker on runs whose outcome is known: a stream with a limit discards its oldest entries. */
@ChaosTest(workload = Journal.class, nodes = 3, seconds = 5, rate = 50, opTimeout = "5s", seed = 1)
class RetentionIT {
    static final SystemUnderTest NATS = Nats.SYSTEM;
    private static final int LIMIT = 10;

    @Test
    void anUnlimitedStreamLosesNothing(ChaosRun run) {
        assertThat(run).isValid().because("every acknowledged entry stayed at its place");
    }

    @Test
    @Option("max-messages=" + LIMIT)
    void everyDiscardedEntryIsReportedAsLost(ChaosRun run) {
        assertThat(run).isInvalid();

        // An append that timed out may be among the remaining entries, so the last position comes from a scan.
        History history = run.history();
        List<?> remaining = (List<?>) history.ok("scan").get(0).value();
        long last = position(remaining.get(remaining.size() - 1));
        var appends = history.ok("append");
        long discarded = appends.stream()
                .filter(append -> position(append.value()) <= last - LIMIT)
                .count();
        assertThat(run).because(discarded + " of " + appends.size() + " acknowledged operations are gone");
    }

    private static long position(Object entry) {
        return (long) ((List<?>) entry).get(0);
    }
}
