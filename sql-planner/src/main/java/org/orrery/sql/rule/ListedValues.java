package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Failures;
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
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.ValueRows;
import org.orrery.sql.function.FunctionDef;

/**
 * Makes one look-up of equalities with constants that are joined by OR: {@code a = 1 OR a = 2} is
 * {@code a IN (1, 2)}, and {@code (a = 1 AND b = 2) OR (a = 3 AND b = 4)} is {@code (a, b) IN
 * (VALUES (1, 2), (3, 4))}. Parameters count as constants in a long OR; in a short one they may be
 * {@link Switches}.
 */
final class ListedValues extends RexShuttle {

  /** Fewer rows of several values are compared faster than they are looked up. */
  private static final int ROWS_MIN = 16;

  private static final int BRANCHES_WITH_PARAMETERS_MIN = 8;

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
    // Each is visited once: twice would double the work at each level of nested conditions.
    List<RexNode> visited = visitList(branches);
    for (RexNode branch : visited) {
      List<RexCall> equalities =
          equalities(branch, branches.size() >= BRANCHES_WITH_PARAMETERS_MIN);
      if (equalities == null) {
        others.add(branch);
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
      return visited.equals(branches) ? call : call.clone(call.getType(), visited);
    }
    result.addAll(others);
    return RexUtil.composeDisjunction(rex, result);
  }

  /** What a branch consists of, if these are equalities of expressions with constants. */
  private @Nullable List<RexCall> equalities(RexNode branch, boolean takesParameters) {
    List<RexCall> equalities = new ArrayList<>();
    for (RexNode part : RelOptUtil.conjunctions(branch)) {
      if (ofOneType(part) instanceof RexCall call
          && call.getKind() == SqlKind.EQUALS
          && call.getOperator() instanceof PgOperator
          && (constant(call.getOperands().get(1)) != null
              || (takesParameters && hasParameter(call)))
          && Reevaluation.isRepeatable(call.getOperands().get(0))
          && isKey(call)) {
        equalities.add(call);
      } else {
        return null;
      }
    }
    return equalities;
  }

  /** Whether a built-in equality compares something of a row with a parameter. */
  private static boolean hasParameter(RexCall equality) {
    RexNode value = equality.getOperands().get(1);
    SqlType type = PgRelType.typeOf(value.getType());
    return Oids.isBuiltIn(((PgOperator) equality.getOperator()).function().oid())
        && RexUtil.containsInputRef(equality.getOperands().get(0))
        && Reevaluation.isPlainValue(value)
        && Failures.isSafe(value)
        && ScanOrder.isKept(type)
        && BuiltinTypes.arrayOf(type) != null;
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
    RexNode value = equality.getOperands().get(1);
    SqlType given = PgRelType.typeOf(value.getType());
    return (type == given || (constant(value) == null && type.isInteger() && given.isInteger()))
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
      result.add(among(list.first.getFirst(), list.rows.stream().map(List::getFirst).toList()));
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

  private RexNode among(RexCall equality, List<RexNode> values) {
    FunctionDef equals = ((PgOperator) equality.getOperator()).function();
    var operands = new ArrayList<>(List.of(equality.getOperands().get(0)));
    boolean areConstant = values.stream().allMatch(each -> constant(each) != null);
    if (areConstant) {
      operands.addAll(values);
    } else {
      SqlType element = PgRelType.typeOf(values.getFirst().getType());
      RelDataType array = context.types().of(Objects.requireNonNull(BuiltinTypes.arrayOf(element)));
      operands.add(rex.makeCall(array, new PgForm(new PgForm.ArrayOf(false), array), values));
    }
    PgForm.Form form = areConstant ? new PgForm.In(equals) : new PgForm.Quantified(equals, false);
    return rex.makeCall(equality.getType(), new PgForm(form, equality.getType()), operands);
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
      types.add(PgRelType.typeOf(equality.getOperands().get(1).getType()));
      relTypes.add(equality.getOperands().get(1).getType());
      names.add("column" + operands.size());
    }
    var rows = new ValueRows.Builder<RexNode>(types, list.rows.size());
    for (int row = 0; row < list.rows.size(); row++) {
      for (int column = 0; column < types.size(); column++) {
        RexNode value = list.rows.get(row).get(column);
        PgForm.Constant constant = constant(value);
        if (constant == null) {
          rows.set(row, column, value);
        } else {
          rows.constants(column).set(row, constant.value());
        }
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
