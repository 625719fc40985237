package org.orrery.pgwire;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.Scheduler;
import org.orrery.pgwire.codec.WireLimits;
import org.orrery.pgwire.relay.Handover;
import org.orrery.pgwire.session.ByteGauge;
import org.orrery.pgwire.session.CancelKeys;
import org.orrery.pgwire.session.ClientConnection;
import org.orrery.pgwire.session.ConnectionCounts;
import org.orrery.pgwire.session.Polling;
import org.orrery.pgwire.session.RefusedLogins;
import org.orrery.pgwire.session.RequestGate;
import org.orrery.pgwire.session.ServerContext;
import org.orrery.pgwire.spi.Arrival;
import org.orrery.pgwire.spi.SessionBackend;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Speaks PostgreSQL's protocol: gives each client a session of the backend. Thread-safe.
 *
 * <p>Each client has a thread, which reads and writes the client's socket by itself. A few event
 * loops let clients in, encrypt, and move the bytes of sessions that are busy for long.
 */
public final class PgServer implements AutoCloseable {

  private static final int EVENT_LOOPS_MAX = 8;

  /** How often sessions are looked at that read by themselves. */
  private static final int WATCH_MILLIS = 100;

  private static final Logger LOG = LoggerFactory.getLogger(PgServer.class);

  private final PgServerConfig config;
  private final Scheduler scheduler;
  private final ConnectionCounts counts;
  private final ServerContext context;
  private final EventLoopGroup eventLoops;
  private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
  private final AtomicBoolean isWatching = new AtomicBoolean();
  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private boolean isClosed;

  /**
   * A server without clients.
   *
   * @param mockSecret what the salts of unknown users come from
   */
  public PgServer(
      PgServerConfig config,
      SessionBackend backend,
      Scheduler scheduler,
      Clock clock,
      Rng rng,
      byte[] mockSecret) {
    this.config = config;
    this.scheduler = scheduler;
    this.counts = new ConnectionCounts(clock, config.connectionsMax(), config.unauthenticatedMax());
    this.context =
        new ServerContext(
            backend,
            scheduler,
            rng,
            new CancelKeys(clock, rng),
            counts,
            new RefusedLogins(scheduler),
            config.authenticationTimeout(),
            mockSecret,
            config.tls(),
            new ByteGauge(),
            new ByteGauge(),
            new Polling(clock, config.pollNanos()),
            new RequestGate(clock, scheduler::clientThreads));
    int loops = Math.min(EVENT_LOOPS_MAX, Math.max(1, scheduler.computeThreads() / 2));
    this.eventLoops = new MultiThreadIoEventLoopGroup(loops, NioIoHandler.newFactory());
  }

  /** Gives a client that has connected its session. Does not wait; closes the socket in the end. */
  public void accept(SocketChannel socket, Arrival arrival) {
    Channel channel =
        socket.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)
            ? new NioSocketChannel(socket)
            : new NioDomainSocketChannel(socket);
    channel.pipeline().addLast(new ConnectionInitializer(arrival));
    lock.lock();
    try {
      if (isClosed) {
        channel.unsafe().closeForcibly();
      } else {
        var _ = eventLoops.register(channel);
      }
    } finally {
      lock.unlock();
    }
  }

  /** See {@link ConnectionCounts#release}. */
  public void release(long nanosMax, @Nullable Consumer<Handover> heir) {
    counts.release(nanosMax, heir);
  }

  /** See {@link CancelKeys#expectArrivals}. */
  public void expectArrivals() {
    context.cancelKeys().expectArrivals();
  }

  /** Sessions now. */
  public int sessionCount() {
    return counts.sessionCount();
  }

  /** Received bytes that wait for their sessions, of all connections. */
  public ByteGauge inbound() {
    return context.inbound();
  }

  /** Bytes handed to sockets and not yet sent, of all connections. */
  public ByteGauge outbound() {
    return context.outbound();
  }

  /**
   * Takes no more clients, ends every session with {@code 57P01}, waits for them up to the
   * configured time, and frees everything. Idempotent.
   */
  @Override
  public void close() {
    lock.lock();
    try {
      if (isClosed) {
        return;
      }
      isClosed = true;
    } finally {
      lock.unlock();
    }
    counts.terminateAll();
    Scheduler.Task deadline =
        scheduler.after(config.shutdownTimeout().toNanos(), "pgwire shutdown", counts::stopWaiting);
    boolean isEmpty = counts.awaitEmpty();
    deadline.cancel();
    if (!isEmpty) {
      LOG.warn("pgwire.shutdown_incomplete sessions={}", counts.sessionCount());
    }
    channels.close().awaitUninterruptibly();
    eventLoops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  /** Looks at all sessions now and then, as long as there are any. */
  private void startWatching() {
    if (isWatching.compareAndSet(false, true)) {
      var _ = eventLoops.schedule(this::watch, WATCH_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void watch() {
    for (Channel channel : channels) {
      ConnectionHandler handler = channel.pipeline().get(ConnectionHandler.class);
      if (handler != null) {
        handler.connection.watch();
      }
    }
    isWatching.set(false);
    if (!channels.isEmpty()) {
      startWatching();
    }
  }

  private final class ConnectionInitializer extends ChannelInitializer<Channel> {

    private final Arrival arrival;

    private ConnectionInitializer(Arrival arrival) {
      this.arrival = arrival;
    }

    @Override
    protected void initChannel(Channel channel) {
      channels.add(channel);
      startWatching();
      var connection =
          new ClientConnection(
              context, channel, WireLimits.INBOUND_UNAUTHENTICATED_BYTES_MAX, arrival);
      channel.pipeline().addLast(new ConnectionHandler(connection));
    }
  }

  /** Passes a socket's events on to its connection. */
  private final class ConnectionHandler extends ChannelInboundHandlerAdapter {

    private final ClientConnection connection;

    ConnectionHandler(ClientConnection connection) {
      this.connection = connection;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      connection.start();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      connection.received((ByteBuf) message);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      connection.lost();
    }

    /** A socket that was handed over must outlast this server. */
    @Override
    public void channelUnregistered(ChannelHandlerContext context) {
      channels.remove(context.channel());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      // Resets and the like; channelInactive follows.
      LOG.debug("pgwire.socket_failed", cause);
      var _ = context.close();
    }
  }
}
