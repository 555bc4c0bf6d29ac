package dev.faultline.node.real;

import dev.faultline.node.Env;
import dev.faultline.node.Storage;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.Future;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** The environment of a real process: the machine's clocks, network, disk and random numbers. */
@SuppressWarnings("FutureReturnValueIgnored") // Steps handles a timer's exception, so its future is not needed.
record RealEnv(
        int self,
        EventLoopGroup loop,
        ProgramInvoker steps,
        Peers peers,
        ClientConnections clients,
        Storage storage,
        RandomGenerator random,
        NodeLog log)
        implements Env {
    @Override
    public long wallNanos() {
        Instant now = Instant.now();
        return TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
    }

    @Override
    public long monotonicNanos() {
        return System.nanoTime();
    }

    @Override
    public Timer after(long nanos, Runnable action) {
        Future<?> due = loop.schedule(() -> steps.step(action), Math.max(0, nanos), TimeUnit.NANOSECONDS);
        return () -> due.cancel(false);
    }

    @Override
    public void send(int peer, byte[] message) {
        peers.send(peer, message);
    }

    @Override
    public void locate(int peer, String address) {
        peers.locate(peer, Address.parse(address));
    }

    @Override
    public void answer(long client, byte[] frame) {
        clients.answer(client, frame);
    }

    @Override
    public void tell(Event event) {
        log.event(event);
    }
}
