package dev.faultline.systems.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.Sets;
import dev.faultline.harness.client.Transactions;
import dev.faultline.harness.client.VersionedTransactions.Isolation;
import dev.faultline.systems.TransactionsContract;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(30)
@Execution(ExecutionMode.CONCURRENT)
class ZooKeeperTransactionsTest extends TransactionsContract {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private LoneZooKeeper server;

    @BeforeEach
    void start() throws IOException {
        server = new LoneZooKeeper();
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Override
    protected Transactions open(Isolation isolation) throws Exception {
        return open(isolation, ReadMode.QUORUM);
    }

    private Transactions open(Isolation isolation, ReadMode reads) throws Exception {
        return new ZooKeeperTransactions(server.endpoint(), isolation, reads, TIMEOUT);
    }

    @Override
    protected void breakConnections(boolean broken) {
        server.breaksTheConnection = broken;
    }

    @Override
    protected long commits() {
        return server.requests.stream()
                .filter(request -> request.equals("multi"))
                .count();
    }

    @Test
    void a_transaction_that_read_what_is_not_there_leaves_nothing_behind() throws Exception {
        try (Transactions transactions = open(Isolation.SERIALIZABLE)) {
            assertThat(transactions.<List<Long>>transact(transaction -> transaction.list(1)))
                    .isEmpty();
            assertThat(transactions.<List<Long>>transact(transaction -> transaction.list(1)))
                    .isEmpty();
        }
    }

    @Test
    void a_serializable_transaction_that_was_shown_something_stale_is_aborted_though_it_only_reads() throws Exception {
        try (Transactions transactions = open(Isolation.SERIALIZABLE, ReadMode.PLAIN)) {
            transactions.transact(transaction -> {
                transaction.write(1, 5);
                return true;
            });
            server.writtenElsewhere("/record-row-1", 6);
            assertThatThrownBy(() -> transactions.transact(transaction -> transaction.read(List.of(1L))))
                    .isInstanceOf(DefiniteFailure.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"QUORUM, 6", "SYNC, 5", "PLAIN, 5"})
    void what_is_not_compared_may_be_stale_unless_it_is_read_through_the_quorum(ReadMode reads, long seen)
            throws Exception {
        try (Transactions transactions = open(Isolation.READ_COMMITTED, reads)) {
            transactions.transact(transaction -> {
                transaction.write(1, 5);
                return true;
            });
            server.writtenElsewhere("/record-row-1", 6);
            assertThat(transactions.<Map<Long, Long>>transact(transaction -> transaction.read(List.of(1L))))
                    .containsExactly(Map.entry(1L, seen));
        }
    }

    @Test
    void a_session_whose_connection_broke_under_a_call_is_not_used_again() throws Exception {
        try (ZooKeeperSession session = new ZooKeeperSession(server.endpoint(), TIMEOUT)) {
            session.await(session.get("/"));
            assertThat(session.isLost()).isFalse();
            breakConnections(true);
            assertThatThrownBy(() -> session.await(session.get("/"))).hasMessageContaining("ConnectionLoss");
            assertThat(session.isLost()).isTrue();
        }
    }

    @Test
    void a_set_holds_what_was_added() throws Exception {
        try (Sets set = new ZooKeeperSets(server.endpoint(), ReadMode.QUORUM, TIMEOUT)) {
            assertThat(set.read()).isEmpty();
            set.add(3);
            set.add(-4);
            set.add(3);
            server.writtenElsewhere("/element-5", 0);
            server.writtenElsewhere("/other", 0);
            assertThat(set.read()).containsExactlyInAnyOrder(3L, -4L, 5L);
        }
    }
}
