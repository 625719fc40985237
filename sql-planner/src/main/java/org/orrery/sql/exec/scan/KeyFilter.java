package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Selections;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.TupleId;
import org.orrery.sql.exec.rows.LongKeys;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * The values that a column must have, or a join further up finds no partner for the row. The join
 * hands the filter down to the scans below its left input (sideways information passing). Operators
 * may leave out rows that fail it, but need not.
 *
 * @param column in the output of the plan that the filter is handed to
 * @param type the type of the values
 * @param longs the values, if they are integers or times
 * @param listed the values, if they are few; storage looks them up by an index, or leaves out
 *     chunks and blocks. Without {@code longs} they ascend. Values of {@code character} have no
 *     blanks at their ends
 * @param spans all that is known where the values are not; storage leaves out chunks and blocks
 * @param tuples where the listed values stand beside those of other filters; null when they do not
 * @param part what the column is to the ranges of each key; null when there are none
 */
public record KeyFilter(
    int column,
    SqlType type,
    @Nullable LongKeys longs,
    @Nullable List<Object> listed,
    @Nullable KeySpans spans,
    @Nullable KeyTuples tuples,
    SpansByKey.@Nullable Part part) {

  /** A hash table with more keys hands no list of them to storage. */
  public static final int LISTED_MAX = 4_096;

  /** Most values for {@link #ofValues}, from a caller that knows its table to be far larger. */
  public static final int GIVEN_MAX = 16 * LISTED_MAX;

  /** The limit for tids, whose rows are found without a search. */
  private static final int TIDS_LISTED_MAX = 65_536;

  private KeyFilter(
      int column, SqlType type, @Nullable LongKeys longs, @Nullable List<Object> listed) {
    this(column, type, longs, listed, null, null, null);
  }

  /** A filter of one range or more. */
  public static KeyFilter within(int column, SqlType type, KeySpans spans) {
    return new KeyFilter(column, type, null, null, spans, null, null);
  }

  public static KeyFilter of(int column, SqlType type, LongKeys longs) {
    return of(column, type, longs, LISTED_MAX);
  }

  private static KeyFilter of(int column, SqlType type, LongKeys longs, int listedMax) {
    return new KeyFilter(
        column,
        type,
        longs,
        longs.count() > listedMax
            ? null
            : Arrays.stream(longs.values()).<Object>mapToObj(Long::valueOf).toList());
  }

  /** Whether a filter can list values of a type. */
  public static boolean canList(SqlType type) {
    return ScanOrder.isRanged(type)
        || type == BuiltinTypes.BPCHAR
        || ScanOrder.isFoundByBytes(type);
  }

  /**
   * Whether a join hands down its keys of a type. Those with several forms of one value, such as
   * {@code jsonb}, find rows only by {@linkplain KeptForm the one form} that an index keeps.
   */
  public static boolean suitsJoins(SqlType type) {
    return canList(type) || KeptForm.maySuit(type);
  }

  /** A filter of a few values, which may repeat, of a type that {@link #suitsJoins}. */
  public static KeyFilter ofValues(int column, SqlType type, List<Object> values) {
    if (type.kind() == PhysicalKind.LONG) {
      long[] longs = values.stream().mapToLong(Long.class::cast).toArray();
      return of(column, type, LongKeys.of(longs, longs.length), GIVEN_MAX);
    }
    ColumnRange sorted =
        ScanBounds.anyOf(
            column, type == BuiltinTypes.BPCHAR ? Each.mapped(values, KeyFilter::trimmed) : values);
    return new KeyFilter(column, type, null, sorted == null ? List.of() : sorted.anyOf());
  }

  /** The same of the values in some rows, without NULL. */
  public static KeyFilter ofRows(
      int column, SqlType type, Vector rows, int @Nullable [] selection, int count) {
    var values = new ArrayList<Object>(count);
    for (int i = 0; i < count; i++) {
      Object value = rows.get(selection == null ? i : selection[i]);
      if (value != null) {
        values.add(value);
      }
    }
    return ofValues(column, type, values);
  }

  /** This filter as one of several whose values stand in the same rows. */
  public KeyFilter from(RowStore rows, int ofRows) {
    return listed == null || rows.rowCount() > LISTED_MAX
        ? this
        : new KeyFilter(column, type, longs, listed, spans, new KeyTuples(rows, ofRows), part);
  }

  /** This filter as one of the two that carry the ranges of each key. */
  public KeyFilter as(SpansByKey.Part newPart) {
    return new KeyFilter(column, type, longs, listed, spans, tuples, newPart);
  }

  /** A value of {@code character} as it is listed. */
  public static Object trimmed(Object value) {
    var text = (byte[]) value;
    return Arrays.copyOf(text, CharacterTypes.trimmedLength(text, 0, text.length));
  }

  static Object padded(Object value, int width) {
    var text = (byte[]) value;
    int blanks = Math.max(0, width - CharacterTypes.characters(text, 0, text.length));
    byte[] padded = Arrays.copyOf(text, text.length + blanks);
    Arrays.fill(padded, text.length, padded.length, (byte) ' ');
    return padded;
  }

  /** The filters moved to other columns; a filter whose column becomes -1 is dropped. */
  public static List<KeyFilter> moved(List<KeyFilter> filters, IntUnaryOperator columns) {
    var moved = new ArrayList<KeyFilter>(filters.size());
    for (KeyFilter filter : filters) {
      int column = columns.applyAsInt(filter.column);
      if (column >= 0) {
        moved.add(
            new KeyFilter(
                column,
                filter.type,
                filter.longs,
                filter.listed,
                filter.spans,
                filter.tuples,
                filter.part));
      }
    }
    return moved;
  }

  /** What filters on a projection's output say of its input. */
  public static List<KeyFilter> below(List<KeyFilter> filters, List<Expr> outputs) {
    List<KeyFilter> below = moved(filters, i -> Pipelines.input(outputs.get(i)));
    for (KeyFilter filter : filters) {
      int column = TupleId.rowIdColumn(outputs.get(filter.column));
      if (column >= 0 && filter.longs != null && filter.longs.count() <= TIDS_LISTED_MAX) {
        List<Object> tids =
            Arrays.stream(filter.longs.values()).<Object>mapToObj(Long::valueOf).toList();
        ColumnRange sorted = ScanBounds.anyOf(column, TupleId.rowIds(tids));
        below.add(
            new KeyFilter(
                column, BuiltinTypes.TID, null, sorted == null ? List.of() : sorted.anyOf()));
      }
    }
    return below;
  }

  /** What filters on a chain over a scan ask of the indexes on its expressions. */
  public static List<ColumnRange> keptRanges(List<KeyFilter> filters, PhysicalPlan chain) {
    var ranges = new ArrayList<ColumnRange>(0);
    for (KeyFilter filter : filters) {
      if (Pipelines.scanColumn(chain, filter.column) < 0) {
        KeptForm.addRange(filter, chain, ranges);
      }
      KeptExpression kept = Pipelines.kept(chain, filter.column);
      if (kept != null && filter.listed != null && isSameOrder(kept.type(), filter.type)) {
        ColumnRange range = ScanBounds.anyOf(kept.column(), filter.listed);
        if (range != null) {
          ranges.add(range);
        }
      }
    }
    return ranges;
  }

  /** Ranges that hold all values, if these are integers or times; else null. */
  public @Nullable KeySpans extent() {
    return longs == null ? spans : KeySpans.of(longs.min(), longs.max());
  }

  /** Whether no row passes. */
  public boolean isEmpty() {
    return listed != null && listed.isEmpty();
  }

  /**
   * What filters ask of storage.
   *
   * @param columns the positions in the schema of a scan's columns
   */
  public static List<ColumnRange> ranges(
      List<KeyFilter> filters, List<Integer> columns, List<SqlType> types) {
    var ranges = new ArrayList<ColumnRange>(filters.size());
    for (KeyFilter filter : filters) {
      if (filter.spans != null
          && filter.column < columns.size()
          && isSameOrder(types.get(filter.column), filter.type)) {
        KeySpans spans = filter.spans;
        ranges.add(
            new ColumnRange(
                columns.get(filter.column),
                spans.low() == Long.MIN_VALUE ? null : spans.low(),
                spans.high() == Long.MAX_VALUE ? null : spans.high()));
      }
      boolean isOfRowIds = filter.column == columns.size() + 1;
      if (filter.listed != null
          && (isOfRowIds
              || (filter.column < columns.size()
                  && isSameOrder(types.get(filter.column), filter.type)))) {
        int column = isOfRowIds ? ScanRequest.ROW_ID : columns.get(filter.column);
        ColumnRange range = ScanBounds.anyOf(column, filter.listed);
        if (range != null) {
          ranges.add(range);
        }
      }
    }
    return ranges;
  }

  /** What filters ask of the storage of a table. */
  public static List<ColumnRange> ranges(List<KeyFilter> filters, PhysicalPlan.TableScan scan) {
    List<ColumnRange> ranges = ranges(filters, scan.columns(), scan.columnTypes());
    for (KeyFilter filter : filters) {
      int column = filter.column < scan.columns().size() ? scan.columns().get(filter.column) : -1;
      if (filter.longs != null && filter.listed == null && scan.table().isTime(column)) {
        // Too many to look up, but they still leave chunks out.
        ranges.add(new ColumnRange(column, filter.longs.min(), filter.longs.max()));
      }
      KeptForm.addRange(filter, scan, ranges);
      Integer width =
          filter.type == BuiltinTypes.BPCHAR ? scan.indexes().widths().get(column) : null;
      if (width != null && filter.listed != null) {
        ColumnRange range =
            ScanBounds.anyOf(
                column, filter.listed.stream().map(each -> padded(each, width)).toList());
        if (range != null) {
          ranges.add(range);
        }
      }
    }
    return ranges;
  }

  /**
   * Whether values of two types are equal as storage has them; integers and times are in its order
   * too.
   */
  private static boolean isSameOrder(SqlType a, SqlType b) {
    return (a.kind() == PhysicalKind.LONG && b.kind() == PhysicalKind.LONG)
        || ((ScanOrder.isRanged(a) || ScanOrder.isFoundByBytes(a)) && ScanOrder.isSame(a, b));
  }

  /** Whether it tests integers or times, which the statistics of blocks bound. */
  boolean isOfLongs() {
    return longs != null || spans != null;
  }

  /** Whether an integer or time from {@code low} to {@code high} may pass. */
  boolean mayOverlap(long low, long high) {
    return (longs == null || longs.mayOverlap(low, high))
        && (spans == null || spans.overlap(low, high));
  }

  /**
   * Selects the rows that pass a filter of integers or times; see {@link HashedKeys} for others.
   */
  int select(Batch batch, int @Nullable [] selection, int count, int[] target) {
    if (spans != null) {
      var values = (LongVector) batch.column(column);
      int kept = spans.select(values.values(), selection, 0, count, target, 0);
      return Selections.whereNull(values, false, target, kept, target);
    }
    var values = (LongVector) batch.column(column);
    int kept = Objects.requireNonNull(longs).find(values.values(), selection, count, target, null);
    return values.mayHaveNulls() ? Selections.whereNull(values, false, target, kept, target) : kept;
  }
}
