package org.orrery.sql.exec.sort;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.ByteWords;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.collation.OrderKeys;
import org.orrery.sql.function.kernel.Numerics;
import org.orrery.sql.function.kernel.SmallNumerics;

/**
 * A sort key of stored rows as ranks: longs that ascend in the key's order. A string has a rank for
 * every {@link #STEP_BYTES} bytes, of which a later one counts where the earlier ones are equal.
 * Numerics and intervals that do not fit a long have rough ranks, which different values may share.
 */
final class RankedColumn {

  /** Bytes of a string in one rank. The last byte says how many there are, or that more follow. */
  static final int STEP_BYTES = ByteWords.RANKED_BYTES;

  /** What {@link #commonBytes} gives for equal strings. */
  static final int ALL = -1;

  private static final int NO_SCALE = -1;

  private final Vector[] pages;

  /** The pages' arrays if they have longs; a row is then one cache miss away, not three. */
  private final long[][] longs;

  private final SortKey key;
  private final PhysicalKind kind;
  private final boolean isTrimmed;
  private final boolean mayHaveNulls;

  /** The scale that all numerics are brought to; {@link #NO_SCALE} ranks them as doubles. */
  private final int scale;

  private RankedColumn(Vector[] pages, SortKey key, SqlType type, int scale) {
    this.pages = pages;
    this.key = key;
    this.kind = type.kind();
    this.isTrimmed = type == BuiltinTypes.BPCHAR;
    this.scale = scale;
    this.longs = new long[kind == PhysicalKind.LONG ? pages.length : 0][];
    Arrays.setAll(longs, page -> ((LongVector) pages[page]).values());
    boolean hasNulls = false;
    for (Vector page : pages) {
      hasNulls |= page.mayHaveNulls();
    }
    this.mayHaveNulls = hasNulls;
  }

  /** The ranks of a key; null when its values can only be compared. */
  static @Nullable RankedColumn of(RowStore rows, SortKey key, EvaluationContext context) {
    SqlType type = rows.types().get(key.column());
    var pages = new Vector[Math.ceilDiv(rows.rowCount(), Batch.ROWS_MAX)];
    for (int page = 0; page < pages.length; page++) {
      pages[page] = rows.column(page, key.column());
    }
    return OrderKeys.exist(type)
        ? new RankedColumn(
            sortKeys(type, pages, rows.rowCount(), context), key, BuiltinTypes.BYTEA, 0)
        : of(type, pages, rows.rowCount(), key);
  }

  /** The ranks of values without parts; null when they can only be compared. */
  static @Nullable RankedColumn of(SqlType type, Vector[] pages, int rowCount, SortKey key) {
    boolean hasRanks =
        switch (type.kind()) {
          case LONG, DOUBLE -> !TypeOrder.isUnsigned(type);
          case NUMERIC, INTERVAL -> true;
          case BYTES -> TypeOrder.isBytewise(type) || type == BuiltinTypes.BPCHAR;
        };
    int scale = type.kind() == PhysicalKind.NUMERIC ? commonScale(pages, rowCount) : 0;
    return hasRanks ? new RankedColumn(pages, key, type, scale) : null;
  }

  /** Bytes in the order of some values. */
  private static Vector[] sortKeys(
      SqlType type, Vector[] pages, int rowCount, EvaluationContext context) {
    var keys = new Vector[pages.length];
    var key = new ByteSink(64);
    for (int page = 0; page < pages.length; page++) {
      context.checkCancelled();
      HeapGuard.require(pages[page].retainedBytes());
      int count = Math.min(Batch.ROWS_MAX, rowCount - page * Batch.ROWS_MAX);
      var ofPage = new BytesVector(count);
      for (int at = 0; at < count; at++) {
        if (pages[page].isNull(at)) {
          ofPage.setNull(at);
        } else {
          key.truncate(0);
          OrderKeys.write(type, pages[page], at, key);
          ofPage.setBytes(at, key.array(), 0, key.length());
        }
      }
      keys[page] = ofPage;
    }
    return keys;
  }

  /** The largest scale of some numerics, if with it all their mantissas fit a long. */
  private static int commonScale(Vector[] pages, int rowCount) {
    int scale = 0;
    for (int pass = 0; pass < 2; pass++) {
      for (int row = 0; row < rowCount; row++) {
        var page = (NumericVector) pages[row / Batch.ROWS_MAX];
        int at = RowStore.positionOf(row);
        if (!page.isNull(at)) {
          scale = Math.max(scale, page.scales()[at]);
          if (page.isBig(at) || scaled(page, at, scale) == SmallNumerics.TOO_LARGE) {
            return NO_SCALE;
          }
        }
      }
    }
    return scale;
  }

  private static long scaled(NumericVector page, int at, int scale) {
    return SmallNumerics.shifted(page.mantissas()[at], scale - page.scales()[at]);
  }

  boolean mayHaveNulls() {
    return mayHaveNulls;
  }

  /** Whether each row has one rank, which says all about its place. */
  boolean isOneRank() {
    return kind == PhysicalKind.LONG && !mayHaveNulls;
  }

  boolean hasNullsFirst() {
    return key.nullsFirst();
  }

  boolean isNull(int row) {
    return page(row).isNull(RowStore.positionOf(row));
  }

  private Vector page(int row) {
    return pages[row / Batch.ROWS_MAX];
  }

  /**
   * Writes the ranks of {@code rows[from, to)}, which are not NULL, to the same indexes.
   *
   * @param skipped bytes at the start of strings that earlier ranks stand for
   */
  void load(int[] rows, int from, int to, int skipped, long[] ranks) {
    long flipped = key.isDescending() ? -1 : 0;
    if (kind == PhysicalKind.LONG) {
      for (int i = from; i < to; i++) {
        ranks[i] = longs[rows[i] / Batch.ROWS_MAX][RowStore.positionOf(rows[i])] ^ flipped;
      }
      return;
    }
    for (int i = from; i < to; i++) {
      int at = RowStore.positionOf(rows[i]);
      Vector page = page(rows[i]);
      long rank;
      if (page instanceof DoubleVector doubles) {
        rank = DoubleVector.sortable(doubles.getDouble(at));
      } else if (page instanceof BytesVector strings) {
        rank = rank(strings, at, skipped);
      } else if (page instanceof IntervalVector intervals) {
        rank = intervals.getInterval(at).clampedMicros();
      } else if (scale == NO_SCALE) {
        rank = DoubleVector.sortable(Numerics.nearestDouble(((NumericVector) page).getNumeric(at)));
      } else {
        rank = scaled((NumericVector) page, at, scale);
      }
      ranks[i] = rank ^ flipped;
    }
  }

  private long rank(BytesVector strings, int at, int skipped) {
    return ByteWords.rank(
        strings.data(), strings.offsets()[at] + skipped, length(strings, at) - skipped);
  }

  private int length(BytesVector strings, int at) {
    int length = strings.lengths()[at];
    return isTrimmed
        ? CharacterTypes.trimmedLength(strings.data(), strings.offsets()[at], length)
        : length;
  }

  /**
   * How many bytes the strings of {@code rows[from, to)} begin with alike, or {@link #ALL}. Gives
   * {@code known}, which they share at least, as soon as no rank can be saved.
   */
  int commonBytes(int[] rows, int from, int to, int known) {
    var first = (BytesVector) page(rows[from]);
    int start = first.offsets()[RowStore.positionOf(rows[from])];
    int firstLength = length(first, RowStore.positionOf(rows[from]));
    // One more than the length stands for the end of the string.
    int common = firstLength + 1;
    for (int i = to - 1; i > from; i--) {
      var strings = (BytesVector) page(rows[i]);
      int offset = strings.offsets()[RowStore.positionOf(rows[i])];
      int length = Math.min(common, length(strings, RowStore.positionOf(rows[i])));
      int same =
          Arrays.mismatch(
              first.data(),
              start + known,
              start + Math.min(common, firstLength),
              strings.data(),
              offset + known,
              offset + length);
      if (same >= STEP_BYTES) {
        common = known + same;
      } else if (same >= 0) {
        return known;
      }
    }
    return common > firstLength ? ALL : common;
  }

  /** Whether values with this rank may differ although they have no further one. */
  boolean isRough(long rank) {
    return scale == NO_SCALE
        || (kind == PhysicalKind.INTERVAL && (rank == Long.MIN_VALUE || rank == Long.MAX_VALUE));
  }

  /** Whether values with this rank have a further one. */
  boolean continues(long rank) {
    return kind == PhysicalKind.BYTES && ((key.isDescending() ? ~rank : rank) & 0xff) > STEP_BYTES;
  }
}
