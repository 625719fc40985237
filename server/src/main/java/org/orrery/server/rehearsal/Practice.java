package org.orrery.server.rehearsal;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.orrery.base.error.OrreryException;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.Clock;
import org.orrery.base.setting.ServerSettings;
import org.orrery.pgwire.spi.Arrival;
import org.orrery.pgwire.spi.Origin;
import org.orrery.server.config.ServerConfig;
import org.orrery.server.engine.LocalSession;
import org.orrery.server.engine.SqlEngine;
import org.orrery.storage.api.cluster.ClusterAccess;
import org.orrery.storage.api.cluster.NodeStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the JVM compile the paths of ordinary statements before clients need them. The start-up cache
 * holds classes and profiles but no compiled code, so the first hundreds of statements would be
 * interpreted. A small engine in memory runs a part of the {@link Rehearsal} instead, only while no
 * client is at work. That engine shares no file, setting or counter with the server's own.
 */
public final class Practice implements Runnable, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Practice.class);

  /** The launcher sets this property of the JVM. */
  private static final String PROPERTY = "orrery.practice";

  /** A smaller heap is better left to the server's own engine. */
  private static final long HEAP_BYTES_MIN = 768L << 20;

  /**
   * The JVM looks at a method after 128 calls, and most are called by several statements a round.
   */
  private static final int SHORT_ROUNDS = 130;

  private static final int LONG_ROUNDS = 4;

  /**
   * A client that has waited for the start comes first, and a JVM's first log-in is slow. Starting
   * the engine cannot pause for it.
   */
  private static final long FIRST_PAUSE_NANOS = 500_000_000L;

  private static final long PAUSE_NANOS = 200_000_000L;

  /** Clients that keep a server busy for so long have had their own paths compiled. */
  private static final long NANOS_MAX = 60_000_000_000L;

  private final ServerConfig node;
  private final Clock clock;
  private final BooleanSupplier isBusy;
  private final long endNanos;
  private volatile boolean isClosed;

  /**
   * A practice that some thread is to run.
   *
   * @param isBusy whether the server's clients are at work
   */
  public Practice(ServerConfig node, Clock clock, BooleanSupplier isBusy) {
    this.node = node;
    this.clock = clock;
    this.isBusy = isBusy;
    this.endNanos = clock.nanos() + NANOS_MAX;
  }

  /** Whether this JVM is to practise. */
  public static boolean isWanted() {
    return Boolean.getBoolean(PROPERTY) && HeapGuard.divisibleBytes() >= HEAP_BYTES_MIN;
  }

  @Override
  public void run() {
    try {
      pause(FIRST_PAUSE_NANOS);
      if (awaitTurn()) {
        LOG.info("practice.begins");
        LOG.info("practice.ends statements={}", practise(SHORT_ROUNDS, LONG_ROUNDS));
      }
    } catch (IOException | OrreryException e) {
      // The server works without, only slower at first.
      LOG.warn("practice.failed: {}", e.getMessage());
    }
  }

  /** Runs the engine; returns how many statements a client of it has run. */
  int practise(int shortRounds, int longRounds) throws IOException {
    ServerSettings defaults = ServerSettings.at(node.settings().registry(), Map.of());
    var config =
        new ServerConfig(
            node.dataDirectory(), new MemoryFiles(), defaults, null, node.build(), () -> {});
    SqlEngine engine = SqlEngine.start(config, config.files(), new NoNodes(), () -> null);
    try (LocalSession session = engine.openSession();
        var client = new RehearsalClient(connect(engine))) {
      int[] count = {0};
      Rehearsal.Statements inTurn =
          (sql, isPrepared) -> {
            if (awaitTurn()) {
              client.execute(sql, isPrepared);
              count[0]++;
            }
          };
      SeriesRehearsal.load(session, this::awaitTurn);
      SeriesRehearsal.run(inTurn, shortRounds, longRounds);
      // Each of these statements has paths of its own, which the JVM compiles at its second look.
      ApplicationRehearsal.run(inTurn, 2 * shortRounds, longRounds);
      RoutineRehearsal.run(inTurn, longRounds);
      ToolRehearsal.run(inTurn, longRounds);
      DriverRehearsal.run(client, shortRounds, this::awaitTurn);
      return count[0];
    } finally {
      engine.abandon();
    }
  }

  /**
   * A socket whose other end the engine serves. Nobody else gets in: the engine has no password.
   */
  private static Socket connect(SqlEngine engine) throws IOException {
    try (var listener = ServerSocketChannel.open()) {
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
      var address = (InetSocketAddress) listener.getLocalAddress();
      var own = new Socket(address.getAddress(), address.getPort());
      SocketChannel served = listener.accept();
      if (!served.getRemoteAddress().equals(own.getLocalSocketAddress())) {
        served.close();
        own.close();
        throw new IOException("another program has connected");
      }
      served.setOption(StandardSocketOptions.TCP_NODELAY, true);
      var peer = (InetSocketAddress) served.getRemoteAddress();
      engine.accept(served, new Arrival(peer, address, new Origin(true, null, false)));
      return own;
    }
  }

  /** Waits until no client is at work; false once the practice is over. */
  private boolean awaitTurn() {
    while (!isClosed && clock.nanos() - endNanos < 0) {
      if (!isBusy.getAsBoolean()) {
        return true;
      }
      pause(PAUSE_NANOS);
    }
    return false;
  }

  private void pause(long nanos) {
    try {
      clock.sleepUntil(clock.nanos() + nanos);
    } catch (InterruptedException _) {
      isClosed = true;
    }
  }

  /** Lets the statement at hand be the last; does not wait for it. */
  @Override
  public void close() {
    isClosed = true;
  }

  /** Keeps the engine away from the cluster that the server may become meanwhile. */
  static final class NoNodes implements ClusterAccess {
    @Override
    public List<NodeStatus> nodes() {
      return List.of();
    }

    @Override
    public void addNodes(List<String> peers, Runnable checkCancel) {
      throw refusal();
    }

    @Override
    public void removeNode(String name, Runnable checkCancel) {
      throw refusal();
    }

    @Override
    public boolean drain(String name) {
      throw refusal();
    }

    private static OrreryException refusal() {
      return OrreryException.notSupported("an engine in memory has no nodes");
    }
  }
}
