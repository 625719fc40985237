package org.orrery.sql.bind.expression;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.HeldValues;
import org.orrery.sql.bind.analysis.Inlining;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.UnionTypes;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.OperatorName;

/** CASE, COALESCE, NULLIF, GREATEST and LEAST. */
final class ConditionalBinder {

  /** So many operands of GREATEST or LEAST are each compared with all others. */
  private static final int PAIRED_OPERANDS_MAX = 6;

  private final ExpressionBinder binder;
  private final Analysis analysis;

  ConditionalBinder(ExpressionBinder binder) {
    this.binder = binder;
    this.analysis = binder.analysis;
  }

  private RexNode choose(SqlType type, List<RexNode> operands) {
    return analysis.rex.makeCall(analysis.relType(type), SqlStdOperatorTable.CASE, operands);
  }

  Bound branches(Expression.Case branches) {
    Expression operandExpression = branches.operand();
    var held = new HeldValues(analysis);
    Bound operand =
        operandExpression == null
            ? null
            : held.hold(analysis.coercion.value(binder.bind(operandExpression)));
    var conditions = new ArrayList<RexNode>();
    var results = new ArrayList<Bound>();
    for (Expression.When when : branches.whens()) {
      if (operand == null) {
        conditions.add(binder.condition(when.condition(), "CASE/WHEN"));
      } else {
        Bound value = binder.bind(when.condition());
        Bound left = analysis.collations.yielding(operand, value);
        Bound test = binder.operators.call(OperatorName.of("="), left, value, when.position());
        conditions.add(analysis.coercion.condition(test, "CASE/WHEN"));
      }
      results.add(binder.bind(when.result()));
    }
    Expression otherwise = branches.otherwise();
    Bound last =
        otherwise == null ? new Bound.Literal(null, branches.position()) : binder.bind(otherwise);
    // PostgreSQL looks at the ELSE result first.
    results.addFirst(last);
    UnionTypes.Common common = UnionTypes.of(analysis.coercion, results, "CASE");
    var operands = new ArrayList<RexNode>();
    for (int i = 0; i < conditions.size(); i++) {
      operands.add(conditions.get(i));
      operands.add(
          UnionTypes.convert(analysis.coercion, results.get(i + 1), common.type(), "CASE/WHEN"));
    }
    operands.add(UnionTypes.convert(analysis.coercion, last, common.type(), "CASE/ELSE"));
    binder.refuseSets(operands, "CASE");
    return new Bound.Value(
            held.around(choose(common.type(), operands)),
            common.type(),
            common.typmod(),
            branches.position())
        .as(Bound.Value.sharedDomain(results));
  }

  Bound coalesce(Expression.Coalesce coalesce) {
    List<Bound> arguments = binder.bindAll(coalesce.arguments());
    UnionTypes.Common common = UnionTypes.of(analysis.coercion, arguments, "COALESCE");
    List<RexNode> operands = converted(arguments, common.type(), "COALESCE");
    binder.refuseSets(operands, "COALESCE");
    RexNode rex =
        operands.size() == 1
            ? alone(common.type(), operands.getFirst())
            : firstNotNull(common.type(), operands);
    return new Bound.Value(rex, common.type(), common.typmod(), coalesce.position())
        .as(Bound.Value.sharedDomain(arguments));
  }

  private RexNode firstNotNull(SqlType type, List<RexNode> operands) {
    return analysis.rex.makeCall(analysis.relType(type), SqlStdOperatorTable.COALESCE, operands);
  }

  /** COALESCE, GREATEST or LEAST of one operand: the operand, but another key in grouping sets. */
  private RexNode alone(SqlType type, RexNode operand) {
    return Inlining.bodyOrCall(
        analysis, binder.clause, operand, () -> firstNotNull(type, List.of(operand)));
  }

  private List<RexNode> converted(List<Bound> arguments, SqlType type, String construct) {
    var operands = new ArrayList<RexNode>();
    for (Bound argument : arguments) {
      operands.add(UnionTypes.convert(analysis.coercion, argument, type, construct));
    }
    return operands;
  }

  Bound nullIf(Expression.NullIf nullIf) {
    var held = new HeldValues(analysis);
    Bound left = held.hold(binder.bind(nullIf.left()));
    Bound right = binder.bind(nullIf.right());
    OperatorResolver.Match match =
        binder.operators.select(OperatorName.of("="), left, right, nullIf.position());
    List<RexNode> operands = binder.operators.operands(match, left, right);
    RexNode value = operands.getFirst();
    SqlType type = PgRelType.typeOf(value.getType());
    RexNode equal =
        analysis.call(
            match.operator().function(),
            OperatorResolver.kind(match.operator()),
            BuiltinTypes.BOOL,
            operands);
    // The result is of the type that the operator takes; an unchanged operand keeps its modifier.
    boolean isUnchanged =
        left instanceof Bound.Value && (left.type() == type || type == BuiltinTypes.RECORD);
    Bound.Value result =
        isUnchanged
            ? analysis.coercion.value(left)
            : new Bound.Value(value, type, -1, nullIf.position());
    RexNode rex =
        choose(result.type(), List.of(equal, analysis.constant(result.type(), null), result.rex()));
    return new Bound.Value(held.around(rex), result.type(), result.typmod(), nullIf.position());
  }

  /** The greatest or least argument that is not NULL. */
  Bound minMax(Expression.MinMax minMax) {
    String construct = minMax.greatest() ? "GREATEST" : "LEAST";
    List<Bound> arguments = binder.bindAll(minMax.arguments());
    UnionTypes.Common common = UnionTypes.of(analysis.coercion, arguments, construct);
    SqlType type = common.type();
    try {
      binder.operators.requireOrdering(type, minMax.position());
    } catch (OrreryException e) {
      throw OrreryException.of(
              SqlState.UNDEFINED_FUNCTION,
              "could not identify a comparison function for type %s",
              TypeNames.format(type, -1))
          .causedBy(e);
    }
    RexNode best = best(converted(arguments, type, construct), type, minMax);
    return new Bound.Value(best, type, common.typmod(), minMax.position())
        .as(Bound.Value.sharedDomain(arguments));
  }

  /** The first operand that no other beats. Of many operands, the best of each half compete. */
  private RexNode best(List<RexNode> given, SqlType type, Expression.MinMax minMax) {
    var held = new HeldValues(analysis);
    int half = given.size() / 2;
    List<RexNode> operands =
        given.size() <= PAIRED_OPERANDS_MAX
            ? Each.mapped(given, held::hold)
            : List.of(
                held.holdAlways(best(given.subList(0, half), type, minMax)),
                held.holdAlways(best(given.subList(half, given.size()), type, minMax)));
    var branches = new ArrayList<RexNode>();
    for (int i = 0; i < operands.size() - 1; i++) {
      branches.add(wins(operands, i, type, minMax));
      branches.add(operands.get(i));
    }
    RexNode last = operands.getLast();
    branches.add(last);
    return held.around(operands.size() == 1 ? alone(type, last) : choose(type, branches));
  }

  /** Whether an operand is not NULL and beaten by no other. */
  private RexNode wins(List<RexNode> operands, int index, SqlType type, Expression.MinMax minMax) {
    var conditions = new ArrayList<RexNode>();
    RexNode candidate = operands.get(index);
    conditions.add(analysis.rex.makeCall(SqlStdOperatorTable.IS_NOT_NULL, candidate));
    for (int i = 0; i < operands.size(); i++) {
      if (i == index) {
        continue;
      }
      Bound.Value comparison =
          binder.operators.call(
              OperatorName.of(minMax.greatest() ? ">=" : "<="),
              new Bound.Value(candidate, type, -1, minMax.position()),
              new Bound.Value(operands.get(i), type, -1, minMax.position()),
              minMax.position());
      RexNode isNull = analysis.rex.makeCall(SqlStdOperatorTable.IS_NULL, operands.get(i));
      conditions.add(analysis.logic(SqlStdOperatorTable.OR, List.of(isNull, comparison.rex())));
    }
    return analysis.logic(SqlStdOperatorTable.AND, conditions);
  }
}
