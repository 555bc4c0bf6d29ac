package dev.faultline.node.real;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The connected clients. A client that does not read its responses is disconnected when its buffer is full. */
@SuppressWarnings("FutureReturnValueIgnored") // Channel handlers see failed writes and closes.
final class ClientConnections {
    static final int WAITING_BYTES_MAX = 32 << 20;

    private final Requests requests;
    private final NodeLog log;
    private final Map<Long, Channel> channels = new HashMap<>();
    private long latest;

    interface Requests {
        void request(long client, byte[] frame);
    }

    ClientConnections(Requests requests, NodeLog log) {
        this.requests = requests;
        this.log = log;
    }

    void answer(long client, byte[] frame) {
        @Nullable Channel channel = channels.get(client);
        if (channel == null) {
            return;
        }
        if (!channel.isWritable()) {
            channel.close();
            return;
        }
        channel.writeAndFlush(Unpooled.wrappedBuffer(frame), channel.voidPromise());
    }

    /** Creates the handler for a new client connection. */
    SimpleChannelInboundHandler<ByteBuf> handler() {
        return new Connection(++latest);
    }

    private final class Connection extends SimpleChannelInboundHandler<ByteBuf> {
        private final long client;

        Connection(long client) {
            this.client = client;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            channels.put(client, context.channel());
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
            requests.request(client, LengthPrefixFraming.bytes(frame));
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            channels.remove(client);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            log.refused(context.channel(), cause);
            context.close();
        }
    }
}
