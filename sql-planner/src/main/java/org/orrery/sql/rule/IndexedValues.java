package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.LockRowsRel;
import org.orrery.sql.algebra.ModifyRel;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.algebra.RulePlanner;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Lets a query read costly values that an index on an expression keeps beside each row: matches and
 * ranks take a {@code tsvector}, and the comparisons of WHERE the result of a user's function.
 * Other readers, and checks of constraints, compute theirs, since a kept value is stale once its
 * function has been replaced.
 *
 * <p>A scan gives the values as further columns, up through filters, projections and joins.
 * Lowering leaves out those that nothing reads.
 */
final class IndexedValues extends PlanShuttle {
  /** PostgreSQL would not ask the index of a smaller table, and so meets no stale value there. */
  private static final int TABLE_ROWS_MIN = 128;

  private final PlanContext context;

  private int replacedCount;

  /**
   * A value in a node's rows.
   *
   * @param columns for each former field of the node the table's column that it is, or -1
   * @param field where the node has it now
   */
  private record Kept(KeptExpression expression, IntUnaryOperator columns, int field) {}

  /**
   * A node with further fields.
   *
   * @param places where it has each of its former fields
   */
  private record Wide(RelNode node, IntUnaryOperator places, List<Kept> kept) {}

  private IndexedValues(PlanContext context) {
    this.context = context;
  }

  /** A plan with the same rows. */
  static RelNode read(RelNode plan, PlanContext context) {
    return Rels.has(plan, node -> node instanceof ScanRel scan && !keptBy(scan, context).isEmpty())
        ? new IndexedValues(context).visit(plan)
        : plan;
  }

  @Override
  public RelNode visit(RelNode node) {
    int before = replacedCount;
    Wide wide = wide(node);
    if (replacedCount == before) {
      return node;
    }
    int width = width(node);
    if (width(wide.node) == width) {
      return wide.node;
    }
    return wide.node instanceof LogicalProject project
        ? project(project.getInput(), project.getProjects().subList(0, width))
        : project(
            wide.node,
            IntStream.range(0, width)
                .mapToObj(field -> field(wide.node, wide.places.applyAsInt(field)))
                .toList());
  }

  private Wide wide(RelNode node) {
    RulePlanner.check(node);
    return switch (node) {
      case ScanRel scan -> scan(scan);
      case LogicalFilter filter -> filter(filter);
      case LogicalProject project -> project(project);
      case LogicalJoin join when join.getJoinType().projectsRight() -> join(join);
      default -> new Wide(rereads(node) ? node : visitChildren(node), field -> field, List.of());
    };
  }

  /** Whether a node may test newer versions of its rows, which have the table's columns alone. */
  private static boolean rereads(RelNode node) {
    return node instanceof LockRowsRel
        || (node instanceof ModifyRel write && write.kind() != Modify.Kind.INSERT);
  }

  /** An index that storage searches has the value of every row. */
  private static List<KeptExpression> keptBy(ScanRel scan, PlanContext context) {
    List<KeptExpression> costly = Each.kept(scan.kept(), each -> isCostly(each.value()));
    if (costly.isEmpty()
        || scan.isOfServer()
        || !(scan.relation() instanceof TableEntry table)
        || context.rowsOf(table.oid()) < TABLE_ROWS_MIN) {
      return List.of();
    }
    TableSchema schema = context.catalog().storageSchema(table);
    return Each.kept(
        costly,
        each -> {
          int columnId = schema.columns().get(each.column()).columnId();
          return Each.any(schema.indexes(), index -> index.contains(columnId));
        });
  }

  private static boolean isCostly(Expr value) {
    return Exprs.has(
        value,
        each ->
            each instanceof Expr.Call call
                && (call.type() == BuiltinTypes.TSVECTOR || call.function().runsStatements()));
  }

  private Wide scan(ScanRel scan) {
    List<KeptExpression> kept = keptBy(scan, context);
    int width = width(scan);
    var values = new ArrayList<Kept>();
    kept.forEach(each -> values.add(new Kept(each, same -> same, width + values.size())));
    return new Wide(kept.isEmpty() ? scan : scan.giving(kept), field -> field, values);
  }

  private Wide filter(LogicalFilter filter) {
    Wide all = wide(filter.getInput());
    List<Kept> values = Each.mapped(all.kept, each -> among(each, filter));
    RexNode condition =
        filter.getCondition().accept(new Replacer(new Wide(all.node, all.places, values), true));
    return new Wide(filter.copy(filter.getTraitSet(), all.node, condition), all.places, values);
  }

  /**
   * A partial index keeps {@code CASE WHEN condition THEN value END}, which is the value in the
   * rows of a filter that has the condition. That condition must not come to read such values
   * itself.
   */
  private Kept among(Kept value, LogicalFilter filter) {
    KeptExpression kept = value.expression;
    if (!(kept.value() instanceof Expr.Case(List<Expr.Case.When> whens, var _, var _))
        || isCostly(whens.getFirst().condition())) {
      return value;
    }
    List<Expr> given =
        RelOptUtil.conjunctions(filter.getCondition()).stream()
            .map(this::lowered)
            .flatMap(Stream::ofNullable)
            .toList();
    for (Expr needed : Exprs.conjuncts(whens.getFirst().condition())) {
      if (!Each.any(given, each -> KeptExpression.isSame(each, needed, value.columns))) {
        return value;
      }
    }
    var whole = new KeptExpression(kept.column(), kept.type(), whens.getFirst().result());
    return new Kept(whole, value.columns, value.field);
  }

  private @Nullable Expr lowered(RexNode value) {
    return SubqueryFinder.hasSubquery(value) ? null : context.lowered(value);
  }

  private Wide project(LogicalProject project) {
    Wide input = wide(project.getInput());
    List<RexNode> former = project.getProjects();
    var outputs = new ArrayList<>(Each.mapped(former, each -> over(input, each)));
    var values = new ArrayList<Kept>();
    for (Kept each : input.kept) {
      IntUnaryOperator columns =
          field ->
              former.get(field) instanceof RexInputRef passed
                  ? each.columns.applyAsInt(passed.getIndex())
                  : -1;
      values.add(new Kept(each.expression, columns, outputs.size()));
      outputs.add(field(input.node, each.field));
    }
    return new Wide(project(input.node, outputs), field -> field, values);
  }

  private Wide join(LogicalJoin join) {
    Wide left = wide(join.getLeft());
    Wide right = wide(join.getRight());
    int width = width(join.getLeft());
    int shift = width(left.node);
    IntUnaryOperator places =
        field ->
            field < width
                ? left.places.applyAsInt(field)
                : shift + right.places.applyAsInt(field - width);
    var paired = new ArrayList<Kept>();
    // The expression of a missing row need not be NULL.
    var passed = new ArrayList<Kept>();
    for (Kept each : left.kept) {
      paired.add(
          new Kept(
              each.expression,
              field -> field < width ? each.columns.applyAsInt(field) : -1,
              each.field));
      if (!join.getJoinType().generatesNullsOnLeft()) {
        passed.add(paired.getLast());
      }
    }
    for (Kept each : right.kept) {
      paired.add(
          new Kept(
              each.expression,
              field -> field < width ? -1 : each.columns.applyAsInt(field - width),
              shift + each.field));
      if (!join.getJoinType().generatesNullsOnRight()) {
        passed.add(paired.getLast());
      }
    }
    RexNode condition = over(new Wide(join, places, paired), join.getCondition());
    return new Wide(
        join.copy(
            join.getTraitSet(),
            condition,
            left.node,
            right.node,
            join.getJoinType(),
            join.isSemiJoinDone()),
        places,
        passed);
  }

  private RexNode over(Wide input, RexNode expression) {
    return expression.accept(new Replacer(input, false));
  }

  private static int width(RelNode node) {
    return node.getRowType().getFieldCount();
  }

  private RexNode field(RelNode node, int field) {
    return context.rexBuilder().makeInputRef(node, field);
  }

  private static RelNode project(RelNode input, List<RexNode> outputs) {
    return LogicalProject.create(input, List.of(), outputs, (List<String>) null, Set.of());
  }

  /** Moves an expression over a node's former fields to its present ones. */
  private final class Replacer extends RexShuttle {
    private final Wide input;
    private final boolean isOfFilter;

    Replacer(Wide input, boolean isOfFilter) {
      this.isOfFilter = isOfFilter;
      this.input = input;
    }

    @Override
    public RexNode visitInputRef(RexInputRef field) {
      int place = input.places.applyAsInt(field.getIndex());
      return place == field.getIndex() ? field : new RexInputRef(place, field.getType());
    }

    @Override
    public RexNode visitCall(RexCall call) {
      boolean takesKept =
          !input.kept.isEmpty()
              && ((isOfFilter && isOf(call, BuiltinTypes.BOOL))
                  || Each.any(call.getOperands(), each -> isOf(each, BuiltinTypes.TSQUERY)));
      return takesKept
          ? call.clone(call.getType(), Each.mapped(call.getOperands(), this::replaced))
          : super.visitCall(call);
    }

    private RexNode replaced(RexNode operand) {
      Expr value = null;
      for (Kept each : input.kept) {
        if (operand instanceof RexCall && isOf(operand, each.expression.type())) {
          value = value == null ? lowered(operand) : value;
          if (value != null && each.expression.is(value, each.columns)) {
            replacedCount++;
            return new RexInputRef(each.field, operand.getType());
          }
        }
      }
      return operand.accept(this);
    }

    private static boolean isOf(RexNode value, SqlType type) {
      return PgRelType.typeOf(value.getType()) == type;
    }
  }
}
