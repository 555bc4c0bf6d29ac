package dev.faultline.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.checkers.history.Operation;
import dev.faultline.harness.junit.Chaos;
import dev.faultline.harness.junit.ChaosRun;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.systems.leader.SingleLeader;
import dev.faultline.workloads.lock.Lock;
import dev.faultline.workloads.set.GrowOnlySet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoutingTest {
    private static final long SECOND = 1_000_000_000;

    @TempDir
    Path results;

    @Test
    void withPrimaryAllClientsFollowTheLeaderAndFinalReadsReachEveryNode() throws InterruptedException {
        ChaosRun run = leaderKilled("primary");
        Window kill = run.faults().faults().get(0);
        String next = run.metrics().recovery().get(0).failover().leader();
        assertThat(nodes(run, 0, kill.injectStart())).containsExactlyElementsOf(kill.targets());
        assertThat(nodes(run, kill.healStart() - SECOND, kill.healStart())).containsExactly(next);
        assertThat(nodes(run, run.faults().recovery().recoveredAt(), Long.MAX_VALUE))
                .hasSize(3);
        assertThat(run.metrics().recovery().get(0).recovery().nanos()).isPositive();
    }

    @Test
    void withBalancedClientsLeaveANodeThatIsDownAndReturnToIt() throws InterruptedException {
        ChaosRun run = leaderKilled("balanced");
        Window kill = run.faults().faults().get(0);
        assertThat(nodes(run, kill.healStart() - 2 * SECOND, kill.healStart()))
                .hasSize(2)
                .doesNotContainAnyElementsOf(kill.targets());
        assertThat(nodes(run, kill.healEnd(), 16 * SECOND)).hasSize(3);
    }

    @Test
    void aWorkloadWhoseClientsHoldStateIsRejected() {
        Chaos locks = Chaos.test(new SingleLeader(), new Lock()).option("routing", "primary");
        assertThatThrownBy(locks.results(results)::run).hasMessageContaining("option(\"routing\"): must be pinned");
    }

    private ChaosRun leaderKilled(String routing) throws InterruptedException {
        ChaosRun run = Chaos.test(new SingleLeader(), new GrowOnlySet())
                .nodes(3)
                .rate(20)
                .timeLimit(Duration.ofSeconds(16))
                .faults("kill")
                .targets("leader")
                .option("routing", routing)
                .seed(1)
                .results(results)
                .run();
        assertThat(run.verdict().verdict()).isEqualTo("valid");
        List<Operation> operations = run.history().operations();
        assertThat(operations.stream()
                        .collect(Collectors.groupingBy(
                                Operation::process, Collectors.mapping(Operation::node, Collectors.toSet())))
                        .values())
                .allMatch(nodesOfProcess -> nodesOfProcess.size() == 1);
        return run;
    }

    private static Set<String> nodes(ChaosRun run, long from, long to) {
        return run.history().operations().stream()
                .filter(operation -> operation.invokedAt() >= from && operation.invokedAt() < to)
                .map(Operation::node)
                .collect(Collectors.toSet());
    }
}
