package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.DistinctOnRel;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.WindowRel;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.function.FunctionDef;

/**
 * Gives what is known of one side of a join to the other: from {@code a.x = 5 AND a.x = b.y}
 * follows {@code b.y = 5}, by which rows of {@code b} can be looked up. Conditions as written stay;
 * new ones use the same operator, which both comparisons must share, unless all compare integers.
 * Ranges of times are handed on too.
 */
public final class KnownValues {

  /** Equal values of these types are the same value, and their ranges leave out chunks. */
  private static final Set<SqlType> TIMES =
      Set.of(BuiltinTypes.DATE, BuiltinTypes.TIMESTAMP, BuiltinTypes.TIMESTAMPTZ);

  /** A comparison with a constant, in which the operand at {@code place} stands for a column. */
  private record Fact(int column, RexCall call, int place) {
    boolean isValue() {
      return call.getKind() == SqlKind.EQUALS;
    }

    RexNode value() {
      return call.getOperands().get(1 - place);
    }

    /**
     * Whether a subquery finds its rows by it. On the padded side of a join it would keep the
     * subquery from being read for all outer rows at once. The join hands the key to that side when
     * it runs.
     */
    boolean isKeyOfOuterRow() {
      return isValue()
          && ScanOrder.isKept(typeOf(value()))
          && OuterValues.isReadBy(value(), OuterValues.OF_ANY);
    }

    boolean saysSame(Fact other) {
      return call.getOperator().equals(other.call.getOperator())
          && place == other.place
          && value().equals(other.value());
    }

    Fact at(int other) {
      return new Fact(other, call, place);
    }

    RexNode of(RexNode reference) {
      var operands = new ArrayList<>(call.getOperands());
      operands.set(place, reference);
      return call.clone(call.getType(), operands);
    }
  }

  /** What holds for all rows of a plan. */
  private record Known(RelNode rel, List<Fact> facts) {
    List<Fact> of(int column) {
      return Each.kept(facts, fact -> fact.column() == column);
    }
  }

  /** An equality of a column of a join's left input and one of its right, each over its input. */
  private record Equality(RexNode left, RexNode right, RexCall call) {}

  private final PlanContext context;

  private KnownValues(PlanContext context) {
    this.context = context;
  }

  /** The plan with all conditions that follow directly; the same object when there are none. */
  static RelNode spread(RelNode plan, PlanContext context) {
    return new KnownValues(context).visit(plan).rel();
  }

  /**
   * The rows of IN or EXISTS with what follows for them from the conditions on the outer rows; the
   * same object when nothing does. Values of rows further out are left: they would change from run
   * to run.
   */
  public static RelNode ofPartners(RelNode outer, SubqueryJoin search, PlanContext context) {
    var values = new KnownValues(context);
    Known left = values.visit(outer);
    if (left.facts().isEmpty()) {
      return search.rows();
    }
    var right = new Known(search.rows(), values.visit(search.rows()).facts());
    var conditions = new ArrayList<RexNode>();
    for (Equality each : equalities(search.conditions(), outer.getRowType().getFieldCount())) {
      List<Fact> facts =
          left.of(indexOf(each.left())).stream()
              .filter(fact -> !OuterValues.isReadBy(fact.value(), OuterValues.OF_ANY))
              .toList();
      values.follow(facts, each, right, each.right(), conditions);
    }
    return conditions.isEmpty()
        ? search.rows()
        : LogicalOptimizer.pushed(filtered(search.rows(), conditions), context);
  }

  private Known visit(RelNode node) {
    List<Known> inputs = Each.mapped(node.getInputs(), this::visit);
    return switch (node) {
      case LogicalFilter filter -> {
        var facts = new ArrayList<>(inputs.getFirst().facts());
        for (RexNode conjunct : RelOptUtil.conjunctions(filter.getCondition())) {
          Fact fact = fact(conjunct);
          if (fact != null) {
            facts.add(fact);
          }
        }
        yield new Known(with(node, rels(inputs)), facts);
      }
      case LogicalProject project -> {
        var facts = new ArrayList<Fact>();
        for (int i = 0;
            i < project.getProjects().size() && !inputs.getFirst().facts.isEmpty();
            i++) {
          if (project.getProjects().get(i) instanceof RexInputRef reference) {
            for (Fact fact : inputs.getFirst().of(reference.getIndex())) {
              facts.add(fact.at(i));
            }
          }
        }
        yield new Known(with(node, rels(inputs)), facts);
      }
      case LogicalAggregate aggregate when isPlain(aggregate) -> {
        var facts = new ArrayList<Fact>();
        for (Fact fact : inputs.getFirst().facts()) {
          if (aggregate.getGroupSet().get(fact.column())) {
            facts.add(fact.at(aggregate.getGroupSet().indexOf(fact.column())));
          }
        }
        yield new Known(with(node, rels(inputs)), facts);
      }
      case BarrierRel _, LogicalCorrelate _ ->
          new Known(with(node, rels(inputs)), inputs.getFirst().facts());
      case WindowRel _, DistinctOnRel _ ->
          new Known(
              with(node, rels(inputs)),
              Each.kept(inputs.getFirst().facts(), fact -> isKey(node, fact.column())));
      case LogicalUnion union when union.all -> new Known(with(node, rels(inputs)), common(inputs));
      case LogicalJoin join -> join(join, inputs.get(0), inputs.get(1));
      default -> new Known(with(node, rels(inputs)), List.of());
    };
  }

  /** What holds in all branches of a union, such as the partitions of a table. */
  private static List<Fact> common(List<Known> branches) {
    return Each.kept(
        branches.getFirst().facts(),
        fact -> Each.all(branches, each -> Each.any(each.of(fact.column()), fact::saysSame)));
  }

  private static List<RelNode> rels(List<Known> inputs) {
    return Each.mapped(inputs, Known::rel);
  }

  private static RelNode with(RelNode node, List<RelNode> inputs) {
    return node.getInputs().equals(inputs) ? node : node.copy(node.getTraitSet(), inputs);
  }

  /** What a condition says of a column by a value that is the same for all rows; else null. */
  private static @Nullable Fact fact(RexNode condition) {
    boolean isRange = condition.isA(SqlKind.ORDER_COMPARISON);
    if (!(condition instanceof RexCall call) || !(isRange || call.getKind() == SqlKind.EQUALS)) {
      return null;
    }
    int place = PgForm.column(call.getOperands().get(1)) == null ? 0 : 1;
    RexNode value = call.getOperands().get(1 - place);
    RexInputRef column = PgForm.column(call.getOperands().get(place));
    return column != null
            && (!isRange || TIMES.contains(typeOf(column)))
            && RelOptUtil.InputFinder.bits(value).isEmpty()
            && Reevaluation.isRepeatable(value)
            && !RexUtil.containsCorrelation(value)
        ? new Fact(column.getIndex(), call, place)
        : null;
  }

  private static SqlType typeOf(RexNode value) {
    return PgRelType.typeOf(value.getType());
  }

  private static boolean isOfIntegers(RexCall comparison) {
    return comparison.getOperator() instanceof PgOperator operator
        && Oids.isBuiltIn(operator.function().oid())
        && Each.all(comparison.getOperands(), each -> typeOf(each).isInteger());
  }

  private Known join(LogicalJoin join, Known left, Known right) {
    int width = join.getLeft().getRowType().getFieldCount();
    JoinRelType type = join.getJoinType();
    boolean isLeftKept = type != JoinRelType.RIGHT && type != JoinRelType.FULL;
    boolean isRightKept =
        type == JoinRelType.INNER || type == JoinRelType.RIGHT || type == JoinRelType.SEMI;
    List<RexNode> ofLeft = new ArrayList<>();
    List<RexNode> ofRight = new ArrayList<>();
    for (Equality each : equalities(RelOptUtil.conjunctions(join.getCondition()), width)) {
      if (isLeftKept) {
        List<Fact> facts = left.of(indexOf(each.left()));
        if (type == JoinRelType.LEFT) {
          facts = Each.kept(facts, fact -> !fact.isKeyOfOuterRow());
        }
        follow(facts, each, right, each.right(), ofRight);
      }
      if (isRightKept) {
        follow(right.of(indexOf(each.right())), each, left, each.left(), ofLeft);
      }
    }
    var facts = new ArrayList<>(isLeftKept ? left.facts() : List.<Fact>of());
    if (type == JoinRelType.INNER || type == JoinRelType.RIGHT) {
      right.facts().forEach(fact -> facts.add(fact.at(width + fact.column())));
    }
    List<RelNode> inputs = List.of(filtered(left.rel(), ofLeft), filtered(right.rel(), ofRight));
    return new Known(with(join, inputs), facts);
  }

  /** Adds what is new to an operand over an input, if that can get down to a scan. */
  private void follow(
      List<Fact> facts, Equality by, Known input, RexNode operand, List<RexNode> conditions) {
    int column = indexOf(operand);
    List<Fact> own = input.of(column);
    // A condition on an outer row would stay above a window.
    boolean passesKeys =
        Each.none(facts, fact -> OuterValues.isReadBy(fact.value(), OuterValues.OF_ANY));
    if (facts.isEmpty()
        || Each.any(own, Fact::isValue)
        || !isOfScan(input.rel(), column, passesKeys)) {
      return;
    }
    RexNode reference = context.rexBuilder().makeInputRef(input.rel(), column);
    RexNode compared =
        operand instanceof RexCall text
            ? text.clone(text.getType(), List.of(reference))
            : reference;
    for (Fact fact : facts) {
      RexNode condition = fact.isValue() ? sameValue(fact, by, compared) : fact.of(compared);
      if (condition != null
          && Each.none(own, each -> each.of(compared).equals(condition))
          && !conditions.contains(condition)) {
        conditions.add(condition);
      }
    }
  }

  /** That an operand has a fact's value; null if the join's equality does not tell. */
  private @Nullable RexNode sameValue(Fact fact, Equality by, RexNode operand) {
    RexCall call = fact.call();
    if (!isOfIntegers(call) || !isOfIntegers(by.call())) {
      return call.getOperator().equals(by.call().getOperator()) ? fact.of(operand) : null;
    }
    RexNode value = fact.value();
    FunctionDef equality = context.comparison("=", typeOf(operand), typeOf(value));
    return context
        .rexBuilder()
        .makeCall(
            call.getType(),
            new PgOperator(equality, SqlKind.EQUALS, call.getType()),
            List.of(operand, value));
  }

  private static int indexOf(RexNode operand) {
    return Objects.requireNonNull(PgForm.column(operand)).getIndex();
  }

  private static boolean isOfScan(RelNode node, int column, boolean passesKeys) {
    return switch (node) {
      case LogicalFilter _, BarrierRel _ -> isOfScan(node.getInput(0), column, passesKeys);
      case LogicalProject project ->
          project.getProjects().get(column) instanceof RexInputRef reference
              && isOfScan(project.getInput(), reference.getIndex(), passesKeys);
      case LogicalJoin join -> {
        int width = join.getLeft().getRowType().getFieldCount();
        yield column < width
            ? join.getJoinType() != JoinRelType.RIGHT
                && join.getJoinType() != JoinRelType.FULL
                && isOfScan(join.getLeft(), column, passesKeys)
            : join.getJoinType() == JoinRelType.INNER
                && isOfScan(join.getRight(), column - width, passesKeys);
      }
      case LogicalCorrelate lateral ->
          column < lateral.getLeft().getRowType().getFieldCount()
              && isOfScan(lateral.getLeft(), column, passesKeys);
      case LogicalAggregate aggregate ->
          isPlain(aggregate)
              && column < aggregate.getGroupCount()
              && isOfScan(aggregate.getInput(), aggregate.getGroupSet().nth(column), passesKeys);
      case WindowRel _, DistinctOnRel _ ->
          passesKeys && isKey(node, column) && isOfScan(node.getInput(0), column, true);
      case LogicalUnion union ->
          union.all
              && union.getInputs().stream().allMatch(each -> isOfScan(each, column, passesKeys));
      default -> node.getInputs().isEmpty();
    };
  }

  /** Whether a column is one of those by which a window or DISTINCT ON tells its groups. */
  private static boolean isKey(RelNode node, int column) {
    return node instanceof WindowRel window
        ? window.partition().contains(column)
        : ((DistinctOnRel) node).keys().contains(column);
  }

  /** Whether a grouping has one set of keys, so that no key is made NULL. */
  private static boolean isPlain(LogicalAggregate aggregate) {
    return aggregate.getGroupSets().size() == 1;
  }

  static RelNode filtered(RelNode input, List<RexNode> conditions) {
    return conditions.isEmpty()
        ? input
        : LogicalFilter.create(
            input, RexUtil.composeConjunction(input.getCluster().getRexBuilder(), conditions));
  }

  private static List<Equality> equalities(List<RexNode> conjuncts, int width) {
    List<Equality> equalities = new ArrayList<>();
    for (RexNode conjunct : conjuncts) {
      if (conjunct instanceof RexCall call
          && call.getKind() == SqlKind.EQUALS
          && Each.all(call.getOperands(), each -> PgForm.column(each) != null)) {
        RexNode a = call.getOperands().get(0);
        RexNode b = call.getOperands().get(1);
        boolean isLeftFirst = indexOf(a) < width;
        if ((typeOf(a) == typeOf(b) || isOfIntegers(call)) && isLeftFirst != (indexOf(b) < width)) {
          equalities.add(
              new Equality(isLeftFirst ? a : b, RexUtil.shift(isLeftFirst ? b : a, -width), call));
        }
      }
    }
    return equalities;
  }
}
