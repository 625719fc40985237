package org.orrery.sql.plan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.BinaryOperator;
import java.util.function.IntPredicate;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.LockRowsRel;
import org.orrery.sql.algebra.ModifyRel;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.algebra.SharedResult;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Expr.Subquery.Kind;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.plan.estimate.RowEstimates;
import org.orrery.sql.rule.PlanContext;
import org.orrery.storage.api.ScanRequest;

/**
 * Looks up the series that a small table chooses before a query starts, as in {@code device IN
 * (SELECT id FROM devices WHERE site = 3)}. The hypertable's scan compares with a parameter then.
 * Unlike a join or a subquery, that stands in the way of no short cut for windows, limits and
 * extremes.
 */
final class InitLowering {

  /** More keys are sooner handed down by a join. */
  private static final double KEYS_MAX = 1_024;

  /** An array cannot go to a file, so even a wrong estimate must leave it short enough. */
  private static final double TABLE_ROWS_MAX = 1 << 20;

  private final PlanContext context;
  private final ScanLowering scans;
  private final boolean isAllowed;
  private final List<Expr> values = new ArrayList<>(0);

  private InitLowering(PlanContext context, boolean isAllowed) {
    this.context = context;
    this.scans = new ScanLowering(context);
    this.isAllowed = isAllowed;
  }

  /** For a whole statement. Writes, locks and single expressions are known by their top node. */
  static InitLowering of(RelNode statement, PlanContext context) {
    return new InitLowering(
        context,
        Rels.has(statement, node -> node instanceof ScanRel || node instanceof SharedResult)
            && !Rels.has(
                statement,
                node ->
                    node instanceof ModifyRel
                        || node instanceof WithWrites
                        || node instanceof LockRowsRel));
  }

  /** For a part of a plan, before which nothing can run. */
  static InitLowering none(PlanContext context) {
    return new InitLowering(context, false);
  }

  /** A whole plan, behind the look-ups that its parts have asked for. */
  PhysicalPlan before(PhysicalPlan plan) {
    return values.isEmpty() ? plan : new PhysicalPlan.WithInits(values, plan);
  }

  /** The rows of a semi join as a narrowed scan; null where the join must find them. */
  @Nullable Lowered semiJoin(Lowered rows, Lowered partners, JoinCondition condition) {
    JoinCondition.Keys keys = onlyKey(condition);
    return keys == null
        ? null
        : narrowed(rows, keys.left().getFirst(), partners.plan(), keys.right().getFirst());
  }

  /**
   * An inner join with a narrowed input; null unless that suits a list. The join itself is left out
   * if its key is unique, and nothing else of the small table is read.
   *
   * @param isNeeded is asked about the join's logical columns
   * @param join makes the join of a left and a right input
   */
  @Nullable Lowered join(
      Lowered left,
      Lowered right,
      JoinCondition condition,
      IntPredicate isNeeded,
      BinaryOperator<Lowered> join) {
    JoinCondition.Keys keys = onlyKey(condition);
    if (keys == null) {
      return null;
    }
    boolean isLeft = !readsSmallTables(left.plan());
    Lowered rows = isLeft ? left : right;
    Lowered partners = isLeft ? right : left;
    Expr column = (isLeft ? keys.left() : keys.right()).getFirst();
    Expr key = (isLeft ? keys.right() : keys.left()).getFirst();
    int first = isLeft ? left.columns().length : 0;
    var places = new int[partners.columns().length];
    boolean isRead = !isUnique(partners.plan(), Pipelines.input(key));
    for (int i = 0; i < places.length; i++) {
      boolean isKey = key instanceof Expr.Input input && partners.columns()[i] == input.index();
      places[i] =
          isKey && column instanceof Expr.Input(int index, var type) && type == key.type()
              ? index
              : Lowered.ABSENT;
      isRead |= places[i] == Lowered.ABSENT && isNeeded.test(first + i);
    }
    // A join hands its keys to one scan in time, but the parts of a union are searched before.
    boolean isWorth = !isRead || KeySources.of(rows.plan(), Pipelines.input(column)).size() > 1;
    Lowered found = isWorth ? narrowed(rows, column, partners.plan(), key) : null;
    if (found == null) {
      return null;
    }
    if (isRead) {
      Lowered pairs = isLeft ? join.apply(found, right) : join.apply(left, found);
      context.estimates().assume(pairs.plan(), context.estimates().rows(found.plan()));
      return pairs;
    }
    int[] own = rows.columns();
    return new Lowered(
        found.plan(), JoinLowering.columns(isLeft ? own : places, 0, isLeft ? places : own, 0));
  }

  /** A condition on a hypertable with parameters for its arrays and values of such look-ups. */
  Expr withParameters(Expr condition, PhysicalPlan rows) {
    if (!isAllowed || !(rows instanceof TableScan scan) || !isHypertable(scan)) {
      return condition;
    }
    return switch (condition) {
      case Expr.Quantified any
          when any.isMembership()
              && !any.isAll()
              && isSeries(scan, any.operand())
              && any.array() instanceof Expr.Subquery list
              && list.kind() == Kind.ARRAY
              && isShort(list.plan()) ->
          any.of(any.operand(), parameter(Kind.ARRAY, list.plan(), list.type()));
      case Expr.Call(FunctionDef function, List<Expr> sides, var _)
          when context.isEquality(function) && Each.any(sides, each -> isSeries(scan, each)) ->
          Exprs.withChildren(condition, Each.mapped(sides, this::oneValue));
      default -> condition;
    };
  }

  /** A subquery with several rows would fail, perhaps without need. */
  private Expr oneValue(Expr value) {
    if (!(value instanceof Expr.Subquery one) || one.kind() != Kind.SCALAR) {
      return value;
    }
    TableScan scan = Pipelines.scan(unshared(one.plan()));
    return scan != null && scan.isByKey() && isShort(one.plan())
        ? parameter(Kind.SCALAR, one.plan(), one.type())
        : value;
  }

  private JoinCondition.@Nullable Keys onlyKey(JoinCondition condition) {
    return isAllowed
            && condition.alternatives().size() == 1
            && condition.alternatives().getFirst().left().size() == 1
            && condition.residual().isEmpty()
            && !condition.nullsMatch()
        ? condition.alternatives().getFirst()
        : null;
  }

  /** The rows whose column has a partner's key; null unless that suits a list. */
  private @Nullable Lowered narrowed(Lowered rows, Expr column, PhysicalPlan partners, Expr key) {
    int place = Pipelines.input(key);
    List<KeySources.Source> sources =
        place < 0 ? List.of() : KeySources.of(rows.plan(), Pipelines.input(column));
    if (sources.isEmpty()) {
      return null;
    }
    var listed = new Expr.Input(place, partners.types().get(place));
    SqlType array = BuiltinTypes.arrayOf(listed.type());
    if (array == null
        || !Each.all(sources, each -> takesList(each, listed.type()))
        || !isOfSourcesAlone(rows.plan())
        || !isShort(partners)
        || !Plans.has(partners, node -> node instanceof TableScan each && each.filter() != null)
        || !Plans.isPure(rows.plan())) {
      return null;
    }
    RowEstimates estimates = context.estimates();
    double share =
        Math.min(
            1,
            estimates.rows(partners)
                * estimates.equalShare(rows.plan(), List.of(column), partners, List.of(key)));
    Expr list = parameter(Kind.ARRAY, new PhysicalPlan.Project(partners, List.of(listed)), array);
    return rows.over(withList(rows.plan(), new ArrayDeque<>(sources), list, share));
  }

  /** Whether a plan with sources has no other scans, and no parts that are chosen by their keys. */
  private static boolean isOfSourcesAlone(PhysicalPlan plan) {
    boolean isPlain =
        switch (plan) {
          case HashJoin _, PhysicalPlan.NestedLoop _, PhysicalPlan.ProjectSet _ -> false;
          case PhysicalPlan.Append union -> union.choice() == null;
          default -> true;
        };
    return isPlain && Each.all(Plans.inputs(plan), InitLowering::isOfSourcesAlone);
  }

  /** A plan whose scans, which are the sources in their order, compare with a list. */
  private PhysicalPlan withList(
      PhysicalPlan plan, Queue<KeySources.Source> sources, Expr list, double share) {
    PhysicalPlan found =
        switch (plan) {
          case TableScan scan -> {
            int column = sources.remove().column();
            var series = new Expr.Input(column, scan.columnTypes().get(column));
            SqlType type = Objects.requireNonNull(list.type().element());
            FunctionDef equality = context.comparison("=", series.type(), type);
            yield scans.filterFirst(scan, context.quantified(series, list, equality, false));
          }
          case PhysicalPlan.Append union ->
              new PhysicalPlan.Append(
                  Each.mapped(union.inputs(), each -> withList(each, sources, list, share)),
                  union.types(),
                  null);
          default ->
              Plans.withInput(plan, withList(Plans.inputs(plan).getFirst(), sources, list, share));
        };
    context.estimates().assume(found, Math.max(1, context.estimates().rows(plan) * share));
    return found;
  }

  /** Whether a source is a hypertable's series, which can be compared with keys of a type. */
  private static boolean takesList(KeySources.Source source, SqlType type) {
    if (!(source.scan() instanceof TableScan scan) || !isHypertable(scan)) {
      return false;
    }
    var series = new Expr.Input(source.column(), scan.columnTypes().get(source.column()));
    return isSeries(scan, series)
        && keepsEnds(scan, scan.columns().get(source.column()))
        && scan.indexes().asked().window() == null
        && ScanOrder.isSame(series.type(), type);
  }

  private static boolean isHypertable(TableScan scan) {
    return scan.table().partitioning() != null && !scan.withRowIds();
  }

  /** Whether a value is a column of a scan that may name series. */
  private static boolean isSeries(TableScan scan, Expr value) {
    int column = Pipelines.input(value);
    if (column < 0 || scan.table().isTime(scan.columns().get(column))) {
      return false;
    }
    SqlType type = scan.columnTypes().get(column);
    return type.isInteger()
        || type == BuiltinTypes.UUID
        || ScanOrder.isSame(type, BuiltinTypes.TEXT);
  }

  /**
   * Whether a scan for the ends of series would give the same ones for fewer values of a column.
   */
  private static boolean keepsEnds(TableScan scan, int position) {
    ScanRequest.FirstOf first = scan.indexes().firstOf();
    return first == null || first.keys().subList(0, first.valueCount()).contains(position);
  }

  /** Whether a plan has few rows, and nobody can tell when it runs or whether in vain. */
  private boolean isShort(PhysicalPlan given) {
    PhysicalPlan plan = unshared(given);
    return readsSmallTables(plan)
        && context.estimates().rows(plan) <= KEYS_MAX
        && !Plans.hasExpression(plan, node -> !Failures.isHarmless(node));
  }

  private static PhysicalPlan unshared(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.Spool spool ? spool.input() : plan;
  }

  private boolean readsSmallTables(PhysicalPlan plan) {
    return switch (plan) {
      case TableScan scan ->
          scan.table().partitioning() == null
              && (scan.isByKey() || context.rowsOf(scan.table().tableOid()) <= TABLE_ROWS_MAX);
      case PhysicalPlan.Project project -> readsSmallTables(project.input());
      case HashJoin join ->
          (keepsRowsSingle(join, true) || keepsRowsSingle(join, false))
              && readsSmallTables(join.left())
              && readsSmallTables(join.right());
      default -> false;
    };
  }

  /** Whether no two rows of a plan are equal in a column. */
  private static boolean isUnique(PhysicalPlan plan, int column) {
    if (column < 0) {
      return false;
    }
    return switch (plan) {
      case TableScan scan ->
          column < scan.columns().size()
              && scan.table().hasKeyAmong(each -> each == scan.columns().get(column));
      case PhysicalPlan.Project project ->
          isUnique(project.input(), Pipelines.input(project.expressions().get(column)));
      case HashJoin join -> {
        boolean hasLeft = join.kind().givesPairs() || join.kind().givesLeft();
        int width = hasLeft ? join.left().types().size() : 0;
        yield column < width
            ? keepsRowsSingle(join, true) && isUnique(join.left(), column)
            : keepsRowsSingle(join, false) && isUnique(join.right(), column - width);
      }
      default -> false;
    };
  }

  /** Whether each row of a join is another row of one of its inputs. */
  private static boolean keepsRowsSingle(HashJoin join, boolean isLeft) {
    if (!join.kind().givesPairs()) {
      return join.kind().givesLeft() == isLeft;
    }
    HashJoin.Keys keys = join.alternatives().getFirst();
    PhysicalPlan other = isLeft ? join.right() : join.left();
    return join.kind() == JoinKind.INNER
        && join.alternatives().size() == 1
        && !join.nullsMatch()
        && Each.any(isLeft ? keys.right() : keys.left(), key -> isUnique(other, key));
  }

  /** Copies of a subquery get the same parameter. */
  private Expr parameter(Kind kind, PhysicalPlan plan, SqlType type) {
    var value =
        new Expr.Subquery(
            kind, unshared(plan), -1, List.of(), List.of(), List.of(), false, null, type);
    if (!values.contains(value)) {
      values.add(value);
    }
    return Expr.Parameter.ofInit(values.indexOf(value), type);
  }
}
