package org.orrery.it.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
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
  private static final int PACKETS_MAX = 256;

  private final Queue<Closeable> sockets = new ConcurrentLinkedQueue<>();
  private final Set<List<String>> cut = ConcurrentHashMap.newKeySet();
  private volatile long delayNanos;
  private volatile boolean isClosed;

  /** Listens for each node at the address of each other one. */
  void connect(OrreryCluster cluster) throws IOException {
    for (String from : OrreryCluster.NAMES) {
      connect(cluster, from, OrreryCluster.NAMES);
    }
  }

  /** Listens for some nodes at the addresses where one node finds them. */
  void connect(OrreryCluster cluster, String from, List<String> nodes) throws IOException {
    for (String to : nodes) {
      var listener = new ServerSocket();
      sockets.add(listener);
      listener.bind(new InetSocketAddress(address(from, to), cluster.port(to)));
      Thread.ofPlatform().daemon().start(() -> accept(listener, from, to));
    }
  }

  /** Where one node finds another. */
  static String address(String from, String to) {
    return "127.1.%d.%d".formatted(1 + from.charAt(0) - 'a', 1 + to.charAt(0) - 'a');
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

  /** Bytes that were read; none at the end. */
  private record Packet(byte[] bytes, long dueNanos) {}

  private void pass(Socket source, Socket target, List<String> way) {
    var wire = new ArrayBlockingQueue<Packet>(PACKETS_MAX);
    Thread reader = Thread.ofPlatform().daemon().start(() -> read(source, wire));
    try (source;
        target) {
      for (Packet packet = wire.take(); packet.bytes().length > 0; packet = wire.take()) {
        // Bytes on a way that is cut arrive when it is mended, as TCP would send them again.
        while (!isClosed && (cut.contains(way) || System.nanoTime() < packet.dueNanos())) {
          LockSupport.parkNanos(
              cut.contains(way) ? POLL_NANOS : packet.dueNanos() - System.nanoTime());
        }
        target.getOutputStream().write(packet.bytes());
      }
    } catch (IOException | InterruptedException ended) {
      return;
    } finally {
      reader.interrupt();
    }
  }

  private void read(Socket source, BlockingQueue<Packet> wire) {
    var buffer = new byte[1 << 16];
    try {
      for (int count = 1; count > 0; ) {
        count = Math.max(0, read(source, buffer));
        wire.put(new Packet(Arrays.copyOf(buffer, count), System.nanoTime() + delayNanos));
      }
    } catch (InterruptedException ended) {
      return;
    }
  }

  private static int read(Socket source, byte[] buffer) {
    try {
      return source.getInputStream().read(buffer);
    } catch (IOException ended) {
      return -1;
    }
  }

  /** Nothing that one node sends reaches another. */
  void cut(String from, String to) {
    cut.add(List.of(from, to));
  }

  /** All bytes take so long on their way, however many are under way. */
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
