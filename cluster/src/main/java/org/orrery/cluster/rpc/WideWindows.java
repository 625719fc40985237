package org.orrery.cluster.rpc;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;

/**
 * Leaves a small window to tunnels alone. gRPC has one size for each call and for their connection,
 * so the journal, scans and all sessions together would move only that much in a round trip. Event
 * loop.
 */
final class WideWindows extends Http2FrameListenerDecorator {

  private static final AsciiString CLIENT = AsciiString.of(NodeMethods.CLIENT.name());

  private final Http2Connection connection;

  WideWindows(Http2FrameListener grpc, Http2Connection connection) {
    super(grpc);
    this.connection = connection;
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext context,
      int stream,
      Http2Headers headers,
      int dependency,
      short weight,
      boolean isExclusive,
      int padding,
      boolean isLast)
      throws Http2Exception {
    widen(connection.connectionStream());
    if (!isLast && !isOfTunnel(headers)) {
      widen(connection.stream(stream));
    }
    super.onHeadersRead(context, stream, headers, dependency, weight, isExclusive, padding, isLast);
  }

  /** The headers that gRPC decodes know only {@code get}, and only for an {@link AsciiString}. */
  private static boolean isOfTunnel(Http2Headers headers) {
    return headers.get(CLIENT) != null;
  }

  private void widen(Http2Stream stream) throws Http2Exception {
    Http2LocalFlowController flow = connection.local().flowController();
    int lacking = NodeChannels.WINDOW_BYTES_MAX - flow.initialWindowSize(stream);
    if (lacking > 0) {
      flow.incrementWindowSize(stream, lacking);
    }
  }
}
