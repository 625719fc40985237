package org.orrery.cluster.keepers;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.ReadWaits;
import org.orrery.cluster.keepers.KeeperMessages.Span;
import org.orrery.storage.chunk.container.SegmentFiles;

/**
 * Reads files that are away from the first node that has them: a keeper as a rule, any other node
 * while the chunk moves. Pages that were read are kept for a while. Safe for all threads.
 */
final class AwayReads implements KeptHandle.Elsewhere {

  private static final int PAGE_BYTES = 64 << 10;
  private static final int PAGES_MAX = 512;

  /** No further node is asked for a read that has taken this long. */
  private static final long READ_NANOS_MAX = 15_000_000_000L;

  /** A file can move from a node that is asked late to one that was asked early. */
  private static final int ROUNDS = 2;

  /** A node that takes this long to fail is asked last for {@link #SHUNNED_NANOS}. */
  private static final long SLOW_NANOS = 500_000_000L;

  private static final long SHUNNED_NANOS = 30_000_000_000L;

  private record Page(Stub stub, long index) {}

  private final PlacementFile placement;
  private final KeeperNodes nodes;
  private final Clock clock;
  private final Map<String, Long> shunnedUntil = new ConcurrentHashMap<>();
  private final AtomicLong asked = new AtomicLong();
  private final ReentrantLock lock = new ReentrantLock();

  /** The page that was used last is at the end. */
  @GuardedBy("lock")
  private final LinkedHashMap<Page, byte[]> pages = new LinkedHashMap<>(16, 0.75f, true);

  AwayReads(PlacementFile placement, KeeperNodes nodes, Clock clock) {
    this.placement = placement;
    this.nodes = nodes;
    this.clock = clock;
  }

  /** The other nodes, in the order in which they are asked for a file. */
  List<String> sources(Path file) {
    KeeperSet assignment = placement.of(SegmentFiles.chunkOf(file.getFileName().toString()));
    Set<String> all = new LinkedHashSet<>(assignment == null ? List.of() : assignment.keepers());
    all.addAll(nodes.members());
    all.remove(nodes.self());
    long now = clock.nanos();
    Map<Boolean, List<String>> byShunned =
        all.stream()
            .collect(
                Collectors.partitioningBy(
                    node -> nodes.isSilent(node) || shunnedUntil.getOrDefault(node, now) > now));
    return Stream.of(false, true).map(byShunned::get).flatMap(List::stream).toList();
  }

  /** A node has failed a call that began at some time. */
  void failed(String node, long beginNanos) {
    if (clock.nanos() - beginNanos > SLOW_NANOS) {
      shun(node);
    }
  }

  void shun(String node) {
    shunnedUntil.put(node, clock.nanos() + SHUNNED_NANOS);
  }

  @Override
  public int read(Stub stub, long offset, ByteBuffer target) throws IOException {
    long length = stub.print().bytes();
    if (offset >= length) {
      return -1;
    }
    long end = Math.min(length, offset + target.remaining());
    for (long at = offset; at < end; ) {
      long start = at - at % PAGE_BYTES;
      byte[] bytes = kept(new Page(stub, start / PAGE_BYTES));
      if (bytes == null) {
        long stop = Math.min(length, Math.ceilDiv(end, PAGE_BYTES) * PAGE_BYTES);
        int count = (int) Math.min(stop - start, KeeperMessages.READ_BYTES_MAX);
        bytes = ask(new Span(stub, start, count));
        keep(stub, start / PAGE_BYTES, bytes);
      }
      int count = (int) (Math.min(end, start + bytes.length) - at);
      target.put(bytes, (int) (at - start), count);
      at += count;
    }
    return (int) (end - offset);
  }

  /** How often bytes were asked for. */
  long count() {
    return asked.get();
  }

  private byte[] ask(Span span) throws IOException {
    asked.incrementAndGet();
    long deadline = clock.nanos() + READ_NANOS_MAX;
    Map<String, String> reasons = new TreeMap<>();
    for (int round = 0; round < ROUNDS; round++) {
      for (String node : sources(span.stub().file())) {
        long begin = clock.nanos();
        if (begin - deadline > 0) {
          break;
        }
        CompletableFuture<byte[]> answer = span.send(nodes, node);
        if (ReadWaits.isCancelledBefore(answer)) {
          // Else statements with short timeouts would ask a node that hangs first for ever.
          var _ =
              answer.whenComplete(
                  (_, failure) -> {
                    if (failure != null) {
                      failed(node, begin);
                    }
                  });
          throw unreachable(span.stub().file(), Map.of(node, "the reader was cancelled"));
        }
        try {
          return take(span, answer);
        } catch (IOException e) {
          failed(node, begin);
          reasons.put(node, e.getMessage());
        }
      }
    }
    throw unreachable(span.stub().file(), reasons);
  }

  /** Waits for the bytes of a span. */
  static byte[] take(Span span, CompletableFuture<byte[]> answer) throws IOException {
    byte[] bytes = KeeperMessages.await(answer);
    if (bytes.length != span.bytes()) {
      throw new IOException("it has sent other bytes");
    }
    return bytes;
  }

  /**
   * The failure to get a file from any node.
   *
   * @param reasons by node; for the log only, since they may hold addresses
   */
  IOException unreachable(Path file, Map<String, String> reasons) {
    KeeperSet assignment = placement.of(SegmentFiles.chunkOf(file.getFileName().toString()));
    String keepers =
        assignment == null
            ? ""
            : "Its keepers are " + String.join(", ", assignment.keepers()) + ".";
    IOException error = DiskErrors.unreachable(file, keepers);
    error.addSuppressed(new IOException(reasons.toString()));
    return error;
  }

  private byte @Nullable [] kept(Page page) {
    lock.lock();
    try {
      return pages.get(page);
    } finally {
      lock.unlock();
    }
  }

  /** Keeps the first and the last page of a read; the pages between them were read whole. */
  private void keep(Stub stub, long first, byte[] bytes) {
    int last = (bytes.length - 1) / PAGE_BYTES;
    lock.lock();
    try {
      if (last == 0) {
        pages.put(new Page(stub, first), bytes);
      } else {
        pages.put(new Page(stub, first), Arrays.copyOf(bytes, PAGE_BYTES));
        pages.put(
            new Page(stub, first + last),
            Arrays.copyOfRange(bytes, last * PAGE_BYTES, bytes.length));
      }
      while (pages.size() > PAGES_MAX) {
        pages.pollFirstEntry();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Forgets the pages of a file, which may have come from a damaged copy. */
  void forget(Path file) {
    lock.lock();
    try {
      pages.keySet().removeIf(page -> page.stub().file().equals(file));
    } finally {
      lock.unlock();
    }
  }
}
