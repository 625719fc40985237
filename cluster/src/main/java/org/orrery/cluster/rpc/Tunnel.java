package org.orrery.cluster.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One client's way from this node to the leader. Nothing is read from the client before the leader
 * has taken it, so until then another leader can be tried. One thread, except where noted.
 */
public final class Tunnel implements AutoCloseable {

  private final ClientCall<ByteBuffer, ByteBuffer> call;
  private final Metadata headers;
  private final CompletableFuture<Boolean> isTaken = new CompletableFuture<>();
  private volatile @Nullable Splice splice;
  private volatile boolean isEnded;

  /** Takes the leader's bytes while {@link #carry} runs. */
  @GuardedBy("this")
  private @Nullable Consumer<ByteBuffer> receiver;

  Tunnel(ClientCall<ByteBuffer, ByteBuffer> call, Metadata headers) {
    this.call = call;
    this.headers = headers;
  }

  /** Offers the client to the leader, and waits; false when the leader does not take it. */
  public boolean open() {
    call.start(new Events(), headers);
    return isTaken.join();
  }

  /**
   * Passes bytes until the tunnel ends. The socket stays open, and {@code toClient} is not called
   * afterwards.
   *
   * @param toLeader moves the client's bytes
   * @param toClient makes of the leader's bytes what the client gets; runs on the event loop
   */
  public void carry(SplicedSocket client, Pump toLeader, UnaryOperator<ByteBuffer> toClient)
      throws IOException {
    var running = new Splice(client, new Calling());
    receiveWith(bytes -> running.received(toClient.apply(bytes)));
    try {
      splice = running;
      if (isEnded) {
        running.end();
      }
      running.run(toLeader);
    } finally {
      receiveWith(null);
    }
  }

  private synchronized void receiveWith(@Nullable Consumer<ByteBuffer> next) {
    receiver = next;
  }

  private synchronized void receive(ByteBuffer bytes) {
    if (receiver != null) {
      receiver.accept(bytes);
    }
  }

  /** Ends {@link #carry}, or the wait for the leader. Any thread. */
  public void cut() {
    isEnded = true;
    isTaken.complete(false);
    Splice running = splice;
    if (running != null) {
      running.end();
    }
  }

  /** Ends the call, and with it the session. */
  @Override
  public void close() {
    call.cancel("the client has gone", null);
  }

  private final class Events extends ClientCall.Listener<ByteBuffer> {

    @Override
    public void onHeaders(Metadata ignored) {
      isTaken.complete(true);
    }

    @Override
    public void onMessage(ByteBuffer message) {
      receive(message);
    }

    @Override
    public void onReady() {
      Splice running = splice;
      if (running != null) {
        running.ready();
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      cut();
    }
  }

  private final class Calling implements Splice.Stream {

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
      call.halfClose();
      return false;
    }
  }
}
