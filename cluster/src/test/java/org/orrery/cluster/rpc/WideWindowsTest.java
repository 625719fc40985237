package org.orrery.cluster.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import org.junit.jupiter.api.Test;

class WideWindowsTest {

  @Test
  void onlyATunnelKeepsASmallWindow() throws Http2Exception {
    Http2ConnectionHandler http =
        new Http2ConnectionHandlerBuilder().frameListener(new Http2FrameAdapter()).build();
    var channel = new EmbeddedChannel();
    LargeFrames.prepare(channel);
    channel.pipeline().addLast(http).fireChannelReadComplete();
    ChannelHandlerContext context = channel.pipeline().context(http);
    Http2FrameListener listener = http.decoder().frameListener();
    Http2Stream tunnel = http.connection().remote().createStream(1, false);
    Http2Stream call = http.connection().remote().createStream(3, false);

    var ofTunnel = new DefaultHttp2Headers().add(NodeMethods.CLIENT.name(), "AA");
    listener.onHeadersRead(context, 1, ofTunnel, 0, (short) 1, false, 0, false);
    listener.onHeadersRead(context, 3, new DefaultHttp2Headers(), 0, (short) 1, false, 0, false);

    Http2LocalFlowController flow = http.decoder().flowController();
    assertThat(flow.windowSize(tunnel)).isEqualTo(Http2CodecUtil.DEFAULT_WINDOW_SIZE);
    assertThat(flow.windowSize(call)).isEqualTo(2 << 20);
    assertThat(flow.windowSize(http.connection().connectionStream())).isEqualTo(2 << 20);
    boolean _ = channel.finishAndReleaseAll();
  }
}
