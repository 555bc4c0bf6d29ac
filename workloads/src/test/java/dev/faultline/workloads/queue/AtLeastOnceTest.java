package dev.faultline.workloads.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.collections.TotalQueueChecker;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.TellsLosses;
import dev.faultline.harness.client.BrokerQueues;
import dev.faultline.harness.client.Queues;
import dev.faultline.harness.client.Workload.Shape;
import dev.faultline.harness.option.Options;
import dev.faultline.systems.leader.SingleLeader;
import dev.faultline.workloads.VirtualClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AtLeastOnceTest {
    private static final Queue WORKLOAD = new Queue();
    private static final Shape SHAPE = new Shape(3, 6, 100, Duration.ofSeconds(20));
    private static final Options OPTIONS = Options.resolve(List.of(), Map.of()).with("queue-is", "at-least-once");

    /** Messages that nobody has acknowledged, each with the time from which on it is delivered; 0 if it never was. */
    private final Map<Long, Long> kept = new LinkedHashMap<>();

    private final VirtualClients<Queues> clients =
            new VirtualClients<>(WORKLOAD, SHAPE, OPTIONS, node -> new Consumer(), 1);
    private Duration againAfter = Duration.ofSeconds(30);

    /** A connection to a broker in memory. */
    private final class Consumer implements BrokerQueues {
        private final List<Long> got = new ArrayList<>();

        @Override
        public void enqueue(String queue, long value) {
            kept.put(value, 0L);
        }

        @Override
        public @Nullable Long dequeue(String queue) {
            for (Map.Entry<Long, Long> message : kept.entrySet()) {
                if (message.getValue() <= clients.nanos()) {
                    message.setValue(clients.nanos() + againAfter.toNanos());
                    got.add(message.getKey());
                    return message.getKey();
                }
            }
            return null;
        }

        @Override
        public void acknowledge(String queue) {
            got.forEach(kept::remove);
            got.clear();
        }

        @Override
        public boolean isEmpty(String queue) {
            return kept.isEmpty();
        }

        @Override
        public void close() {}
    }

    @Test
    void the_drain_waits_for_what_comes_again_and_that_is_valid_and_counted() {
        Finding finding = WORKLOAD.checker(OPTIONS).find(clients.run().history());

        assertThat(finding.verdict().word()).isEqualTo("valid");
        assertThat((Integer) finding.details().get("duplicated")).isPositive();
        assertThat((Integer) finding.details().get("reordered")).isPositive();
        assertThat(kept).isEmpty();
    }

    @Test
    void one_lost_message_is_found_by_name_though_many_dequeues_were_never_answered() {
        List<Long> lost = new ArrayList<>();
        clients.at(Duration.ofSeconds(15), () -> {
            lost.add(List.copyOf(kept.keySet()).get(kept.size() - 1));
            lost.forEach(kept::remove);
        });
        History history = clients.run().history();

        assertThat(WORKLOAD.checker(OPTIONS).check(history).word()).isEqualTo("invalid");
        assertThat(((TellsLosses) WORKLOAD.checker(OPTIONS))
                        .losses(history)
                        .orElseThrow()
                        .lost())
                .extracting(Operation::argument)
                .isEqualTo(lost);
        assertThat(new TotalQueueChecker().redelivers().check(history).word())
                .as("where these may have taken it")
                .isEqualTo("valid");
    }

    @Test
    void what_the_broker_still_holds_back_in_the_end_is_neither_lost_nor_safe() {
        againAfter = Duration.ofDays(1);
        History history = clients.run().history();

        assertThat(WORKLOAD.checker(OPTIONS).check(history).word()).isEqualTo("unknown");
        assertThat(((TellsLosses) WORKLOAD.checker(OPTIONS)).losses(history)).isEmpty();
    }

    @Test
    void a_system_whose_queues_are_objects_has_no_such_choice() {
        assertThat(WORKLOAD.options(new SingleLeader())).isEmpty();
    }
}
