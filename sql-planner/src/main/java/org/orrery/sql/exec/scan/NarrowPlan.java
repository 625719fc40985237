package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;

/**
 * A plan with the rows and types of another, which reads only what some of its columns need. Its
 * other columns may be NULL.
 *
 * <p>There is one only where both plans are sure to give the same rows in one execution: they are
 * made of scans, filters, projections, hash joins and unions, and have no volatile call, no user's
 * function and no subquery that would run twice.
 *
 * @param wideRows about how many rows the tables have whose strings are left out
 */
public record NarrowPlan(PhysicalPlan plan, double wideRows) {

  /** Reading the strings that are left out must cost so many times as much as the narrow plan. */
  public static final double GAIN_MIN = 3;

  /** Whether a plan has the right shape and reads long strings. Cheap, unlike {@link #of}. */
  public static boolean maySuit(PhysicalPlan plan, ExecutionContext context) {
    return hasLongStrings(plan, context) && isPossible(plan, context);
  }

  /** Whether a plan has the right shape. */
  public static boolean isPossible(PhysicalPlan plan, ExecutionContext context) {
    return isPlain(plan, context) && Plans.isPure(plan);
  }

  /** The narrow form of a plan that {@link #isPossible}, whatever it saves. */
  public static PhysicalPlan withOnly(PhysicalPlan plan, BitSet needed, ExecutionContext context) {
    return new Narrowing(context, 0).of(plan, needed);
  }

  private static boolean hasLongStrings(PhysicalPlan plan, ExecutionContext context) {
    return switch (plan) {
      case TableScan scan -> RowWidths.of(scan, context) >= GAIN_MIN;
      case PhysicalPlan.Spool _ -> false;
      default -> Each.any(Plans.inputs(plan), input -> hasLongStrings(input, context));
    };
  }

  private static boolean isPlain(PhysicalPlan plan, ExecutionContext context) {
    if (plan instanceof PhysicalPlan.Spool || plan instanceof PhysicalPlan.Values) {
      return true;
    }
    boolean suits =
        switch (plan) {
          // Storage unpacks no more than the first rows where it knows them.
          case TableScan scan ->
              !scan.withRowIds()
                  && (scan.indexes().firstOf() == null
                      || rows(scan, context) < TableScanOperator.FIRST_ROWS_MIN);
          // The narrow join would lack the other way, which may be far shorter.
          case HashJoin join -> join.ifFew() == null;
          case PhysicalPlan.Filter _, PhysicalPlan.Project _, PhysicalPlan.Append _ -> true;
          default -> false;
        };
    return suits
        && Plans.expressions(plan).stream().allMatch(each -> Exprs.all(each, NarrowPlan::runsOnce))
        && Plans.inputs(plan).stream().allMatch(input -> isPlain(input, context));
  }

  private static boolean runsOnce(Expr node) {
    return !(node instanceof Expr.Subquery subquery)
        || subquery.plan() instanceof PhysicalPlan.Spool;
  }

  private static double rows(TableScan scan, ExecutionContext context) {
    return context.rowsOf(scan);
  }

  /** The narrow form of a plan that {@link #maySuit}; null when it would save little. */
  public static @Nullable NarrowPlan of(
      PhysicalPlan plan, BitSet needed, ExecutionContext context) {
    return of(plan, needed, GAIN_MIN, context);
  }

  /** The same, if it saves more than so many times its cost. */
  public static @Nullable NarrowPlan of(
      PhysicalPlan plan, BitSet needed, double gainMin, ExecutionContext context) {
    var narrowing = new Narrowing(context, Math.min(1, gainMin));
    PhysicalPlan narrow = narrowing.of(plan, needed);
    return narrowing.saved > gainMin * narrowing.cost
        ? new NarrowPlan(narrow, narrowing.wideRows)
        : null;
  }

  /**
   * A scan without row ids that gives NULL for the columns which neither it nor its reader needs.
   */
  public static PhysicalPlan onlyColumns(TableScan scan, BitSet needed) {
    List<Integer> kept = with(needed, scan.filter()).stream().boxed().toList();
    var outputs = new ArrayList<Expr>();
    for (SqlType type : scan.columnTypes()) {
      int place = kept.indexOf(outputs.size());
      outputs.add(place < 0 ? new Expr.Constant(null, type) : new Expr.Input(place, type));
    }
    UnaryOperator<Expr> moved =
        leaf ->
            leaf instanceof Expr.Input(int index, SqlType type)
                ? new Expr.Input(kept.indexOf(index), type)
                : leaf;
    var narrow =
        new TableScan(
            scan.table(),
            Each.mapped(kept, scan.columns()::get),
            Each.mapped(kept, scan.columnTypes()::get),
            scan.bounds(),
            scan.filter() == null ? null : Exprs.withLeaves(scan.filter(), moved),
            scan.chunks(),
            false,
            scan.indexes());
    return kept.size() == outputs.size() ? scan : new PhysicalPlan.Project(narrow, outputs);
  }

  private static BitSet with(BitSet columns, @Nullable Expr reader) {
    var all = (BitSet) columns.clone();
    if (reader != null) {
      Exprs.inputs(reader).forEach(all::set);
    }
    return all;
  }

  /** Rewrites one plan. Costs are in narrow rows. */
  private static final class Narrowing {
    private final ExecutionContext context;
    private final double rowGainMin;
    private double cost;
    private double saved;
    private double wideRows;

    /** A table counts as wide if each of its rows saves more than {@code rowGainMin}. */
    Narrowing(ExecutionContext context, double rowGainMin) {
      this.rowGainMin = rowGainMin;
      this.context = context;
    }

    PhysicalPlan of(PhysicalPlan plan, BitSet needed) {
      return switch (plan) {
        case TableScan scan -> scan(scan, needed);
        case PhysicalPlan.Filter(PhysicalPlan input, Expr condition) ->
            new PhysicalPlan.Filter(of(input, with(needed, condition)), condition);
        case PhysicalPlan.Project project -> project(project, needed);
        case HashJoin join -> join(join, needed);
        case PhysicalPlan.Append union ->
            new PhysicalPlan.Append(
                union.inputs().stream().map(input -> of(input, needed)).toList(),
                union.types(),
                union.choice());
        default -> plan;
      };
    }

    private PhysicalPlan scan(TableScan scan, BitSet needed) {
      PhysicalPlan narrow = onlyColumns(scan, needed);
      double rows = rows(scan, context);
      double width = RowWidths.of(Objects.requireNonNull(Pipelines.scan(narrow)), context);
      double gain = RowWidths.of(scan, context) - width;
      cost += rows * (1 + width);
      saved += rows * gain;
      wideRows += gain > rowGainMin ? rows : 0;
      return narrow;
    }

    private PhysicalPlan project(PhysicalPlan.Project project, BitSet needed) {
      var outputs = new ArrayList<Expr>();
      var read = new BitSet();
      for (Expr output : project.expressions()) {
        // What is computed without strings is computed for all rows still, and may fail for them.
        boolean isKept =
            needed.get(outputs.size())
                || !(output instanceof Expr.Input || Exprs.has(output, Narrowing::isString));
        outputs.add(isKept ? output : new Expr.Constant(null, output.type()));
        read = isKept ? with(read, output) : read;
      }
      return new PhysicalPlan.Project(of(project.input(), read), outputs);
    }

    private static boolean isString(Expr node) {
      return node instanceof Expr.Input input && input.type().kind() == PhysicalKind.BYTES;
    }

    private PhysicalPlan join(HashJoin join, BitSet needed) {
      int width = join.left().types().size();
      int first = join.kind().givesPairs() || join.kind().givesLeft() ? 0 : width;
      BitSet ofPairs = with(new BitSet(), join.residual());
      needed.stream().forEach(column -> ofPairs.set(first + column));
      for (HashJoin.Keys keys : join.alternatives()) {
        keys.left().forEach(ofPairs::set);
        keys.right().forEach(column -> ofPairs.set(width + column));
      }
      BitSet ofRight = ofPairs.get(width, Math.max(width, ofPairs.length()));
      return join.with(of(join.left(), ofPairs.get(0, width)), of(join.right(), ofRight));
    }
  }
}
