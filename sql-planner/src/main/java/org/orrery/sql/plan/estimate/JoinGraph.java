package org.orrery.sql.plan.estimate;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.HashKeys;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.SubqueryFinder;

/**
 * What connects the inputs of a chain of joins, and how many rows a join of two parts of the chain
 * gives. Columns that must be equal are kept as classes: from {@code a = b AND b = c} follows
 * {@code a = c}. Columns are counted through the row of the whole chain.
 */
public final class JoinGraph {

  /** Columns that must be equal by one operator. */
  private record Equal(RexCall sample, List<RexNode> columns, ImmutableBitSet places) {}

  /** A condition besides, with what it reads. */
  private record Condition(RexNode rex, ImmutableBitSet read) {
    /** Whether it is an equality of something of one side and something of the other. */
    private boolean connects(ImmutableBitSet left, ImmutableBitSet right) {
      if (rex.getKind() != SqlKind.EQUALS || !read.intersects(left) || !read.intersects(right)) {
        return false;
      }
      ImmutableBitSet a = RelOptUtil.InputFinder.bits(((RexCall) rex).getOperands().get(0));
      ImmutableBitSet b = RelOptUtil.InputFinder.bits(((RexCall) rex).getOperands().get(1));
      return !a.isEmpty()
          && !b.isEmpty()
          && ((left.contains(a) && right.contains(b)) || (left.contains(b) && right.contains(a)));
    }
  }

  /** The columns of each input. */
  private final List<ImmutableBitSet> inputs;

  private final List<Equal> classes = new ArrayList<>();
  private final List<Condition> others = new ArrayList<>();

  /** The columns of each set of inputs that equalities tie together. */
  private final List<ImmutableBitSet> islands;

  public JoinGraph(List<ImmutableBitSet> inputs, List<RexNode> conjuncts) {
    this.inputs = inputs;
    for (RexNode conjunct : conjuncts) {
      ImmutableBitSet read = RelOptUtil.InputFinder.bits(conjunct);
      if (conjunct instanceof RexCall call
          && call.getKind() == SqlKind.EQUALS
          && areLikeColumns(call.getOperands().get(0), call.getOperands().get(1))
          && inputs.stream().noneMatch(input -> input.contains(read))) {
        add(call, call.getOperands().get(0), call.getOperands().get(1));
      } else {
        others.add(new Condition(conjunct, read));
      }
    }
    this.islands = new ArrayList<>(inputs);
    classes.forEach(each -> tie(each.places));
    others.stream().filter(each -> each.rex.isA(SqlKind.EQUALS)).forEach(each -> tie(each.read));
  }

  private static boolean areLikeColumns(RexNode a, RexNode b) {
    SqlType type = PgRelType.typeOf(a.getType());
    return PgForm.column(a) != null
        && PgForm.column(b) != null
        && type == PgRelType.typeOf(b.getType())
        && HashKeys.areComparable(type, type);
  }

  private static int place(RexNode column) {
    return Objects.requireNonNull(PgForm.column(column)).getIndex();
  }

  private void tie(ImmutableBitSet columns) {
    List<ImmutableBitSet> tied = islands.stream().filter(columns::intersects).toList();
    islands.removeAll(tied);
    islands.add(ImmutableBitSet.union(tied));
  }

  /**
   * The columns by which two parts meet where no order of joins has an equality for it: in an
   * array, a range, a pattern or an OR. None for one inequality, which leaves half of all pairs.
   */
  private ImmutableBitSet bridge(ImmutableBitSet left, ImmutableBitSet right) {
    ImmutableBitSet read = ImmutableBitSet.of();
    int limitCount = 0;
    for (Condition each : others) {
      if (each.read.intersects(left)
          && each.read.intersects(right)
          && left.union(right).contains(each.read)
          && !each.rex.isA(List.of(SqlKind.NOT_EQUALS, SqlKind.NOT))
          && !SubqueryFinder.hasSubquery(each.rex)
          && islands.stream().noneMatch(island -> island.contains(each.read))) {
        read = read.union(each.read);
        limitCount += each.rex.isA(SqlKind.ORDER_COMPARISON) ? 1 : 2;
      }
    }
    return limitCount < 2 ? ImmutableBitSet.of() : read;
  }

  private void add(RexCall call, RexNode a, RexNode b) {
    var columns = new ArrayList<>(List.of(a, b));
    ImmutableBitSet places = ImmutableBitSet.of(place(a), place(b));
    for (Equal each : List.copyOf(classes)) {
      if (each.places.intersects(places) && each.sample.getOperator().equals(call.getOperator())) {
        classes.remove(each);
        places = places.union(each.places);
        for (RexNode column : each.columns) {
          if (columns.stream().noneMatch(known -> place(known) == place(column))) {
            columns.add(column);
          }
        }
      }
    }
    classes.add(new Equal(call, columns, places));
  }

  /** What the join of two parts must test, given that each part has tested what it can. */
  public List<RexNode> conditions(ImmutableBitSet left, ImmutableBitSet right) {
    var conditions = new ArrayList<RexNode>();
    for (Equal each : classes) {
      List<RexNode> ofLeft = untested(each, left);
      List<RexNode> ofRight = untested(each, right);
      if (!ofLeft.isEmpty() && !ofRight.isEmpty()) {
        ofRight.forEach(column -> conditions.add(equality(each, ofLeft.getFirst(), column)));
        ofLeft.stream()
            .skip(1)
            .forEach(column -> conditions.add(equality(each, column, ofRight.getFirst())));
      }
    }
    ImmutableBitSet both = left.union(right);
    for (Condition each : others) {
      if (isTestedIn(each, both) && !isTestedIn(each, left) && !isTestedIn(each, right)) {
        conditions.add(each.rex);
      }
    }
    return conditions;
  }

  /**
   * The columns of a class in a part that are not known to be equal yet: all if they are of one
   * input; else one, because the joins in the part have compared them.
   */
  private List<RexNode> untested(Equal equal, ImmutableBitSet part) {
    List<RexNode> columns =
        equal.columns.stream().filter(column -> part.get(place(column))).toList();
    ImmutableBitSet places = equal.places.intersect(part);
    return inputs.stream().anyMatch(input -> input.contains(places))
        ? columns
        : List.of(columns.getFirst());
  }

  private static RexNode equality(Equal of, RexNode a, RexNode b) {
    return of.sample.clone(of.sample.getType(), List.of(a, b));
  }

  /** Whether a join within a part tests a condition. One without columns waits for the last. */
  private boolean isTestedIn(Condition condition, ImmutableBitSet part) {
    return condition.read.isEmpty()
        ? inputs.stream().allMatch(part::contains)
        : part.contains(condition.read) && inputs.stream().noneMatch(input -> input.contains(part));
  }

  /** The columns of a part that later joins read. */
  public ImmutableBitSet readLater(ImmutableBitSet part) {
    ImmutableBitSet.Builder read = ImmutableBitSet.builder();
    for (Equal each : classes) {
      if (!part.contains(each.places)) {
        untested(each, part).forEach(column -> read.set(place(column)));
      }
    }
    for (Condition each : others) {
      if (!isTestedIn(each, part)) {
        read.addAll(each.read.intersect(part));
      }
    }
    return read.build();
  }

  /** Whether something of one part must be equal to something of another, or meet it. */
  public boolean areConnected(ImmutableBitSet left, ImmutableBitSet right) {
    return classes.stream()
            .anyMatch(each -> each.places.intersects(left) && each.places.intersects(right))
        || others.stream().anyMatch(each -> each.connects(left, right))
        || !bridge(left, right).isEmpty();
  }

  /**
   * The share of all pairs of rows of two parts that their join keeps.
   *
   * @param sources where the values of each column that a condition reads come from
   */
  public double share(
      ImmutableBitSet left,
      ImmutableBitSet right,
      RowEstimates estimates,
      IntFunction<ColumnSource> sources) {
    List<ImmutableBitSet> equal = new ArrayList<>();
    double share = 1;
    for (Equal each : classes) {
      if (each.places.intersects(left) && each.places.intersects(right)) {
        equal.add(each.places);
      }
    }
    for (Condition each : others) {
      if (each.connects(left, right)) {
        equal.add(each.read);
      } else if (each.read.intersects(left)
          && each.read.intersects(right)
          && left.union(right).contains(each.read)) {
        share *= Selectivity.UNKNOWN;
      }
    }
    if (!equal.isEmpty()) {
      return share
          * estimates.equalShare(
              compared(equal, left, estimates, sources),
              compared(equal, right, estimates, sources));
    }
    List<ImmutableBitSet> met = List.of(bridge(left, right));
    if (met.getFirst().isEmpty()) {
      return share;
    }
    // A value is taken to meet some values of the side that has fewer.
    double values =
        Math.min(
            estimates.values(first(met, left, sources)),
            estimates.values(first(met, right, sources)));
    return Math.min(share, Selectivity.ELEMENTS / values);
  }

  /**
   * A column of a part for each set of equal columns. If single inputs have them all, the columns
   * of the input with the fewest values are taken, for the others' values are among these.
   */
  private List<ColumnSource> compared(
      List<ImmutableBitSet> equal,
      ImmutableBitSet part,
      RowEstimates estimates,
      IntFunction<ColumnSource> sources) {
    List<ColumnSource> best = null;
    for (ImmutableBitSet input : inputs) {
      if (part.intersects(input) && equal.stream().allMatch(input::intersects)) {
        List<ColumnSource> own = first(equal, input, sources);
        best = best == null || estimates.values(own) < estimates.values(best) ? own : best;
      }
    }
    return best == null ? first(equal, part, sources) : best;
  }

  private static List<ColumnSource> first(
      List<ImmutableBitSet> equal, ImmutableBitSet among, IntFunction<ColumnSource> sources) {
    return equal.stream().map(places -> sources.apply(places.intersect(among).nth(0))).toList();
  }
}
