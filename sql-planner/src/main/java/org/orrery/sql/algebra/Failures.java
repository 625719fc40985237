package org.orrery.sql.algebra;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.orrery.base.list.Each;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.function.FunctionDef;

/** Tells expressions that raise an error for some values from expressions that never do. */
public final class Failures {
  /** Functions that match a text with a pattern. Only the pattern can be wrong. */
  private static final Set<String> MATCHES =
      Set.of(
          "textlike",
          "textnlike",
          "texticlike",
          "texticnlike",
          "textregexeq",
          "textregexne",
          "texticregexeq",
          "texticregexne");

  /** Functions that indexes are made on, and that have a result for every argument. */
  private static final Set<String> TOTAL =
      Set.of(
          "btrim",
          "jsonb_array_element",
          "jsonb_array_element_text",
          "jsonb_extract_path",
          "jsonb_extract_path_text",
          "jsonb_object_field",
          "jsonb_object_field_text",
          "lower",
          "md5",
          "num_nulls",
          "textcat",
          "to_tsvector",
          "tsvector_concat",
          "upper");

  private static final Set<String> READERS = Set.of("to_number", "to_date", "to_timestamp");
  private static final Pattern DIVISION = Pattern.compile("(int\\d+|float\\d+|numeric_)(div|mod)");

  private Failures() {}

  /** Whether the values of some row may make an expression fail. */
  public static boolean mayFail(RexNode expression) {
    if (expression instanceof RexSubQuery) {
      return true;
    }
    return expression instanceof RexCall call
        && (!(isLeakproof(call) || isMatch(call))
            || Each.any(call.getOperands(), Failures::mayFail))
        && RexUtil.containsInputRef(call);
  }

  /**
   * Whether an expression has a value for every row, limits of size aside. It knows more functions
   * than {@link #mayFail}, which also keeps costly conditions behind cheap ones.
   */
  public static boolean isTotal(RexNode expression) {
    if (!(expression instanceof RexCall call)) {
      return true;
    }
    boolean isOwnTotal =
        call.getOperator() instanceof PgOperator operator
            ? isTotal(operator.function())
            : isLeakproof(call);
    return isOwnTotal && call.getOperands().stream().allMatch(Failures::isTotal);
  }

  /** Whether a node of a lowered expression reads nothing but its row, and fails for no row. */
  public static boolean isHarmless(Expr node) {
    return switch (node) {
      case Expr.Input _,
          Expr.Constant _,
          Expr.Parameter _,
          Expr.Relabel _,
          Expr.And _,
          Expr.Or _,
          Expr.Not _,
          Expr.IsNull _,
          Expr.IsBoolean _,
          Expr.In _ ->
          true;
      case Expr.ArrayOf array -> !array.isNested();
      default -> {
        FunctionDef function = Exprs.called(node);
        yield function != null && Oids.isBuiltIn(function.oid()) && isTotal(function);
      }
    };
  }

  /** Whether a lowered expression or its subqueries divide, or read a text as another type. */
  public static boolean dividesOrReads(Expr expression) {
    return Exprs.has(
        expression,
        node ->
            node instanceof Expr.Subquery inner
                ? Plans.hasExpression(inner.plan(), Failures::isDivisionOrReading)
                : isDivisionOrReading(node));
  }

  private static boolean isDivisionOrReading(Expr node) {
    return node instanceof Expr.TextCast
        || (node instanceof Expr.Call call && isDivision(call.function()));
  }

  private static boolean isTotal(FunctionDef function) {
    return function.isLeakproof()
        || (function.schema().equals("pg_catalog") && TOTAL.contains(function.name()));
  }

  /** Whether an expression may be computed for rows that the query, as written, keeps from it. */
  public static boolean isSafe(RexNode expression) {
    return !mayFail(expression) || isTotal(expression);
  }

  private static boolean isMatch(RexCall call) {
    return call.getOperator() instanceof PgOperator operator
        && operator.function().schema().equals("pg_catalog")
        && MATCHES.contains(operator.function().name())
        && !RexUtil.containsInputRef(call.getOperands().getLast());
  }

  /** Whether a call, apart from its operands, neither fails nor shows its arguments. */
  public static boolean isLeakproof(RexCall call) {
    return switch (call.getOperator()) {
      case PgOperator operator -> operator.function().isLeakproof();
      case PgForm form ->
          switch (form.form()) {
            case PgForm.Constant _,
                PgForm.Relabel _,
                PgForm.Outer _,
                PgForm.Shaped _,
                PgForm.Direct _ ->
                true;
            case PgForm.IsDistinct distinct -> distinct.equality().isLeakproof();
            case PgForm.In in -> in.equality().isLeakproof();
            case PgForm.Quantified quantified -> quantified.operator().isLeakproof();
            default -> false;
          };
      default -> true;
    };
  }

  /**
   * The conjuncts of a condition: first the conjuncts that cannot fail, which then guard the
   * others. Users' functions, which cost most, let later ones pass that never fail.
   */
  public static List<RexNode> safeFirst(RexNode condition) {
    var conjuncts = new ArrayList<>(RelOptUtil.conjunctions(condition));
    if (conjuncts.size() < 2) {
      return conjuncts;
    }
    var risky = new ArrayList<RexNode>();
    conjuncts.removeIf(
        each -> (mayFail(each) || !RexUtil.isDeterministic(each)) && risky.add(each));
    conjuncts.addAll(risky);
    var ordered = new ArrayList<RexNode>();
    var waiting = new ArrayList<RexNode>();
    for (RexNode conjunct : conjuncts) {
      if (callsRoutine(conjunct)
          || (!waiting.isEmpty() && !(isTotal(conjunct) && Reevaluation.isRepeatable(conjunct)))) {
        waiting.add(conjunct);
      } else {
        ordered.add(conjunct);
      }
    }
    ordered.addAll(waiting);
    return ordered;
  }

  /** Whether an expression calls a user's function with the values of a row. */
  public static boolean callsRoutine(RexNode expression) {
    return expression instanceof RexCall call
        && ((call.getOperator() instanceof PgOperator operator
                && operator.function().runsStatements()
                && RexUtil.containsInputRef(call))
            || Each.any(call.getOperands(), Failures::callsRoutine));
  }

  /**
   * Whether rows with ordinary values often make an expression fail, so that queries leave them out
   * on purpose: it reads a text as another type, or divides by a column.
   */
  public static boolean needsGuard(RexNode expression) {
    return needsGuard(expression, RexUtil::containsInputRef);
  }

  /** The same for any values that vary, such as parameters. */
  public static boolean needsGuard(RexNode expression, Predicate<RexNode> varies) {
    if (!(expression instanceof RexCall call) || !varies.test(call)) {
      return false;
    }
    boolean isRisky =
        switch (call.getOperator()) {
          case PgForm form ->
              form.form() instanceof PgForm.ArrayCast(RexNode element)
                  ? needsGuard(element)
                  : form.form() instanceof PgForm.TextCast
                      && PgRelType.typeOf(call.getType()).category() != 'S';
          case PgOperator operator ->
              READERS.contains(operator.function().name())
                  || (isDivision(call) && varies.test(call.getOperands().getLast()));
          default -> false;
        };
    return isRisky || Each.any(call.getOperands(), each -> needsGuard(each, varies));
  }

  /** Whether a call divides by its last operand. */
  public static boolean isDivision(RexCall call) {
    return call.getOperator() instanceof PgOperator operator && isDivision(operator.function());
  }

  /** Whether a function divides by its last argument. */
  public static boolean isDivision(FunctionDef function) {
    return DIVISION.matcher(function.name()).matches();
  }

  /**
   * Whether an expression reads a column that a subquery or view computes by what {@link
   * #needsGuard}.
   */
  public static boolean readsRiskyColumn(RexNode expression, RelNode input) {
    return RelOptUtil.InputFinder.bits(expression).asList().stream()
        .anyMatch(column -> isRisky(input, column));
  }

  private static boolean isRisky(RelNode rows, int column) {
    return switch (rows) {
      case LogicalProject project ->
          project.getProjects().get(column) instanceof RexInputRef reference
              ? isRisky(project.getInput(), reference.getIndex())
              : needsGuard(project.getProjects().get(column));
      case LogicalFilter filter -> isRisky(filter.getInput(), column);
      case LogicalJoin join -> {
        int width = join.getLeft().getRowType().getFieldCount();
        yield column < width
            ? isRisky(join.getLeft(), column)
            : isRisky(join.getRight(), column - width);
      }
      default -> false;
    };
  }
}
