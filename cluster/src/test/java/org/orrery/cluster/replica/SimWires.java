package org.orrery.cluster.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.raft.Transport;
import org.orrery.data.Wire;

/**
 * The network of a {@link SimCluster}: delays messages, and while it is rough loses, repeats and
 * reorders them. Ways between nodes can be cut, each direction by itself.
 */
final class SimWires {

  private static final long MILLI = 1_000_000;

  private final SimTime time;
  private final Scheduler scheduler;
  private final Rng rng;
  private final Map<String, Plug> plugs = new HashMap<>();
  private final Set<List<String>> cut = new HashSet<>();

  private final Set<String> hung = new HashSet<>();

  /** When the last message on each way arrives. */
  private final Map<List<String>, Long> arrivals = new HashMap<>();

  private boolean isRough;

  SimWires(SimTime time, Scheduler scheduler, Rng rng) {
    this.time = time;
    this.scheduler = scheduler;
    this.rng = rng;
  }

  void cut(String from, String to) {
    cut.add(List.of(from, to));
  }

  /** Calls to a node get neither an answer nor a refusal, so they last until their deadlines. */
  void hangCallsTo(String node) {
    hung.add(node);
  }

  void roughen() {
    isRough = true;
  }

  void mend() {
    cut.clear();
    hung.clear();
    isRough = false;
  }

  /**
   * Tells a node that another's connection has ended, whether it has or not; after its messages.
   */
  void hangUp(String from, String to) {
    Plug target = plugs.get(to);
    if (target != null) {
      var _ = scheduler.after(3 * MILLI, "hang-up", () -> target.member().raft().hungUp(from));
    }
  }

  /** One process's end of the network. */
  final class Plug implements Transport, NodeCalls {

    private final String name;
    private final List<ClusterMember> owner = new ArrayList<>();

    Plug(String name) {
      this.name = name;
    }

    void plugIn(ClusterMember member) {
      owner.add(member);
      plugs.put(name, this);
    }

    void pull() {
      plugs.remove(name, this);
    }

    ClusterMember member() {
      return owner.getFirst();
    }

    private boolean isIn() {
      return equals(plugs.get(name));
    }

    @Override
    public void connect(List<Peer> peers) {}

    @Override
    public void ask(String node, Message message) {
      List<String> way = List.of(name, node);
      if (!isIn() || cut.contains(way) || (isRough && rng.nextInt(10) == 0)) {
        return;
      }
      byte[] bytes = Wire.encode(message::write);
      long now = time.now();
      long arrival = Math.max(now + rng.nextInt(2_000_000), arrivals.getOrDefault(way, 0L) + 1);
      arrivals.put(way, arrival);
      deliver(node, bytes, arrival - now);
      if (isRough && rng.nextInt(10) == 0) {
        deliver(node, bytes, rng.nextInt(2_000) * MILLI);
      }
    }

    private void deliver(String node, byte[] bytes, long delayNanos) {
      var _ =
          scheduler.after(
              delayNanos,
              "message",
              () -> {
                Plug target = plugs.get(node);
                if (target != null) {
                  target.member().raft().received(name, ByteBuffer.wrap(bytes));
                }
              });
    }

    @Override
    public void answer(String node, Message message) {
      ask(node, message);
    }

    @Override
    public CompletableFuture<byte[]> call(Peer peer, Service service, byte[] request) {
      var answer = new CompletableFuture<byte[]>();
      var _ =
          scheduler.spawn(
              "call",
              () -> {
                try {
                  answer.complete(carry(peer, service, request));
                } catch (IOException e) {
                  answer.completeExceptionally(e);
                }
              });
      return answer;
    }

    private byte[] carry(Peer peer, Service service, byte[] request) throws IOException {
      time.pause(20 * MILLI);
      if (hung.contains(peer.name())) {
        time.sleep(service.deadlineMillis() * MILLI);
        throw new IOException("no answer in time");
      }
      Plug target = plugs.get(peer.name());
      if (!isIn() || target == null || cut.contains(List.of(name, peer.name()))) {
        throw new IOException("no answer");
      }
      return service == Service.DESCRIBE ? new byte[0] : target.member().answer(service, request);
    }
  }
}
