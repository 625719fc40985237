package org.orrery.storage.api;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.term.TermKind;
import org.orrery.data.term.TermQuery;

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
 * @param terms what every wanted row satisfies and an index by terms may know
 * @param firstOf of which rows the first ones are enough; null when all are wanted
 */
public record ScanRequest(
    TableSchema schema,
    int[] columns,
    Snapshot snapshot,
    List<ColumnRange> ranges,
    @Nullable List<Long> chunkIds,
    List<TermCondition> terms,
    @Nullable FirstOf firstOf) {

  public ScanRequest {
    ranges = List.copyOf(ranges);
    chunkIds = chunkIds == null ? null : List.copyOf(chunkIds);
    terms = List.copyOf(terms);
  }

  /** A request without conditions on terms. */
  public ScanRequest(
      TableSchema schema,
      int[] columns,
      Snapshot snapshot,
      List<ColumnRange> ranges,
      @Nullable List<Long> chunkIds) {
    this(schema, columns, snapshot, ranges, chunkIds, List.of());
  }

  /** A request for all rows, not only the first of each key. */
  public ScanRequest(
      TableSchema schema,
      int[] columns,
      Snapshot snapshot,
      List<ColumnRange> ranges,
      @Nullable List<Long> chunkIds,
      List<TermCondition> terms) {
    this(schema, columns, snapshot, ranges, chunkIds, terms, null);
  }

  /** This request for all rows. */
  public ScanRequest whole() {
    return new ScanRequest(schema, columns, snapshot, ranges, chunkIds, terms, null);
  }

  /** This request where the first rows of each key are enough. */
  public ScanRequest with(FirstOf first) {
    return new ScanRequest(schema, columns, snapshot, ranges, chunkIds, terms, first);
  }

  /**
   * The rows of each key with its least or greatest value of a column, NULL being worse than any.
   * Storage may give others as well.
   *
   * @param keys positions in {@link TableSchema#columns()}
   * @param column position of a column of kind LONG
   * @param isDescending whether the greatest is wanted
   */
  public record FirstOf(List<Integer> keys, int column, boolean isDescending) {
    public FirstOf {
      keys = List.copyOf(keys);
    }
  }

  /**
   * A condition on parts of a column's values.
   *
   * @param column position in {@link TableSchema#columns()}
   * @param kind of the index, which the column has
   * @param query finds all rows that satisfy the condition
   */
  public record TermCondition(int column, TermKind kind, TermQuery query) {}

  /**
   * {@code low <= column <= high} and the column is not NULL. Values are as of {@link
   * org.orrery.data.Vector#get}; null leaves that side open. All kinds but INTERVAL.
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
