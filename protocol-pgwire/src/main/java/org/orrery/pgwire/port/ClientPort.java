package org.orrery.pgwire.port;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Scheduler;
import org.orrery.pgwire.spi.Arrival;
import org.orrery.pgwire.spi.Origin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts clients on some addresses, and hands each over. Thread-safe. */
public final class ClientPort implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ClientPort.class);

  private static final int BACKLOG = 1024;

  /** After a failure, such as too many open files, which only time mends. */
  private static final long PAUSE_NANOS = 1_000_000_000L;

  /** Takes clients over. */
  @FunctionalInterface
  public interface Receiver {

    /** Takes a client's socket, and closes it in the end. Must not wait. */
    void accept(SocketChannel socket, Arrival arrival);
  }

  private record Listener(ServerSocketChannel channel, Scheduler.Task thread) {}

  private final Receiver receiver;
  private final Supplier<KeepAlive> keepAlive;
  private final Scheduler scheduler;
  private final Clock clock;
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();

  /** A port that listens nowhere yet. It asks {@code keepAlive} for each client. */
  public ClientPort(
      Receiver receiver, Supplier<KeepAlive> keepAlive, Scheduler scheduler, Clock clock) {
    this.receiver = receiver;
    this.keepAlive = keepAlive;
    this.scheduler = scheduler;
    this.clock = clock;
  }

  /**
   * Begins to listen. May be called for several addresses.
   *
   * @param port 0 for any free port
   * @return the port
   * @throws IOException when the address cannot be had, such as one in use
   */
  public int bind(InetAddress address, int port) throws IOException {
    ServerSocketChannel channel = ServerSocketChannel.open();
    channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
    listen(channel, new InetSocketAddress(address, port), null);
    return channel.socket().getLocalPort();
  }

  /**
   * Begins to listen on a Unix-domain socket, which the caller removes.
   *
   * @param account the account that this process runs as
   * @throws IOException when the socket cannot be made
   */
  public void bind(Path socket, UserPrincipal account) throws IOException {
    listen(
        ServerSocketChannel.open(StandardProtocolFamily.UNIX),
        UnixDomainSocketAddress.of(socket),
        account);
  }

  private void listen(
      ServerSocketChannel channel, SocketAddress address, @Nullable UserPrincipal account)
      throws IOException {
    try {
      channel.bind(address, BACKLOG);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw new IOException("cannot listen on " + address, e);
    }
    listeners.add(new Listener(channel, scheduler.spawn("accept", () -> serve(channel, account))));
  }

  private void serve(ServerSocketChannel channel, @Nullable UserPrincipal account) {
    try {
      while (channel.isOpen()) {
        try {
          handOver(channel.accept(), account);
        } catch (ClosedChannelException _) {
          return;
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
          LOG.warn("port.accept_failed: {}", String.valueOf(e));
          clock.sleepUntil(clock.nanos() + PAUSE_NANOS);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void handOver(SocketChannel socket, @Nullable UserPrincipal account) throws IOException {
    boolean isTaken = false;
    try {
      receiver.accept(socket, account == null ? overTcp(socket) : local(socket, account));
      isTaken = true;
    } catch (IOException e) {
      LOG.debug("port.client_gone", e);
    } finally {
      if (!isTaken) {
        socket.close();
      }
    }
  }

  private Arrival overTcp(SocketChannel socket) throws IOException {
    socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
    keepAlive.get().applyTo(socket);
    var peer = (InetSocketAddress) socket.getRemoteAddress();
    var origin = new Origin(peer.getAddress().isLoopbackAddress(), null, false);
    return new Arrival(peer, (InetSocketAddress) socket.getLocalAddress(), origin);
  }

  private static Arrival local(SocketChannel socket, UserPrincipal serverAccount)
      throws IOException {
    if (!socket.supportedOptions().contains(ExtendedSocketOptions.SO_PEERCRED)) {
      return new Arrival(null, null, new Origin(true, null, false));
    }
    UserPrincipal client = socket.getOption(ExtendedSocketOptions.SO_PEERCRED).user();
    String name = client.getName();
    // An account without a name is shown by its number, which is no name to log in with.
    boolean isNamed = !name.chars().allMatch(Character::isDigit);
    return new Arrival(
        null, null, new Origin(true, isNamed ? name : null, client.equals(serverAccount)));
  }

  /** Stops listening; clients that were handed over stay. Idempotent. */
  @Override
  public void close() throws IOException {
    try {
      for (Listener listener : listeners) {
        listener.channel().close();
        // The address is free only when the thread has left its call.
        listener.thread().join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
