package org.orrery.cluster.rpc;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader's end of a {@link Tunnel}; runs on a thread of its own. */
final class TunnelEnd extends ServerCall.Listener<ByteBuffer> implements Runnable, Splice.Stream {

  private static final Logger LOG = LoggerFactory.getLogger(TunnelEnd.class);

  private final ServerCall<ByteBuffer, ByteBuffer> call;
  private final byte[] client;
  private final NodeNetwork.Host host;
  private volatile @Nullable Splice splice;
  private volatile boolean isCancelled;

  TunnelEnd(ServerCall<ByteBuffer, ByteBuffer> call, byte[] client, NodeNetwork.Host host) {
    this.call = call;
    this.client = client;
    this.host = host;
  }

  @Override
  public void run() {
    Status end = Status.UNAVAILABLE;
    try {
      SocketChannel session = host.admit(client);
      if (session != null) {
        // Whatever was sent arrives before an end that is OK.
        end = Status.OK;
        try (session;
            var socket = new SplicedSocket(session)) {
          var running = new Splice(socket, this);
          splice = running;
          if (!isCancelled) {
            var headers = new Metadata();
            // Keeps the window small at the other end too; see WideWindows.
            headers.put(NodeMethods.CLIENT, new byte[1]);
            call.sendHeaders(headers);
            running.run(Pump.PLAIN);
          }
        }
      }
    } catch (IOException | OrreryException e) {
      LOG.debug("relay.ended", e);
    } finally {
      call.close(end, new Metadata());
    }
  }

  @Override
  public void onMessage(ByteBuffer message) {
    Objects.requireNonNull(splice, "only the splice asks for messages").received(message);
  }

  @Override
  public void onHalfClose() {
    Splice running = splice;
    if (running != null) {
      running.endInput();
    }
  }

  @Override
  public void onReady() {
    Splice running = splice;
    if (running != null) {
      running.ready();
    }
  }

  @Override
  public void onCancel() {
    isCancelled = true;
    Splice running = splice;
    if (running != null) {
      running.end();
    }
  }

  @Override
  public boolean isReady() {
    return call.isReady();
  }

  @Override
  public void send(ByteBuffer bytes) {
    call.sendMessage(bytes);
  }

  @Override
  public void request() {
    call.request(1);
  }

  @Override
  public boolean endOutput() {
    return true;
  }
}
