package dev.faultline.systems.reference;

import dev.faultline.harness.time.Clock;
import dev.faultline.harness.time.Reply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client's TCP connection to a real node. The thread that awaits a response also reads frames and runs the timers. So
 * the connection belongs to one thread, and makes progress only while that thread waits.
 */
final class SocketConnection implements Connection {
    private record ScheduledTask(long nanos, long order, Runnable action) {}

    /** No two connections of this JVM have the same name, and a cluster's clients are in one JVM. */
    private static final AtomicLong COUNT = new AtomicLong();

    private final Clock clock = Clock.system();
    private final String name = "c" + COUNT.incrementAndGet();
    private final InetSocketAddress node;
    private final PriorityQueue<ScheduledTask> later =
            new PriorityQueue<>(Comparator.comparingLong(ScheduledTask::nanos).thenComparingLong(ScheduledTask::order));

    /** The callbacks to run if the connection breaks. */
    private final List<Runnable> unanswered = new ArrayList<>();

    private int answers;
    private long orders;
    private long deadline;
    private Consumer<byte[]> listener = frame -> {};
    private @Nullable FrameSocket socket;

    /**
     * Connects.
     *
     * @throws IOException when that fails within {@code timeout}
     */
    SocketConnection(InetSocketAddress node, Duration timeout) throws IOException {
        this.node = node;
        this.socket = new FrameSocket(node, timeout);
    }

    @Override
    public String name() {
        return name;
    }

    /** Reconnects first if the connection has broken. */
    @Override
    public void send(byte[] frame, Runnable broken) {
        unanswered.add(broken);
        try {
            FrameSocket open = socket;
            if (open == null) {
                open = new FrameSocket(node, Duration.ofNanos(Math.max(1, deadline - clock.nanos())));
                socket = open;
            }
            open.write(frame);
        } catch (IOException e) {
            hangUp();
        }
    }

    private void hangUp() {
        disconnect();
        List<Runnable> callbacks = List.copyOf(unanswered);
        unanswered.clear();
        answers = 0;
        callbacks.forEach(Runnable::run);
    }

    private void disconnect() {
        if (socket != null) {
            socket.close();
            socket = null;
        }
    }

    @Override
    public void listen(Consumer<byte[]> who) {
        listener = who;
    }

    @Override
    public void after(Duration time, Runnable action) {
        later.add(new ScheduledTask(clock.nanos() + time.toNanos(), ++orders, action));
    }

    @Override
    public <T extends @Nullable Object> T await(Duration timeout, Consumer<Consumer<Reply<T>>> request)
            throws Exception {
        deadline = clock.nanos() + timeout.toNanos();
        AtomicReference<@Nullable Reply<T>> first = new AtomicReference<>();
        request.accept(reply -> first.compareAndSet(null, reply));
        Reply<T> reply = first.get();
        while (reply == null) {
            if (clock.nanos() >= deadline) {
                throw new TimeoutException("no answer within " + timeout.toMillis() + " ms");
            }
            step();
            reply = first.get();
        }
        return valueOf(reply);
    }

    @SuppressWarnings("NullAway") // the value of a successful reply is null only if T is nullable
    private static <T extends @Nullable Object> T valueOf(Reply<T> reply) throws Exception {
        if (reply.failure() != null) {
            throw reply.failure();
        }
        return reply.value();
    }

    /** Runs the next timer that is due, or waits for a timer or a frame. */
    private void step() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        ScheduledTask next = later.peek();
        long now = clock.nanos();
        if (next != null && next.nanos() <= now) {
            later.remove();
            next.action().run();
            return;
        }
        long wait = (next == null ? deadline : Math.min(deadline, next.nanos())) - now;
        if (socket == null) {
            clock.pause(wait);
        } else {
            read(socket, wait);
        }
    }

    private void read(FrameSocket from, long nanosMax) {
        byte[] frame;
        try {
            frame = from.read(nanosMax);
        } catch (IOException e) {
            hangUp();
            return;
        }
        if (frame != null) {
            // Each request has one answer.
            if (++answers == unanswered.size()) {
                unanswered.clear();
                answers = 0;
            }
            listener.accept(frame);
        }
    }

    @Override
    public void close() {
        later.clear();
        disconnect();
    }
}
