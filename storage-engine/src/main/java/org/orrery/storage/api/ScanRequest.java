package org.orrery.storage.api;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.term.TermKind;
import org.orrery.data.term.TermQuery;
import org.orrery.storage.api.schema.TableSchema;

/**
 * What to read of a table. Ranges are hints that let storage skip chunks and blocks: rows outside
 * them may still be returned, so the reader filters.
 *
 * @param schema the table
 * @param columns positions in {@link TableSchema#columns()} of the columns wanted, in the order
 *     wanted
 * @param snapshot what is visible
 * @param ranges bounds that every wanted row satisfies
 * @param chunkIds read these chunks only; null for all
 * @param lookups what else every wanted row satisfies
 * @param firstOf of which rows the first ones are enough; null when all are wanted
 */
public record ScanRequest(
    TableSchema schema,
    int[] columns,
    Snapshot snapshot,
    List<ColumnRange> ranges,
    @Nullable List<Long> chunkIds,
    Lookups lookups,
    @Nullable FirstOf firstOf) {

  /** The column of a {@link ColumnRange} that lists values of {@link ScanCursor#rowIds()}. */
  public static final int ROW_ID = -1;

  public ScanRequest {
    ranges = List.copyOf(ranges);
    chunkIds = chunkIds == null ? null : List.copyOf(chunkIds);
  }

  /**
   * Conditions that only look-ups use.
   *
   * @param terms the conditions that an index by terms may answer
   * @param nullColumns positions in {@link TableSchema#columns()} of columns that are NULL
   * @param oneOf the row satisfies one of these; none when that is not known
   * @param rowIds the row has or had one of these ids, which ascend; null when it may have any
   * @param tids the row's {@link TableAccess#lastingIds lasting id} lies in this range
   * @param firstRows after how few rows the reader may stop; a whole batch if it is not likely to
   *     stop early
   * @param countedMax for a reader that only counts rows, the most entries that an index is to
   *     find; else 0
   */
  public record Lookups(
      List<TermCondition> terms,
      List<Integer> nullColumns,
      List<Branch> oneOf,
      @Nullable List<Object> rowIds,
      TupleIds.@Nullable Range tids,
      int firstRows,
      int countedMax) {
    private static final Lookups NONE =
        new Lookups(List.of(), List.of(), List.of(), null, null, 0, 0);

    public Lookups {
      terms = List.copyOf(terms);
      nullColumns = List.copyOf(nullColumns);
      oneOf = List.copyOf(oneOf);
    }
  }

  /**
   * What the rows of one branch of an OR satisfy.
   *
   * @param nullColumns positions in {@link TableSchema#columns()} of columns that are NULL
   */
  public record Branch(List<ColumnRange> ranges, List<Integer> nullColumns) {
    public Branch {
      ranges = List.copyOf(ranges);
      nullColumns = List.copyOf(nullColumns);
    }

    /** Whether it wants no time in a chunk's range. */
    public boolean excludes(int timeColumn, ChunkInfo chunk) {
      boolean isOpen = chunk.rangeEnd() == Long.MAX_VALUE;
      for (ColumnRange range : ranges) {
        if (range.column() == timeColumn
            && ((range.high() instanceof Long high && high < chunk.rangeStart())
                || (range.low() instanceof Long low && low >= chunk.rangeEnd() && !isOpen))) {
          return true;
        }
      }
      return false;
    }

    /** The positions of the columns that it names. */
    public IntStream columns() {
      return IntStream.concat(
          ranges.stream().mapToInt(ColumnRange::column),
          nullColumns.stream().mapToInt(Integer::intValue));
    }
  }

  /** A request with ranges alone. */
  public ScanRequest(
      TableSchema schema,
      int[] columns,
      Snapshot snapshot,
      List<ColumnRange> ranges,
      @Nullable List<Long> chunkIds) {
    this(schema, columns, snapshot, ranges, chunkIds, List.of(), List.of());
  }

  /**
   * A request for all rows, not only the first of each key.
   *
   * @param wanted the ranges; one of {@link #ROW_ID} becomes {@link Lookups#rowIds()}
   */
  public ScanRequest(
      TableSchema schema,
      int[] columns,
      Snapshot snapshot,
      List<ColumnRange> wanted,
      @Nullable List<Long> chunkIds,
      List<TermCondition> terms,
      List<Integer> nullColumns) {
    List<ColumnRange> ranges = wanted;
    List<Object> rowIds = null;
    for (int i = 0; i < wanted.size(); i++) {
      if (wanted.get(i).column() == ROW_ID) {
        rowIds = wanted.get(i).anyOf();
        ranges = wanted.stream().filter(range -> range.column() != ROW_ID).toList();
      }
    }
    boolean hasNone = terms.isEmpty() && nullColumns.isEmpty() && rowIds == null;
    Lookups lookups =
        hasNone ? Lookups.NONE : new Lookups(terms, nullColumns, List.of(), rowIds, null, 0, 0);
    this(schema, columns, snapshot, ranges, chunkIds, lookups, null);
  }

  /** This request for rows that satisfy one of some branches. */
  public ScanRequest inOneOf(List<Branch> oneOf) {
    var more =
        new Lookups(
            lookups.terms,
            lookups.nullColumns,
            oneOf,
            lookups.rowIds,
            lookups.tids,
            lookups.firstRows,
            lookups.countedMax);
    return new ScanRequest(schema, columns, snapshot, ranges, chunkIds, more, firstOf);
  }

  /** This request for rows with some tids. The lasting ids of its chunks must have been taken. */
  public ScanRequest within(TupleIds.Range tids) {
    var more =
        new Lookups(
            lookups.terms,
            lookups.nullColumns,
            lookups.oneOf,
            lookups.rowIds,
            tids,
            lookups.firstRows,
            lookups.countedMax);
    return new ScanRequest(schema, columns, snapshot, ranges, chunkIds, more, firstOf);
  }

  /** This request of a reader that takes some rows at least; see {@link Lookups#firstRows}. */
  public ScanRequest takingAtLeast(int firstRows) {
    return forReader(firstRows, lookups.countedMax);
  }

  /** This request of a reader that only counts rows; see {@link Lookups#countedMax}. */
  public ScanRequest countingUpTo(long entriesMax) {
    return forReader(lookups.firstRows, Math.clamp(entriesMax, 1, Integer.MAX_VALUE));
  }

  private ScanRequest forReader(int firstRows, int countedMax) {
    var more =
        new Lookups(
            lookups.terms,
            lookups.nullColumns,
            lookups.oneOf,
            lookups.rowIds,
            lookups.tids,
            firstRows,
            countedMax);
    return new ScanRequest(schema, columns, snapshot, ranges, chunkIds, more, firstOf);
  }

  /** The positions of the columns that are wanted or that conditions name, some perhaps twice. */
  public IntStream namedColumns() {
    return Stream.of(
            Arrays.stream(columns),
            ranges.stream().mapToInt(ColumnRange::column),
            lookups.oneOf.stream().flatMapToInt(Branch::columns),
            lookups.terms.stream().mapToInt(TermCondition::column),
            lookups.nullColumns.stream().mapToInt(Integer::intValue))
        .flatMapToInt(each -> each);
  }

  /** The range of a hypertable's time; null when there is none. */
  public @Nullable ColumnRange timeRange() {
    TableSchema.Partitioning partitioning = schema.partitioning();
    for (int i = 0; partitioning != null && i < ranges.size(); i++) {
      if (ranges.get(i).column() == schema.indexOf(partitioning.timeColumnId())) {
        return ranges.get(i);
      }
    }
    return null;
  }

  /** This request without the branches whose times lie in other chunks. */
  public ScanRequest in(ChunkInfo chunk) {
    TableSchema.Partitioning partitioning = schema.partitioning();
    if (partitioning == null || lookups.oneOf.size() < 2) {
      return this;
    }
    int time = schema.indexOf(partitioning.timeColumnId());
    List<Branch> own = Each.kept(lookups.oneOf, each -> !each.excludes(time, chunk));
    return own.isEmpty() ? this : inOneOf(own);
  }

  /** This request where the first rows of each key are enough. */
  public ScanRequest with(FirstOf first) {
    return new ScanRequest(schema, columns, snapshot, ranges, chunkIds, lookups, first);
  }

  /**
   * The rows of each key with its least or greatest value of a column, NULL being worse than any.
   * Storage may give others as well.
   *
   * @param keys positions in {@link TableSchema#columns()}
   * @param valueCount so many of the first keys are told apart by value, the others by being NULL
   * @param column position of a column of kind LONG
   */
  public record FirstOf(List<Integer> keys, int valueCount, int column, End end) {

    /** Which value of the column is wanted. */
    public enum End {
      LEAST,
      GREATEST,
      BOTH;

      public static End of(boolean isGreatest) {
        return isGreatest ? GREATEST : LEAST;
      }

      /** Whether this is a single end, or has it. */
      public boolean has(End single) {
        return this == single || this == BOTH;
      }
    }

    public FirstOf {
      keys = List.copyOf(keys);
    }

    /** One end of keys that are all told apart by value. */
    public FirstOf(List<Integer> keys, int column, boolean isDescending) {
      this(keys, keys.size(), column, End.of(isDescending));
    }

    /** Whether the greatest is wanted. */
    public boolean isDescending() {
      return end.has(End.GREATEST);
    }

    public FirstOf with(End other) {
      return new FirstOf(keys, valueCount, column, other);
    }
  }

  /**
   * A condition on parts of a column's values.
   *
   * @param column position in {@link TableSchema#columns()}
   * @param kind of the index, which the column has
   * @param query finds all rows that satisfy the condition
   * @param proof a bit of its own for {@link ScanCursor#proofs} if the query finds no other rows;
   *     else 0
   */
  public record TermCondition(int column, TermKind kind, TermQuery query, long proof) {}

  /**
   * {@code low <= column <= high} and the column is not NULL. Values are as of {@link
   * org.orrery.data.Vector#get}; null leaves that side open.
   *
   * @param column position in {@link TableSchema#columns()}
   * @param anyOf the column is one of these, ascending from low to high; null when it may be any
   */
  public record ColumnRange(
      int column, @Nullable Object low, @Nullable Object high, @Nullable List<Object> anyOf) {

    public ColumnRange {
      anyOf = anyOf == null ? null : List.copyOf(anyOf);
    }

    /** All values of a range. */
    public ColumnRange(int column, @Nullable Object low, @Nullable Object high) {
      this(column, low, high, null);
    }
  }
}
