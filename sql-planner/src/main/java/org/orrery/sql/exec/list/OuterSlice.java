package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Subplans;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.exec.sort.SortedRows;
import org.orrery.storage.kernel.RadixSort;

/**
 * The outer rows whose lists are being made, and the budget for these lists.
 *
 * <p>The first column of each batch of lists is the row's <i>owner</i>: the index of its outer row
 * in the slice. Owners ascend.
 *
 * <p>Slices nest. The rows of lists are the outer rows for the other side of a join, or for a
 * further subquery. They then have their owners in the last column.
 */
final class OuterSlice {

  /** A scan may pass so many rows for each row that a list may have. */
  private static final int SEARCHED_A_ROW = 64;

  /** The most that one step may hold of a slice's lists. */
  static final long BYTES_MAX = 4L << 20;

  private final int correlation;
  private final @Nullable OuterSlice parent;

  /** The most rows that functions, tables and joins may give for an outer row, on average. */
  private final long rowsMax;

  /** The columns of the outer rows that the lists read. */
  private final BitSet read = new BitSet();

  private boolean readsParent;
  private long heldBytes;
  private Batch outer = Batch.withoutColumns(0);

  private long outerCount;

  /** The rows of all lists so far. */
  private long madeCount;

  /** The same, and the unused budgets of slices long ago. */
  private long spentCount;

  private long searchesLeft;

  /** Slices of the rows that a plan reads under the number {@code correlation}. */
  OuterSlice(int correlation, @Nullable OuterSlice parent, long rowsMax) {
    this.correlation = correlation;
    this.parent = parent;
    this.rowsMax = rowsMax;
  }

  boolean isNested() {
    return parent != null;
  }

  /** Notes that the lists read a value; false if it is of a single run around all slices. */
  boolean provide(Expr.Outer value) {
    if (value.correlation() == correlation) {
      read.set(value.index());
      return true;
    }
    boolean isOfParent = parent != null && parent.provide(value);
    readsParent |= isOfParent;
    return isOfParent;
  }

  /**
   * Gives outer rows with the very same values one number, counting up from 0. Null where equal
   * values may differ, as 1.0 and 1.00 do.
   */
  int @Nullable [] numberValues(Batch rows) {
    if (readsParent) {
      read.set(rows.columns().length - 1);
    }
    var values = new Vector[read.cardinality()];
    var types = new ArrayList<SqlType>();
    for (int column = read.nextSetBit(0); column >= 0; column = read.nextSetBit(column + 1)) {
      Vector value = rows.column(column);
      if (!(value instanceof LongVector || value instanceof BytesVector)) {
        return null;
      }
      values[types.size()] = value;
      types.add(value instanceof LongVector ? BuiltinTypes.INT8 : BuiltinTypes.BYTEA);
    }
    var numbers = new int[rows.size()];
    if (values.length > 0) {
      new KeyTable(types).assign(values, rows.selection(), numbers.length, numbers);
    }
    return numbers;
  }

  /** Turns to the rows that a batch selects. */
  void begin(Batch rows) {
    outer = rows;
    // What earlier slices have left allows for a long list, but not for a huge one.
    spentCount = Math.max(spentCount, rowsMax * (outerCount - Batch.ROWS_MAX));
    outerCount += rows.size();
    heldBytes = 0;
    searchesLeft = SEARCHED_A_ROW * rowsMax * (rows.size() + Subplans.LOOKED_UP_MIN);
  }

  /** Binds an owner's row, and the rows around it, for a single run. */
  void bind(int owner, ExecutionContext context) {
    int position = outer.position(owner);
    if (parent != null) {
      parent.bind((int) ownersInParent()[position], context);
    }
    context.bindOuter(correlation, outer, position);
  }

  /** Ends such runs. */
  void leave(ExecutionContext context) {
    context.leaveOuter(correlation);
    if (parent != null) {
      parent.leave(context);
    }
  }

  private long[] ownersInParent() {
    return ((LongVector) outer.column(outer.columns().length - 1)).values();
  }

  /** Lets go of the outer rows. */
  void end() {
    outer = Batch.withoutColumns(0);
  }

  int size() {
    return outer.size();
  }

  /** How many rows the lists so far have had, on average. */
  double listLength() {
    return (double) madeCount / Math.max(1, outerCount);
  }

  /** Counts rows that a function, a table or a join has given. */
  void made(long rowCount) {
    madeCount += rowCount;
    spentCount += rowCount;
    GivenUp.unless(spentCount <= rowsMax * outerCount + Batch.ROWS_MAX);
  }

  /** Counts rows that a scan has looked at. */
  void searched(long rowCount) {
    searchesLeft -= rowCount;
    GivenUp.unless(searchesLeft >= 0);
  }

  /** Tells how many bytes a step holds. */
  void holds(long bytes) {
    heldBytes = Math.max(heldBytes, bytes);
    GivenUp.unless(bytes <= BYTES_MAX);
  }

  /** The most that a step has held of this slice. */
  long heldBytes() {
    return heldBytes;
  }

  /** The columns of an operator that computes one row for each owner. */
  Batch valuesOf(Operator computed) {
    Batch values = Objects.requireNonNull(computed.next());
    // Otherwise the next owner's value fails.
    GivenUp.unless(values.size() == size());
    return withoutOwners(values);
  }

  /** A column with each owner once. */
  LongVector allOwners() {
    var owners = new long[size()];
    Arrays.setAll(owners, i -> i);
    return new LongVector(owners);
  }

  static List<SqlType> withOwner(List<SqlType> types) {
    var all = new ArrayList<>(types);
    all.addFirst(BuiltinTypes.INT8);
    return all;
  }

  static long[] owners(Batch rows) {
    return ((LongVector) rows.column(0)).values();
  }

  /** Adds the number of each owner's rows to its size. */
  static void count(Batch rows, int[] sizes) {
    long[] owners = owners(rows);
    for (int i = 0; i < rows.size(); i++) {
      sizes[(int) owners[rows.position(i)]]++;
    }
  }

  static Batch withoutOwners(Batch rows) {
    return like(rows, Arrays.copyOfRange(rows.columns(), 1, rows.columns().length));
  }

  /** A value that it {@linkplain #provide provides}, for some owners. */
  Vector picked(Expr.Outer value, int[] owners) {
    var places = new int[owners.length];
    for (int i = 0; i < places.length; i++) {
      places[i] = outer.position(owners[i]);
    }
    if (parent == null || value.correlation() == correlation) {
      return VectorCopy.picked(outer.column(value.index()), places, places.length);
    }
    long[] inParent = ownersInParent();
    for (int i = 0; i < places.length; i++) {
      places[i] = (int) inParent[places[i]];
    }
    return parent.picked(value, places);
  }

  /** The {@code width} columns behind the owners, and then these. */
  static Batch withOwnersLast(Batch rows, int width) {
    Vector[] columns = Arrays.copyOfRange(rows.columns(), 1, width + 2);
    columns[width] = rows.column(0);
    return like(rows, columns);
  }

  /** Moves the owners from some column back to the front. */
  static Batch withOwnersFirst(Batch rows, int column) {
    Vector[] columns = rows.columns().clone();
    System.arraycopy(columns, 0, columns, 1, column);
    columns[0] = rows.column(column);
    return like(rows, columns);
  }

  /** A stable sort by the integers in the first column. */
  static SortedRows byFirstColumn(RowStore rows) {
    var order = new int[rows.rowCount()];
    var ranks = new LongVector(order.length);
    Arrays.setAll(order, row -> row);
    rows.paged(0).copy(order, null, order.length, ranks);
    new RadixSort(order, ranks.values()).sort(0, order.length);
    return new SortedRows(rows, order);
  }

  /** The same rows of other columns. */
  static Batch like(Batch rows, Vector[] columns) {
    var same = new Batch(columns, rows.rowCount());
    same.select(rows.selection(), rows.size());
    return same;
  }

  Operator rows() {
    return new Owners();
  }

  /** Gives one row for each outer row. */
  final class Owners implements Operator {
    private boolean hasGiven;

    @Override
    public @Nullable Batch next() {
      if (hasGiven) {
        return null;
      }
      hasGiven = true;
      return new Batch(new Vector[] {allOwners()}, size());
    }

    @Override
    public boolean rewind() {
      hasGiven = false;
      return true;
    }

    @Override
    public void close() {}
  }
}
