package org.orrery.cluster.keepers;

import static org.orrery.cluster.keepers.AwayPages.PAGE_BYTES;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.AwayBytes.Range;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.ReadWaits;
import org.orrery.cluster.keepers.AwayPages.Page;
import org.orrery.cluster.keepers.KeeperMessages.Span;
import org.orrery.storage.chunk.container.SegmentFiles;

/**
 * Reads files that are away from the first node that has them: a keeper as a rule, any other node
 * while the chunk moves. Pages that were read are kept for a while. Safe for all threads.
 */
final class AwayReads implements KeptHandle.Elsewhere {

  /** So many bytes at most are on their way that nobody has waited for. */
  private static final long EXPECTED_BYTES_MAX = 8 << 20;

  /** Each call takes a thread of the other node. */
  private static final int EXPECTED_CALLS_MAX = 64;

  private static final int CALL_PAGES_MAX = KeeperMessages.READ_BYTES_MAX / PAGE_BYTES;

  /** No further node is asked for a read that has taken this long. */
  private static final long READ_NANOS_MAX = 15_000_000_000L;

  /** A file can move from a node that is asked late to one that was asked early. */
  private static final int ROUNDS = 2;

  /** A node that takes this long to fail is asked last for {@link #SHUNNED_NANOS}. */
  private static final long SLOW_NANOS = 500_000_000L;

  private static final long SHUNNED_NANOS = 30_000_000_000L;

  private final PlacementFile placement;
  private final KeeperNodes nodes;
  private final Clock clock;
  private final Map<String, Long> shunnedUntil = new ConcurrentHashMap<>();
  private final AtomicLong asked = new AtomicLong();
  private final AwayPages pages;
  private final long expectedPagesMax;
  private final AtomicLong expectedPages = new AtomicLong();
  private final AtomicLong expectedCalls = new AtomicLong();

  AwayReads(PlacementFile placement, KeeperNodes nodes, Clock clock, long heapBytesMax) {
    this.pages = new AwayPages(heapBytesMax);
    this.expectedPagesMax = Math.min(EXPECTED_BYTES_MAX, heapBytesMax / 2) / PAGE_BYTES;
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
      byte[] bytes = kept(stub, start / PAGE_BYTES);
      if (bytes == null) {
        bytes = fetch(stub, start / PAGE_BYTES, Math.ceilDiv(end, PAGE_BYTES));
      }
      int count = (int) (Math.min(end, start + bytes.length) - at);
      target.put(bytes, (int) (at - start), count);
      at += count;
    }
    return (int) (end - offset);
  }

  /** The bytes of a page that has come or is on its way; else null. */
  private byte @Nullable [] kept(Stub stub, long index) throws IOException {
    Page page = pages.use(stub, index);
    if (page != null && ReadWaits.isCancelledBefore(page.bytes())) {
      throw unreachable(stub.file(), Map.of(nodes.self(), "the reader was cancelled"));
    }
    return page == null ? null : page.bytes().join();
  }

  /**
   * Fetches the pages {@code [first, end)}, or the first of them. Behind pages that are at hand it
   * takes as many again, so that a reader of small pieces asks ever more seldom.
   */
  private byte[] fetch(Stub stub, long first, long end) throws IOException {
    int before = 0;
    while (before < CALL_PAGES_MAX && pages.has(stub, first - before - 1)) {
      before++;
    }
    long count = Math.min(CALL_PAGES_MAX, Math.max(end - first, before));
    byte[] bytes = ask(new Span(stub, List.of(rangeOf(stub, first, first + count))));
    for (int at = 0; at < bytes.length; at += PAGE_BYTES) {
      Page page = pages.claim(stub, first + at / PAGE_BYTES);
      if (page != null) {
        pages.fill(page, Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + PAGE_BYTES)));
      }
    }
    return bytes;
  }

  /** The bytes of the pages {@code [first, end)}, as far as the file goes. */
  private static Range rangeOf(Stub stub, long first, long end) {
    long offset = first * PAGE_BYTES;
    return new Range(offset, Math.min(stub.print().bytes(), end * PAGE_BYTES) - offset);
  }

  @Override
  public boolean areAtHand(Stub stub, long offset, long count) {
    for (long index = offset / PAGE_BYTES; index * PAGE_BYTES < offset + count; index++) {
      if (!pages.has(stub, index)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void expect(Stub stub, List<Range> ranges) {
    var claimed = new ArrayList<Page>();
    try {
      for (Range range : ranges) {
        long end = Math.ceilDiv(Math.min(range.end(), stub.print().bytes()), PAGE_BYTES);
        for (long index = Math.max(0, range.offset()) / PAGE_BYTES; index < end; index++) {
          if (expectedPages.get() + claimed.size() >= expectedPagesMax
              || expectedCalls.get() >= EXPECTED_CALLS_MAX) {
            return;
          }
          Page page = pages.claim(stub, index);
          if (page != null) {
            claimed.add(page);
          }
          if (claimed.size() == CALL_PAGES_MAX) {
            send(stub, claimed);
          }
        }
      }
    } finally {
      send(stub, claimed);
    }
  }

  /** Takes all pages out of a list and asks one node for them. If it fails, their readers ask. */
  private void send(Stub stub, List<Page> claimed) {
    if (claimed.isEmpty()) {
      return;
    }
    List<Page> sent = claimed.stream().sorted(Comparator.comparingLong(Page::index)).toList();
    claimed.clear();
    var span = new Span(stub, rangesOf(stub, sent));
    List<String> sources = sources(stub.file());
    String node = sources.isEmpty() ? nodes.self() : sources.getFirst();
    long begin = clock.nanos();
    CompletableFuture<byte[]> answer = span.send(nodes, node);
    asked.incrementAndGet();
    expectedCalls.incrementAndGet();
    expectedPages.addAndGet(sent.size());
    var _ =
        answer.whenComplete(
            (bytes, failure) -> {
              expectedCalls.decrementAndGet();
              expectedPages.addAndGet(-sent.size());
              if (failure != null) {
                failed(node, begin);
              }
              fill(sent, failure == null && bytes.length == span.bytes() ? bytes : null);
            });
  }

  private static List<Range> rangesOf(Stub stub, List<Page> ascending) {
    var ranges = new ArrayList<Range>();
    int first = 0;
    for (int next = 1; next <= ascending.size(); next++) {
      long end = ascending.get(next - 1).index() + 1;
      if (next == ascending.size() || ascending.get(next).index() != end) {
        ranges.add(rangeOf(stub, ascending.get(first).index(), end));
        first = next;
      }
    }
    return ranges;
  }

  /** Only the last of the pages can be short. No reader may wait for ever, whatever fails. */
  private void fill(List<Page> ascending, byte @Nullable [] bytes) {
    int filled = 0;
    try {
      for (; bytes != null && filled < ascending.size(); filled++) {
        int at = filled * PAGE_BYTES;
        pages.fill(
            ascending.get(filled),
            Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + PAGE_BYTES)));
      }
    } finally {
      ascending.subList(filled, ascending.size()).forEach(page -> pages.fill(page, null));
    }
  }

  @Override
  public long count() {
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

  /** Drops the pages that have long been idle. To be called once a minute. */
  void sweep() {
    pages.sweep();
  }

  /** Forgets the pages of a file, which may have come from a damaged copy. */
  void forget(Path file) {
    pages.forget(file);
  }
}
