package org.orrery.cluster.txn;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.owner.OwnerWrite;
import org.orrery.storage.hot.HotRows;

/**
 * The encoded rows of one chunk that wait for their segment. They live for seconds, so most of them
 * lie outside the heap: every young collection would copy them while all clients wait. One thread;
 * others may read the {@link #bodies} until this is closed.
 */
final class WaitingRows implements AutoCloseable {
  /** So many stay in the heap. Closing an arena costs a moment of every thread. */
  private static final long HEAP_BYTES_MAX = 1 << 20;

  /** A write without its rows, and these. */
  private record Held(OwnerWrite head, HotRows.Body body, long decodedBytes) {}

  private final List<Held> all = new ArrayList<>();
  private @Nullable Arena arena;
  private int rowCount;
  private long decodedBytes;
  private long bytes;

  void add(OwnerWrite write) {
    MemorySegment rows = MemorySegment.ofArray(write.rows());
    if (bytes + rows.byteSize() > HEAP_BYTES_MAX) {
      arena = arena == null ? Arena.ofShared() : arena;
      rows = arena.allocateFrom(ValueLayout.JAVA_BYTE, write.rows());
    }
    var body = new HotRows.Body(rowCount, write.rowCount(), rows);
    all.add(new Held(write.withoutRows(), body, write.decodedBytes()));
    rowCount += write.rowCount();
    decodedBytes += write.decodedBytes();
    bytes += rows.byteSize();
  }

  int rowCount() {
    return rowCount;
  }

  /** Heap that the rows take once they are decoded, roughly. */
  long decodedBytes() {
    return decodedBytes;
  }

  /** Bytes of the encoded rows. */
  long bytes() {
    return bytes;
  }

  /** The first write, without its rows. */
  OwnerWrite head() {
    return all.getFirst().head();
  }

  List<HotRows.Body> bodies() {
    return all.stream().map(Held::body).toList();
  }

  /** The writes as they were added, in the heap. */
  List<OwnerWrite> writes() {
    return all.stream()
        .map(
            each ->
                each.head().with(each.body().array(), each.body().rowCount(), each.decodedBytes()))
        .toList();
  }

  /** Frees the rows. A thread that still reads them, for an order that was withdrawn, fails. */
  @Override
  public void close() {
    if (arena != null) {
      arena.close();
      arena = null;
    }
  }
}
