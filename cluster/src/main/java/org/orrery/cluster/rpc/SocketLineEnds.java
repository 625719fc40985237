package org.orrery.cluster.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.replica.NodeCalls.Handler;
import org.orrery.cluster.replica.NodeCalls.Service;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers {@link SocketLine}s, each on a thread of its own. A caller that is not admitted gets no
 * reason: it goes on by gRPC, which tells it. Any thread.
 */
final class SocketLineEnds implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SocketLineEnds.class);

  /** A line takes a thread before its caller has proved who it is. */
  static final int LINES_MAX = 32;

  static final int REQUEST_BYTES_MAX = 64 << 10;

  /** The time for a request to come, and for its answer to be made and taken. */
  private static final long TURN_NANOS_MAX = 60_000_000_000L;

  private final Callers callers;
  private final @Nullable NodeTls tls;
  private final Function<Service, Handler> handlers;
  private final Scheduler scheduler;
  private final Set<SocketChannel> open = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosed;

  SocketLineEnds(
      Callers callers,
      @Nullable NodeTls tls,
      Function<Service, Handler> handlers,
      Scheduler scheduler) {
    this.callers = callers;
    this.tls = tls;
    this.handlers = handlers;
    this.scheduler = scheduler;
  }

  /** Takes over a socket after its {@link SocketLine#MARK}. Does not wait. */
  void take(SocketChannel socket) {
    open.add(socket);
    if (isClosed || open.size() > LINES_MAX) {
      end(socket);
    } else {
      var _ = scheduler.spawn("node-line", () -> serve(socket));
    }
  }

  private void end(SocketChannel socket) {
    open.remove(socket);
    SocketLine.close(socket);
  }

  private Scheduler.Task endAfter(long nanos, SocketChannel socket) {
    return scheduler.after(nanos, "call-limit", () -> end(socket));
  }

  private void serve(SocketChannel socket) {
    Scheduler.Task limit = endAfter(SocketLine.GREETING_NANOS_MAX, socket);
    try {
      var _ = socket.configureBlocking(true);
      socket.socket().setTcpNoDelay(true);
      Socket secured = tls == null ? socket.socket() : tls.secureAccepted(socket.socket());
      var input = new DataInputStream(new BufferedInputStream(secured.getInputStream()));
      var output = new DataOutputStream(new BufferedOutputStream(secured.getOutputStream()));
      Handler handler = admit(secured, input);
      output.write(SocketLine.MARK);
      while (true) {
        output.flush();
        limit.cancel();
        limit = endAfter(TURN_NANOS_MAX, socket);
        answer(request(input), handler, socket, output);
      }
    } catch (IOException e) {
      LOG.debug("cluster.line_ended", e);
    } finally {
      limit.cancel();
      end(socket);
    }
  }

  private Handler admit(Socket secured, DataInputStream input) throws IOException {
    var caller = new Callers.Claim(input.readUTF(), input.readUTF());
    String method = input.readUTF();
    if (!callers.admits(secured instanceof SSLSocket proved ? proved.getSession() : null, caller)) {
      throw new IOException("the caller is not admitted");
    }
    return Arrays.stream(Service.values())
        .filter(service -> service.method().equals(method))
        .findFirst()
        .map(handlers)
        .orElseThrow(() -> new IOException("the service is not known"));
  }

  private static byte[] request(DataInputStream input) throws IOException {
    int length = input.readInt();
    if (length < 0 || length > REQUEST_BYTES_MAX) {
      throw new IOException("a request is too long");
    }
    var bytes = new byte[length];
    input.readFully(bytes);
    return bytes;
  }

  private static void answer(
      byte[] request, Handler handler, SocketChannel socket, DataOutputStream output)
      throws IOException {
    byte[] body;
    int head;
    try {
      body = handler.answer(request, () -> !socket.isOpen());
      head = body.length;
    } catch (IOException | OrreryException e) {
      body = String.valueOf(e.getMessage()).getBytes(UTF_8);
      head = ~body.length;
    }
    output.writeInt(head);
    output.write(body);
  }

  /** Ends all lines. */
  @Override
  public void close() {
    isClosed = true;
    open.forEach(this::end);
  }
}
