package org.orrery.sql.exec.write;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.ColumnEvaluators;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.Project;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.Values;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.ValueRows;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.storage.api.schema.UniqueKey;

/**
 * A write of one row, planned for many executions at once. What it computes of its parameters alone
 * becomes the <em>given</em> columns of a list, with a row for each execution. INSERT reads that
 * list, and UPDATE and DELETE join it by their key. Immutable.
 */
public final class BundledWrite {

  private final Modify single;
  private final List<Expr> given = new ArrayList<>();

  /** Null if executions with one key may share a bundle. */
  private final @Nullable List<Expr> key;

  private BundledWrite(Modify single, @Nullable List<Expr> key) {
    this.single = single;
    this.key = key;
    Plans.visit(single, node -> Plans.expressions(node).forEach(this::gather));
    if (key != null) {
      key.forEach(this::gather);
    }
  }

  /** Null if one execution may depend on another. Foreign keys are for the caller to judge. */
  public static @Nullable BundledWrite of(Modify write) {
    if (!IndependentWrites.suits(write)) {
      return null;
    }
    if (write.kind() == Modify.Kind.INSERT) {
      return new BundledWrite(write, updatedKey(write));
    }
    List<TableScan.Bound> bounds = keyBounds((TableScan) source(write.input()));
    return bounds.isEmpty()
        ? null
        : new BundledWrite(write, Each.mapped(bounds, TableScan.Bound::value));
  }

  /** Whether the list is joined to the table. */
  public boolean isJoined() {
    return single.kind() != Modify.Kind.INSERT;
  }

  private static PhysicalPlan source(PhysicalPlan plan) {
    return plan instanceof Project project ? source(project.input()) : plan;
  }

  /** The given parts of the key by which DO UPDATE finds its row; null if it is drawn, or none. */
  private static @Nullable List<Expr> updatedKey(Modify write) {
    Modify.OnConflict conflict = write.onConflict();
    if (conflict == null || conflict.assignments().isEmpty() || conflict.arbiters().isEmpty()) {
      return null;
    }
    List<Expr> parts =
        Each.mapped(
            conflict.arbiters().getFirst().columnIds(),
            id -> column(write.input(), write.target().schema().indexOf(id)));
    return Each.any(parts, Exprs::isVolatile) ? null : Each.kept(parts, BundledWrite::isGiven);
  }

  /** What gives a column of an INSERT's one row. */
  private static Expr column(PhysicalPlan input, int index) {
    return input instanceof PhysicalPlan.Project(var below, var columns)
        ? Objects.requireNonNull(
            Exprs.withInputs(columns.get(index), each -> column(below, each.index())))
        : ((PhysicalPlan.Values) input).row(0).get(index);
  }

  /** The given bounds of a unique key that a join can look up; none without such a key. */
  private static List<TableScan.Bound> keyBounds(TableScan scan) {
    for (UniqueKey key : scan.table().uniqueKeys()) {
      List<Integer> columns = Each.mapped(key.columnIds(), scan.table()::indexOf);
      List<TableScan.Bound> bounds =
          Each.kept(
              scan.bounds(),
              each ->
                  columns.contains(each.column())
                      && each.comparison() == TableScan.Comparison.EQUAL
                      && isGiven(each.value()));
      if (Each.all(columns, scan::isFixed) && Each.all(bounds, each -> isJoinable(scan, each))) {
        return bounds;
      }
    }
    return List.of();
  }

  private static boolean isJoinable(TableScan scan, TableScan.Bound bound) {
    int column = scan.columns().indexOf(bound.column());
    return column >= 0
        && ScanOrder.isKept(scan.types().get(column))
        && scan.types().get(column).kind() == bound.value().type().kind();
  }

  private static boolean hasParameter(Expr expression) {
    return Exprs.has(expression, Expr.Parameter.class::isInstance);
  }

  private static boolean isGiven(Expr expression) {
    return hasParameter(expression) && Exprs.isSameForAllRows(expression) && !readsHeld(expression);
  }

  /** Whether an expression reads a value of a {@link Expr.Let} around it. */
  private static boolean readsHeld(Expr expression) {
    return expression instanceof Expr.Held
        || Each.any(
            expression instanceof Expr.Let let ? let.values() : Exprs.children(expression),
            BundledWrite::readsHeld);
  }

  private void gather(Expr expression) {
    if (!isGiven(expression)) {
      Exprs.children(expression).forEach(this::gather);
    } else if (!given.contains(expression)) {
      given.add(expression);
    }
  }

  /** The given columns, of a row of parameters for each execution. */
  public Batch given(Batch parameters, ExpressionCompiler compiler) {
    List<Expr> columns =
        Each.mapped(
            given,
            each ->
                Exprs.withLeaves(
                    each, leaf -> new Expr.Input(((Expr.Parameter) leaf).index(), leaf.type())));
    return new Batch(
        new ColumnEvaluators(columns, compiler).evaluate(parameters), parameters.size());
  }

  /** For each execution the last one before it that may write the same row, or -1. */
  public int[] forerunners(Batch rows) {
    var forerunners = new int[rows.size()];
    if (key == null || key.isEmpty()) {
      Arrays.setAll(forerunners, row -> key == null ? -1 : row - 1);
      return forerunners;
    }
    var keys = new KeyTable(Exprs.types(key));
    var numbers = new int[rows.size()];
    keys.assign(rows.columns(Each.mapped(key, given::indexOf)), null, rows.size(), numbers);
    var lastRows = new int[keys.count()];
    Arrays.fill(lastRows, -1);
    for (int row = 0; row < numbers.length; row++) {
      forerunners[row] = lastRows[numbers[row]];
      lastRows[numbers[row]] = row;
    }
    return forerunners;
  }

  /**
   * The write for the executions from {@code from} to before {@code to}, none of which is another's
   * forerunner. For each written row it returns the columns of RETURNING, then the execution.
   */
  public Modify of(Batch rows, int from, int to) {
    int width = single.target().columnTypes().size();
    Values list = list(rows, from, to);
    PhysicalPlan input = single.input();
    if (single.kind() == Modify.Kind.INSERT) {
      List<Expr> padded = inputs(input.types(), 0);
      padded.addAll(
          Collections.nCopies(Modify.FURTHER_AT, new Expr.Constant(null, BuiltinTypes.INT8)));
      input = new Project(input, padded);
    }
    int listAt = input.types().size();
    List<Expr> returning =
        reading(Objects.requireNonNullElse(single.returning(), List.of()), listAt);
    returning.add(new Expr.Input(listAt + given.size(), BuiltinTypes.INT4));
    return new Modify(
        single.kind(),
        single.target(),
        withList(input, list),
        conflict(width + listAt),
        returning,
        single.traits().ofManyRows());
  }

  private Values list(Batch rows, int from, int to) {
    var types = new ArrayList<>(Exprs.types(given));
    types.add(BuiltinTypes.INT4);
    var list = new ValueRows.Builder<Expr>(types, to - from);
    for (int column = 0; column < given.size(); column++) {
      VectorCopy.append(rows, column, from, to - from, list.constants(column), 0);
    }
    var executions = (LongVector) list.constants(given.size());
    for (int row = from; row < to; row++) {
      executions.setLong(row - from, row);
    }
    return new Values(list.build());
  }

  private Modify.@Nullable OnConflict conflict(int listAt) {
    Modify.OnConflict conflict = single.onConflict();
    if (conflict == null) {
      return null;
    }
    Expr where = conflict.where();
    return new Modify.OnConflict(
        conflict.arbiters(),
        reading(conflict.assignments(), listAt),
        where == null ? null : reading(where, listAt),
        conflict.exclusions());
  }

  /** A part of the input for all executions. The list's columns follow its own. */
  private PhysicalPlan withList(PhysicalPlan plan, Values list) {
    return switch (plan) {
      case Project(var input, var columns) -> projected(withList(input, list), columns, list);
      case Values row -> projected(list, row.row(0), list);
      default -> joined((TableScan) plan, list);
    };
  }

  private Project projected(PhysicalPlan input, List<Expr> own, Values list) {
    int listAt = input.types().size() - list.types().size();
    List<Expr> columns = reading(own, listAt);
    columns.addAll(inputs(list.types(), listAt));
    return new Project(input, columns);
  }

  private HashJoin joined(TableScan scan, Values list) {
    List<TableScan.Bound> bounds = keyBounds(scan);
    var keys =
        new HashJoin.Keys(
            Each.mapped(bounds, each -> scan.columns().indexOf(each.column())),
            Each.mapped(bounds, each -> given.indexOf(each.value())));
    Expr filter = scan.filter();
    TableScan ofAll =
        scan.withBounds(Each.kept(scan.bounds(), each -> !hasParameter(each.value())))
            .withFilter(null)
            .withIndexes(scan.indexes().unasked());
    return new HashJoin(
        PhysicalPlan.JoinKind.INNER,
        ofAll,
        list,
        List.of(keys),
        false,
        filter == null ? null : reading(filter, scan.types().size()));
  }

  private static List<Expr> inputs(List<SqlType> types, int first) {
    var inputs = new ArrayList<Expr>();
    types.forEach(type -> inputs.add(new Expr.Input(first + inputs.size(), type)));
    return inputs;
  }

  private List<Expr> reading(List<Expr> expressions, int listAt) {
    return new ArrayList<>(Each.mapped(expressions, each -> reading(each, listAt)));
  }

  /** An expression that finds its given parts in the columns from {@code listAt} on. */
  private Expr reading(Expr expression, int listAt) {
    return isGiven(expression)
        ? new Expr.Input(listAt + given.indexOf(expression), expression.type())
        : Exprs.withChildren(expression, reading(Exprs.children(expression), listAt));
  }
}
