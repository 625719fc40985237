package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.DistinctOnRel;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.LockRowsRel;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.WindowRel;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.function.FunctionDef;

/**
 * Turns {@code RexSubQuery} into {@link PgForm.Subquery} before any rewriting. What a subquery
 * reads of its row becomes operands of its call, so rules that shift or substitute columns keep it
 * right without knowing of it. What the right side of a {@code LogicalCorrelate} reads of the left
 * row becomes {@link PgForm.Outer} too: Calcite's rules leave conditions with its own correlation
 * variables where they are.
 */
final class SubqueryRewriter {

  /** A union with more branches stays one subquery. */
  private static final int BRANCHES_MAX = 16;

  private final PlanContext context;

  SubqueryRewriter(PlanContext context) {
    this.context = context;
  }

  /** Rewrites all subqueries of a plan. */
  RelNode rewrite(RelNode plan) {
    return plan.accept(new Rewriter());
  }

  /** Whether rows that no outer row asks for, which a join would read, may fail. */
  static boolean mayFail(RelNode rows) {
    var found = new boolean[1];
    RelNode _ =
        rows.accept(
            new RexShuttle() {
              @Override
              public RexNode visitCall(RexCall call) {
                found[0] |= !Failures.isSafe(call);
                return call;
              }
            });
    return found[0] || rows.getInputs().stream().anyMatch(each -> mayFail(each));
  }

  /**
   * The rows of an EXISTS without the sorts, groups, limits and left joins that cannot change its
   * answer, and with UNION ALL for UNION. A LIMIT over FOR UPDATE stays, because it says how many
   * rows are locked.
   */
  static RelNode existing(RelNode plan) {
    RelNode rows = plan;
    while (rows instanceof LogicalProject project) {
      rows = project.getInput();
    }
    if (rows instanceof LogicalUnion union && !union.all) {
      return LogicalUnion.create(union.getInputs(), true);
    }
    boolean isNeedless =
        switch (rows) {
          case LogicalSort _, DistinctOnRel _, WindowRel _ -> true;
          case LogicalJoin join ->
              join.getJoinType() == JoinRelType.LEFT && !Reevaluation.locks(join);
          case LogicalAggregate groups ->
              groups.getGroupSets().stream().noneMatch(ImmutableBitSet::isEmpty);
          case LimitRel limit ->
              !(limit.getInput() instanceof LockRowsRel)
                  && limit.offset() == null
                  && countOf(limit.fetch()) > 0;
          default -> false;
        };
    return isNeedless ? existing(rows.getInput(0)) : plan;
  }

  /** The value of a constant, perhaps widened to bigint; -1 for other expressions. */
  static long countOf(@Nullable RexNode node) {
    if (!(node instanceof RexCall call)) {
      return -1;
    }
    if (call.getOperator() instanceof PgOperator cast) {
      return cast.function().name().equals("int8") && !cast.function().runsStatements()
          ? countOf(call.getOperands().getFirst())
          : -1;
    }
    return call.getOperator() instanceof PgForm form
            && form.form() instanceof PgForm.Constant(Long count)
        ? count
        : -1;
  }

  private RexNode outer(int correlation, int index, RelDataType type) {
    var operator = new PgForm(new PgForm.Outer(correlation, index), type);
    return context.rexBuilder().makeCall(type, operator, List.of());
  }

  private final class Rewriter extends PlanShuttle {
    @Override
    public RelNode visit(RelNode node) {
      RelNode withInputs = visitChildren(node);
      if (withInputs instanceof LimitRel limit && !context.isOutermostLimit(node)) {
        withInputs = GivenLimits.decided(limit, context);
      }
      return withInputs.accept(new ExpressionShuttle(withInputs));
    }
  }

  /** Rewrites the subqueries in the expressions of one node. */
  private final class ExpressionShuttle extends RexShuttle {
    private final RelNode node;

    /** A comparison of rows reads one subquery for each of its fields. */
    private final IdentityHashMap<RexSubQuery, RexNode> copies = new IdentityHashMap<>();

    ExpressionShuttle(RelNode node) {
      this.node = node;
    }

    @Override
    public RexNode visitFieldAccess(RexFieldAccess access) {
      return access.getReferenceExpr() instanceof RexCorrelVariable variable
          ? outer(variable.id.getId(), access.getField().getIndex(), access.getType())
          : super.visitFieldAccess(access);
    }

    @Override
    public RexNode visitCall(RexCall call) {
      RexBuilder rex = context.rexBuilder();
      RexNode visited = super.visitCall(call);
      if (call.isA(SqlKind.NOT)
          && call.getOperands().getFirst() instanceof RexSubQuery
          && ((RexCall) visited).getOperands().getFirst() instanceof RexCall any
          && any.isA(SqlKind.OR)) {
        // Each branch of a union may become an anti join.
        return rex.makeCall(
            call.getType(),
            SqlStdOperatorTable.AND,
            any.getOperands().stream()
                .<RexNode>map(each -> call.clone(call.getType(), List.of(each)))
                .toList());
      }
      return call.isA(SqlKind.AND) || call.isA(SqlKind.OR)
          ? RexUtil.flatten(rex, visited)
          : visited;
    }

    @Override
    public RexNode visitSubQuery(RexSubQuery subquery) {
      RexNode known = copies.get(subquery);
      if (known == null) {
        known = rewritten(subquery);
        copies.put(subquery, known);
      }
      return known;
    }

    private RexNode rewritten(RexSubQuery subquery) {
      RexNode setting =
          node instanceof LogicalFilter || node instanceof LogicalJoin
              ? OneRowJoins.valueOf(subquery)
              : null;
      if (setting != null) {
        return setting;
      }
      List<RelNode> branches = branches(subquery);
      if (!branches.isEmpty()) {
        return context
            .rexBuilder()
            .makeCall(
                context.types().of(BuiltinTypes.BOOL),
                SqlStdOperatorTable.OR,
                RexUtil.flatten(
                    branches.stream().map(each -> rewritten(RexSubQuery.exists(each))).toList(),
                    SqlStdOperatorTable.OR));
      }
      var operands = new ArrayList<RexNode>(visitList(subquery.getOperands()));
      int correlation = context.nextCorrelation();
      var captures = new CaptureShuttle(node, correlation);
      RelNode plan = subquery.rel.accept(captures).accept(new Rewriter());
      Expr.Subquery.Kind kind = kind(subquery);
      var operators = new ArrayList<FunctionDef>();
      for (int i = 0; i < operands.size(); i++) {
        operators.add(comparison(subquery, operands.get(i), plan, i));
      }
      boolean isCorrelated = !captures.fields.isEmpty();
      if (kind == Expr.Subquery.Kind.EXISTS && OuterValues.isRepeatable(plan)) {
        plan = existing(plan);
      }
      if (isCorrelated && (kind == Expr.Subquery.Kind.EXISTS || kind == Expr.Subquery.Kind.ANY)) {
        plan = GuardedSubquery.withBarrier(plan, correlation, kind == Expr.Subquery.Kind.ANY);
      }
      operands.addAll(captures.fields.values());
      RelDataType type = type(kind, plan, subquery);
      var form = new PgForm.Subquery(kind, plan, isCorrelated ? correlation : -1, operators);
      RexNode call = context.rexBuilder().makeCall(type, new PgForm(form, type), operands);
      return subquery.getKind() == SqlKind.NOT_IN
          ? context.rexBuilder().makeCall(SqlStdOperatorTable.NOT, call)
          : call;
    }

    /**
     * The branches of a union under EXISTS that read the outer row themselves, each by keys of its
     * own; none for other subqueries.
     */
    private List<RelNode> branches(RexSubQuery subquery) {
      if (subquery.getKind() != SqlKind.EXISTS) {
        return List.of();
      }
      RelNode rows = existing(subquery.rel);
      while (rows instanceof LogicalProject project) {
        rows = project.getInput();
      }
      if (!(rows instanceof LogicalUnion union) || union.getInputs().size() > BRANCHES_MAX) {
        return List.of();
      }
      var captures = new CaptureShuttle(node, 0);
      RelNode _ = union.accept(captures);
      return captures.fields.isEmpty() || !OuterValues.isRepeatable(subquery.rel) || mayFail(union)
          ? List.of()
          : union.getInputs();
    }

    private Expr.Subquery.Kind kind(RexSubQuery subquery) {
      return switch (subquery.getKind()) {
        case EXISTS -> Expr.Subquery.Kind.EXISTS;
        case SCALAR_QUERY -> Expr.Subquery.Kind.SCALAR;
        case IN, NOT_IN, SOME -> Expr.Subquery.Kind.ANY;
        case ALL -> Expr.Subquery.Kind.ALL;
        case ARRAY_QUERY_CONSTRUCTOR -> Expr.Subquery.Kind.ARRAY;
        default -> throw Invariant.broken("unexpected subquery " + subquery.getKind());
      };
    }

    private FunctionDef comparison(
        RexSubQuery subquery, RexNode operand, RelNode plan, int column) {
      SqlKind kind = SqlKind.EQUALS;
      if (subquery.getOperator() instanceof SqlQuantifyOperator quantify) {
        kind = quantify.comparisonKind;
      }
      SqlType left = PgRelType.typeOf(operand.getType());
      SqlType right = PgRelType.typeOf(plan.getRowType().getFieldList().get(column).getType());
      return context.comparison(kind, left, right);
    }

    private RelDataType type(Expr.Subquery.Kind kind, RelNode plan, RexSubQuery subquery) {
      return switch (kind) {
        case EXISTS, ANY, ALL -> context.types().of(BuiltinTypes.BOOL);
        case SCALAR -> {
          PgRelType field = PgRelType.of(firstType(plan));
          yield context.types().of(field.type(), field.typmod());
        }
        case ARRAY -> context.types().of(PgRelType.typeOf(subquery.getType()));
      };
    }

    private RelDataType firstType(RelNode plan) {
      return plan.getRowType().getFieldList().getFirst().getType();
    }
  }

  /**
   * Replaces what a subquery reads of the row it is evaluated for, at any depth, by numbered
   * captured values.
   */
  private final class CaptureShuttle extends PlanShuttle {
    private final RelNode node;
    private final int correlation;
    private final Map<Integer, RexNode> fields = new LinkedHashMap<>();

    CaptureShuttle(RelNode node, int correlation) {
      this.node = node;
      this.correlation = correlation;
    }

    @Override
    public RelNode visit(RelNode inner) {
      RelNode withInputs = visitChildren(inner);
      return withInputs.accept(
          new RexShuttle() {
            @Override
            public RexNode visitFieldAccess(RexFieldAccess access) {
              return capture(access);
            }

            @Override
            public RexNode visitSubQuery(RexSubQuery nested) {
              RexSubQuery shifted = (RexSubQuery) super.visitSubQuery(nested);
              return shifted.clone(shifted.rel.accept(CaptureShuttle.this));
            }
          });
    }

    private RexNode capture(RexFieldAccess access) {
      if (!(access.getReferenceExpr() instanceof RexCorrelVariable variable)
          || !node.getVariablesSet().contains(variable.id)) {
        return access;
      }
      int field = access.getField().getIndex();
      fields.computeIfAbsent(
          field, _ -> context.rexBuilder().makeInputRef(access.getType(), field));
      int index = new ArrayList<>(fields.keySet()).indexOf(field);
      return outer(correlation, index, access.getType());
    }
  }
}
