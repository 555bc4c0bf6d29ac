package dev.faultline.node.real;

import dev.faultline.node.NodeProgram;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A node in this process: its program, the event loop thread that calls it, and its sockets and files. */
@SuppressWarnings("FutureReturnValueIgnored") // Shutdown waits for the event loop, not for its tasks.
final class RealNode implements AutoCloseable {
    private static final int WAITING_CONNECTIONS = 128;
    private static final int PEER_SILENCE_SECONDS_MAX = 10;

    /**
     * This must not be 0, because a closed channel releases its port only in the event loop's next iteration. Without
     * that iteration, the port stays bound and accepts peers until the JVM exits.
     */
    private static final int QUIET_MILLIS = 1;

    private static final int END_MILLIS_MAX = 2000;

    private final NodeOptions options;
    private final NodeLog log;
    private final FileStorage storage;
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final ProgramInvoker steps;
    private final Peers peers;
    private final ClientConnections clients;
    private final NodeProgram program;
    private final RandomGenerator random = new SplittableRandom(new SecureRandom().nextLong());

    private RealNode(NodeOptions options, NodeProgram program, FileStorage storage, ProgramInvoker steps, NodeLog log) {
        this.options = options;
        this.program = program;
        this.storage = storage;
        this.steps = steps;
        this.log = log;
        this.peers = new Peers(options.self(), loop, random);
        this.clients = new ClientConnections((client, frame) -> steps.step(() -> program.request(client, frame)), log);
    }

    /**
     * Starts a node.
     *
     * @param failed receives the program's exception on the program's thread, after which the program is never called
     *     again
     * @throws IllegalStateException if a port cannot be bound
     */
    static RealNode start(NodeOptions options, NodeProgram program, PrintStream to, Consumer<Throwable> failed) {
        NodeLog log = new NodeLog(options.self(), to);
        FileStorage storage = FileStorage.open(options.data());
        RealNode node = new RealNode(options, program, storage, new ProgramInvoker(failed), log);
        try {
            node.run();
        } catch (RuntimeException e) {
            node.close();
            throw e;
        }
        return node;
    }

    private void run() {
        // Start the program before listening, so that no message or request can reach it first.
        loop.submit(() -> steps.step(this::begin)).syncUninterruptibly();
        PeerReceiver.Receiver receiver = (peer, message) -> steps.step(() -> program.receive(peer, message));
        listen(options.address().port(), pipeline -> {
            LengthPrefixFraming.addTo(pipeline, LengthPrefixFraming.PEER_BYTES_MAX);
            pipeline.addLast(new ReadTimeoutHandler(PEER_SILENCE_SECONDS_MAX));
            pipeline.addLast(new PeerReceiver(receiver, log));
        });
        listen(options.clientPort(), pipeline -> {
            LengthPrefixFraming.addTo(pipeline, LengthPrefixFraming.CLIENT_BYTES_MAX);
            pipeline.addLast(clients.handler());
        });
        log.log("listens to nodes on port " + options.address().port() + " and to clients on port "
                + options.clientPort());
    }

    private void begin() {
        options.peers().forEach(peers::locate);
        program.start(new RealEnv(options.self(), loop, steps, peers, clients, storage, random, log));
    }

    private void listen(int port, Consumer<ChannelPipeline> handlers) {
        try {
            new ServerBootstrap()
                    .group(loop)
                    .channel(NioServerSocketChannel.class)
                    .option(ChannelOption.SO_BACKLOG, WAITING_CONNECTIONS)
                    .option(ChannelOption.SO_REUSEADDR, true)
                    .childOption(ChannelOption.TCP_NODELAY, true)
                    .childOption(
                            ChannelOption.WRITE_BUFFER_WATER_MARK,
                            new WriteBufferWaterMark(
                                    ClientConnections.WAITING_BYTES_MAX / 2, ClientConnections.WAITING_BYTES_MAX))
                    .childHandler(new ChannelInitializer<Channel>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            handlers.accept(channel.pipeline());
                        }
                    })
                    .bind(port)
                    .syncUninterruptibly();
        } catch (Exception e) {
            throw new IllegalStateException("cannot listen on port " + port + ": " + e.getMessage(), e);
        }
    }

    /** Shuts down gracefully: stops calling the program, closes the connections and unlocks the directory. */
    @Override
    public void close() {
        loop.submit(() -> {
            steps.end();
            peers.close();
        });
        loop.shutdownGracefully(QUIET_MILLIS, END_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .syncUninterruptibly();
        storage.close();
    }
}
