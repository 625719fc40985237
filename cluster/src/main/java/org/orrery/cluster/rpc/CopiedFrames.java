package org.orrery.cluster.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;

/**
 * Gives gRPC each frame of data in a buffer of its own size. gRPC keeps a frame until its call asks
 * for it, and a slice would keep all that was read with it: megabytes for each frame of a tunnel
 * whose reader waits. Event loop.
 */
final class CopiedFrames extends Http2FrameListenerDecorator {

  CopiedFrames(Http2FrameListener grpc) {
    super(grpc);
  }

  @Override
  public int onDataRead(
      ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean isLast)
      throws Http2Exception {
    int length = data.readableBytes();
    ByteBuf copy = data.alloc().ioBuffer(length, length);
    try {
      copy.writeBytes(data, data.readerIndex(), length);
      return super.onDataRead(context, stream, copy, padding, isLast);
    } finally {
      copy.release();
    }
  }
}
