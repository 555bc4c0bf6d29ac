package dev.faultline.harness.client;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Options;
import java.time.Duration;
import java.util.List;

/**
 * Kafka-style message logs. There are as many logs as nodes; their keys start at 0, and they are initially empty. A
 * connection is both a producer and a consumer. The consumer either is assigned logs or subscribes, but not both.
 * Methods throw {@link DefiniteFailure} if the operation had no effect; any other exception means that its outcome is
 * unknown.
 */
public interface MessageLogs extends Service {
    /** Returns the offset at which the message was acknowledged. */
    long send(Message message) throws Exception;

    /** Sends these in one transaction, commits it, and returns their offsets. */
    List<Long> sendAndCommit(List<Message> messages) throws Exception;

    /** Sends these in one transaction, and aborts it. */
    void sendAndAbort(List<Message> messages) throws Exception;

    /** Makes later polls read these logs, each from this connection's last position or else from its beginning. */
    void assign(List<Integer> keys) throws Exception;

    /**
     * Joins the single consumer group, whose members divide all logs among them. A consumer that is already a member
     * leaves first. The group's offsets advance past the messages of a poll only when that member polls again.
     */
    void subscribe() throws Exception;

    /** Returns some of the next messages. The result may be empty only if the system responded during the call. */
    List<Entry> poll() throws Exception;

    /** Reads these logs from beginning to end, without changing the position of later polls. */
    List<Entry> read(List<Integer> keys) throws Exception;

    /** A value for the log of that key. */
    record Message(int key, long value) {}

    /** A message with its offset in the log. */
    record Entry(int key, long offset, long value) {}

    /** A system that offers logs. */
    interface Offered {
        /**
         * Opens a connection that uses that node to locate the logs. It gives up on a request after {@code timeout}.
         */
        MessageLogs messageLogs(Node node, Options options, Duration timeout) throws Exception;

        /** Whether the system promises, with these options, to deliver each acknowledged message once and in order. Default: false. */
        default boolean guaranteesLogs(Options options) {
            return false;
        }
    }
}
