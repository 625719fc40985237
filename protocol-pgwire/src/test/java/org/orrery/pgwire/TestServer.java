package org.orrery.pgwire;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemRng;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.pgwire.port.ClientPort;
import org.orrery.pgwire.port.KeepAlive;
import org.orrery.pgwire.spi.Arrival;
import org.orrery.pgwire.tls.ServerTls;

/** A server over a {@link FakeBackend} on a free port. */
final class TestServer implements AutoCloseable {

  static final PgServerConfig CONFIG =
      new PgServerConfig(20, 40, Duration.ofSeconds(30), Duration.ofSeconds(4));

  final FakeBackend backend;
  final int port;

  /** How many requests may compute at once, and how often the server has asked for that. */
  volatile int requestsMax = Integer.MAX_VALUE;

  final AtomicInteger gateLooks = new AtomicInteger();
  private final SystemScheduler scheduler = new SystemScheduler();
  private final PgServer server;
  private final ClientPort listener;

  TestServer() throws IOException {
    this(CONFIG);
  }

  TestServer(PgServerConfig config) throws IOException {
    this(config, false);
  }

  /** A server that takes its clients for nodes which pack COPY and end TLS, if so told. */
  TestServer(PgServerConfig config, boolean canPack) throws IOException {
    var rng = new SystemRng();
    ServerTls tls = config.tls().get();
    String relayTls = tls == null ? "" : tls.identity();
    backend = new FakeBackend(rng);
    server =
        new PgServer(config, backend, new LimitedScheduler(), new SystemClock(), rng, new byte[32]);
    listener =
        new ClientPort(
            (socket, from) ->
                server.accept(
                    socket,
                    new Arrival(
                        from.peer(),
                        from.own(),
                        from.origin(),
                        canPack,
                        relayTls,
                        Arrival.Carrying.NONE)),
            () -> new KeepAlive(0, 0, 0),
            scheduler,
            new SystemClock());
    port = listener.bind(InetAddress.ofLiteral("127.0.0.1"), 0);
  }

  PgServer server() {
    return server;
  }

  RawClient raw() throws IOException {
    return new RawClient(port);
  }

  Connection jdbc(String user, String password, String options) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + port + "/db?" + options, user, password);
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.close();
    scheduler.close();
  }

  private final class LimitedScheduler implements Scheduler {
    @Override
    public Task spawn(String name, Runnable body) {
      return scheduler.spawn(name, body);
    }

    @Override
    public Task after(long delayNanos, String name, Runnable body) {
      return scheduler.after(delayNanos, name, body);
    }

    @Override
    public Executor compute() {
      return scheduler.compute();
    }

    @Override
    public int computeThreads() {
      return scheduler.computeThreads();
    }

    @Override
    public int clientThreads() {
      gateLooks.incrementAndGet();
      return requestsMax;
    }
  }
}
