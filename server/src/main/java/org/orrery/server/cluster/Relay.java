package org.orrery.server.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.raft.RaftView;
import org.orrery.cluster.replica.NodeDescription.Version;
import org.orrery.cluster.rpc.NodeNetwork;
import org.orrery.cluster.rpc.SplicedSocket;
import org.orrery.cluster.rpc.Tunnel;
import org.orrery.pgwire.codec.TlsOffer;
import org.orrery.pgwire.port.ClientPort;
import org.orrery.pgwire.port.Refusal;
import org.orrery.pgwire.relay.Handover;
import org.orrery.pgwire.relay.RelayedSession;
import org.orrery.pgwire.spi.Arrival;
import org.orrery.pgwire.spi.Arrival.Carrying;
import org.orrery.pgwire.spi.CopyPacker;
import org.orrery.pgwire.spi.Encryption;
import org.orrery.pgwire.tls.ServerTls;
import org.orrery.sql.copy.RowPacker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings a node's clients to the engine that serves: its own, or the leader's through a {@link
 * Tunnel}. While there is none, clients wait. A relayed session whose leader is lost goes on with
 * the next one if it can, and else ends with an error. Safe for all threads.
 */
final class Relay implements ClientPort.Receiver {

  private static final Logger LOG = LoggerFactory.getLogger(Relay.class);

  /** How long a client waits for a leader. */
  static final long WAIT_NANOS_MAX = 10_000_000_000L;

  /** How long a session that is to be resumed waits for a leader that is elected and recovers. */
  static final long RECOVERY_NANOS_MAX = 60_000_000_000L;

  /** Clients that wait or are relayed, each with a thread; more are refused. */
  static final int CLIENTS_MAX = 4_096;

  /** New clients that are being refused, each with a thread; more are closed at once. */
  private static final int REFUSALS_MAX = 64;

  /** Without a leader for this long, the sessions that the last one had are taken for lost. */
  private static final long ORPHANED_NANOS = 3_000_000_000L;

  private static final long RETRY_NANOS = 100_000_000L;

  private final NodeNetwork network;
  private final Supplier<RaftView> views;
  private final Supplier<@Nullable Engine> engines;
  private final Signal signal;
  private final Version version;
  private final Supplier<@Nullable ServerTls> clientTls;
  private final CopyPacker packer;
  private final Clock clock;
  private final Scheduler scheduler;
  private final LongAdder packedRows = new LongAdder();
  private final Semaphore places;
  private final Semaphore refusals = new Semaphore(REFUSALS_MAX);

  /** With the term of the leader that each goes to. */
  private final Map<Tunnel, Long> tunnels = new ConcurrentHashMap<>();

  private volatile boolean isClosed;

  Relay(
      NodeNetwork network,
      Supplier<RaftView> views,
      Supplier<@Nullable Engine> engines,
      Signal signal,
      NodeSetup setup,
      int clientsMax) {
    this.network = network;
    this.views = views;
    this.engines = engines;
    this.signal = signal;
    this.version = setup.version();
    this.clientTls = setup.clientTls();
    this.packer = new RowPacker(packedRows::add);
    this.clock = setup.clock();
    this.scheduler = setup.scheduler();
    this.places = new Semaphore(clientsMax);
  }

  @Override
  public void accept(SocketChannel socket, Arrival arrival) {
    Engine own = engines.get();
    if (own != null && views.get().isLeading()) {
      own.accept(socket, arrival);
    } else if (places.tryAcquire()) {
      var _ = scheduler.spawn("relay", () -> run(socket, arrival));
    } else if (refusals.tryAcquire()) {
      var _ = scheduler.spawn("refusal", () -> refuse(socket));
    } else {
      close(socket);
    }
  }

  private void refuse(SocketChannel socket) {
    try (socket) {
      Refusal.send(socket, Refusal.tooManyClients(), scheduler);
    } catch (IOException e) {
      LOG.debug("relay.ended", e);
    } finally {
      refusals.release();
    }
  }

  private void run(SocketChannel socket, Arrival arrival) {
    boolean isHandedOver = false;
    try {
      isHandedOver = bring(socket, arrival);
    } catch (IOException e) {
      LOG.debug("relay.ended", e);
    } finally {
      places.release();
      if (!isHandedOver) {
        close(socket);
      }
    }
  }

  private static void close(SocketChannel socket) {
    try {
      socket.close();
    } catch (IOException e) {
      LOG.debug("relay.not_closed", e);
    }
  }

  /** Takes over a client of the own engine, whose term ends. Does not wait. */
  void adopt(Handover client, long term) {
    var _ = scheduler.spawn("relay", () -> run(client, term));
  }

  private void run(Handover handed, long term) {
    boolean hasPlace = places.tryAcquire();
    try (var client = new SplicedSocket(handed.socket())) {
      if (handed.tls() != null) {
        client.goOnEncrypted(handed.tls(), handed.encrypted());
      }
      if (!hasPlace) {
        client.finish(Refusal.message(Refusal.tooManyClients()));
        return;
      }
      var session = RelayedSession.of(handed, packer);
      Way way = session.resume() ? reopen(handed.arrival(), term + 1, clock.nanos()) : null;
      follow(client, session, handed.arrival(), way);
    } catch (IOException e) {
      LOG.debug("relay.ended", e);
    } finally {
      if (hasPlace) {
        places.release();
      }
      close(handed.socket());
    }
  }

  /** True when the own engine has the socket now. */
  private boolean bring(SocketChannel socket, Arrival arrival) throws IOException {
    long deadline = clock.nanos() + WAIT_NANOS_MAX;
    while (signal.await(deadline - clock.nanos(), () -> isClosed || views.get().isServed())
        && !isClosed
        && deadline - clock.nanos() > 0) {
      RaftView view = views.get();
      Engine own = engines.get();
      if (view.isLeading() && own != null) {
        own.accept(socket, arrival);
        return true;
      }
      ServerTls tls = clientTls.get();
      Way way = view.isElected() ? null : open(view, arrival, tls, Carrying.OFFERED);
      if (way != null) {
        begin(socket, arrival, tls, way);
        return false;
      }
      pause(view);
    }
    Refusal.send(socket, refusal(), scheduler);
    return false;
  }

  /** Waits a moment, or until the view is another. */
  private void pause(RaftView view) {
    boolean _ = signal.await(RETRY_NANOS, () -> !views.get().equals(view));
  }

  private OrreryException refusal() {
    if (isClosed) {
      return OrreryException.of(
          SqlState.CANNOT_CONNECT_NOW, "the database system is shutting down");
    }
    RaftView view = views.get();
    if (view.leader() == null) {
      return OrreryException.of(SqlState.CANNOT_CONNECT_NOW, "the cluster has no leader")
          .withDetail("Most of its nodes must run, reach each other and have kept their data.");
    }
    var error =
        OrreryException.of(SqlState.CANNOT_CONNECT_NOW, "the database system is starting up");
    return view.isCopying() || (view.isElected() && !view.isLeading())
        ? error.withDetail("The leader waits until most nodes have its files and changes.")
        : error;
  }

  /** A tunnel that the leader of a view has taken. */
  private record Way(Tunnel tunnel, RaftView view) {}

  /** Null when the leader does not take the client. */
  private @Nullable Way open(
      RaftView view, Arrival arrival, @Nullable ServerTls tls, Carrying carrying) {
    Peer leader = view.leaderPeer();
    if (leader == null) {
      return null;
    }
    Tunnel tunnel = network.tunnel(leader, Arrivals.encode(arrival, version, tls, carrying));
    tunnels.put(tunnel, view.term());
    if (isClosed || views.get().term() != view.term()) {
      tunnel.cut();
    }
    if (tunnel.open()) {
      return new Way(tunnel, view);
    }
    close(tunnel);
    return null;
  }

  private void close(Tunnel tunnel) {
    tunnels.remove(tunnel);
    tunnel.close();
  }

  private void begin(SocketChannel socket, Arrival arrival, @Nullable ServerTls tls, Way way)
      throws IOException {
    SplicedSocket client;
    try {
      client = new SplicedSocket(socket);
    } catch (IOException e) {
      close(way.tunnel);
      throw e;
    }
    try (client) {
      follow(
          client, new RelayedSession(packer, offer -> encrypt(client, tls, offer)), arrival, way);
    }
  }

  /** Relays a client to one leader after the other, until its session ends. */
  private void follow(
      SplicedSocket client, RelayedSession session, Arrival arrival, @Nullable Way first)
      throws IOException {
    Way way = first;
    try {
      long lostNanos = clock.nanos();
      while (way != null) {
        way.tunnel.carry(client, session::toSession, session::toClient);
        close(way.tunnel);
        if (session.isResuming()) {
          pause(way.view);
        } else {
          lostNanos = clock.nanos();
        }
        long termMin = way.view.term() + (session.hasLeaderLeft() ? 1 : 0);
        way = session.resume() && !client.isOver() ? reopen(arrival, termMin, lostNanos) : null;
      }
      client.finish(session.lastWords(isClosed));
    } finally {
      if (way != null) {
        close(way.tunnel);
      }
    }
  }

  /**
   * The way to a session's next leader; null when there is none in time. This node's own engine is
   * reached through a tunnel too, so that the session can move again.
   */
  private @Nullable Way reopen(Arrival arrival, long termMin, long lostNanos) {
    while (!isClosed) {
      RaftView view = views.get();
      boolean isElected = view.leader() != null && view.term() >= termMin;
      if (clock.nanos() - lostNanos > (isElected ? RECOVERY_NANOS_MAX : WAIT_NANOS_MAX)) {
        break;
      }
      Way way = isElected && view.isServed() ? open(view, arrival, null, Carrying.RESUMED) : null;
      if (way != null) {
        return way;
      }
      pause(view);
    }
    return null;
  }

  private static void encrypt(SplicedSocket client, @Nullable ServerTls tls, TlsOffer offer) {
    client.encrypt(
        Objects.requireNonNull(tls, "the leader offers only what this node has named").engine(),
        TlsOffer.answerToClient(),
        session -> offer.taken(new Encryption(session.getProtocol(), session.getCipherSuite())));
  }

  /**
   * Ends the connections to former leaders, until this relay is closed. Clients of a leader that is
   * frozen or cut off would wait for as long as it is.
   */
  void watch() {
    long ledNanos = clock.nanos();
    while (!isClosed) {
      RaftView view = views.get();
      boolean isOrphaned = view.leader() == null && clock.nanos() - ledNanos > ORPHANED_NANOS;
      tunnels.forEach(
          (tunnel, term) -> {
            // A successor is heard only after a drained leader has said its last words.
            if (isOrphaned || (term < view.term() && view.leader() != null)) {
              tunnel.cut();
            }
          });
      boolean _ = signal.await(ORPHANED_NANOS / 10, () -> isClosed || !views.get().equals(view));
      ledNanos = view.leader() != null ? clock.nanos() : ledNanos;
    }
  }

  /** Begins a session for another node's client; the client's end of its socket. */
  @Nullable SocketChannel admit(byte[] client) throws IOException {
    Arrival arrival = Arrivals.decode(client, version);
    Engine own = engines.get();
    if (own == null) {
      return null;
    }
    try (ServerSocketChannel meeting = ServerSocketChannel.open()) {
      meeting.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      SocketChannel near = SocketChannel.open(meeting.getLocalAddress());
      try {
        own.accept(farEnd(meeting, near), arrival);
        return near;
      } catch (IOException e) {
        near.close();
        throw e;
      }
    }
  }

  /** Java has no socket pairs. Another process that has connected in between is turned away. */
  private static SocketChannel farEnd(ServerSocketChannel meeting, SocketChannel near)
      throws IOException {
    near.setOption(StandardSocketOptions.TCP_NODELAY, true);
    while (true) {
      SocketChannel far = meeting.accept();
      if (far.getRemoteAddress().equals(near.getLocalAddress())) {
        return far.setOption(StandardSocketOptions.TCP_NODELAY, true);
      }
      far.close();
    }
  }

  /** Rows of COPY and INSERT that this node has parsed for leaders. */
  long packedRows() {
    return packedRows.sum();
  }

  /** Turns waiting clients away, and ends all relayed connections. */
  void close() {
    isClosed = true;
    signal.raise();
    tunnels.keySet().forEach(Tunnel::cut);
  }
}
