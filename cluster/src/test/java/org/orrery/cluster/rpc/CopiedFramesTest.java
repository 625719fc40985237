package org.orrery.cluster.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopiedFramesTest {

  @Test
  void aFrameThatWaitsKeepsOnlyItsOwnBytes() throws Http2Exception {
    List<ByteBuf> waiting = new ArrayList<>();
    var keeper =
        new Http2FrameAdapter() {
          @Override
          public int onDataRead(
              ChannelHandlerContext context,
              int stream,
              ByteBuf data,
              int padding,
              boolean isLast) {
            waiting.add(data.retain());
            return padding;
          }
        };
    Http2ConnectionHandler http = new Http2ConnectionHandlerBuilder().frameListener(keeper).build();
    var channel = new EmbeddedChannel();
    LargeFrames.prepare(channel);
    channel.pipeline().addLast(http).fireChannelReadComplete();
    ByteBuf read = Unpooled.buffer(1 << 20).writeLong(1).writeLong(2);

    ChannelHandlerContext context = channel.pipeline().context(http);
    int _ = http.decoder().frameListener().onDataRead(context, 1, read.slice(8, 8), 0, false);

    assertThat(read.release()).isTrue();
    assertThat(waiting.getFirst().readLong()).isEqualTo(2);
    assertThat(waiting.getFirst().release()).isTrue();
    boolean _ = channel.finishAndReleaseAll();
  }
}
