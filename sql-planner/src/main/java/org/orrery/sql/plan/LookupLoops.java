package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.exec.plan.Clue;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.TermBound;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.plan.bounds.IndexPath;
import org.orrery.sql.plan.bounds.PartitionPruning;
import org.orrery.sql.rule.PlanContext;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Joins by a condition that an index answers, such as BETWEEN, ANY or ranges that overlap: instead
 * of comparing all pairs, the rows for each row of one side are looked up.
 */
final class LookupLoops {

  /** Rows of a table from which on looking up is faster than comparing with all. */
  private static final int ROWS_MIN = 1_000;

  private static final int ROWS_MIN_OF_ARRAYS = 50;

  /** A hash join with fewer rows of a table is fast for any outer rows. */
  static final double JOINED_ROWS_MIN = 10_000;

  /** How many rows of one table pass through a hash join in the time of one look-up. */
  private static final double ROWS_A_LOOKUP = 250;

  /** A row finds its partners by places, ranges or elements in the time of so many by a key. */
  private static final double KEYS_A_ROW_OF_TERMS = 2;

  /**
   * Look-ups before a join's first pair: half as many as pay, as they may be in vain, and at most
   * these.
   */
  private static final long PAIRED_ROWS_MAX = 4_000;

  /** So many partners are fetched by an index in the time of one more look-up. */
  private static final long PAIRS_A_LOOKUP = 16;

  /** A row is compared with so many rows in less time than one look-up takes. */
  private static final long COMPARED_ROWS_MAX = 100;

  /** The sides change places to save so many times the look-ups, because sizes are guesses. */
  private static final double EXCHANGE_GAIN_MIN = 2;

  private final PlanContext context;
  private final ScanLowering scans;

  LookupLoops(PlanContext context, ScanLowering scans) {
    this.context = context;
    this.scans = scans;
  }

  /**
   * The join, with rows looked up where an index can.
   *
   * @param mayBranch whether the values of an OR may be computed before the other conjuncts
   */
  PhysicalPlan of(PhysicalPlan.NestedLoop join, boolean mayBranch) {
    PhysicalPlan looked = lookedUp(join, mayBranch, (_, _) -> true);
    if (!(looked instanceof PhysicalPlan.NestedLoop loop)
        || rows(join.right()) > COMPARED_ROWS_MAX
        || !isFarSmaller(join.right(), rows(join.left()))
        || namesRows(join)) {
      return looked == null ? join : looked;
    }
    // A hash join without keys compares each left row with all right rows.
    return new PhysicalPlan.HashJoin(
        join.kind(),
        join.left(),
        join.right(),
        List.of(new PhysicalPlan.HashJoin.Keys(List.of(), List.of())),
        false,
        join.condition(),
        new FewOuterRows.Crowded(loop, COMPARED_ROWS_MAX));
  }

  /** The join, with a plain table's rows looked up by the other side's array; else null. */
  @Nullable PhysicalPlan byList(PhysicalPlan.NestedLoop join) {
    return inPlainTable(
        join,
        (scan, side) ->
            scan.bounds().stream()
                .anyMatch(
                    bound -> bound.comparison() == Comparison.ANY && side.isOther(bound.value())));
  }

  /**
   * The join, with one of at least so many rows of a plain table looked up by terms; else null.
   * Ranges and places do not count, since a hash join sorts its rows by them.
   */
  @Nullable PhysicalPlan byTerms(PhysicalPlan.NestedLoop join, double rowsMin) {
    return inPlainTable(
        join,
        (scan, side) ->
            context.estimates().rows(side.isRight() ? join.right() : join.left()) >= rowsMin
                && scan.indexes().asked().terms().stream()
                    .anyMatch(term -> !term.kind().isSpan() && side.isOther(term.value())));
  }

  /**
   * Lets a hash join become look-ups in a table if the rows of its other side prove to be few.
   *
   * @param condition all that the join asks of a pair, its keys too; lowered only if need be
   */
  PhysicalPlan orRowByRow(PhysicalPlan.HashJoin join, Supplier<List<Expr>> condition) {
    // Few left rows hand one set of keys to the right scan, and few right rows any number of sets,
    // unless a key is computed.
    boolean isByOr = join.alternatives().size() > 1;
    PhysicalPlan.HashJoin found =
        isByOr && !hasComputedBranch(join) ? join : orRowByRow(join, condition, false);
    return found.ifFew() == null
            && (isByOr || join.alternatives().getFirst().left().isEmpty())
            && Plans.isRepeatable(join.left())
            && !Plans.hasEffects(join.left())
        ? orRowByRow(join, condition, true)
        : found;
  }

  /** Whether a branch of an OR has no key that is a column of the left table or of its indexes. */
  private static boolean hasComputedBranch(PhysicalPlan.HashJoin join) {
    PhysicalPlan left = join.left();
    Predicate<Integer> isComputed =
        key -> Pipelines.scanColumn(left, key) < 0 && Pipelines.keptColumn(left, key) < 0;
    return join.alternatives().stream().anyMatch(keys -> keys.left().stream().allMatch(isComputed));
  }

  /** The same with the table on the right side, or on the left. */
  private PhysicalPlan.HashJoin orRowByRow(
      PhysicalPlan.HashJoin join, Supplier<List<Expr>> condition, boolean isRight) {
    PhysicalPlan outer = isRight ? join.left() : join.right();
    PhysicalPlan own = isRight ? join.right() : join.left();
    PhysicalPlan.TableScan scan = Pipelines.scan(own);
    if ((join.kind() != JoinKind.INNER && join.kind() != (isRight ? JoinKind.LEFT : JoinKind.RIGHT))
        || scan == null
        || (!(own instanceof PhysicalPlan.TableScan)
            && (isRight || join.alternatives().size() == 1))
        || scan.table().partitioning() != null
        || context.estimates().rowsTested(scan) < JOINED_ROWS_MIN) {
      return join;
    }
    var side = new Side(context.nextCorrelation(), join.left().types().size(), isRight);
    Expr seen = side.seen(new Expr.And(condition.get()));
    PhysicalPlan looked = partners(own, seen);
    if (looked == null) {
      return join;
    }
    JoinKind kind = join.kind() == JoinKind.INNER ? JoinKind.INNER : JoinKind.LEFT;
    var loop = new PhysicalPlan.NestedLoop(kind, outer, looked, side.correlation(), null);
    double rowCount = context.estimates().rowsTested(scan);
    boolean isByTerms =
        join.alternatives().getFirst().left().isEmpty()
            && looked instanceof PhysicalPlan.TableScan found
            && !found.indexes().asked().terms().isEmpty();
    long paying = lookupsMax(isByTerms ? rowCount * KEYS_A_ROW_OF_TERMS : rowCount);
    long rowsMax = Math.min(PAIRED_ROWS_MAX, paying / 2);
    boolean mayReject = scan.filter() != null || !(looked instanceof PhysicalPlan.TableScan);
    long rejectedMax = mayReject ? (long) rowCount / 2 : Long.MAX_VALUE;
    return join.with(
        new FewOuterRows.Paired(loop, isRight, rowsMax, rowsMax * PAIRS_A_LOOKUP, rejectedMax));
  }

  /** The rows of a scan below projections that pass a condition; null unless indexes find them. */
  private @Nullable PhysicalPlan partners(PhysicalPlan plan, @Nullable Expr condition) {
    if (condition == null || !Exprs.isRepeatable(condition)) {
      return null;
    }
    if (plan instanceof PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs)
        && outputs.stream()
            .allMatch(each -> Exprs.isRepeatable(each) && !Exprs.hasSubquery(each))) {
      PhysicalPlan looked =
          partners(input, Exprs.withInputs(condition, each -> outputs.get(each.index())));
      return looked == null ? null : new PhysicalPlan.Project(looked, outputs);
    }
    PhysicalPlan looked =
        plan instanceof PhysicalPlan.TableScan ? scans.filter(plan, condition) : null;
    return looked != null && findsPartners(looked) ? looked : null;
  }

  private static boolean namesRows(PhysicalPlan plan) {
    return Plans.has(
        plan, node -> node instanceof PhysicalPlan.TableScan scan && scan.withRowIds());
  }

  /** Whether indexes name hardly more rows than a scan gives, or serve each branch of an OR. */
  private boolean findsPartners(PhysicalPlan plan) {
    if (!(plan instanceof PhysicalPlan.TableScan scan)) {
      return plan instanceof PhysicalPlan.Append branches
          && branches.inputs().stream()
              .allMatch(
                  each ->
                      each instanceof PhysicalPlan.TableScan one
                          && (one.bounds().stream()
                                  .anyMatch(bound -> bound.comparison() == Comparison.EQUAL)
                              || IndexPath.goesBy(one, one.bounds(), context.catalog())));
    }
    return isAnswered(scan)
        && (!scan.indexes().asked().terms().isEmpty()
            || IndexPath.goesBy(scan, scan.bounds(), context.catalog()));
  }

  /** How many look-ups take the time of a hash join with so many rows of a table. */
  static long lookupsMax(double rowCount) {
    return (long) (rowCount / ROWS_A_LOOKUP);
  }

  /**
   * Whether one index answers a scan's conditions on the outer row. Else each run might go through
   * many rows, which a join reads once.
   */
  static boolean isAnswered(PhysicalPlan.TableScan scan) {
    Expr filter = scan.filter();
    if (filter == null) {
      return false;
    }
    List<Expr> ofOuter = Exprs.conjuncts(filter).stream().filter(c -> !Exprs.isFixed(c)).toList();
    List<Expr> byTerms = scan.indexes().asked().terms().stream().map(TermBound::condition).toList();
    if (!ofOuter.isEmpty() && byTerms.containsAll(ofOuter)) {
      return true;
    }
    var compared = new HashSet<Integer>();
    for (Expr conjunct : ofOuter) {
      int kept = keptColumn(conjunct, scan);
      if (kept >= 0) {
        compared.add(kept);
        continue;
      }
      for (int input : Exprs.inputs(conjunct)) {
        if (input >= scan.columns().size()
            || !(conjunct instanceof Expr.Call || isListed(conjunct, scan))
            || Exprs.children(conjunct).stream()
                .noneMatch(each -> Pipelines.input(each) == input)) {
          return false;
        }
        compared.add(scan.columns().get(input));
      }
    }
    TableSchema table = scan.table();
    var indexes = new ArrayList<>(table.indexes());
    indexes.add(table.sortColumnIds());
    if (table.partitioning() != null) {
      indexes.add(List.of(table.partitioning().timeColumnId()));
    }
    return !compared.isEmpty()
        && indexes.stream().anyMatch(index -> answered(scan, index).containsAll(compared));
  }

  /** The column with an index's expression that a condition compares with a bound; else -1. */
  private static int keptColumn(Expr condition, PhysicalPlan.TableScan scan) {
    List<Expr> read =
        Exprs.children(condition).stream().filter(each -> !Exprs.inputs(each).isEmpty()).toList();
    if (read.size() != 1 || !(condition instanceof Expr.Call || isListed(condition, scan))) {
      return -1;
    }
    IntUnaryOperator inSchema = i -> i < scan.columns().size() ? scan.columns().get(i) : -1;
    for (KeptExpression kept : scan.indexes().kept()) {
      if (kept.is(read.getFirst(), inSchema)
          || (kept.orders(read.getFirst(), inSchema)
              && Each.any(scan.bounds(), bound -> bound.column() == kept.column()))) {
        return kept.column();
      }
    }
    return -1;
  }

  /** Whether a condition is the ANY that has given a scan a list of values. */
  private static boolean isListed(Expr condition, PhysicalPlan.TableScan scan) {
    return condition instanceof Expr.Quantified any
        && scan.bounds().stream().anyMatch(bound -> bound.value().equals(any.array()));
  }

  /**
   * The first columns of an index that have one value each or a list, and the next if it has a
   * range.
   */
  private static List<Integer> answered(PhysicalPlan.TableScan scan, List<Integer> index) {
    var columns = new ArrayList<Integer>();
    for (int id : index) {
      List<Bound> bounds =
          scan.bounds().stream()
              .filter(bound -> scan.table().columns().get(bound.column()).columnId() == id)
              .toList();
      boolean isValue =
          bounds.stream()
              .map(Bound::comparison)
              .anyMatch(each -> each == Comparison.EQUAL || each == Comparison.ANY);
      // An open range of the first column may have most of the table.
      if (isValue || bounds.size() >= (columns.isEmpty() ? 2 : 1)) {
        columns.add(bounds.getFirst().column());
      }
      if (!isValue) {
        break;
      }
    }
    return columns;
  }

  /** Each look-up would open all chunks or partitions of another table. */
  private @Nullable PhysicalPlan inPlainTable(
      PhysicalPlan.NestedLoop join, BiPredicate<PhysicalPlan.TableScan, Side> suits) {
    return lookedUp(
        join,
        false,
        (looked, side) -> {
          PhysicalPlan.TableScan scan = Pipelines.scan(looked);
          return scan != null && scan.table().partitioning() == null && suits.test(scan, side);
        });
  }

  /** The join, with the rows of one side looked up by a plan that suits; else null. */
  private @Nullable PhysicalPlan lookedUp(
      PhysicalPlan.NestedLoop join, boolean mayBranch, BiPredicate<PhysicalPlan, Side> suits) {
    Expr condition = join.condition();
    if (condition == null || join.kind() == JoinKind.FULL) {
      return null;
    }
    int width = join.left().types().size();
    int correlation = context.nextCorrelation();
    var rightSide = new Side(correlation, width, true);
    var leftSide = new Side(correlation, width, false);
    if (join.kind() == JoinKind.RIGHT) {
      PhysicalPlan left = lookedUp(join, leftSide, mayBranch, suits);
      return left == null ? null : exchanged(join, left, leftSide);
    }
    PhysicalPlan right = lookedUp(join, rightSide, mayBranch, suits);
    boolean triesLeft =
        join.kind() == JoinKind.INNER
            && (right == null || rows(join.left()) > EXCHANGE_GAIN_MIN * rows(join.right()));
    PhysicalPlan left = triesLeft ? lookedUp(join, leftSide, mayBranch, suits) : null;
    if (left != null) {
      return exchanged(join, left, leftSide);
    }
    return right == null
        ? null
        : new PhysicalPlan.NestedLoop(
            join.kind(), join.left(), right, correlation, untested(condition, right, rightSide));
  }

  /**
   * One side as it is looked up; null where it cannot be. Null too where it is by far the smaller
   * side, and the join can index its rows in memory.
   */
  private @Nullable PhysicalPlan lookedUp(
      PhysicalPlan.NestedLoop join,
      Side side,
      boolean mayBranch,
      BiPredicate<PhysicalPlan, Side> suits) {
    PhysicalPlan own = side.isRight() ? join.right() : join.left();
    double otherRows = rows(side.isRight() ? join.left() : join.right());
    Expr condition = Objects.requireNonNull(join.condition());
    Clue clue = isFarSmaller(own, otherRows) ? Clue.of(condition, side.width()) : null;
    if (clue != null && clue.isSharp()) {
      return null;
    }
    PhysicalPlan looked = lookedUp(own, condition, side, otherRows <= 1, mayBranch);
    return looked != null && suits.test(looked, side) ? looked : null;
  }

  private boolean isFarSmaller(PhysicalPlan plan, double otherRows) {
    return otherRows > ROWS_A_LOOKUP * Math.max(1, rows(plan));
  }

  /**
   * An inner or right join with its left side looked up for each row of the right one; null where
   * the condition cannot be tested so.
   */
  private static @Nullable PhysicalPlan exchanged(
      PhysicalPlan.NestedLoop join, PhysicalPlan left, Side side) {
    int width = side.width();
    int rightWidth = join.right().types().size();
    var outputs = new ArrayList<Expr>();
    for (int i = 0; i < width + rightWidth; i++) {
      outputs.add(new Expr.Input(i < width ? rightWidth + i : i - width, join.types().get(i)));
    }
    Expr condition = untested(Objects.requireNonNull(join.condition()), left, side);
    boolean isInner = join.kind() == JoinKind.INNER;
    Expr ofPairs = null;
    if (!isInner && condition != null) {
      ofPairs = Exprs.withInputs(condition, each -> outputs.get(each.index()));
      if (ofPairs == null) {
        return null;
      }
    }
    JoinKind kind = isInner ? JoinKind.INNER : JoinKind.LEFT;
    var rows =
        new PhysicalPlan.Project(
            new PhysicalPlan.NestedLoop(
                kind, /* left= */ join.right(), /* right= */ left, side.correlation(), ofPairs),
            outputs);
    return isInner && condition != null ? new PhysicalPlan.Filter(rows, condition) : rows;
  }

  /**
   * What is asked of the pairs: all of a join's condition but the costly tests of terms that the
   * scan of a side has made. Null for nothing.
   */
  private static @Nullable Expr untested(Expr condition, PhysicalPlan looked, Side side) {
    if (!(looked instanceof PhysicalPlan.TableScan scan) || scan.filter() == null) {
      return condition;
    }
    var tested = new ArrayList<>(Each.mapped(scan.indexes().asked().terms(), TermBound::condition));
    tested.retainAll(Exprs.conjuncts(scan.filter()));
    List<Expr> all = Exprs.conjuncts(condition);
    List<Expr> rest = Each.kept(all, each -> !tested.contains(side.seen(each)));
    return rest.size() == all.size() ? condition : rest.isEmpty() ? null : new Expr.And(rest);
  }

  /**
   * The inputs of a condition as one side sees them.
   *
   * @param correlation under which the other side's row is bound
   * @param width columns of the left side
   * @param isRight whether the right side is looked up
   */
  private record Side(int correlation, int width, boolean isRight) {

    private boolean isOwn(int input) {
      return input >= width == isRight;
    }

    /** An expression over this side's columns and the other's row; null when it cannot be. */
    @Nullable Expr seen(Expr expression) {
      return Exprs.withInputs(
          expression,
          input -> {
            int place = input.index() < width ? input.index() : input.index() - width;
            return isOwn(input.index())
                ? new Expr.Input(place, input.type())
                : new Expr.Outer(correlation, place, input.type());
          });
    }

    /** Whether an expression that was {@link #seen} reads the other side's row. */
    boolean isOther(Expr seen) {
      return Exprs.has(
          seen, each -> each instanceof Expr.Outer outer && outer.correlation() == correlation);
    }

    /** Whether a condition is about both sides. */
    boolean isOfBoth(Expr condition) {
      IntPredicate isOwn = this::isOwn;
      return Exprs.inputs(condition).stream().anyMatch(isOwn::test)
          && Exprs.inputs(condition).stream().anyMatch(each -> !isOwn.test(each));
    }
  }

  private @Nullable PhysicalPlan lookedUp(
      PhysicalPlan plan, Expr condition, Side side, boolean isOnce, boolean mayBranch) {
    var conditions = new ArrayList<Expr>();
    for (Expr conjunct : Exprs.conjuncts(condition)) {
      Expr seen = side.isOfBoth(conjunct) ? side.seen(conjunct) : null;
      if (seen != null) {
        conditions.add(seen);
      }
    }
    // A scan unpacks the other row's array once, where a loop does so for each pair.
    boolean hasArray =
        conditions.stream()
            .anyMatch(
                each -> each instanceof Expr.Quantified any && Exprs.inputs(any.array()).isEmpty());
    List<Expr> plain = conditions.stream().filter(each -> !(each instanceof Expr.Or)).toList();
    int rowsMin = hasArray ? ROWS_MIN_OF_ARRAYS : ROWS_MIN;
    PhysicalPlan looked = lookedUp(plan, plain, hasArray, rowsMin);
    if (looked == null && mayBranch) {
      looked = byBranches(plan, conditions);
    }
    return looked == null && isOnce ? lookedUp(plan, plain, true, rowsMin) : looked;
  }

  /** A scan as one look-up for each branch of an OR; null when no OR has an index for each. */
  private @Nullable PhysicalPlan byBranches(PhysicalPlan plan, List<Expr> conditions) {
    for (Expr condition : conditions) {
      if (condition instanceof Expr.Or
          && plan instanceof PhysicalPlan.TableScan scan
          && scans.filter(scan, condition) instanceof PhysicalPlan.Append parts) {
        return parts;
      }
    }
    return null;
  }

  private double rows(PhysicalPlan plan) {
    return context.estimates().rows(plan);
  }

  /**
   * The plan with the conditions by which it looks its rows up; null when no condition serves.
   *
   * @param isOnce whether any bound is worth it, as when it runs for one row only
   * @param rowsMin smaller tables are not looked up in
   */
  private @Nullable PhysicalPlan lookedUp(
      PhysicalPlan plan, List<Expr> conditions, boolean isOnce, int rowsMin) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan when context.rowsOf(scan.table().tableOid()) >= rowsMin ->
          lookedUpIn(scan, conditions, isOnce);
      case PhysicalPlan.Append union when context.estimates().rows(union) >= rowsMin ->
          lookedUpIn(union, conditions, isOnce);
      case PhysicalPlan.Filter(PhysicalPlan input, Expr other) -> {
        PhysicalPlan looked = lookedUp(input, conditions, isOnce, rowsMin);
        yield looked == null ? null : new PhysicalPlan.Filter(looked, other);
      }
      // A row that is looked up twice must have the same values both times.
      case PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs)
          when outputs.stream().noneMatch(Exprs::isVolatile) -> {
        List<Expr> below =
            conditions.stream().map(each -> below(each, outputs)).filter(Objects::nonNull).toList();
        PhysicalPlan looked = lookedUp(input, below, isOnce, rowsMin);
        yield looked == null ? null : new PhysicalPlan.Project(looked, outputs);
      }
      default -> null;
    };
  }

  /** Partitions are left out by their bounds, as chunks are; else each large part must look up. */
  private @Nullable PhysicalPlan lookedUpIn(
      PhysicalPlan.Append union, List<Expr> conditions, boolean isOnce) {
    var pruning = new PartitionPruning(context);
    double rowsScanned = 0;
    for (PhysicalPlan part : union.inputs()) {
      PhysicalPlan bounded = lookedUp(part, conditions, true, 0);
      if (bounded == null) {
        // Anything but a scan may cost much, or give other rows, each time that it is run.
        return null;
      }
      pruning.add(bounded);
      if (lookedUp(part, conditions, isOnce, 0) == null) {
        rowsScanned += context.estimates().rows(part);
      }
    }
    PhysicalPlan looked = pruning.union(union.types());
    return rowsScanned < ROWS_MIN || isEnclosed(looked) ? looked : null;
  }

  /** Whether values of an outer row leave out the partitions before and after some. */
  private static boolean isEnclosed(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.Append union
        && union.choice() != null
        && IndexPath.isClosed(
            union.choice().wanted().stream()
                .filter(each -> Exprs.has(each.value(), Expr.Outer.class::isInstance))
                .map(each -> new Bound(0, each.comparison(), each.value()))
                .toList());
  }

  private @Nullable PhysicalPlan lookedUpIn(
      PhysicalPlan.TableScan scan, List<Expr> conditions, boolean isOnce) {
    PhysicalPlan.TableScan looked = scan;
    for (Expr condition : conditions) {
      if (scans.filter(looked, condition) instanceof PhysicalPlan.TableScan filtered
          && (filtered.indexes().asked().terms().size() > looked.indexes().asked().terms().size()
              || filtered.bounds().size() > looked.bounds().size())) {
        looked = filtered;
      }
    }
    boolean hasTerms =
        looked.indexes().asked().terms().size() > scan.indexes().asked().terms().size();
    return hasTerms
            || (isOnce && !looked.equals(scan))
            || IndexPath.goesBy(
                looked,
                looked.bounds().subList(scan.bounds().size(), looked.bounds().size()),
                context.catalog())
        ? looked
        : null;
  }

  /** A comparison of a projection's outputs, over its inputs; null for other conditions. */
  private static @Nullable Expr below(Expr condition, List<Expr> outputs) {
    var below = new ArrayList<Expr>();
    for (Expr argument : Exprs.children(condition)) {
      Expr own = argument instanceof Expr.Input(int index, var _) ? outputs.get(index) : argument;
      boolean isPlain = argument instanceof Expr.Input || Exprs.inputs(argument).isEmpty();
      if (!isPlain || Exprs.hasSubquery(own) || Exprs.hasEffects(own)) {
        return null;
      }
      below.add(own);
    }
    return switch (condition) {
      case Expr.Call call -> new Expr.Call(call.function(), below, call.type());
      case Expr.Quantified any -> any.of(below.get(0), below.get(1));
      default -> null;
    };
  }
}
