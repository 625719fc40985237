package org.orrery.cluster.replica;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.orrery.base.seam.Clock;
import org.orrery.cluster.raft.Peer;

/**
 * Calls that fail soon when their node is frozen or cut off. Their deadlines cannot see to that:
 * they must leave a sound node the time to read its disk. So a node whose answer is late is asked
 * for a sign of life. Any thread may call; one thread watches.
 */
final class WatchedCalls implements NodeCalls {

  /** An answer is late after this time. */
  private static final long LATE_NANOS = 1_000_000_000L;

  /** A node that was lost counts as lost for this long. */
  private static final long LOST_NANOS = 20_000_000_000L;

  private record Open(Peer peer, long nanos, boolean wasSilent, CompletableFuture<byte[]> answer) {}

  private record Probe(long nanos, CompletableFuture<byte[]> answer) {}

  private final NodeCalls calls;
  private final Predicate<String> isSilent;
  private final Clock clock;
  private final Queue<Open> open = new ConcurrentLinkedQueue<>();

  private final Map<String, Long> lostNanos = new ConcurrentHashMap<>();

  /** The last question for a sign of life, by node. The watching thread's. */
  private final Map<String, Probe> probes = new HashMap<>();

  /**
   * Watches some calls.
   *
   * @param isSilent whether a node is known not to answer
   */
  WatchedCalls(NodeCalls calls, Predicate<String> isSilent, Clock clock) {
    this.calls = calls;
    this.isSilent = isSilent;
    this.clock = clock;
  }

  @Override
  public CompletableFuture<byte[]> call(Peer peer, Service service, byte[] request) {
    CompletableFuture<byte[]> answer = calls.call(peer, service, request);
    var call = new Open(peer, clock.nanos(), isSilent.test(peer.name()), answer);
    open.add(call);
    var _ = answer.whenComplete((_, _) -> open.remove(call));
    return answer;
  }

  /** Fails the calls whose nodes are lost. To be called several times a second. */
  void watch() {
    for (Open call : open) {
      if (clock.nanos() - call.nanos() >= LATE_NANOS && isLost(call)) {
        lostNanos.put(call.peer().name(), clock.nanos());
        call.answer().completeExceptionally(new IOException("it gives no sign of life"));
      }
    }
  }

  /** Whether a node has let a call fail in this way a short time ago. */
  boolean wasLost(String node) {
    Long nanos = lostNanos.get(node);
    return nanos != null && clock.nanos() - nanos < LOST_NANOS;
  }

  private boolean isLost(Open call) {
    String node = call.peer().name();
    // Who asks a silent node has no better one, and waits for the probe.
    if (!call.wasSilent() && isSilent.test(node)) {
      return true;
    }
    Probe last = probes.get(node);
    if (last != null && last.nanos() > call.nanos() && last.answer().isCompletedExceptionally()) {
      return true;
    }
    if (last == null || (last.answer().isDone() && clock.nanos() - last.nanos() >= LATE_NANOS)) {
      var answer = calls.call(call.peer(), Service.DESCRIBE, new byte[0]);
      probes.put(node, new Probe(clock.nanos(), answer));
    }
    return false;
  }
}
