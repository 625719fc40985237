package org.orrery.storage.mvcc;

import java.util.ArrayList;
import java.util.Arrays;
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
 * costs logarithms and many rows cost little more than a bit each. Immutable.
 */
public final class StagedDeletes {

  /** None. */
  public static final StagedDeletes EMPTY = new StagedDeletes(new Layer[0], Mark.first());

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

  /** Up to so many layers are searched one by one. */
  private static final int FEW_LAYERS = 32;

  private final Layer[] layers;

  /**
   * The same rows for searches. Many savepoints that are never released leave many layers; here
   * these are merged by size, whatever their sub-transactions.
   */
  private final Layer[] searched;

  private final Mark mark;

  private StagedDeletes(Layer[] layers, Mark mark) {
    this(layers, layers.length > FEW_LAYERS ? merged(layers) : layers, mark);
  }

  private StagedDeletes(Layer[] layers, Layer[] searched, Mark mark) {
    this.layers = layers;
    this.searched = searched;
    this.mark = mark;
  }

  private static Layer[] merged(Layer[] layers) {
    var merged = new Layer[0];
    for (Layer layer : layers) {
      merged = appended(merged, layer, true);
    }
    return merged;
  }

  /** Layers and one more, which takes in the last ones that are not much larger. */
  private static Layer[] appended(Layer[] layers, Layer last, boolean mixesSubs) {
    Layer added = last;
    int kept = layers.length;
    while (kept > 0
        && (mixesSubs || layers[kept - 1].sub == last.sub)
        && layers[kept - 1].size() <= 2 * added.size()) {
      added = layers[--kept].and(added);
    }
    Layer[] next = Arrays.copyOf(layers, kept + 1);
    next[kept] = added;
    return next;
  }

  /** Names these rows without holding them. */
  public Mark mark() {
    return mark;
  }

  /** The deletes in these layers, oldest first. */
  public static StagedDeletes of(List<Layer> layers) {
    return layers.isEmpty() ? EMPTY : new StagedDeletes(layers.toArray(Layer[]::new), Mark.first());
  }

  /** The layers, oldest first. */
  public List<Layer> layers() {
    return List.of(layers);
  }

  /** These and more; {@code rowIds} need no order. */
  public StagedDeletes with(long[] rowIds, int sub, long index) {
    if (rowIds.length == 0) {
      return this;
    }
    var added = new Layer(sub, index, parts(rowIds));
    Layer[] next = appended(layers, added, false);
    Mark nextMark = isEmpty() ? Mark.first() : mark.next();
    return layers.length > FEW_LAYERS && next.length > FEW_LAYERS
        ? new StagedDeletes(next, appended(searched, added, true), nextMark)
        : new StagedDeletes(next, nextMark);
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
    List<Layer> left =
        Arrays.stream(layers)
            .filter(layer -> layer.sub < firstSub || layer.index >= index)
            .toList();
    return left.size() == layers.length ? this : of(left);
  }

  /** Whether {@link StagedRows#LATE} has deleted rows. Its layers come first. */
  boolean hasLate() {
    return layers.length > 0 && layers[0].sub == StagedRows.LATE;
  }

  /** Whether {@link StagedRows#LATE} has deleted a row. */
  public boolean isLate(long rowId) {
    for (int i = 0; i < layers.length && layers[i].sub == StagedRows.LATE; i++) {
      for (Part part : layers[i].parts) {
        if (part.key == rowId >>> 32 && part.rows.contains((int) rowId)) {
          return true;
        }
      }
    }
    return false;
  }

  StagedDeletes withoutLate() {
    return hasLate()
        ? of(Arrays.stream(layers).filter(layer -> layer.sub != StagedRows.LATE).toList())
        : this;
  }

  /** Gives {@code sub} the deletes that later sub-transactions staged before {@code index}. */
  StagedDeletes join(int sub, long index) {
    var next = new ArrayList<Layer>(layers.length);
    for (Layer layer : layers) {
      boolean isJoined = layer.sub > sub && layer.index < index;
      var added = isJoined ? new Layer(sub, layer.index, layer.parts) : layer;
      while (!next.isEmpty()
          && next.getLast().sub == added.sub
          && next.getLast().size() <= 2 * added.size()) {
        added = next.removeLast().and(added);
      }
      next.add(added);
    }
    Layer[] joined = next.toArray(Layer[]::new);
    return isEmpty()
        ? EMPTY
        : new StagedDeletes(joined, joined.length > FEW_LAYERS ? searched : joined, mark);
  }

  /** Gives rows their new ids. */
  public interface Names extends LongUnaryOperator {

    /** Whether any of the rows {@code [first, last]} may have another id. */
    boolean mayChange(long first, long last);
  }

  /** These deletes with other row ids. Rows whose new id is {@code -1} are left out. */
  public StagedDeletes translate(Names names) {
    var next = new ArrayList<Layer>();
    for (Layer layer : layers) {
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
    if (layers.length != 1 || layers[0].size() != 1 || layers[0].parts.size() != 1) {
      return -1;
    }
    Part part = layers[0].parts.getFirst();
    return part.first() | Integer.toUnsignedLong(part.rows.first());
  }

  /** Whether there are none. */
  public boolean isEmpty() {
    return layers.length == 0;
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
