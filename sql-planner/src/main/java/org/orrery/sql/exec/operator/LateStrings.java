package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.NarrowPlan;
import org.orrery.sql.exec.scan.PassedColumns;
import org.orrery.sql.exec.scan.RowWidths;
import org.orrery.sql.exec.spool.SpoolOperator;
import org.orrery.sql.exec.spool.StoredRowsOperator;

/**
 * The first rows of a sort over windows, groups or subqueries, which {@link WideRows} cannot run
 * again for the winners alone. The plan runs once without a table's long strings, and the winners
 * fetch theirs by the table's key. Short strings are left out too where they are keys of groups, as
 * a customer's name is among the best customers.
 *
 * <p>That is valid where each row has one row of the table, its unique key passes up with the
 * strings, and nothing reads them on the way ({@link PassedColumns}). An old snapshot may have rows
 * that break the key. The plan then runs again as it is, so it must be free of effects.
 */
final class LateStrings {

  /** The table must have so many rows for each winner. */
  private static final int ROWS_A_WINNER_MIN = 4;

  /** The names of fewer rows become a dictionary, whose codes are grouped as fast. */
  private static final int GROUPED_ROWS_MIN = 4_096;

  /** A scan, and how many times its cost leaving strings out must save. */
  private record Wide(TableScan scan, double gainMin) {}

  private final TableScan scan;
  private final int key;
  private final PassedColumns passed;
  private final OperatorFactory factory;

  private LateStrings(TableScan scan, int key, PassedColumns passed, OperatorFactory factory) {
    this.scan = scan;
    this.key = key;
    this.passed = passed;
    this.factory = factory;
  }

  /**
   * The wanted rows of a sort's input; null where all rows should be read.
   *
   * @param top starts the choice over the same sort of narrow rows
   */
  static @Nullable Operator winners(
      PhysicalPlan.Sort sort,
      int rows,
      OperatorFactory factory,
      Function<PhysicalPlan.Sort, Operator> top) {
    ExecutionContext context = factory.context();
    PhysicalPlan input = sort.input();
    if (!context.isParallelSafe()
        || !context.hasTables()
        || context.measures() != null
        || rows > KeyFilter.LISTED_MAX) {
      return null;
    }
    List<Wide> scans = wideScans(input, false, context, new ArrayList<>(0));
    if (scans.isEmpty() || NarrowPlan.maySuit(input, context) || !Plans.isPure(input)) {
      return null;
    }
    for (Wide wide : scans) {
      TableScan scan = wide.scan;
      int key = keyOf(scan);
      PassedColumns passed = key < 0 ? null : PassedColumns.of(input, scan, key);
      if (passed == null) {
        continue;
      }
      passed.read().set(key);
      sort.keys().forEach(each -> passed.note(each.column()));
      NarrowPlan narrow = NarrowPlan.of(scan, passed.read(), wide.gainMin, context);
      long rowsMin = (long) ROWS_A_WINNER_MIN * rows;
      if (narrow != null && narrow.wideRows() >= rowsMin && !factory.findsAtMost(scan, rowsMin)) {
        var narrowed = new PhysicalPlan.Sort(passed.over().apply(narrow.plan()), sort.keys());
        return new LateStrings(scan, key, passed, factory)
            .fetched(top.apply(narrowed), sort.types());
      }
    }
    return null;
  }

  private static List<Wide> wideScans(
      PhysicalPlan plan, boolean isGrouped, ExecutionContext context, List<Wide> found) {
    if (plan instanceof TableScan scan && !scan.withRowIds() && scan.indexes().firstOf() == null) {
      boolean areKeys = isGrouped && context.rowsOf(scan) >= GROUPED_ROWS_MIN;
      if ((areKeys || RowWidths.of(scan, context) >= NarrowPlan.GAIN_MIN)
          && !Plans.hasSubqueries(scan)) {
        found.add(new Wide(scan, areKeys ? 0 : NarrowPlan.GAIN_MIN));
      }
    }
    boolean groups = isGrouped || groupsByStrings(plan);
    if (!(plan instanceof PhysicalPlan.Spool)) {
      Plans.inputs(plan).forEach(input -> wideScans(input, groups, context, found));
    }
    return found;
  }

  private static boolean groupsByStrings(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.HashAggregate groups
        && groups.keys().size() > 1
        && Each.any(
            groups.types().subList(0, groups.keys().size()),
            type -> type.kind() == PhysicalKind.BYTES);
  }

  /** A column of a scan by which an index finds each row; -1 for none. */
  private static int keyOf(TableScan scan) {
    for (int column = 0; column < scan.columns().size(); column++) {
      if (scan.table().isUnique(scan.columns().get(column))
          && KeyFilter.canList(scan.columnTypes().get(column))) {
        return column;
      }
    }
    return -1;
  }

  /** The winners with their strings; null unless each has just one row of the table. */
  private @Nullable Operator fetched(Operator narrow, List<SqlType> types) {
    ExecutionContext context = factory.context();
    try (QueryMemory.Share ofWinners = context.memory().share("A sort");
        QueryMemory.Share ofWide = context.memory().share("A sort");
        narrow;
        RowStore winners = SpoolOperator.readAll(context, narrow, types, ofWinners)) {
      int place = passed.placeOf(key);
      var values = new ArrayList<Object>();
      for (int row = 0; row < winners.rowCount(); row++) {
        Object value = winners.columnOf(row, place).get(RowStore.positionOf(row));
        if (value == null) {
          return null;
        }
        values.add(value);
      }
      var filter = KeyFilter.ofValues(key, scan.columnTypes().get(key), values);
      try (Operator rows = TopByKeys.passing(scan, List.of(filter), factory);
          RowStore wide = SpoolOperator.readAll(context, rows, scan.types(), ofWide)) {
        return joined(winners, wide);
      }
    }
  }

  private @Nullable Operator joined(RowStore winners, RowStore wide) {
    var keys = new KeyTable(List.of(scan.columnTypes().get(key)));
    var numbers = new int[Batch.ROWS_MAX];
    RowStore.Reader ofTable = wide.reader();
    for (Batch batch = ofTable.next(); batch != null; batch = ofTable.next()) {
      keys.assign(batch.columns(List.of(key)), batch.selection(), batch.size(), numbers);
    }
    // Without repetitions, a key's number is that of its row.
    if (keys.count() != wide.rowCount()) {
      return null;
    }
    var whole = new RowStore(winners.types());
    RowStore.Reader reader = winners.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      int size = batch.size();
      keys.find(batch.columns(List.of(passed.placeOf(key))), null, size, numbers);
      if (Arrays.stream(numbers, 0, size).anyMatch(row -> row < 0)) {
        return null;
      }
      Vector[] columns = batch.columns().clone();
      for (int i = 0; i < columns.length; i++) {
        int source = passed.sources()[i];
        if (source >= 0 && !passed.read().get(source)) {
          columns[i] = Vector.allocate(columns[i].kind(), size);
          wide.gather(source, numbers, 0, size, columns[i]);
        }
      }
      whole.append(new Batch(columns, size));
    }
    return new StoredRowsOperator(whole);
  }
}
