package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.faultline.docker.DockerSource;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.ProviderSource.Steps;
import dev.faultline.harness.option.Options;
import dev.faultline.systems.zookeeper.ZooKeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.KeeperException.SessionExpiredException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A leader of ZooKeeper that was paused until another one had been elected and had written: when it goes on, it does not know yet that it
 * was replaced. Its clients ask it for a value that was overwritten before they asked.
 */
@ExtendWith(Containers.class)
@OfSystem("zookeeper")
@Tag("slow")
class ReplacedLeaderIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int TRIES = 100;
    private static final int TRIES_A_PAUSE = 100;
    private static final int PAUSES_MOST = 12;

    private final ZooKeeper zookeeper = new ZooKeeper();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private long written;

    /** Reads of one kind. One that the replaced leader did not answer is a try as well: it was not stale. */
    private static final class Tally {
        private final String reads;
        private int tries;
        private int answered;
        private int stale;

        Tally(String reads) {
            this.reads = reads;
        }

        @Override
        public String toString() {
            return "reads=" + reads + ": " + stale + " stale of " + answered + " answered of " + tries;
        }
    }

    private static final class Silence implements Steps {
        @Override
        public void step(String name, String detail, long millis) {}

        @Override
        public void working(String name, String activity) {}
    }

    private record Try(Tally tally, Registers registers) {}

    @Test
    void it_answers_reads_after_a_sync_with_what_was_overwritten_and_never_reads_through_the_quorum() throws Exception {
        Tally quorum = new Tally("quorum");
        Tally sync = new Tally("sync");
        try (Cluster cluster = new DockerSource()
                .ready(zookeeper.image(), new Silence())
                .provide("replaced-leader", 3, zookeeper.ports())) {
            cluster.nodes().forEach(node -> zookeeper.start(node, cluster, options("quorum"), true));
            for (int pause = 0; pause < PAUSES_MOST && (quorum.tries < TRIES || sync.stale == 0); pause++) {
                await().atMost(PATIENCE)
                        .until(() -> zookeeper
                                .recovered(cluster, Duration.ofSeconds(2))
                                .isEmpty());
                replaceTheLeader(cluster, List.of(quorum, sync));
            }
        } finally {
            threads.shutdownNow();
        }
        System.out.println(quorum + "; " + sync);
        assertThat(quorum.tries).isGreaterThanOrEqualTo(TRIES);
        assertThat(quorum.stale).isZero();
        assertThat(sync.stale).isPositive();
    }

    private void replaceTheLeader(Cluster cluster, List<Tally> tallies) throws Exception {
        Node old = zookeeper.leader(cluster).orElseThrow();
        Node other = cluster.nodes().stream()
                .filter(node -> !node.equals(old))
                .findFirst()
                .orElseThrow();
        await().atMost(PATIENCE).until(() -> writes(old));
        List<Try> tries = new ArrayList<>();
        for (int i = 0; i < TRIES_A_PAUSE; i++) {
            for (Tally tally : tallies) {
                tries.add(new Try(tally, zookeeper.registers(old, options(tally.reads), TIMEOUT)));
            }
        }
        old.shell().exec("pkill", "-STOP", "java").orThrow();
        await().atMost(PATIENCE).until(() -> writes(other));
        List<Callable<Void>> reads = new ArrayList<>();
        tries.forEach(attempt -> reads.add(() -> read(attempt)));
        reads.add(() -> {
            old.shell().exec("pkill", "-CONT", "java").orThrow();
            return null;
        });
        for (Future<Void> read : threads.invokeAll(reads)) {
            read.get();
        }
    }

    private Void read(Try attempt) throws Exception {
        Long seen;
        try (Registers registers = attempt.registers) {
            seen = registers.read("k");
            assertThat(seen).as("a value that was written").isBetween(1L, written);
        } catch (ConnectionLossException | SessionExpiredException | TimeoutException e) {
            // A leader drops its clients when it steps down. Any other exception is a bug in the client.
            seen = null;
        }
        synchronized (attempt.tally) {
            attempt.tally.tries++;
            attempt.tally.answered += seen == null ? 0 : 1;
            attempt.tally.stale += seen == null || seen == written ? 0 : 1;
        }
        return null;
    }

    /** Reads the value back, because quorum reads that always failed would never be stale either. There may be no leader yet. */
    private boolean writes(Node node) {
        try (Registers registers = zookeeper.registers(node, options("quorum"), Duration.ofSeconds(1))) {
            registers.write("k", written + 1);
            written++;
            return Objects.equals(registers.read("k"), written);
        } catch (Exception e) {
            return false;
        }
    }

    private Options options(String reads) {
        return Options.resolve(zookeeper.options(), Map.of("reads", reads));
    }
}
