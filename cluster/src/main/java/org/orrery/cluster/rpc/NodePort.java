package org.orrery.cluster.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.IoEvent;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.nio.NioIoHandle;
import io.netty.channel.nio.NioIoOps;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The port for other nodes. A connection's first byte says whether it is a {@link SocketLine} or
 * gRPC's. Event loop.
 */
final class NodePort extends NioServerSocketChannel {

  /** A connection is closed if it has sent nothing for so long. */
  private static final int SILENCE_SECONDS_MAX = 120;

  private final Consumer<SocketChannel> lines;

  /**
   * A port that is not bound yet.
   *
   * @param lines takes over the socket of a line, after its first byte
   */
  NodePort(Consumer<SocketChannel> lines) {
    this.lines = lines;
  }

  @Override
  protected int doReadMessages(List<Object> accepted) throws IOException {
    SocketChannel socket = javaChannel().accept();
    if (socket != null) {
      new Arrival(socket).await();
    }
    return 0;
  }

  /** A connection that waits for its first byte. */
  private final class Arrival implements NioIoHandle {

    private final SocketChannel socket;
    private final ByteBuffer first = ByteBuffer.allocate(1);
    private final Future<?> limit;

    Arrival(SocketChannel socket) {
      this.socket = socket;
      this.limit = eventLoop().schedule(this::close, SILENCE_SECONDS_MAX, TimeUnit.SECONDS);
    }

    void await() {
      try {
        var _ = socket.configureBlocking(false);
        // On the loop's own thread a registration is made at once.
        IoRegistration registration =
            ((IoEventLoop) eventLoop()).register(this).syncUninterruptibly().getNow();
        long _ = registration.submit(NioIoOps.READ);
      } catch (IOException _) {
        close();
      }
    }

    @Override
    public SelectableChannel selectableChannel() {
      return socket;
    }

    @Override
    public void handle(IoRegistration registration, IoEvent event) {
      try {
        if (socket.read(first) == 0) {
          return;
        }
      } catch (IOException _) {
        // The socket is closed below, as after its end.
      }
      boolean _ = registration.cancel();
      // Not while the loop goes through its selector's keys, one of which is this socket's.
      eventLoop().execute(this::passOn);
    }

    private void passOn() {
      limit.cancel(false);
      if (first.hasRemaining() || !isOpen()) {
        close();
      } else if (first.get(0) == SocketLine.MARK) {
        lines.accept(socket);
      } else {
        var begun = new Begun(NodePort.this, socket, first.flip());
        LargeFrames.prepare(begun);
        pipeline().fireChannelRead(begun);
      }
    }

    @Override
    public void close() {
      limit.cancel(false);
      SocketLine.close(socket);
    }
  }

  /** A connection whose first byte has been read. Neither TLS nor HTTP/2 waits after one byte. */
  private static final class Begun extends NioSocketChannel {

    private final ByteBuffer first;

    Begun(Channel parent, SocketChannel socket, ByteBuffer first) {
      super(parent, socket);
      this.first = first;
    }

    @Override
    protected int doReadBytes(ByteBuf target) throws Exception {
      if (first.hasRemaining()) {
        target.writeByte(first.get());
        return 1;
      }
      return super.doReadBytes(target);
    }
  }
}
