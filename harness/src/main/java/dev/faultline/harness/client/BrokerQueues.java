package dev.faultline.harness.client;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Options;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Queues that keep a message until a consumer has acknowledged it, and deliver it again otherwise. A message is acknowledged only once it
 * stands in the history. So a dequeue of unknown outcome has taken nothing, and excuses no loss.
 */
public interface BrokerQueues extends Queues {
    /** The one queue that clients use. The system makes it before they begin. */
    String QUEUE = "messages";

    /** A message, which this call must not acknowledge; null when none came, which does not say that there is none. */
    @Override
    @Nullable
    Long dequeue(String queue) throws Exception;

    /**
     * Acknowledges what {@link #dequeue} has returned on this connection, and no other message. Called ahead of every operation, so that
     * often nothing is to be done. It need not wait for an answer.
     */
    void acknowledge(String queue) throws Exception;

    /**
     * Whether nothing will come any more: no message waits, and none is with a consumer that has not acknowledged it. False in doubt, since
     * what never came out of an empty queue is lost. It counts only once the cluster has recovered.
     */
    boolean isEmpty(String queue) throws Exception;

    /** A system whose queues deliver again. */
    interface Offered extends Queues.Offered {
        @Override
        BrokerQueues queues(Node node, Options options, Duration timeout) throws Exception;
    }
}
