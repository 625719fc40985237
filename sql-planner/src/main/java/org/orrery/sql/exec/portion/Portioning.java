package org.orrery.sql.exec.portion;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.fragment.ScanSpread;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.WindowRange;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.Portion;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.storage.api.cluster.ChunkPlacement;
import org.orrery.storage.api.cluster.ScanNodes;

/**
 * Decides for one factory of operators which plans run in portions. Each portion and each {@link
 * GroupTrial} has a factory of its own.
 */
public final class Portioning {
  private final @Nullable Supplier<Operator> given;
  private final @Nullable GroupTrial trial;
  private final @Nullable Dealt dealt;

  /** The scan that could not be cut last. Each node above it would ask again. */
  private PhysicalPlan.@Nullable TableScan uncut;

  /** What portions need of a factory of operators. */
  public interface Factory extends Operators {
    /** The factory of a portion or a trial. */
    Operators with(ExecutionContext context, Portioning portioning);

    /** Reads the right inputs of a plan's joins. Rows that fail the filters may be left out. */
    PortionSource prepare(PhysicalPlan source, List<KeyFilter> filters);
  }

  /** The node of a fragment that runs in portions, and those that the leader has dealt. */
  private record Dealt(PhysicalPlan plan, CutScan cut) {}

  private Portioning(
      @Nullable Supplier<Operator> given, @Nullable GroupTrial trial, @Nullable Dealt dealt) {
    this.given = given;
    this.trial = trial;
    this.dealt = dealt;
  }

  /** For the factory of a whole plan. */
  public static Portioning ofWhole() {
    return new Portioning(null, null, null);
  }

  /** For the factory of a fragment, one node of which runs for portions of about so many rows. */
  public static Portioning ofFragment(PhysicalPlan plan, List<Portion> portions, long rows) {
    return new Portioning(null, null, new Dealt(plan, new CutScan(portions, (double) rows)));
  }

  static Portioning over(Supplier<Operator> given) {
    return new Portioning(given, null, null);
  }

  static Portioning of(GroupTrial trial) {
    return new Portioning(null, trial, null);
  }

  /**
   * Allows portions for a cursor that only passes on the ids of one table's rows, for WHERE CURRENT
   * OF.
   */
  public static void beforeCursor(PhysicalPlan plan, ExecutionContext context) {
    PhysicalPlan node = plan;
    while (node instanceof PhysicalPlan.Project project) {
      node = project.input();
    }
    if (node instanceof PhysicalPlan.Sort sort
        && Pipelines.scan(sort.input()) != null
        && !Plans.hasSubqueries(plan)) {
      context.letRowsMove();
    }
  }

  /** Whether the factory is a portion's, whose rows are a part of a large table. */
  public boolean isOfPortion() {
    return given != null;
  }

  /** The trial that a grouping or DISTINCT ON must ask whether to go on; null for none. */
  @SuppressWarnings("ReferenceEquality") // The node itself.
  public @Nullable GroupTrial trialOf(PhysicalPlan node) {
    return trial != null && trial.plan().lowest() == node ? trial : null;
  }

  /** The rows of the portion, if a node stands for them; else null. */
  public @Nullable Operator givenRows(PhysicalPlan plan) {
    return given != null && plan instanceof PhysicalPlan.WorkTable ? given.get() : null;
  }

  /**
   * The portions of a plan, which the caller releases; null if it is to run as a whole. Without
   * filters they hold nothing before they are read.
   *
   * @param filters rows that fail them may be left out
   */
  @SuppressWarnings("ReferenceEquality") // The node itself.
  public @Nullable SharedPortions start(
      PhysicalPlan plan, List<KeyFilter> filters, Factory factory) {
    if (dealt != null && dealt.plan == plan) {
      CutScan cut = dealt.cut;
      return new SharedPortions(SeparablePlan.ofFragment(plan), filters, _ -> cut, factory);
    }
    ExecutionContext context = factory.context();
    PhysicalPlan.TableScan scan =
        given == null && context.isParallelSafe() && context.hasTables()
            ? SeparablePlan.scanOf(plan)
            : null;
    if (scan == null
        || scan == uncut
        || (scan.withRowIds() && !context.mayRowsMove())
        || (trial != null && scan == trial.plan().scan())) {
      return null;
    }
    ScanSpread spread = context.session(ScanSpread.class);
    long portionRows = spread.portionRows();
    if (portionRows == 0 || context.rowsOf(scan) < portionRows) {
      uncut = scan;
      return null;
    }
    SeparablePlan separable = SeparablePlan.of(plan, factory);
    if (separable == null) {
      return null;
    }
    ScanNodes nodes = spread.nodes();
    boolean foldsOnKeepers = nodes != null && separable.foldsOnKeepers(context);
    if (separable.folds() && (nodes == null || foldsOnKeepers)) {
      return filters.isEmpty()
          ? new SharedPortions(new GroupTrial(separable, portionRows, factory), factory)
          : null;
    }
    if (nodes != null
        && (foldsOnKeepers || separable.maySift())
        && 1 + nodes.others().size() > ChunkPlacement.COPIES_MIN) {
      // Portions would have to fetch what the keepers can read beside the data.
      return null;
    }
    SharedPortions portions = inPortions(separable, filters, portionRows, factory);
    uncut = portions == null ? scan : uncut;
    return portions;
  }

  private static @Nullable SharedPortions inPortions(
      SeparablePlan plan, List<KeyFilter> filters, long portionRows, Factory factory) {
    if (plan.scan().indexes().firstOf() != null
        || (plan.hasJoins() && !(plan.hasSortedKey() && filters.isEmpty()))) {
      return null;
    }
    ExecutionContext context = factory.context();
    if (!plan.hasJoins() && filters.isEmpty()) {
      ScanSplits splits = TableScanOperator.splits(plan.scan(), factory);
      CutScan cut = CutScan.of(plan, splits, portionRows, context);
      return cut == null ? null : new SharedPortions(plan, filters, _ -> cut, factory);
    }
    // The margins of a window are looked for later too, and only for those keys.
    WindowRange range = plan.scan().indexes().asked().window();
    PhysicalPlan.TableScan all = range != null && range.countsRows() ? range.scan() : plan.scan();
    if (CutScan.manyRows(TableScanOperator.splits(all, factory), portionRows, context.access())
        == 0) {
      return null;
    }
    // The keys of joins may leave few rows, so these are cut once the keys are known.
    var portions =
        new SharedPortions(
            plan, filters, left -> CutScan.of(plan, left, portionRows, context), factory);
    if (filters.isEmpty() || portions.cut()) {
      return portions;
    }
    portions.release();
    return null;
  }
}
