package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.HashKeys;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.plan.estimate.AskedKeys;
import org.orrery.sql.rule.CorrelatedRows;
import org.orrery.sql.rule.OuterValues;
import org.orrery.sql.rule.PlanContext;

/** Lowers Rex expressions to the executor's. */
final class RexLowering {

  private final PlanContext context;
  private final PlanLowering plans;

  /**
   * Rows of an EXISTS for all outer rows, the columns that are equal to values of the outer row,
   * and these values.
   */
  private record Members(Lowered rows, List<Expr> columns, List<RexNode> values) {}

  /** By the plans of subqueries, whose expressions may be lowered more than once. */
  private final IdentityHashMap<RelNode, @Nullable Members> members;

  /** The plans whose columns, side by side, the expressions read; none when that is not known. */
  private final List<PhysicalPlan> inputs;

  RexLowering(PlanContext context, PlanLowering plans) {
    this.context = context;
    this.plans = plans;
    this.members = new IdentityHashMap<>();
    this.inputs = List.of();
  }

  private RexLowering(RexLowering other, List<PhysicalPlan> inputs) {
    this.context = other.context;
    this.plans = other.plans;
    this.members = other.members;
    this.inputs = inputs;
  }

  /** For expressions that are computed for rows of these plans alone, side by side. */
  RexLowering over(List<PhysicalPlan> sides) {
    return new RexLowering(this, sides);
  }

  /**
   * Lowers an expression; {@code columns} maps its input columns to the lowered input's columns.
   */
  Expr lower(RexNode node, IntUnaryOperator columns) {
    Expr lowered = asWritten(node, columns);
    Expr known =
        context.values().isEmpty() || !ShapingValues.isGiven(lowered)
            ? null
            : context.values().get(lowered);
    return known == null ? lowered : known;
  }

  private Expr asWritten(RexNode node, IntUnaryOperator columns) {
    SqlType type = PgRelType.typeOf(node.getType());
    return switch (node) {
      case RexInputRef input -> new Expr.Input(columns.applyAsInt(input.getIndex()), type);
      case RexLiteral literal -> literal(literal, type);
      case RexDynamicParam parameter -> new Expr.Parameter(parameter.getIndex(), type);
      case RexFieldAccess access
          when access.getReferenceExpr() instanceof RexCorrelVariable variable ->
          new Expr.Outer(variable.id.getId(), access.getField().getIndex(), type);
      case RexCall call -> call(call, type, columns);
      default -> throw Invariant.broken("cannot lower " + node);
    };
  }

  /** Lowers an expression that reads no input. */
  Expr lowerConstant(RexNode node) {
    return lower(
        node,
        index -> {
          throw Invariant.broken("expression reads column " + index);
        });
  }

  /** Whether a call is {@code x = ANY (array)}. */
  boolean isEqualToAny(RexCall call) {
    return call.getOperator() instanceof PgForm form
        && form.form() instanceof PgForm.Quantified(FunctionDef function, boolean isAll)
        && !isAll
        && context.isEquality(function);
  }

  /** The branches of an OR, or the comparisons that {@code x = ANY (ARRAY[a, b])} stands for. */
  List<RexNode> branches(RexNode condition) {
    if (!(condition instanceof RexCall call
        && call.getOperator() instanceof PgForm form
        && form.form() instanceof PgForm.Quantified(FunctionDef function, boolean isAll)
        && !isAll
        && context.ordering(function) == Comparison.EQUAL
        && call.getOperands().get(1) instanceof RexCall array
        && array.getOperator() instanceof PgForm made
        && made.form() instanceof PgForm.ArrayOf(boolean isNested)
        && !isNested)) {
      return RelOptUtil.disjunctions(condition);
    }
    var equal = new PgOperator(function, SqlKind.EQUALS, call.getType());
    return array.getOperands().stream()
        .map(each -> context.rexBuilder().makeCall(equal, call.getOperands().getFirst(), each))
        .toList();
  }

  List<Expr> lowerAll(List<? extends RexNode> nodes, IntUnaryOperator columns) {
    var lowered = new ArrayList<Expr>(nodes.size());
    nodes.forEach(node -> lowered.add(lower(node, columns)));
    return lowered;
  }

  private static Expr literal(RexLiteral literal, SqlType type) {
    if (literal.isNull()) {
      return new Expr.Constant(null, type);
    }
    if (type == BuiltinTypes.BOOL) {
      return new Expr.Constant(RexLiteral.booleanValue(literal) ? 1L : 0L, type);
    }
    throw Invariant.broken("literal " + literal + " is not a boolean");
  }

  private Expr call(RexCall call, SqlType type, IntUnaryOperator columns) {
    if (call.getOperator() instanceof PgForm form) {
      return form(form.form(), call, type, columns);
    }
    List<Expr> operands = lowerAll(call.getOperands(), columns);
    if (call.getOperator() instanceof PgOperator operator) {
      return new Expr.Call(operator.function(), operands, type);
    }
    return switch (call.getKind()) {
      case AND -> new Expr.And(operands);
      case OR -> new Expr.Or(operands);
      case NOT -> new Expr.Not(operands.getFirst());
      case IS_NULL, IS_UNKNOWN -> new Expr.IsNull(operands.getFirst(), false);
      case IS_NOT_NULL -> new Expr.IsNull(operands.getFirst(), true);
      case IS_TRUE -> new Expr.IsBoolean(operands.getFirst(), true, false);
      case IS_NOT_TRUE -> new Expr.IsBoolean(operands.getFirst(), true, true);
      case IS_FALSE -> new Expr.IsBoolean(operands.getFirst(), false, false);
      case IS_NOT_FALSE -> new Expr.IsBoolean(operands.getFirst(), false, true);
      case COALESCE -> new Expr.Coalesce(operands, type);
      case CASE -> caseOf(operands, type);
      case EQUALS, NOT_EQUALS, LESS_THAN, LESS_THAN_OR_EQUAL, GREATER_THAN, GREATER_THAN_OR_EQUAL ->
          new Expr.Call(
              context.comparison(call.getKind(), operands.get(0).type(), operands.get(1).type()),
              operands,
              type);
      case CAST -> relabel(operands.getFirst(), type);
      default -> throw Invariant.broken("cannot lower call of " + call.getOperator());
    };
  }

  private static Expr relabel(Expr operand, SqlType type) {
    if (operand.type().kind() != type.kind()) {
      throw Invariant.broken("cast from " + operand.type() + " to " + type + " is not bound");
    }
    return operand.type() == type ? operand : new Expr.Relabel(operand, type);
  }

  private static Expr caseOf(List<Expr> operands, SqlType type) {
    var whens = new ArrayList<Expr.Case.When>();
    for (int i = 0; i + 1 < operands.size(); i += 2) {
      whens.add(new Expr.Case.When(operands.get(i), operands.get(i + 1)));
    }
    return new Expr.Case(whens, operands.getLast(), type);
  }

  private Expr form(PgForm.Form form, RexCall call, SqlType type, IntUnaryOperator columns) {
    List<Expr> operands = lowerAll(call.getOperands(), columns);
    return switch (form) {
      case PgForm.Constant(var value) -> new Expr.Constant(value, type);
      case PgForm.TextCast(int typmod) -> new Expr.TextCast(operands.getFirst(), type, typmod);
      case PgForm.ArrayCast(RexNode element) ->
          new Expr.ArrayCast(
              operands.getFirst(), lowerAll(List.of(element), i -> i).getFirst(), type);
      // A cast to varchar and back to text must not hide a column from its index.
      case PgForm.Relabel _
          when operands.getFirst() instanceof Expr.Relabel(Expr text, SqlType between)
              && between == BuiltinTypes.VARCHAR
              && type == BuiltinTypes.TEXT
              && text.type() == type ->
          text;
      case PgForm.Relabel _ -> new Expr.Relabel(operands.getFirst(), type);
      case PgForm.Shaped _, PgForm.Direct _ -> operands.getFirst();
      case PgForm.IsDistinct(FunctionDef equality, boolean isNegated) ->
          new Expr.IsDistinct(operands.get(0), operands.get(1), equality, isNegated);
      case PgForm.In _ -> in(operands);
      case PgForm.Quantified(FunctionDef operator, boolean isAll) ->
          context.quantified(operands.get(0), operands.get(1), operator, isAll);
      case PgForm.ArrayOf(boolean isNested) -> new Expr.ArrayOf(operands, isNested, type);
      case PgForm.Subscript _ ->
          new Expr.Subscript(operands.getFirst(), operands.subList(1, operands.size()), type);
      case PgForm.Constrained(int _, var rules) ->
          new Expr.Constrained(operands.getFirst(), rules, type);
      case PgForm.Let _ ->
          new Expr.Let(operands.subList(0, operands.size() - 1), operands.getLast());
      case PgForm.Held(int index) -> new Expr.Held(index, type);
      case PgForm.RowOf(var names) -> new Expr.RowOf(operands, names, type);
      case PgForm.Outer(int correlation, int index) -> new Expr.Outer(correlation, index, type);
      case PgForm.Subquery subquery ->
          subquery(
              subquery,
              operands,
              type,
              value ->
                  lower(
                      Objects.requireNonNull(
                          OuterValues.replaced(value, subquery.correlation(), call.getOperands())),
                      columns));
    };
  }

  private static Expr in(List<Expr> operands) {
    var values = new ArrayList<Object>();
    boolean hasNull = false;
    for (Expr operand : operands.subList(1, operands.size())) {
      if (!(operand instanceof Expr.Constant(var value, var _))) {
        throw Invariant.broken("IN over something that is not constant");
      }
      if (value == null) {
        hasNull = true;
      } else {
        values.add(value);
      }
    }
    return new Expr.In(operands.getFirst(), values, hasNull);
  }

  /**
   * Lowers a subquery.
   *
   * @param ofOuterRow lowers an expression over the values that an EXISTS captures
   */
  private Expr subquery(
      PgForm.Subquery subquery,
      List<Expr> operands,
      SqlType type,
      Function<RexNode, Expr> ofOuterRow) {
    PhysicalPlan plan = plans.subquery(subquery);
    List<Expr> compared = operands.subList(0, subquery.firstCaptured());
    List<HashKeys> keys = keys(subquery, compared, plan);
    if (keys != null) {
      compared = keys.stream().map(HashKeys::left).toList();
      plan = projected(plan, keys.stream().map(HashKeys::right).toList());
    } else if (subquery.kind() == Expr.Subquery.Kind.ANY && subquery.correlation() < 0) {
      plan = new DecidingRows(subquery.operators().getFirst(), context).of(plan);
    } else if (subquery.kind() == Expr.Subquery.Kind.EXISTS
        && (Plans.hasExpression(plan, Exprs::changesState) || Plans.rowLock(plan) != null)) {
      // A limit saves calls with effects, and locks.
      plan = Plans.first(plan, 1);
    } else if (subquery.kind() == Expr.Subquery.Kind.EXISTS
        && subquery.correlation() < 0
        && (isJoinedOrGrouped(plan) || Plans.hasExpression(plan, Exprs::isCallWithEffects))) {
      plan = plans.anyRow(plan);
    }
    List<Expr> captures = operands.subList(subquery.firstCaptured(), operands.size());
    if (plan instanceof PhysicalPlan.KeyedRows keyed) {
      plan =
          new AskedKeys(context.estimates(), subquery.correlation(), captures)
              .narrowed(keyed, inputs);
    }
    if (plan instanceof PhysicalPlan.KeyedRows keyed
        && subquery.kind() == Expr.Subquery.Kind.ANY
        && inputs.size() == 1) {
      plan =
          new DecidingRows(subquery.operators().getFirst(), context)
              .ofKeys(keyed, context.estimates().rows(inputs.getFirst()));
    }
    return new Expr.Subquery(
        subquery.kind(),
        plan,
        subquery.correlation(),
        captures,
        compared,
        subquery.operators(),
        keys != null,
        subquery.kind() == Expr.Subquery.Kind.EXISTS ? membership(subquery, ofOuterRow) : null,
        type);
  }

  /**
   * Whether a limit saves work in a plan: joins, HAVING and subqueries then run for the first rows.
   */
  private static boolean isJoinedOrGrouped(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project -> isJoinedOrGrouped(project.input());
      case PhysicalPlan.Filter filter ->
          filter.input() instanceof PhysicalPlan.HashAggregate
              || Exprs.hasCorrelatedSubquery(filter.condition());
      case PhysicalPlan.NestedLoop loop -> loop.correlation() >= 0;
      default -> plan instanceof PhysicalPlan.HashJoin;
    };
  }

  /** EXISTS by equalities with captured values, for all outer rows; else null. */
  private Expr.Subquery.@Nullable Membership membership(
      PgForm.Subquery subquery, Function<RexNode, Expr> ofOuterRow) {
    if (!members.containsKey(subquery.plan())) {
      members.put(subquery.plan(), members(subquery));
    }
    Members found = members.get(subquery.plan());
    if (found == null) {
      return null;
    }
    var operands = new ArrayList<Expr>();
    var columns = new ArrayList<Expr>();
    for (int i = 0; i < found.columns().size(); i++) {
      HashKeys keys = keys(ofOuterRow.apply(found.values().get(i)), found.columns().get(i));
      operands.add(keys.left());
      columns.add(keys.right());
    }
    PhysicalPlan rows = found.rows().plan();

    double pairs = context.estimates().pairsAcrossKeys(rows, columns);
    double further = context.estimates().costOfCalls(rows);

    PhysicalPlan read = OuterKeys.belowWindow(rows);
    return new Expr.Subquery.Membership(
        new PhysicalPlan.Project(rows, columns),
        operands,
        Math.max(pairs, context.estimates().rowsTested(read)) + further,
        Math.max(pairs, context.estimates().rows(read)) + further);
  }

  private @Nullable Members members(PgForm.Subquery subquery) {
    int correlation = subquery.correlation();
    RelNode rows = subquery.plan();
    while (rows instanceof LogicalProject project) {
      rows = project.getInput();
    }
    CorrelatedRows inner =
        correlation < 0 || !OuterValues.isRepeatable(rows)
            ? null
            : CorrelatedRows.tried(rows, correlation);
    if (inner == null || inner.conditions().isEmpty()) {
      return null;
    }
    var ofRows = new ArrayList<RexNode>();
    var values = new ArrayList<RexNode>();

    for (RexNode condition : inner.conditions()) {
      int side = capturedSide(condition, correlation);
      if (side < 0) {
        return null;
      }
      List<RexNode> sides = ((RexCall) condition).getOperands();
      values.add(sides.get(side));
      ofRows.add(sides.get(1 - side));
    }

    Lowered lowered = plans.lower(inner.rows(), CorrelatedRows.read(ofRows));
    return new Members(lowered, lowerAll(ofRows, lowered::column), values);
  }

  /** Two values that are compared for equality, as keys of a hash table. */
  HashKeys keys(Expr left, Expr right) {
    return HashKeys.of(asColumn(context.compared(left)), asColumn(context.compared(right)));
  }

  /**
   * A {@code varchar} column that is read as text, as the plain input that it is for the executor.
   * So whatever follows a column through projections and keys to its index finds this one too.
   */
  static Expr asColumn(Expr value) {
    return value instanceof Expr.Relabel(Expr.Input(int index, SqlType from), SqlType to)
            && from == BuiltinTypes.VARCHAR
            && to == BuiltinTypes.TEXT
        ? new Expr.Input(index, to)
        : value;
  }

  /** Which side of an equality of keys is a value of the outer row; -1 for other conditions. */
  private static int capturedSide(RexNode condition, int correlation) {
    if (!(condition instanceof RexCall call)
        || call.getKind() != SqlKind.EQUALS
        || !(call.getOperator() instanceof PgOperator)) {
      return -1;
    }
    List<RexNode> sides = call.getOperands();
    int side = OuterValues.isReadBy(sides.getFirst(), correlation) ? 0 : 1;
    boolean isValue =
        OuterValues.captured(sides.get(side), correlation) >= 0
            || (isPlainValue(sides.get(side))
                && RexUtil.containsInputRef(sides.get(1 - side))
                && !Failures.needsGuard(sides.get(1 - side)));
    return isValue
            && !OuterValues.isReadBy(sides.get(1 - side), correlation)
            && HashKeys.areComparable(
                PgRelType.typeOf(sides.getFirst().getType()),
                PgRelType.typeOf(sides.getLast().getType()))
        ? side
        : -1;
  }

  /** Whether an expression reads no column, and has no subquery and no user's function. */
  private static boolean isPlainValue(RexNode node) {
    if (!(node instanceof RexCall call)) {
      return !(node instanceof RexInputRef);
    }
    boolean isPlain =
        switch (call.getOperator()) {
          case PgOperator operator -> !operator.function().runsStatements();
          case PgForm form ->
              !(form.form() instanceof PgForm.Subquery
                  || form.form() instanceof PgForm.Constrained);
          default -> true;
        };
    return isPlain && call.getOperands().stream().allMatch(RexLowering::isPlainValue);
  }

  /** What ANY compares, as keys of a hash table; null when it is no equality of such keys. */
  private @Nullable List<HashKeys> keys(
      PgForm.Subquery subquery, List<Expr> operands, PhysicalPlan plan) {
    if (subquery.kind() != Expr.Subquery.Kind.ANY) {
      return null;
    }
    var keys = new ArrayList<HashKeys>();
    for (int i = 0; i < operands.size(); i++) {
      SqlType column = plan.types().get(i);
      if (context.ordering(subquery.operators().get(i)) != Comparison.EQUAL
          || !HashKeys.areComparable(operands.get(i).type(), column)) {
        return null;
      }
      keys.add(keys(operands.get(i), new Expr.Input(i, column)));
    }
    return keys;
  }

  private static PhysicalPlan projected(PhysicalPlan plan, List<Expr> columns) {
    boolean isSame = columns.stream().allMatch(Expr.Input.class::isInstance);
    return isSame ? plan : new PhysicalPlan.Project(plan, columns);
  }
}
