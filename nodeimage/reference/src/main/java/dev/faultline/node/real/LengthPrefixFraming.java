package dev.faultline.node.real;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.flush.FlushConsolidationHandler;

/** Frames byte arrays on a stream with a four-byte big-endian length prefix. */
final class LengthPrefixFraming {
    /** The size limit of a client's frame. A larger length prefix closes the connection. */
    static final int CLIENT_BYTES_MAX = 16 << 20;

    /** The limit between nodes is higher, because a message may contain a client's frame. */
    static final int PEER_BYTES_MAX = 64 << 20;

    private static final int LENGTH_BYTES = 4;

    private LengthPrefixFraming() {}

    static void addTo(ChannelPipeline pipeline, int bytesMax) {
        pipeline.addLast(new FlushConsolidationHandler());
        pipeline.addLast(new LengthFieldBasedFrameDecoder(bytesMax + LENGTH_BYTES, 0, LENGTH_BYTES, 0, LENGTH_BYTES));
        pipeline.addLast(new LengthFieldPrepender(LENGTH_BYTES));
    }

    static byte[] bytes(ByteBuf frame) {
        return ByteBufUtil.getBytes(frame);
    }
}
