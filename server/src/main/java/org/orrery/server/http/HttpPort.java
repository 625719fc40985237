package org.orrery.server.http;

import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers {@code /health/live}, {@code /health/ready}, {@code /health/leader} and {@code /metrics}.
 * It lives as long as the process, whichever engines come and go. Safe for all threads.
 */
public final class HttpPort implements AutoCloseable {

  /** Open connections of one address; further ones are closed at once. */
  static final int CONNECTIONS_MAX = 256;

  /** Requests that are read or answered at once, each by a thread. */
  static final int REQUESTS_MAX = 32;

  /** Scrapes at once, so that slow ones leave threads for health checks. */
  static final int SCRAPES_MAX = 4;

  /** A request's line and headers. */
  static final int REQUEST_BYTES_MAX = 16 << 10;

  /** How long a client may take to send a request. */
  static final Duration REQUEST_TIME_MAX = Duration.ofSeconds(5);

  /** How long an answer may take, until the client has read it. */
  static final Duration ANSWER_TIME_MAX = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(HttpPort.class);

  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String METRICS = "text/plain; version=0.0.4; charset=utf-8";

  private final NodeProbe probe;
  private final Scheduler scheduler;
  private final List<HttpServer> servers = new ArrayList<>();
  private final Semaphore requests = new Semaphore(REQUESTS_MAX);
  private final Semaphore scrapes = new Semaphore(SCRAPES_MAX);
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private int port;

  private HttpPort(int port, NodeProbe probe, Scheduler scheduler) {
    this.port = port;
    this.probe = probe;
    this.scheduler = scheduler;
  }

  /**
   * Listens on one port of some addresses. An address after the first that cannot be had is a
   * warning.
   *
   * @param addresses at least one
   * @param port 0 for any that is free
   * @throws OrreryException {@code 55006} when the port of the first address cannot be had
   */
  public static HttpPort open(
      List<InetAddress> addresses, int port, NodeProbe probe, Scheduler scheduler) {
    Invariant.check(!addresses.isEmpty(), "no address for the HTTP port");
    setLimits();
    var opened = new HttpPort(port, probe, scheduler);
    for (InetAddress address : addresses) {
      try {
        opened.listen(address);
      } catch (IOException e) {
        if (opened.servers.isEmpty()) {
          throw OrreryException.of(
                  SqlState.OBJECT_IN_USE,
                  "could not listen for HTTP on \"%s\", port %d",
                  address.getHostAddress(),
                  port)
              .withDetail(String.valueOf(e.getMessage()))
              .withHint("Each server of a machine needs an orrery.http_port of its own.")
              .causedBy(e);
        }
        LOG.warn(
            "http.address_left_out address={} port={}: {}",
            address.getHostAddress(),
            opened.port,
            String.valueOf(e.getMessage()));
      }
    }
    return opened;
  }

  /** The JDK's server takes its limits from properties, once for the process. */
  private static void setLimits() {
    Map.of(
            "jdk.httpserver.maxConnections",
            CONNECTIONS_MAX,
            "sun.net.httpserver.maxReqHeaderSize",
            REQUEST_BYTES_MAX,
            "sun.net.httpserver.drainAmount",
            REQUEST_BYTES_MAX,
            "sun.net.httpserver.maxReqTime",
            REQUEST_TIME_MAX.toSeconds(),
            "sun.net.httpserver.maxRspTime",
            ANSWER_TIME_MAX.toSeconds(),
            // Headers and body are two writes; the second must not wait for an acknowledgement.
            "sun.net.httpserver.nodelay",
            true)
        .forEach((name, value) -> System.setProperty(name, value.toString()));
  }

  private void listen(InetAddress address) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(address, port), CONNECTIONS_MAX);
    server.createContext("/", this::serve);
    server.setExecutor(this::spawn);
    server.start();
    servers.add(server);
    port = server.getAddress().getPort();
  }

  /** The server closes the connection of a request that is rejected. */
  private void spawn(Runnable request) {
    if (!requests.tryAcquire()) {
      throw new RejectedExecutionException("too many HTTP requests");
    }
    boolean isStarted = false;
    try {
      scheduler.spawn(
          "http",
          () -> {
            try {
              request.run();
            } finally {
              requests.release();
            }
          });
      isStarted = true;
    } finally {
      if (!isStarted) {
        requests.release();
      }
    }
  }

  record Reply(int status, String contentType, String body) {
    static Reply line(int status, String text) {
      return new Reply(status, TEXT, text + "\n");
    }

    static Reply health(boolean isSo, String word) {
      return isSo ? line(HTTP_OK, word) : line(HTTP_UNAVAILABLE, "not " + word);
    }
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      boolean isHead = exchange.getRequestMethod().equals("HEAD");
      Reply reply;
      if (isHead || exchange.getRequestMethod().equals("GET")) {
        reply =
            replyOrFailure(
                exchange.getRequestURI().getPath(), exchange.getRemoteAddress().getAddress());
      } else {
        exchange.getResponseHeaders().set("Allow", "GET, HEAD");
        reply = Reply.line(HTTP_BAD_METHOD, "only GET and HEAD");
      }
      byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", reply.contentType());
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      exchange.sendResponseHeaders(reply.status(), isHead ? -1 : body.length);
      if (!isHead) {
        exchange.getResponseBody().write(body);
      }
    }
  }

  private Reply replyOrFailure(String path, InetAddress client) {
    try {
      return reply(path, client);
    } catch (OrreryException e) {
      // An engine that ends while it is asked.
      LOG.debug("http.unavailable path={}", path, e);
      return Reply.line(HTTP_UNAVAILABLE, "not available");
    } catch (RuntimeException e) {
      // The JDK's server would close the connection and tell nobody why.
      LOG.error("http.failed path={}", path, e);
      return Reply.line(HTTP_INTERNAL_ERROR, "internal error");
    }
  }

  Reply reply(String path, InetAddress client) {
    return switch (path) {
      case "/health/live" -> Reply.health(true, "live");
      case "/health/ready" -> Reply.health(probe.isReady(), "ready");
      case "/health/leader" -> Reply.health(probe.leads() && probe.isReady(), "leader");
      case "/metrics" ->
          client.isLoopbackAddress() || probe.isGuarded()
              ? metrics()
              : Reply.line(HTTP_FORBIDDEN, "no metrics for other machines until a password is set");
      default ->
          Reply.line(HTTP_NOT_FOUND, "try /health/live, /health/ready, /health/leader or /metrics");
    };
  }

  private Reply metrics() {
    if (!scrapes.tryAcquire()) {
      return Reply.line(HTTP_UNAVAILABLE, "too many scrapes");
    }
    try {
      return new Reply(HTTP_OK, METRICS, Scrape.of(probe));
    } finally {
      scrapes.release();
    }
  }

  /** The port, also when any free one was asked for. */
  public int port() {
    return port;
  }

  /** Closes the port and its connections. Idempotent. */
  @Override
  public void close() {
    if (isClosed.compareAndSet(false, true)) {
      servers.forEach(server -> server.stop(0));
    }
  }
}
