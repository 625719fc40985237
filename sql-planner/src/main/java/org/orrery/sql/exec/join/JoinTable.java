package org.orrery.sql.exec.join;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Selections;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.rows.KeyRuns;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.LongKeys;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySpans;
import org.orrery.storage.kernel.RangeKernels;

/**
 * Finds the right rows of a hash join that are equal to a left one in certain columns. Immutable;
 * each thread searches it by a {@link Finder} of its own.
 *
 * <p>Keys of integers and times are packed into one long and kept as {@link LongKeys}. All other
 * keys are in a {@link KeyTable}.
 *
 * <p>The rows of a key stay in their order. SQL does not promise that, but applications expect a
 * row's children in the order in which they were written, as PostgreSQL gives them for small
 * tables.
 */
public final class JoinTable {

  static final int NONE = -1;

  /** What the table takes for a row at most, and for each further key column, without strings. */
  private static final int ROW_BYTES = 40;

  private static final int COLUMN_BYTES = 16;

  private final HashJoin.Keys columns;
  private final RowStore rows;
  private final boolean nullsMatch;
  private final @Nullable PackedKeys packing;
  private final @Nullable LongKeys longs;
  private final @Nullable KeyTable others;

  /** For each key its first row, counted from 1. */
  private final int[] firstRow;

  /** For each row the next one with the same key, counted from 1; null when no key repeats. */
  private final int @Nullable [] nextRow;

  /** The number of each row's key, counted from 1; kept only for {@link Finder#isPartner}. */
  private final int @Nullable [] keyOfRow;

  /** Made when they are first asked for. */
  private volatile @Nullable List<KeyFilter> filtersOfKeys;

  /**
   * Indexes the complete right input of a join by one of its alternatives.
   *
   * @param checkCancelled called between batches
   */
  JoinTable(HashJoin join, HashJoin.Keys columns, RowStore rows, Runnable checkCancelled) {
    this.columns = columns;
    this.rows = rows;
    this.nullsMatch = join.nullsMatch();
    this.packing =
        (nullsMatch || columns.right().isEmpty()) ? null : PackedKeys.of(rows, columns.right());
    this.longs = packing == null ? null : packing.keys();
    this.others =
        packing == null
            ? new KeyTable(columns.right().stream().map(rows.types()::get).toList())
            : null;
    int[] keys = numberKeys(checkCancelled);
    this.firstRow = RightRows.ints(keyCount());
    this.keyOfRow =
        join.alternatives().size() > 1 ? HeapGuard.allocate(4L * keys.length, keys::clone) : null;
    this.nextRow = chain(keys);
  }

  /** What a table will take for the rows of a batch, roughly. */
  static long bytesFor(Batch batch, HashJoin.Keys columns) {
    long bytes = (ROW_BYTES + COLUMN_BYTES * (columns.right().size() - 1L)) * batch.size();
    for (int column : columns.right()) {
      if (batch.column(column) instanceof BytesVector strings) {
        for (int i = 0; i < batch.size(); i++) {
          int row = batch.position(i);
          bytes += strings.isNull(row) ? 0 : 2L * (strings.lengths()[row] + COLUMN_BYTES);
        }
      }
    }
    return bytes;
  }

  /** The number of each row's key, counted from 1; 0 for a row that equals no other. */
  private int[] numberKeys(Runnable checkCancelled) {
    int[] keys = RightRows.ints(rows.rowCount());
    if (longs != null && longs.isNumberedAsGiven() && longs.count() == keys.length) {
      Arrays.setAll(keys, row -> row + 1);
      return keys;
    }
    var finder = new Finder(columns.right(), true);
    RowStore.Reader reader = rows.reader();
    int first = 0;
    for (Batch page = reader.next(); page != null; page = reader.next()) {
      checkCancelled.run();
      int count = finder.find(page);
      for (int i = 0; i < count; i++) {
        keys[first + finder.positions[i]] = finder.numbers[i] + 1;
      }
      first += page.size();
    }
    return keys;
  }

  /** Sets the first rows, and turns the keys into {@link #nextRow}. */
  private int @Nullable [] chain(int[] keys) {
    int any = 0;
    for (int row = keys.length - 1; row >= 0; row--) {
      int key = keys[row] - 1;
      if (key != NONE) {
        keys[row] = firstRow[key];
        firstRow[key] = row + 1;
        any |= keys[row];
      }
    }
    return any == 0 ? null : keys;
  }

  HashJoin.Keys columns() {
    return columns;
  }

  /** How many different keys there are. */
  int keyCount() {
    return longs != null ? longs.count() : Objects.requireNonNull(others).count();
  }

  /** Whether no left row has more than one partner. */
  boolean isUnique() {
    return nextRow == null;
  }

  /** The first right row of a key, or {@link #NONE}. */
  int first(int key) {
    return firstRow[key] - 1;
  }

  /** The next right row with the same key, or {@link #NONE}. */
  int next(int row) {
    return nextRow == null ? NONE : nextRow[row] - 1;
  }

  /** The number of each row's key; {@link #NONE} for a row that equals no other. */
  int[] keysOfRows() {
    int[] keys = RightRows.ints(rows.rowCount());
    Arrays.fill(keys, NONE);
    for (int key = 0; key < firstRow.length; key++) {
      for (int row = first(key); row != NONE; row = next(row)) {
        keys[row] = key;
      }
    }
    return keys;
  }

  /** What the keys say of the columns of the left rows that have partners. */
  List<KeyFilter> filters() {
    List<KeyFilter> known = filtersOfKeys;
    if (known == null) {
      known = newFilters();
      filtersOfKeys = known;
    }
    return known;
  }

  private List<KeyFilter> newFilters() {
    var filters = new ArrayList<KeyFilter>();
    boolean areFew = keyCount() <= KeyFilter.LISTED_MAX;
    for (int key = 0; key < columns.left().size(); key++) {
      int column = columns.right().get(key);
      SqlType type = rows.types().get(column);
      LongKeys values =
          longs != null && columns.left().size() == 1
              ? longs
              : PackedKeys.ofColumn(rows, column, areFew);
      if (values != null) {
        filters.add(KeyFilter.of(columns.left().get(key), type, values).from(rows, column));
      } else if (type.kind() == PhysicalKind.LONG && type != BuiltinTypes.TID) {
        filters.add(KeyFilter.within(columns.left().get(key), type, KeySpans.around(rows, column)));
      } else if (areFew && others != null && KeyFilter.suitsJoins(type)) {
        filters.add(
            KeyFilter.ofValues(columns.left().get(key), type, values(others, key))
                .from(rows, column));
      }
    }
    return filters;
  }

  /** The values of a key column that are not NULL. */
  private static List<Object> values(KeyTable keys, int column) {
    var values = new ArrayList<Object>();
    for (int row = 0; row < keys.count(); row++) {
      Object value = keys.keys().columnOf(row, column).get(RowStore.positionOf(row));
      if (value != null) {
        values.add(value);
      }
    }
    return values;
  }

  /** Bytes of heap held, roughly. */
  long retainedBytes() {
    long keys =
        longs != null ? longs.retainedBytes() : Objects.requireNonNull(others).retainedBytes();
    return keys + Integer.BYTES * (firstRow.length + 2L * rows.rowCount());
  }

  /** A finder of the partners of left rows. */
  Finder finder() {
    return new Finder(columns.left(), false);
  }

  /** Looks up the keys of one batch after the other. Used by one thread. */
  final class Finder {
    private final List<Integer> keyColumns;
    private final boolean isAdding;
    private final @Nullable KeyTable table;
    private int[] positions = new int[0];
    private int[] numbers = new int[0];
    private long[] packed = new long[0];
    private final KeyRuns runs = new KeyRuns();
    private int runCount;
    private int[] runRows = positions;
    private int[] runLengths = positions;
    private int[] runPartners = positions;

    /** By position, the number of the row's key counted from 1; only for {@link #isPartner}. */
    private int[] keyAt = new int[0];

    private Finder(List<Integer> keyColumns, boolean isAdding) {
      this.keyColumns = keyColumns;
      this.isAdding = isAdding;
      this.table = others == null || isAdding ? others : others.forFinding();
    }

    /** Finds the rows of a batch that have partners; returns how many there are. */
    int find(Batch batch) {
      if (positions.length < batch.rowCount()) {
        positions = new int[Math.clamp(2L * positions.length, batch.rowCount(), Integer.MAX_VALUE)];
        numbers = new int[positions.length];
        packed = new long[keyColumns.size() > 1 ? positions.length : 0];
        keyAt = new int[keyOfRow == null ? 0 : positions.length];
      }
      Vector[] key = batch.columns(keyColumns);
      runCount = 0;
      int count =
          !isAdding
                  && batch.rowCount() <= Batch.ROWS_MAX
                  && runs.findLong(key, batch.selection(), batch.size())
              ? findRuns(key, batch.selection())
              : findRows(key, batch.selection(), batch.size());
      if (keyOfRow != null) {
        Arrays.fill(keyAt, 0, batch.rowCount(), 0);
        for (int i = 0; i < count; i++) {
          keyAt[positions[i]] = numbers[i] + 1;
        }
      }
      return count;
    }

    private int findRows(Vector[] key, int @Nullable [] rows, int rowCount) {
      int[] selection = rows;
      int count = rowCount;
      for (Vector column : key) {
        if (!nullsMatch && column.mayHaveNulls()) {
          count = Selections.whereNull(column, false, selection, count, positions);
          selection = positions;
        }
      }
      return table == null ? findLongs(key, selection, count) : find(table, key, selection, count);
    }

    /** Looks up the first row of each run, as of a series, for all its rows. */
    private int findRuns(Vector[] key, int @Nullable [] selection) {
      int[] firstRows = runs.firstRows(selection);
      runCount = findRows(key, firstRows, runs.count());
      runRows = Arrays.copyOf(positions, runCount);
      int[] runKeys = Arrays.copyOf(numbers, runCount);
      runLengths = new int[runCount];
      runPartners = new int[runCount];
      int count = 0;
      for (int found = 0, run = 0; found < runCount; run++) {
        if (firstRows[run] == runRows[found]) {
          int start = runs.starts()[run];
          int length = runs.starts()[run + 1] - start;
          RangeKernels.select(selection, start, start + length, positions, count);
          Runs.fill(numbers, count, count + length, runKeys[found]);
          runPartners[found] = firstRow[runKeys[found]] - 1;
          runLengths[found++] = length;
          count += length;
        }
      }
      return count;
    }

    private int findLongs(Vector[] key, int @Nullable [] selection, int count) {
      long[] values = ((LongVector) key[0]).values();
      if (key.length > 1) {
        Objects.requireNonNull(packing).pack(key, selection, count, packed);
        values = packed;
      }
      return Objects.requireNonNull(longs).find(values, selection, count, positions, numbers);
    }

    private int find(KeyTable known, Vector[] key, int @Nullable [] selection, int count) {
      if (isAdding) {
        known.assign(key, selection, count, numbers);
      } else {
        known.find(key, selection, count, numbers);
      }
      int kept = 0;
      for (int i = 0; i < count; i++) {
        int number = numbers[i];
        positions[kept] = selection == null ? i : selection[i];
        numbers[kept] = number;
        kept += number < 0 ? 0 : 1;
      }
      return kept;
    }

    /** The ascending positions of the rows that were found. */
    int[] positions() {
      return positions;
    }

    /** In how many long runs of one key these rows are; 0 if they were found one by one. */
    int runCount() {
      return runCount;
    }

    /** The position of the first row of each such run. */
    int[] runRows() {
      return runRows;
    }

    /** The partner of the rows of such a run: its first, until {@link #nextPartners}. */
    int partnerOfRun(int run) {
      return runPartners[run];
    }

    /** Keeps the runs and the positions that have a further partner; returns how many rows. */
    int nextPartners() {
      int count = 0;
      int kept = 0;
      for (int run = 0, from = 0; run < runCount; from += runLengths[run++]) {
        if (next(runPartners[run]) != NONE) {
          System.arraycopy(positions, from, positions, count, runLengths[run]);
          count += runLengths[run];
          runRows[kept] = runRows[run];
          runLengths[kept] = runLengths[run];
          runPartners[kept++] = next(runPartners[run]);
        }
      }
      runCount = kept;
      return count;
    }

    /** The number of the key of the {@code index}th row that was found. */
    int key(int index) {
      return numbers[index];
    }

    /** The first partner of the {@code index}th row that was found. */
    int first(int index) {
      return firstRow[numbers[index]] - 1;
    }

    /** Whether a right row is a partner of the row at a position; for joins with alternatives. */
    boolean isPartner(int position, int row) {
      return keyAt[position] != 0 && Objects.requireNonNull(keyOfRow)[row] == keyAt[position];
    }
  }
}
