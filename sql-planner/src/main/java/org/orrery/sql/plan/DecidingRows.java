package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.KeyedRows;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.collation.OrderKeys;
import org.orrery.sql.plan.ColumnNeeds.Need;
import org.orrery.sql.rule.PlanContext;

/** The few rows of a subquery that decide {@code x < ANY}: the extreme one, and one NULL. */
final class DecidingRows {
  private static final int ASKERS_A_KEY_MIN = 2;

  private final FunctionDef operator;
  private final PlanContext context;

  /** The value that decides an inequality; NONE for other operators. */
  private final Need extreme;

  DecidingRows(FunctionDef operator, PlanContext context) {
    this.operator = operator;
    this.context = context;
    this.extreme =
        switch (context.ordering(operator)) {
          case LESS, LESS_OR_EQUAL -> Need.GREATEST;
          case GREATER, GREATER_OR_EQUAL -> Need.LEAST;
          case null, default -> Need.NONE;
        };
  }

  /** For a subquery that runs once. {@code x <> ANY} needs any two values and the NULL. */
  PhysicalPlan of(PhysicalPlan plan) {
    SqlType column = plan.types().getFirst();
    // An operator for all arrays, ranges or enums compares two values of one type.
    boolean isOwn =
        comparesAs(column)
            || operator.argumentTypes().getFirst().variety() == SqlType.Variety.PSEUDO;
    boolean isUnequal = context.isInequality(operator) && isOwn;
    boolean isSorted =
        ScanOrder.isRanged(column)
            || (isOwn
                && (OrderKeys.areIndexed(column)
                    || column == BuiltinTypes.BPCHAR
                    || column == BuiltinTypes.CITEXT));
    if ((extreme == Need.NONE && !isUnequal) || !isSorted) {
      return plan;
    }
    var key =
        new SortKey(0, context.comparison("<", column, column), extreme == Need.GREATEST, true);
    return new PhysicalPlan.Limit(
        new PhysicalPlan.Sort(PlanLowering.distinct(plan), List.of(key)),
        null,
        new Expr.Constant(isUnequal ? 3L : 2L, BuiltinTypes.INT8),
        List.of());
  }

  /**
   * For a subquery by keys, where several outer rows would each go through the many rows of one
   * key. Other runs keep their rows, since the first ones may decide.
   */
  KeyedRows ofKeys(KeyedRows keyed, double outerRows) {
    SqlType column = keyed.types().getFirst();
    if (extreme == Need.NONE
        || !Oids.isBuiltIn(operator.oid())
        || !comparesAs(column)
        // Strings have several orders.
        || column.kind() == PhysicalKind.BYTES
        || keyed.isListable()
        || keyed.rowsMax() < Long.MAX_VALUE
        || outerRows < ASKERS_A_KEY_MIN * keyCount(keyed)) {
      return keyed;
    }
    PhysicalPlan each = grouped(keyed.each());
    PhysicalPlan all = grouped(keyed.all());
    return each == null || all == null ? keyed : keyed.with(each, all);
  }

  private double keyCount(KeyedRows keyed) {
    List<Integer> keys = IntStream.range(0, keyed.keys().size()).boxed().toList();
    return context
        .estimates()
        .rows(new PhysicalPlan.HashAggregate(keyed.all(), keys, List.of(keys), List.of()));
  }

  private boolean comparesAs(SqlType column) {
    return ScanOrder.isSame(operator.argumentTypes().getFirst(), column);
  }

  /** The extreme of the last column and its NULL, for each value of the others; or null. */
  private @Nullable PhysicalPlan grouped(PhysicalPlan rows) {
    List<SqlType> types = rows.types();
    var columns = new ArrayList<Expr>();
    var needs = new ColumnNeeds(types.size() + 1);
    for (SqlType type : types) {
      needs.add(columns.size(), columns.size() == types.size() - 1 ? extreme : Need.KEY);
      columns.add(new Expr.Input(columns.size(), type));
    }
    needs.add(types.size(), Need.KEY);
    var marked = new ArrayList<>(columns);
    marked.add(new Expr.IsNull(columns.getLast(), false));
    PhysicalPlan groups = needs.grouped(new PhysicalPlan.Project(rows, marked), context);
    return groups == null ? null : new PhysicalPlan.Project(groups, columns);
  }
}
