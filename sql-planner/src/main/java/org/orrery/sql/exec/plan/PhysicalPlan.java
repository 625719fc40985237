package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.RowWait;
import org.orrery.storage.api.schema.TableSchema;

/** A node of a physical plan: an operator with its inputs. */
public sealed interface PhysicalPlan permits PhysicalPlan.Node, GapFill, Modify {

  /** Types of the output columns. */
  List<SqlType> types();

  /** The operators that are declared here. */
  sealed interface Node extends PhysicalPlan {}

  /** Literal rows; one row without columns for a SELECT without FROM. */
  record Values(ValueRows<Expr> rows) implements Node {

    /** A few rows, such as none. */
    public Values(List<List<Expr>> rows, List<SqlType> types) {
      this(of(rows, types));
    }

    private static ValueRows<Expr> of(List<List<Expr>> rows, List<SqlType> types) {
      var values = new ValueRows.Builder<Expr>(types, rows.size());
      for (int row = 0; row < rows.size(); row++) {
        for (int column = 0; column < types.size(); column++) {
          Expr value = rows.get(row).get(column);
          if (value instanceof Expr.Constant(var constant, var _)) {
            values.constants(column).set(row, constant);
          } else {
            values.set(row, column, value);
          }
        }
      }
      return values.build();
    }

    /** The expressions of a row, constants too. */
    public List<Expr> row(int row) {
      return rows.row(row, Expr.Constant::new);
    }

    @Override
    public List<SqlType> types() {
      return rows.types();
    }
  }

  /**
   * Reads a table. After the wanted columns come, when {@code withRowIds}, two columns of int8: the
   * chunk id and the row id, for {@link Modify}.
   *
   * @param table the table
   * @param columns positions in the schema of the columns wanted
   * @param columnTypes types of those columns
   * @param bounds what every wanted row satisfies, to exclude chunks and blocks when execution
   *     starts
   * @param filter condition over the output columns; null for none
   * @param chunks read only the chunks whose ids these constants are; null for all
   * @param withRowIds whether row ids are wanted
   * @param indexes which index it goes by
   */
  record TableScan(
      TableSchema table,
      List<Integer> columns,
      List<SqlType> columnTypes,
      List<Bound> bounds,
      @Nullable Expr filter,
      @Nullable List<Long> chunks,
      boolean withRowIds,
      ScanIndexes indexes)
      implements Node {
    public TableScan {
      columns = List.copyOf(columns);
      columnTypes = List.copyOf(columnTypes);
      bounds = List.copyOf(bounds);
    }

    /** A scan that goes by no index. */
    public TableScan(
        TableSchema table,
        List<Integer> columns,
        List<SqlType> columnTypes,
        List<Bound> bounds,
        @Nullable Expr filter,
        @Nullable List<Long> chunks,
        boolean withRowIds) {
      this(table, columns, columnTypes, bounds, filter, chunks, withRowIds, ScanIndexes.NONE);
    }

    /** This scan with other indexes. */
    public TableScan withIndexes(ScanIndexes others) {
      return new TableScan(table, columns, columnTypes, bounds, filter, chunks, withRowIds, others);
    }

    @Override
    public List<SqlType> types() {
      if (!withRowIds) {
        return columnTypes;
      }
      var all = new ArrayList<>(columnTypes);
      all.add(BuiltinTypes.INT8);
      all.add(BuiltinTypes.INT8);
      return List.copyOf(all);
    }

    /** The same scan with other bounds. */
    public TableScan withBounds(List<Bound> others) {
      return new TableScan(
          table, columns, columnTypes, others, filter, chunks, withRowIds, indexes);
    }

    /** Whether the bounds give one value to each column of a unique key. */
    public boolean isByKey() {
      return table.hasKeyAmong(this::isFixed);
    }

    /** Whether a bound gives one value to the column at a position of the schema. */
    public boolean isFixed(int position) {
      for (Bound bound : bounds) {
        if (bound.column() == position && bound.comparison() == Comparison.EQUAL) {
          return true;
        }
      }
      return false;
    }

    /** The same scan with another filter, or none. */
    public TableScan withFilter(@Nullable Expr other) {
      return new TableScan(table, columns, columnTypes, bounds, other, chunks, withRowIds, indexes);
    }

    /**
     * A bound on a table column by an expression without inputs (constants, parameters, stable
     * functions, outer columns, values of subqueries), evaluated when execution starts and of the
     * column's type, or an array of it for {@link Comparison#ANY}.
     *
     * @param column position in the schema
     */
    public record Bound(int column, Comparison comparison, Expr value) {}

    /** Side of a {@link Bound}. */
    public enum Comparison {
      LESS,
      LESS_OR_EQUAL,
      EQUAL,
      GREATER_OR_EQUAL,
      GREATER,
      /** Equal to one of an array. */
      ANY
    }
  }

  /**
   * Reads a system relation.
   *
   * @param columnNames of its first columns, for estimates
   * @param bounds what every wanted row satisfies; others may come nevertheless
   * @param tests likewise, conditions of which each reads one name or OID and no outer row
   */
  record SystemScan(
      String name,
      RowSource source,
      List<Integer> columns,
      List<SqlType> types,
      List<String> columnNames,
      List<TableScan.Bound> bounds,
      List<Expr> tests)
      implements Node {
    public SystemScan {
      columnNames = List.copyOf(columnNames);
      tests = List.copyOf(tests);
      columns = List.copyOf(columns);
      types = List.copyOf(types);
      bounds = List.copyOf(bounds);
    }

    /** All its rows. */
    public SystemScan(String name, RowSource source, List<Integer> columns, List<SqlType> types) {
      this(name, source, columns, types, List.of(), List.of(), List.of());
    }
  }

  /**
   * Set-returning functions in FROM, side by side; a shorter one is padded with NULLs.
   *
   * @param calls the functions; their arguments see no input, only outer columns
   * @param withOrdinality whether a last int8 column counts rows from 1
   */
  record FunctionScan(List<Expr.Call> calls, boolean withOrdinality, List<SqlType> types)
      implements Node {
    public FunctionScan {
      calls = List.copyOf(calls);
      types = List.copyOf(types);
    }
  }

  /** Rows for which the condition is true. */
  record Filter(PhysicalPlan input, Expr condition) implements Node {
    @Override
    public List<SqlType> types() {
      return input.types();
    }
  }

  /** Computes columns. */
  record Project(PhysicalPlan input, List<Expr> expressions) implements Node {
    public Project {
      expressions = List.copyOf(expressions);
    }

    @Override
    public List<SqlType> types() {
      return Exprs.types(expressions);
    }
  }

  /**
   * Set-returning functions in a select list: expands each row in lockstep, NULL-padded, as
   * PostgreSQL does since version 10. Outputs the input's columns, then one per call.
   */
  record ProjectSet(PhysicalPlan input, List<Expr.Call> calls) implements Node {
    public ProjectSet {
      calls = List.copyOf(calls);
    }

    @Override
    public List<SqlType> types() {
      var all = new ArrayList<>(input.types());
      calls.forEach(call -> all.add(call.type()));
      return List.copyOf(all);
    }
  }

  /**
   * Groups rows. Outputs the keys, then the aggregates, then, with several grouping sets, an int4
   * column with the number of the set.
   *
   * @param keys input columns; none for one group that exists even without rows
   * @param groupingSets for each set the indexes in {@code keys} that count; one set of all is
   *     plain GROUP BY
   */
  record HashAggregate(
      PhysicalPlan input,
      List<Integer> keys,
      List<List<Integer>> groupingSets,
      List<AggregateCall> calls)
      implements Node {
    public HashAggregate {
      keys = List.copyOf(keys);
      groupingSets = List.copyOf(groupingSets);
      calls = List.copyOf(calls);
    }

    @Override
    public List<SqlType> types() {
      var all = new ArrayList<SqlType>();
      List<SqlType> given = input.types();
      keys.forEach(key -> all.add(given.get(key)));
      calls.forEach(call -> all.add(call.type()));
      if (groupingSets.size() > 1) {
        all.add(BuiltinTypes.INT4);
      }
      return List.copyOf(all);
    }
  }

  /** Sorts; the order of equal rows is not defined. */
  record Sort(PhysicalPlan input, List<SortKey> keys) implements Node {
    public Sort {
      keys = List.copyOf(keys);
    }

    @Override
    public List<SqlType> types() {
      return input.types();
    }
  }

  /**
   * Skips and cuts. Over a {@link Sort} it runs as a top-N.
   *
   * @param offset rows to skip, int8 without inputs; null for none
   * @param fetch rows to keep, int8 without inputs; null (also as a value) for all
   * @param tieKeys for WITH TIES the sort keys, else empty
   * @param isDense whether tied rows count as one; then there is no offset
   * @param neighbours further rows for a window; then the input is a sort by the tie keys, and
   *     there is no offset
   */
  record Limit(
      PhysicalPlan input,
      @Nullable Expr offset,
      @Nullable Expr fetch,
      List<SortKey> tieKeys,
      boolean isDense,
      @Nullable Neighbours neighbours)
      implements Node {
    public Limit {
      tieKeys = List.copyOf(tieKeys);
    }

    /** A limit that counts each row. */
    public Limit(
        PhysicalPlan input, @Nullable Expr offset, @Nullable Expr fetch, List<SortKey> tieKeys) {
      this(input, offset, fetch, tieKeys, false, null);
    }

    /**
     * For each partition of the kept rows, at least so many of the sets of ties that follow them.
     * The limit may give all rows instead, in any order.
     */
    public record Neighbours(List<SortKey> partition, long distance) {}

    @Override
    public List<SqlType> types() {
      return input.types();
    }
  }

  /** Rows of the input whose rows of tables could be locked. */
  record LockRows(PhysicalPlan input, List<Table> tables) implements Node {
    public LockRows {
      tables = List.copyOf(tables);
    }

    /**
     * A table whose rows are locked.
     *
     * @param schemas by their OIDs, the tables that have its rows
     * @param chunkColumn the row's chunk in the input
     * @param rowColumn its name there
     * @param oidColumn the OID of its table there; -1 when there is one table
     */
    public record Table(
        Map<Integer, TableSchema> schemas,
        int chunkColumn,
        int rowColumn,
        int oidColumn,
        RowLock lock,
        RowWait policy) {}

    /** Whether it skips every row that another transaction is changing. FOR KEY SHARE does not. */
    public boolean skipsLocked() {
      return Each.all(
          tables,
          table -> table.policy() == RowWait.SKIP_LOCKED && table.lock() != RowLock.KEY_SHARE);
    }

    @Override
    public List<SqlType> types() {
      return input.types();
    }
  }

  /** First row of each run of equal keys of a sorted input: DISTINCT ON. */
  record DistinctOn(PhysicalPlan input, List<Integer> keys) implements Node {
    public DistinctOn {
      keys = List.copyOf(keys);
    }

    @Override
    public List<SqlType> types() {
      return input.types();
    }
  }

  /**
   * Window functions: sorts by partition, then order, and outputs the input's columns in that
   * order, then one column per call.
   *
   * @param partition keys whose equal rows form a partition; none for one of all rows
   * @param order keys that order a partition's rows; rows equal in them are peers
   * @param first which rows are enough; null when all are wanted
   */
  record Window(
      PhysicalPlan input,
      List<SortKey> partition,
      List<SortKey> order,
      List<WindowCall> calls,
      @Nullable First first)
      implements Node {
    public Window {
      partition = List.copyOf(partition);
      order = List.copyOf(order);
      calls = List.copyOf(calls);
    }

    /** A window of which all rows are wanted. */
    public Window(
        PhysicalPlan input, List<SortKey> partition, List<SortKey> order, List<WindowCall> calls) {
      this(input, partition, order, calls, null);
    }

    /**
     * A call numbers or ranks rows, and the reader drops those beyond a count. They may be missing,
     * or have other results. Further calls read a known number of rows ahead.
     *
     * @param count int8 without inputs, never NULL
     * @param test over the window's output: whether a row is within the count
     */
    public record First(Expr count, Expr test) {}

    @Override
    public List<SqlType> types() {
      var all = new ArrayList<>(input.types());
      calls.forEach(call -> all.add(call.type()));
      return List.copyOf(all);
    }
  }

  /** How a join treats rows without partner, and which columns it outputs. */
  enum JoinKind {
    INNER,
    LEFT,
    RIGHT,
    FULL,
    /** Left rows with a partner; left columns only. */
    SEMI,
    /** Left rows without a partner; left columns only. */
    ANTI,
    /** Right rows with a partner; right columns only. */
    RIGHT_SEMI,
    /** Right rows without a partner; right columns only. */
    RIGHT_ANTI;

    /** The kind that gives the same rows when the inputs are exchanged. */
    public JoinKind turned() {
      return switch (this) {
        case INNER, FULL -> this;
        case LEFT -> RIGHT;
        case RIGHT -> LEFT;
        case SEMI -> RIGHT_SEMI;
        case ANTI -> RIGHT_ANTI;
        case RIGHT_SEMI -> SEMI;
        case RIGHT_ANTI -> ANTI;
      };
    }

    /** Whether each result row has the columns of both sides. */
    public boolean givesPairs() {
      return switch (this) {
        case INNER, LEFT, RIGHT, FULL -> true;
        case SEMI, ANTI, RIGHT_SEMI, RIGHT_ANTI -> false;
      };
    }

    /** Whether the join gives rows after it has read all left rows. */
    public boolean keepsRight() {
      return switch (this) {
        case RIGHT, FULL, RIGHT_SEMI, RIGHT_ANTI -> true;
        case INNER, LEFT, SEMI, ANTI -> false;
      };
    }

    /** Whether a join that gives no pairs gives left rows. */
    public boolean givesLeft() {
      return this == SEMI || this == ANTI;
    }

    /** Types of a join's output. */
    List<SqlType> types(PhysicalPlan left, PhysicalPlan right) {
      if (!givesPairs()) {
        return givesLeft() ? left.types() : right.types();
      }
      var all = new ArrayList<>(left.types());
      all.addAll(right.types());
      return List.copyOf(all);
    }
  }

  /**
   * Joins on equal keys by a hash table over the right input. NULL keys never match, except where
   * {@code nullsMatch}.
   *
   * @param alternatives partners are equal in the keys of at least one of these
   * @param residual further condition over left then right columns, which with several alternatives
   *     says that one holds; null for none
   * @param ifFew another way to the same rows; null for none
   */
  record HashJoin(
      JoinKind kind,
      PhysicalPlan left,
      PhysicalPlan right,
      List<Keys> alternatives,
      boolean nullsMatch,
      @Nullable Expr residual,
      @Nullable FewOuterRows ifFew)
      implements Node {
    public HashJoin {
      alternatives = List.copyOf(alternatives);
    }

    public HashJoin(
        JoinKind kind,
        PhysicalPlan left,
        PhysicalPlan right,
        List<Keys> alternatives,
        boolean nullsMatch,
        @Nullable Expr residual) {
      this(kind, left, right, alternatives, nullsMatch, residual, null);
    }

    public HashJoin with(FewOuterRows other) {
      return new HashJoin(kind, left, right, alternatives, nullsMatch, residual, other);
    }

    /** The same join of other inputs with the same columns. */
    public HashJoin with(PhysicalPlan newLeft, PhysicalPlan newRight) {
      var kept = ifFew instanceof FewOuterRows.Crowded && newRight.equals(right) ? ifFew : null;
      return new HashJoin(kind, newLeft, newRight, alternatives, nullsMatch, residual, kept);
    }

    /**
     * Columns that are equal for partners.
     *
     * @param left columns of the left input
     * @param right columns of the right input, of types with the same keys in a hash table
     */
    public record Keys(List<Integer> left, List<Integer> right) {
      public Keys {
        left = List.copyOf(left);
        right = List.copyOf(right);
      }
    }

    @Override
    public List<SqlType> types() {
      return kind.types(left, right);
    }
  }

  /**
   * Joins by running through the right input for each left row.
   *
   * @param correlation number under which the right input's {@link Expr.Outer} find the left row;
   *     -1 when it is independent and may be kept
   * @param condition over left then right columns; null for all pairs
   */
  record NestedLoop(
      JoinKind kind,
      PhysicalPlan left,
      PhysicalPlan right,
      int correlation,
      @Nullable Expr condition)
      implements Node {
    @Override
    public List<SqlType> types() {
      return kind.types(left, right);
    }
  }

  /**
   * All rows of all inputs, one after the other.
   *
   * @param choice which inputs are left out when execution starts; null for none
   */
  record Append(List<PhysicalPlan> inputs, List<SqlType> types, @Nullable PartitionChoice choice)
      implements Node {
    public Append {
      inputs = List.copyOf(inputs);
      types = List.copyOf(types);
    }
  }

  /** INTERSECT and EXCEPT, by all columns, NULLs equal. */
  record SetOperation(boolean isExcept, boolean isAll, PhysicalPlan left, PhysicalPlan right)
      implements Node {
    @Override
    public List<SqlType> types() {
      return left.types();
    }
  }

  /** A result computed once per execution and read by each {@link Spool} of the same number. */
  record Spool(int number, PhysicalPlan input) implements Node {
    @Override
    public List<SqlType> types() {
      return input.types();
    }
  }

  /**
   * What a subquery reads for the row around it, by keys that are equal to values of that row.
   *
   * @param each reads it for one such row
   * @param all reads it for all at once: the keys, then the columns of {@code each}. It reads
   *     nothing that changes during an execution.
   * @param keys expressions over rows around, comparable with the key columns in a hash table
   * @param rowsRead how many rows {@code all} reads, roughly; infinite if it runs only for listed
   *     keys
   * @param isListable whether each key has so few rows that the keys of a batch are best looked up
   *     together
   * @param rowsMax how many of each key's rows in {@code all} count: the first ones
   */
  record KeyedRows(
      PhysicalPlan each,
      PhysicalPlan all,
      List<Expr> keys,
      double rowsRead,
      boolean isListable,
      long rowsMax)
      implements Node {
    public KeyedRows {
      keys = List.copyOf(keys);
    }

    /** These keys with other plans, which put further operators above the present ones. */
    public KeyedRows with(PhysicalPlan newEach, PhysicalPlan newAll) {
      return new KeyedRows(newEach, newAll, keys, rowsRead, isListable, rowsMax);
    }

    @Override
    public List<SqlType> types() {
      return each.types();
    }
  }

  /**
   * WITH RECURSIVE: {@code recursive} reads the last round's rows by {@link WorkTable}. Columns of
   * the inputs behind {@code types} tell the rows apart.
   */
  record RecursiveUnion(
      int number, boolean isAll, PhysicalPlan initial, PhysicalPlan recursive, List<SqlType> types)
      implements Node {}

  /**
   * A WITH query that is computed anew for each run; {@code input} reads it by {@link WorkTable}.
   */
  record WithRows(int number, PhysicalPlan definition, PhysicalPlan input) implements Node {
    @Override
    public List<SqlType> types() {
      return input.types();
    }
  }

  /**
   * A query behind subqueries whose values it reads as {@link Expr.Parameter#isInit parameters}.
   */
  record WithInits(List<Expr> values, PhysicalPlan input) implements Node {
    public WithInits {
      values = List.copyOf(values);
    }

    @Override
    public List<SqlType> types() {
      return input.types();
    }
  }

  /**
   * Writes that WITH names, each run once to its end, then a plan that may read what they return.
   * All of them see the tables as they were before the first.
   *
   * @param isInTurn whether they are instead statements of their own, as the actions of rules are:
   *     each sees what those before it have written
   */
  record WithWrites(List<Write> writes, PhysicalPlan input, boolean isInTurn) implements Node {

    /** A write whose rows {@link WorkTable}s of that number read. */
    public record Write(int number, PhysicalPlan plan) {}

    public WithWrites {
      writes = List.copyOf(writes);
    }

    @Override
    public List<SqlType> types() {
      return input.types();
    }
  }

  /**
   * Rows of the last round of the {@link RecursiveUnion} of that number, or what the write of that
   * number returned.
   */
  record WorkTable(int number, List<SqlType> types) implements Node {
    public WorkTable {
      types = List.copyOf(types);
    }
  }
}
