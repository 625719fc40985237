package org.orrery.it.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.orrery.it.harness.OrreryCluster;

/**
 * Stands between the nodes, and holds back or delays their bytes. Each node has its own list of
 * hosts, in which the others have loopback addresses that only it uses.
 */
final class Switchboard implements AutoCloseable {

  private static final long POLL_NANOS = 10_000_000;

  private final Queue<Closeable> sockets = new ConcurrentLinkedQueue<>();
  private final Set<List<String>> cut = ConcurrentHashMap.newKeySet();
  private volatile long delayNanos;
  private volatile boolean isClosed;

  /** Listens for each node at the address of each other one. */
  void connect(OrreryCluster cluster) throws IOException {
    for (String from : OrreryCluster.NAMES) {
      for (String to : OrreryCluster.NAMES) {
        var listener = new ServerSocket();
        sockets.add(listener);
        listener.bind(new InetSocketAddress(address(from, to), cluster.port(to)));
        Thread.ofPlatform().daemon().start(() -> accept(listener, from, to));
      }
    }
  }

  /** Where one node finds another. */
  static String address(String from, String to) {
    return "127.1.%d.%d"
        .formatted(1 + OrreryCluster.NAMES.indexOf(from), 1 + OrreryCluster.NAMES.indexOf(to));
  }

  private void accept(ServerSocket listener, String from, String to) {
    while (!isClosed) {
      try {
        Socket caller = listener.accept();
        sockets.add(caller);
        Thread.ofPlatform().daemon().start(() -> call(caller, listener.getLocalPort(), from, to));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void call(Socket caller, int port, String from, String to) {
    try (caller;
        var called = new Socket(InetAddress.getLoopbackAddress(), port)) {
      caller.setTcpNoDelay(true);
      called.setTcpNoDelay(true);
      Thread.ofPlatform().daemon().start(() -> pass(called, caller, List.of(to, from)));
      pass(caller, called, List.of(from, to));
    } catch (IOException nodeIsDown) {
      return;
    }
  }

  /** Bytes on a way that is cut arrive when it is mended, as TCP would send them again. */
  private void pass(Socket source, Socket target, List<String> way) {
    var buffer = new byte[1 << 16];
    try (source;
        target) {
      InputStream in = source.getInputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        LockSupport.parkNanos(delayNanos);
        while (cut.contains(way) && !isClosed) {
          LockSupport.parkNanos(POLL_NANOS);
        }
        target.getOutputStream().write(buffer, 0, count);
      }
    } catch (IOException ended) {
      return;
    }
  }

  /** Nothing that one node sends reaches another. */
  void cut(String from, String to) {
    cut.add(List.of(from, to));
  }

  void delay(long nanos) {
    delayNanos = nanos;
  }

  void mend() {
    cut.clear();
    delayNanos = 0;
  }

  @Override
  public void close() throws IOException {
    isClosed = true;
    for (Closeable socket : sockets) {
      socket.close();
    }
  }
}
