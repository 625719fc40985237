package org.orrery.storage.segment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Vector;
import org.orrery.storage.api.DerivedValues;

/**
 * The {@link DerivedValues} of a node's open segments. A full room takes nothing more until {@link
 * #sweep} has freed some, so a scan that is too large for it neither pays for encoding nor pushes
 * out what dashboards read. Any thread; reading takes no lock.
 */
public final class DerivedBlocks {
  /** Results that nobody reads go after so many sweeps. */
  static final int IDLE_SWEEPS_MAX = 60;

  private static final int HEAP_DIVISOR = 16;
  private static final long BYTES_MAX = 384L << 20;
  private static final int PAGE_BLOCKS = 32;

  /** For a page's arrays and its formula, which it may hold alone. */
  private static final int PAGE_BYTES = 2 << 10;

  private static final int IDLE_MAKERS_MAX = 8;

  private final long bytesMax;
  private final Map<Place, Page> pages = new ConcurrentHashMap<>();
  private final Queue<DerivedBlock.Maker> makers = new ArrayBlockingQueue<>(IDLE_MAKERS_MAX);
  private volatile long bytes;

  /**
   * A column of an open segment.
   *
   * @param isClosed stands for the segment, by its identity
   */
  public record Column(AtomicBoolean isClosed, int columnId) {}

  private record Place(Column column, Object formula, int page) {}

  private static final class Page {
    final AtomicReferenceArray<@Nullable DerivedBlock> blocks =
        new AtomicReferenceArray<>(PAGE_BLOCKS);
    long bytes;
    int idleSweeps;
    volatile boolean isUsed = true;
  }

  public DerivedBlocks() {
    this(Math.min(BYTES_MAX, HeapGuard.divisibleBytes() / HEAP_DIVISOR));
  }

  DerivedBlocks(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** What was computed from a block of so many rows, for the thread that owns {@code decoder}. */
  public DerivedValues of(Column column, int block, int rowCount, BlockDecoder decoder) {
    return new DerivedValues() {
      @Override
      public boolean read(Object formula, int @Nullable [] selection, int count, Vector target) {
        DerivedBlock kept = find(new Place(column, formula, block / PAGE_BLOCKS), block);
        if (kept == null || !kept.knows(selection, count)) {
          return false;
        }
        kept.decode(decoder.columns(), target);
        return true;
      }

      @Override
      public void keep(Object formula, int @Nullable [] selection, int count, Vector results) {
        if (bytes < bytesMax) {
          var place = new Place(column, formula, block / PAGE_BLOCKS);
          DerivedBlock.Maker maker =
              Objects.requireNonNullElseGet(makers.poll(), DerivedBlock.Maker::new);
          put(place, block, maker.make(rowCount, results, selection, count, find(place, block)));
          var _ = makers.offer(maker);
        }
      }
    };
  }

  private @Nullable DerivedBlock find(Place place, int block) {
    Page page = pages.get(place);
    if (page == null) {
      return null;
    }
    if (!page.isUsed) {
      page.isUsed = true;
    }
    return page.blocks.get(block % PAGE_BLOCKS);
  }

  private synchronized void put(Place place, int block, DerivedBlock results) {
    Page page = pages.computeIfAbsent(place, _ -> new Page());
    DerivedBlock former = page.blocks.getAndSet(block % PAGE_BLOCKS, results);
    long more =
        results.retainedBytes()
            - (former == null ? 0 : former.retainedBytes())
            + (page.bytes == 0 ? PAGE_BYTES : 0);
    page.bytes += more;
    bytes += more;
  }

  /**
   * Forgets the results of closed segments, and results that have long been idle. While over half
   * of the room is taken, others go too that nobody has used since the last call, the oldest first.
   */
  public synchronized void sweep() {
    var idle = new ArrayList<Map.Entry<Place, Page>>();
    pages.forEach(
        (place, page) -> {
          page.idleSweeps = page.isUsed ? 0 : page.idleSweeps + 1;
          page.isUsed = false;
          if (place.column.isClosed.get() || page.idleSweeps >= IDLE_SWEEPS_MAX) {
            remove(place, page);
          } else if (page.idleSweeps > 0) {
            idle.add(Map.entry(place, page));
          }
        });
    idle.sort(Comparator.comparingInt(each -> -each.getValue().idleSweeps));
    for (int i = 0; i < idle.size() && bytes > bytesMax / 2; i++) {
      remove(idle.get(i).getKey(), idle.get(i).getValue());
    }
    makers.clear();
  }

  private synchronized void remove(Place place, Page page) {
    pages.remove(place);
    bytes -= page.bytes;
  }

  long retainedBytes() {
    return bytes;
  }
}
