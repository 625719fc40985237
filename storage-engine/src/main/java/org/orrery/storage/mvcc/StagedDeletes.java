package org.orrery.storage.mvcc;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.kernel.SortKernels;
import org.roaringbitmap.PeekableIntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * Rows that an open transaction wants to delete, as bitmaps: the upper half of a row id is a {@link
 * Part}'s key, the lower halves are its rows. They are kept in layers, each of a sub-transaction
 * and the log index that began it; layers of one sub-transaction are merged by size, so adding
 * costs logarithms and many rows cost little more than a bit each. The layers form a stack, so a
 * rollback or a release costs by what it takes off. Immutable.
 */
public final class StagedDeletes {

  /** None. */
  public static final StagedDeletes EMPTY = new StagedDeletes();

  /**
   * Rows of one key.
   *
   * @param key upper half of their ids
   * @param rows lower halves; not to be modified
   */
  public record Part(long key, RoaringBitmap rows) {

    long first() {
      return key << 32;
    }
  }

  /**
   * What a sub-transaction staged one after the other.
   *
   * @param sub the sub-transaction
   * @param index log index of the first of them
   * @param parts the rows, by key
   */
  public record Layer(int sub, long index, List<Part> parts) {

    public Layer {
      parts = List.copyOf(parts);
    }

    long size() {
      long size = 0;
      for (int i = 0; i < parts.size(); i++) {
        size += parts.get(i).rows.getLongCardinality();
      }
      return size;
    }

    /** Whether an earlier layer is not much larger, so that both are merged. */
    boolean takesIn(Layer earlier) {
      return earlier.size() <= 2 * size();
    }

    /** Both, under this one's sub-transaction. */
    Layer and(Layer later) {
      var merged = new ArrayList<Part>();
      int at = 0;
      for (Part part : parts) {
        while (at < later.parts.size() && later.parts.get(at).key < part.key) {
          merged.add(later.parts.get(at++));
        }
        boolean isInBoth = at < later.parts.size() && later.parts.get(at).key == part.key;
        merged.add(isInBoth ? new Part(part.key, union(part, later.parts.get(at++))) : part);
      }
      merged.addAll(later.parts.subList(at, later.parts.size()));
      return new Layer(sub, index, merged);
    }

    /** Former versions of a row that is changed again and again are one after the other. */
    private static RoaringBitmap union(Part a, Part b) {
      RoaringBitmap rows = RoaringBitmap.or(a.rows, b.rows);
      rows.runOptimize();
      return rows;
    }
  }

  /**
   * A place in a line of sets, each of which has all rows of the sets before it.
   *
   * @param line the number of the line's last set
   */
  public record Mark(AtomicLong line, long number) {
    /** Whether both are of one line. */
    @SuppressWarnings("ReferenceEquality") // The counter is the line's identity.
    public boolean isOfLine(@Nullable Mark other) {
      return other != null && line == other.line;
    }

    /** Whether this mark's set is known to have all rows of another's. */
    public boolean covers(Mark other) {
      return isOfLine(other) && number >= other.number;
    }

    /** The mark of a larger set; it begins a line if this one has a successor already. */
    private Mark next() {
      return line.compareAndSet(number, number + 1) ? new Mark(line, number + 1) : first();
    }

    private static Mark first() {
      return new Mark(new AtomicLong(), 0);
    }
  }

  /** All layers but the last; null only for {@link #EMPTY}. */
  private final @Nullable StagedDeletes before;

  /**
   * The same rows for searches. Many savepoints that are never released leave many layers; here all
   * but the last one are merged by size, whatever their sub-transactions.
   */
  private final Layer[] searched;

  private final int subMax;

  /** The layers of {@link StagedRows#LATE}, which come first; null without any. */
  private final @Nullable StagedDeletes late;

  private final Mark mark;

  /** {@link #searched} with the last layer merged too, once another has been put on it. */
  private volatile Layer @Nullable [] merged;

  private StagedDeletes() {
    this.before = null;
    this.searched = new Layer[0];
    this.merged = searched;
    this.subMax = Integer.MIN_VALUE;
    this.late = null;
    this.mark = Mark.first();
  }

  private StagedDeletes(StagedDeletes before, Layer last, Mark mark) {
    Layer[] below = before.merged();
    this.before = before;
    this.searched = Arrays.copyOf(below, below.length + 1);
    this.searched[below.length] = last;
    this.subMax = Math.max(before.subMax, last.sub);
    this.late = subMax == StagedRows.LATE ? this : before.late;
    this.mark = mark;
  }

  private Layer last() {
    return searched[searched.length - 1];
  }

  private StagedDeletes before() {
    return before == null ? this : before;
  }

  private Layer[] merged() {
    Layer[] known = merged;
    if (known == null) {
      Layer added = last();
      int kept = searched.length - 1;
      while (kept > 0 && added.takesIn(searched[kept - 1])) {
        added = searched[--kept].and(added);
      }
      known = kept == searched.length - 1 ? searched : Arrays.copyOf(searched, kept + 1);
      known[kept] = added;
      merged = known;
    }
    return known;
  }

  /** These and a layer, which takes in the last ones of its sub-transaction if they are small. */
  private StagedDeletes with(Layer layer, Mark nextMark) {
    Layer added = layer;
    StagedDeletes kept = this;
    while (!kept.isEmpty() && kept.last().sub == layer.sub && added.takesIn(kept.last())) {
      added = kept.last().and(added);
      kept = kept.before();
    }
    return new StagedDeletes(kept, added, nextMark);
  }

  /** The layers below all of sub-transactions from {@code firstSub} on; collects the others. */
  private StagedDeletes below(int firstSub, Deque<Layer> others) {
    StagedDeletes rest = this;
    while (!rest.isEmpty() && rest.subMax >= firstSub) {
      others.addFirst(rest.last());
      rest = rest.before();
    }
    return rest;
  }

  private StagedDeletes withAll(Iterable<Layer> layers) {
    StagedDeletes all = this;
    for (Layer layer : layers) {
      all = new StagedDeletes(all, layer, Mark.first());
    }
    return all;
  }

  /** Names these rows without holding them. */
  public Mark mark() {
    return mark;
  }

  /** The deletes in these layers, oldest first. */
  public static StagedDeletes of(List<Layer> layers) {
    return EMPTY.withAll(layers);
  }

  /** The layers, oldest first. */
  public List<Layer> layers() {
    var layers = new ArrayDeque<Layer>(searched.length);
    StagedDeletes _ = below(Integer.MIN_VALUE, layers);
    return List.copyOf(layers);
  }

  /** These and more; {@code rowIds} need no order. */
  public StagedDeletes with(long[] rowIds, int sub, long index) {
    if (rowIds.length == 0) {
      return this;
    }
    return with(new Layer(sub, index, parts(rowIds)), isEmpty() ? Mark.first() : mark.next());
  }

  private static List<Part> parts(long[] rowIds) {
    if (rowIds.length == 1) {
      var row = new RoaringBitmap();
      row.add((int) rowIds[0]);
      return List.of(new Part(rowIds[0] >>> 32, row));
    }
    long[] sorted = rowIds.clone();
    SortKernels.sort(sorted, sorted.length);
    var parts = new ArrayList<Part>();
    int from = 0;
    while (from < sorted.length) {
      long key = sorted[from] >>> 32;
      var rows = new RoaringBitmap();
      int to = from;
      while (to < sorted.length && sorted[to] >>> 32 == key) {
        rows.add((int) sorted[to++]);
      }
      rows.runOptimize();
      parts.add(new Part(key, rows));
      from = to;
    }
    return parts;
  }

  /**
   * These deletes without the ones that sub-transactions from {@code firstSub} on staged before
   * {@code index}.
   */
  StagedDeletes hide(int firstSub, long index) {
    var later = new ArrayDeque<Layer>();
    StagedDeletes kept = below(firstSub, later);
    return later.removeIf(layer -> layer.sub >= firstSub && layer.index < index)
        ? kept.withAll(later)
        : this;
  }

  /** Whether {@link StagedRows#LATE} has deleted rows. */
  public boolean hasLate() {
    return late != null;
  }

  /** Whether {@link StagedRows#LATE} has deleted a row. */
  public boolean isLate(long rowId) {
    return late != null && late.contains(rowId);
  }

  StagedDeletes withoutLate() {
    return hasLate()
        ? of(layers().stream().filter(layer -> layer.sub != StagedRows.LATE).toList())
        : this;
  }

  /** Gives {@code sub} the deletes that later sub-transactions staged before {@code index}. */
  StagedDeletes join(int sub, long index) {
    var later = new ArrayDeque<Layer>();
    StagedDeletes next = below(sub + 1, later);
    while (!later.isEmpty()) {
      Layer layer = later.removeFirst();
      boolean isJoined = layer.sub > sub && layer.index < index;
      next =
          next.with(
              isJoined ? new Layer(sub, layer.index, layer.parts) : layer,
              later.isEmpty() ? mark : Mark.first());
    }
    return next;
  }

  /** Gives rows their new ids. */
  public interface Names extends LongUnaryOperator {

    /** Whether any of the rows {@code [first, last]} may have another id. */
    boolean mayChange(long first, long last);
  }

  /** These deletes with other row ids. Rows whose new id is {@code -1} are left out. */
  public StagedDeletes translate(Names names) {
    var next = new ArrayList<Layer>();
    for (Layer layer : layers()) {
      Layer translated = translate(layer, names);
      if (!translated.parts.isEmpty()) {
        next.add(translated);
      }
    }
    return of(next);
  }

  private static Layer translate(Layer layer, Names names) {
    var same = new ArrayList<Part>();
    var moved = new LongList();
    for (Part part : layer.parts) {
      if (!names.mayChange(part.first(), part.first() | 0xFFFF_FFFFL)) {
        same.add(part);
        continue;
      }
      PeekableIntIterator rows = part.rows.getIntIterator();
      while (rows.hasNext()) {
        long id = names.applyAsLong(part.first() | Integer.toUnsignedLong(rows.next()));
        if (id >= 0) {
          moved.add(id);
        }
      }
    }
    if (same.size() == layer.parts.size()) {
      return layer;
    }
    var kept = new Layer(layer.sub, layer.index, same);
    return kept.and(new Layer(layer.sub, layer.index, parts(moved.toArray())));
  }

  /** Whether the row is among them. */
  public boolean contains(long rowId) {
    return rowsWith(rowId) != null;
  }

  /**
   * How many rows from one on are known to be among them, at most {@code countMax}: none only when
   * the first is not.
   */
  public int stretchFrom(long rowId, int countMax) {
    RoaringBitmap rows = rowsWith(rowId);
    return rows == null
        ? 0
        : Math.clamp(rows.nextAbsentValue((int) rowId) - (rowId & 0xFFFF_FFFFL), 1, countMax);
  }

  /** The bitmap that has a row; null when none has. */
  private @Nullable RoaringBitmap rowsWith(long rowId) {
    long key = rowId >>> 32;
    for (Layer layer : searched) {
      int low = 0;
      int high = layer.parts.size() - 1;
      while (low <= high) {
        int middle = (low + high) >>> 1;
        Part part = layer.parts.get(middle);
        if (part.key == key) {
          if (part.rows.contains((int) rowId)) {
            return part.rows;
          }
          break;
        }
        if (part.key < key) {
          low = middle + 1;
        } else {
          high = middle - 1;
        }
      }
    }
    return null;
  }

  /** The id of the row if there is just one; else -1. */
  public long onlyRow() {
    if (searched.length != 1 || last().size() != 1 || last().parts.size() != 1) {
      return -1;
    }
    Part part = last().parts.getFirst();
    return part.first() | Integer.toUnsignedLong(part.rows.first());
  }

  /** Whether there are none. */
  public boolean isEmpty() {
    return before == null;
  }

  /** How many there are. */
  public long size() {
    long total = 0;
    for (Layer layer : searched) {
      total += layer.size();
    }
    return total;
  }

  /**
   * The deleted rows among {@code [first, first + count)}, less {@code first}; the caller owns the
   * bitmap.
   */
  public RoaringBitmap within(long first, int count) {
    var found = new RoaringBitmap();
    long only = onlyRow();
    if (only >= 0) {
      if (only >= first && only < first + count) {
        found.add((int) (only - first));
      }
      return found;
    }
    for (Layer layer : searched) {
      for (Part part : layer.parts) {
        long start = part.first() - first;
        if (start >= count || start + 0xFFFF_FFFFL < 0) {
          continue;
        }
        RoaringBitmap shifted = start == 0 ? part.rows : RoaringBitmap.addOffset(part.rows, start);
        found.or(shifted);
      }
    }
    if (!found.isEmpty()) {
      found.remove((long) count, 1L << 32);
    }
    return found;
  }

  /** A growing list. */
  private static final class LongList {
    private long[] values = new long[16];
    private int count;

    void add(long value) {
      if (count == values.length) {
        values = Arrays.copyOf(values, count * 2);
      }
      values[count++] = value;
    }

    long[] toArray() {
      return Arrays.copyOf(values, count);
    }
  }
}
