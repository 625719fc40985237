package org.orrery.cluster.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.NodeCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A line on a connection of its own, which {@link SocketLineEnds} answers. For long answers, a JVM
 * that has just started spends more time in gRPC's and Netty's code, and on compiling it, than on
 * moving the bytes.
 *
 * <pre>
 * caller ── MARK ──► node                     then TLS, where there are certificates
 * caller ── name, protocol, method ──► node ── MARK ──► caller       three texts of writeUTF
 * caller ── length i32, bytes ──► node ── length i32, bytes ──► caller       for each request
 * </pre>
 *
 * A refusal is its reason in UTF-8, with the complement of its length.
 */
final class SocketLine implements NodeCalls.Line {

  private static final Logger LOG = LoggerFactory.getLogger(SocketLine.class);

  /** Neither TLS nor HTTP/2 begins with this byte, at either end. */
  static final byte MARK = 'O';

  /** The time for connecting, TLS and the greeting. */
  static final long GREETING_NANOS_MAX = 5_000_000_000L;

  private final Socket socket;
  private final DataInputStream input;
  private final DataOutputStream output;
  private final long deadlineNanos;
  private final Scheduler scheduler;
  private final Queue<CompletableFuture<byte[]>> awaited = new ConcurrentLinkedQueue<>();

  /**
   * Most answers have the same length. New arrays would take a young JVM through its whole heap.
   */
  private final Queue<byte[]> spare = new ConcurrentLinkedQueue<>();

  private final AtomicReference<@Nullable IOException> end = new AtomicReference<>();

  private SocketLine(Socket socket, Socket secured, NodeCalls.Service service, Scheduler scheduler)
      throws IOException {
    this.socket = socket;
    this.input = new DataInputStream(secured.getInputStream());
    this.output = new DataOutputStream(new BufferedOutputStream(secured.getOutputStream()));
    this.deadlineNanos = TimeUnit.MILLISECONDS.toNanos(service.deadlineMillis());
    this.scheduler = scheduler;
  }

  /** Connects, and waits until the other node has admitted the caller. */
  static SocketLine open(
      Peer peer,
      NodeCalls.Service service,
      Callers.Claim caller,
      @Nullable NodeTls tls,
      Scheduler scheduler)
      throws IOException {
    var socket = new Socket(Proxy.NO_PROXY);
    Scheduler.Task limit = scheduler.after(GREETING_NANOS_MAX, "call-limit", () -> close(socket));
    try {
      socket.setTcpNoDelay(true);
      socket.connect(new InetSocketAddress(peer.host(), peer.port()));
      socket.getOutputStream().write(MARK);
      Socket secured = tls == null ? socket : tls.secureCallTo(peer.name(), socket);
      var line = new SocketLine(socket, secured, service, scheduler);
      line.greet(caller, service);
      var _ = scheduler.spawn("node-answers", line::receive);
      return line;
    } catch (IOException e) {
      close(socket);
      throw e;
    } finally {
      limit.cancel();
    }
  }

  private void greet(Callers.Claim caller, NodeCalls.Service service) throws IOException {
    output.writeUTF(caller.node());
    output.writeUTF(caller.protocol());
    output.writeUTF(service.method());
    output.flush();
    if (input.read() != MARK) {
      throw new IOException("the node takes no such line");
    }
  }

  @Override
  public CompletableFuture<byte[]> call(byte[] request) {
    var answer = new CompletableFuture<byte[]>();
    Scheduler.Task limit =
        scheduler.after(deadlineNanos, "call-limit", () -> end(new IOException("no answer")));
    var _ = answer.whenComplete((_, _) -> limit.cancel());
    awaited.add(answer);
    try {
      output.writeInt(request.length);
      output.write(request);
      output.flush();
    } catch (IOException e) {
      end(e);
    }
    return answer;
  }

  private void receive() {
    try {
      while (true) {
        int head = input.readInt();
        byte[] body = read(head < 0 ? ~head : head);
        CompletableFuture<byte[]> answer = awaited.poll();
        if (answer == null) {
          throw new IOException("the node has answered no request");
        }
        boolean _ =
            head < 0
                ? answer.completeExceptionally(new IOException(new String(body, UTF_8)))
                : answer.complete(body);
      }
    } catch (EOFException e) {
      end(new IOException("the connection has ended", e));
    } catch (IOException e) {
      end(e);
    }
  }

  private byte[] read(int length) throws IOException {
    if (length > NodeChannels.MESSAGE_BYTES_MAX) {
      throw new IOException("an answer is too long");
    }
    byte[] used = spare.poll();
    byte[] bytes = used != null && used.length == length ? used : new byte[length];
    input.readFully(bytes);
    return bytes;
  }

  @Override
  public void recycle(byte[] answer) {
    spare.add(answer);
  }

  /** Fails the awaited answers with the first reason. A later request fails when it is written. */
  private void end(IOException reason) {
    IOException earlier = end.compareAndExchange(null, reason);
    close(socket);
    for (var answer = awaited.poll(); answer != null; answer = awaited.poll()) {
      answer.completeExceptionally(earlier == null ? reason : earlier);
    }
  }

  @Override
  public boolean hasEnded() {
    return end.get() != null;
  }

  @Override
  public void close() {
    end(new IOException("the caller has finished"));
  }

  /** Closes the socket beneath TLS, which does not wait for the other end. Any thread. */
  static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      LOG.debug("cluster.socket_not_closed", e);
    }
  }
}
