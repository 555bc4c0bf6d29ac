package dev.faultline.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.client.BrokerQueues;
import dev.faultline.harness.client.Write;
import dev.faultline.harness.junit.internal.LambdaQueue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ShortFormsTest {
    private static final String QUEUE = BrokerQueues.QUEUE;

    private static void onAnotherThread(Write call) throws Exception {
        FutureTask<Object> task = new FutureTask<>(() -> {
            call.write(7);
            return null;
        });
        Thread thread = new Thread(task);
        thread.start();
        thread.join();
        task.get();
    }

    @Test
    void a_lock_may_be_granted_again_only_after_its_release_or_its_lease() throws Exception {
        LockContentionLoad careless =
                new LockContentionLoad(Duration.ofMinutes(10), (lock, owner) -> true, (lock, owner) -> {});
        careless.write(0);
        careless.write(14); // The same thread releases the lock.
        onAnotherThread(careless);
        assertThatThrownBy(() -> careless.write(21))
                .hasMessageStartingWith("owner-21 acquired lock-0 while owner-7 held it");

        LockContentionLoad expired =
                new LockContentionLoad(Duration.ofNanos(1), (lock, owner) -> true, (lock, owner) -> {});
        expired.write(0);
        onAnotherThread(expired);
        assertThat(expired.wasContended()).isFalse();
    }

    @Test
    void a_queue_is_empty_only_once_each_message_is_in_the_history_or_overdue() throws Exception {
        Deque<Long> broker = new ArrayDeque<>();
        LambdaQueue queue = new LambdaQueue(broker::add, broker::poll, Duration.ofMinutes(10));
        queue.enqueue(QUEUE, 5);
        onAnotherThread(timedOut -> queue.dequeue(QUEUE));
        assertThat(queue.isEmpty(QUEUE)).isFalse();
        assertThat(queue.dequeue(QUEUE)).isEqualTo(5);
        queue.acknowledge(QUEUE);
        assertThat(queue.isEmpty(QUEUE)).isTrue();

        LambdaQueue lossy = new LambdaQueue(id -> {}, () -> null, Duration.ZERO);
        lossy.enqueue(QUEUE, 5);
        assertThat(lossy.isEmpty(QUEUE)).isTrue();
    }
}
