package org.orrery.sql.exec.portion;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.fragment.ScanSpread;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.storage.api.TableAccess;

/**
 * Decides for one factory of operators which plans run in portions. Each portion and each {@link
 * GroupTrial} has a factory of its own.
 */
public final class Portioning {
  private final @Nullable Supplier<Operator> given;
  private final @Nullable GroupTrial trial;

  /** The scan that could not be cut last. Each node above it would ask again. */
  private PhysicalPlan.@Nullable TableScan uncut;

  /** What portions need of a factory of operators. */
  public interface Factory extends Operators {
    /** The factory of a portion or a trial. */
    Operators with(ExecutionContext context, Portioning portioning);

    /** Reads the right inputs of a plan's joins. */
    PortionSource prepare(PhysicalPlan source);
  }

  private Portioning(@Nullable Supplier<Operator> given, @Nullable GroupTrial trial) {
    this.given = given;
    this.trial = trial;
  }

  /** For the factory of a whole plan. */
  public static Portioning ofWhole() {
    return new Portioning(null, null);
  }

  static Portioning over(Supplier<Operator> given) {
    return new Portioning(given, null);
  }

  static Portioning of(GroupTrial trial) {
    return new Portioning(null, trial);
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

  /**
   * The rows of a plan; null if it is to run as a whole. The operator holds nothing before it is
   * read.
   */
  @SuppressWarnings("ReferenceEquality") // The node itself.
  public @Nullable Operator start(PhysicalPlan plan, Factory factory) {
    if (given != null) {
      return plan instanceof PhysicalPlan.WorkTable ? given.get() : null;
    }
    ExecutionContext context = factory.context();
    PhysicalPlan.TableScan scan =
        context.isParallelSafe() && context.hasTables() ? SeparablePlan.scanOf(plan) : null;
    if (scan == null
        || scan == uncut
        || (scan.withRowIds() && !context.mayRowsMove())
        || (trial != null && scan == trial.plan().scan())) {
      return null;
    }
    ScanSpread spread = context.session(ScanSpread.class);
    long portionRows = spread.portionRows();
    if (portionRows == 0 || context.access().rowsEstimate(scan.table().storageId()) < portionRows) {
      uncut = scan;
      return null;
    }
    SeparablePlan separable = SeparablePlan.of(plan, scan);
    if (separable == null || (spread.nodes() != null && separable.suitsNodes())) {
      return null;
    }
    Operator rows =
        separable.folds()
            ? new GroupTrial(separable, portionRows, factory)
            : inPortions(separable, portionRows, factory);
    uncut = rows == null ? scan : uncut;
    return rows;
  }

  private static @Nullable Operator inPortions(
      SeparablePlan plan, long portionRows, Factory factory) {
    if (plan.scan().indexes().firstOf() != null || (plan.hasJoins() && !plan.hasSortedKey())) {
      return null;
    }
    TableAccess access = factory.context().access();
    ScanSplits splits = TableScanOperator.splits(plan.scan(), factory);
    if (plan.hasJoins()) {
      // The keys of the joins may leave few rows, so these are cut later.
      return CutScan.manyRows(splits, portionRows, access) == 0
          ? null
          : new PortionOperator(plan, left -> CutScan.of(plan, left, portionRows, access), factory);
    }
    CutScan cut = CutScan.of(plan, splits, portionRows, access);
    return cut == null ? null : new PortionOperator(plan, _ -> cut, factory);
  }
}
