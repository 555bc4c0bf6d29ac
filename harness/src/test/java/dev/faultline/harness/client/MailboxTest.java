package dev.faultline.harness.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.faultline.harness.operation.Invocation;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class MailboxTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void each_attempt_arrives_once_and_who_gets_none_sleeps_until_interrupted(boolean soon)
            throws InterruptedException {
        Mailbox there = new Mailbox();
        Mailbox back = new Mailbox();
        FutureTask<Void> echo = new FutureTask<>(() -> {
            while (true) {
                back.put(there.take(soon));
            }
        });
        Thread thread = new Thread(echo);
        thread.setDaemon(true);
        thread.start();
        for (int i = 0; i < 300; i++) {
            InvocationAttempt attempt = new InvocationAttempt(new Invocation(0, 0, 0, "write", i), completion -> {});
            there.put(attempt);
            assertThat(back.take(false)).isSameAs(attempt);
        }
        await().until(() -> thread.getState() == Thread.State.WAITING);
        thread.interrupt();
        assertThatThrownBy(echo::get).hasCauseInstanceOf(InterruptedException.class);
    }

    @Test
    void a_rush_is_a_high_rate_and_ends_with_the_first_pause() {
        HighRateDetector rush = new HighRateDetector();
        assertThat(LongStream.range(0, 5000).filter(i -> rush.includes(i * 20_000, 32, 99)))
                .isEmpty();
        assertThat(LongStream.range(0, 5000).filter(i -> rush.includes(1_000_000_000 + i * 10_000, 0, 99)))
                .hasSize(4000);
        assertThat(rush.includes(2_000_000_000, 99, 99)).isFalse();
    }

    @Test
    void crowded_clients_rush_at_a_lower_rate() {
        HighRateDetector rush = new HighRateDetector();
        assertThat(LongStream.range(0, 5000).filter(i -> rush.includes(i * 130_000, 99, 99)))
                .isEmpty();
        assertThat(LongStream.range(0, 5000).filter(i -> rush.includes(1_000_000_000 + i * 120_000, 33, 99)))
                .hasSize(4000);
    }

    @Test
    void a_paced_load_that_catches_up_after_a_stall_is_no_rush() {
        HighRateDetector rush = new HighRateDetector();
        assertThat(LongStream.range(0, 5000).filter(i -> rush.includes(i * 20_000, i % 1000 < 200 ? 99 : 2, 99)))
                .isEmpty();
    }
}
