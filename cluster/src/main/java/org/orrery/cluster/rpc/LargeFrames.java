package org.orrery.cluster.rpc;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Settings;

/**
 * Asks the other end of a connection for larger frames than HTTP/2's 16 KiB; gRPC has no option for
 * that. The journal, rows and copies of files would else cost more by their frames than by their
 * bytes. Event loop.
 */
final class LargeFrames extends ChannelInboundHandlerAdapter {

  private static final int FRAME_BYTES = 256 << 10;

  /** A frame is no larger than the room below the high mark. */
  private static final WriteBufferWaterMark WRITE_BUFFER =
      new WriteBufferWaterMark(FRAME_BYTES, 2 * FRAME_BYTES);

  private LargeFrames() {}

  /** A socket for calls to another node. */
  static Channel newChannel() {
    var channel = new NioSocketChannel();
    prepare(channel);
    return channel;
  }

  /** For a socket that gRPC has not got yet. */
  static void prepare(Channel channel) {
    channel
        .config()
        .setRecvByteBufAllocator(new AdaptiveRecvByteBufAllocator(64, 2 << 10, 4 * FRAME_BYTES))
        .setWriteBufferWaterMark(WRITE_BUFFER);
    channel.pipeline().addLast(new LargeFrames());
  }

  /** gRPC adds its handler, which sends the first settings, once TLS has begun. */
  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    context.fireChannelReadComplete();
    ChannelHandlerContext place = context.pipeline().context(Http2ConnectionHandler.class);
    if (place != null && place.handler() instanceof Http2ConnectionHandler http) {
      var copied = new CopiedFrames(http.decoder().frameListener());
      http.decoder().frameListener(new WideWindows(copied, http.connection()));
      var settings = new Http2Settings().maxFrameSize(FRAME_BYTES);
      var _ = http.encoder().writeSettings(place, settings, place.newPromise());
      place.flush();
      context.pipeline().remove(this);
    }
  }
}
