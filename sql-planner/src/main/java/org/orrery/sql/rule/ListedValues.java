package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.HashKeys;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.PgTypeFactory;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.algebra.ValuesRel;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.ValueRows;
import org.orrery.sql.function.FunctionDef;

/**
 * Makes one look-up of equalities with constants that are joined by OR: {@code a = 1 OR a = 2} is
 * {@code a IN (1, 2)}, and {@code (a = 1 AND b = 2) OR (a = 3 AND b = 4)} is {@code (a, b) IN
 * (VALUES (1, 2), (3, 4))}.
 */
final class ListedValues extends RexShuttle {

  /** Fewer rows of several values are compared faster than they are looked up. */
  private static final int ROWS_MIN = 16;

  private final RelOptCluster cluster;
  private final RexBuilder rex;
  private final PlanContext context;

  ListedValues(RelOptCluster cluster, PlanContext context) {
    this.context = context;
    this.cluster = cluster;
    this.rex = cluster.getRexBuilder();
  }

  /** The branches that say {@code expressions = constants}, by these expressions. */
  private record Listed(List<RexCall> first, List<List<RexNode>> rows) {}

  @Override
  public RexNode visitCall(RexCall call) {
    if (call.getKind() != SqlKind.OR) {
      return super.visitCall(call);
    }
    List<RexNode> branches = RelOptUtil.disjunctions(call);
    Map<List<Object>, Listed> lists = new LinkedHashMap<>();
    List<RexNode> others = new ArrayList<>();
    for (RexNode branch : branches) {
      List<RexCall> equalities = equalities(branch);
      if (equalities == null) {
        others.add(branch.accept(this));
        continue;
      }
      List<Object> key = new ArrayList<>();
      List<RexNode> values = new ArrayList<>();
      for (RexCall equality : equalities) {
        key.add(equality.getOperator());
        key.add(equality.getOperands().get(0));
        values.add(equality.getOperands().get(1));
      }
      lists.computeIfAbsent(key, _ -> new Listed(equalities, new ArrayList<>())).rows.add(values);
    }
    List<RexNode> result = new ArrayList<>();
    lists.values().forEach(list -> add(list, result));
    if (result.size() + others.size() == branches.size()) {
      return super.visitCall(call);
    }
    result.addAll(others);
    return RexUtil.composeDisjunction(rex, result);
  }

  /** What a branch consists of, if these are equalities of expressions with constants. */
  private @Nullable List<RexCall> equalities(RexNode branch) {
    List<RexCall> equalities = new ArrayList<>();
    for (RexNode part : RelOptUtil.conjunctions(branch)) {
      if (ofOneType(part) instanceof RexCall call
          && call.getKind() == SqlKind.EQUALS
          && call.getOperator() instanceof PgOperator
          && constant(call.getOperands().get(1)) != null
          && Reevaluation.isRepeatable(call.getOperands().get(0))
          && isKey(call)) {
        equalities.add(call);
      } else {
        return null;
      }
    }
    return equalities;
  }

  /** An equality with an integer as one of the other side's type, if the integer fits that. */
  private RexNode ofOneType(RexNode condition) {
    if (!(condition instanceof RexCall call
        && call.getKind() == SqlKind.EQUALS
        && call.getOperator() instanceof PgOperator operator
        && Oids.isBuiltIn(operator.function().oid())
        && constant(call.getOperands().get(1)) instanceof PgForm.Constant(Long value))) {
      return condition;
    }
    RexNode operand = call.getOperands().get(0);
    SqlType type = PgRelType.typeOf(operand.getType());
    SqlType given = PgRelType.typeOf(call.getOperands().get(1).getType());
    boolean fits = Folding.isIntegerOf(type, call.getOperands().get(1));
    if (type == given || !type.isInteger() || !given.isInteger() || !fits) {
      return condition;
    }
    RelDataType wide = context.types().of(type);
    return rex.makeCall(
        call.getType(),
        new PgOperator(context.comparison("=", type, type), SqlKind.EQUALS, call.getType()),
        List.of(
            operand, rex.makeCall(wide, new PgForm(new PgForm.Constant(value), wide), List.of())));
  }

  private static boolean isKey(RexCall equality) {
    SqlType type = PgRelType.typeOf(equality.getOperands().get(0).getType());
    return type == PgRelType.typeOf(equality.getOperands().get(1).getType())
        && HashKeys.areComparable(type, type);
  }

  private static PgForm.@Nullable Constant constant(RexNode node) {
    return node instanceof RexCall call
            && call.getOperator() instanceof PgForm form
            && form.form() instanceof PgForm.Constant constant
        ? constant
        : null;
  }

  private void add(Listed list, List<RexNode> result) {
    int width = list.first.size();
    if (width == 1 && list.rows.size() > 1) {
      RexCall equality = list.first.getFirst();
      List<RexNode> operands = new ArrayList<>(list.rows.size() + 1);
      operands.add(equality.getOperands().get(0));
      list.rows.forEach(row -> operands.add(row.getFirst()));
      var in = new PgForm.In(((PgOperator) equality.getOperator()).function());
      result.add(rex.makeCall(equality.getType(), new PgForm(in, equality.getType()), operands));
    } else if (width > 1 && list.rows.size() >= ROWS_MIN) {
      result.add(memberOf(list));
    } else {
      for (List<RexNode> row : list.rows) {
        List<RexNode> parts = new ArrayList<>();
        for (int i = 0; i < width; i++) {
          RexCall equality = list.first.get(i);
          parts.add(
              equality.clone(
                  equality.getType(), List.of(equality.getOperands().get(0), row.get(i))));
        }
        result.add(RexUtil.composeConjunction(rex, parts));
      }
    }
  }

  private RexNode memberOf(Listed list) {
    List<RexNode> operands = new ArrayList<>();
    List<FunctionDef> operators = new ArrayList<>();
    List<SqlType> types = new ArrayList<>();
    List<RelDataType> relTypes = new ArrayList<>();
    List<String> names = new ArrayList<>();
    for (RexCall equality : list.first) {
      RexNode operand = equality.getOperands().get(0);
      operands.add(operand);
      operators.add(((PgOperator) equality.getOperator()).function());
      types.add(PgRelType.typeOf(operand.getType()));
      relTypes.add(equality.getOperands().get(1).getType());
      names.add("column" + operands.size());
    }
    var rows = new ValueRows.Builder<RexNode>(types, list.rows.size());
    for (int row = 0; row < list.rows.size(); row++) {
      for (int column = 0; column < types.size(); column++) {
        PgForm.Constant constant = constant(list.rows.get(row).get(column));
        rows.constants(column).set(row, constant == null ? null : constant.value());
      }
    }
    var values =
        new ValuesRel(
            cluster,
            rows.build(),
            Rels.rowType((PgTypeFactory) rex.getTypeFactory(), names, relTypes));
    var form = new PgForm.Subquery(Expr.Subquery.Kind.ANY, values, -1, operators);
    RelDataType type = list.first.getFirst().getType();
    return rex.makeCall(type, new PgForm(form, type), operands);
  }
}
