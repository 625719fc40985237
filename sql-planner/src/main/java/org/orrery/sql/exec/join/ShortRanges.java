package org.orrery.sql.exec.join;

import java.util.List;
import org.orrery.data.Batch;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;

/**
 * Asks storage whether the ranges of a scan leave few rows. Plans know nothing of a range's length.
 *
 * @param rowsMax in the blocks that the ranges reach, or as an index counts them
 */
public record ShortRanges(Operators factory, long rowsMax) {
  /** Even a few rows may lie on both sides of a block's edge. */
  public static final int SHORT_ROWS = 2 * Batch.ROWS_MAX;

  /** A short range of time lies in one chunk, or on both sides of an edge. */
  private static final int COUNTED_CHUNKS_MAX = 2;

  /** Storage is not asked for the rows of more partitions. */
  private static final int COUNTED_PARTS_MAX = 64;

  /** More rows than any range that counts as short. */
  private static final long MANY = Integer.MAX_VALUE;

  /** Whether a scan or a union of scans has ranges, and these are short. */
  boolean of(PhysicalPlan plan) {
    return rowsInRanges(plan, rowsMax) <= rowsMax;
  }

  /** Guesses for which both rare values and short ranges count, in scans that may never run. */
  public FewRows fewRows() {
    return FewRows.counted(factory).or(plan -> mayCount(plan) && of(plan));
  }

  /** Whether short ranges, and look-ups of their rows' partners, find all rows of a plan. */
  public boolean find(PhysicalPlan plan) {
    return new FewRows(
            factory.context(),
            PhysicalPlan.HashJoin.class::isInstance,
            each -> mayCount(each) && of(each))
        .of(plan, List.of());
  }

  /** Each run of a subquery would count anew, and a bound's subquery may fail. */
  private boolean mayCount(PhysicalPlan plan) {
    return factory.context().isParallelSafe()
        && !Plans.readsAround(plan)
        && !Plans.hasSubqueries(plan);
  }

  /** Whether a scan bounds an indexed column, or partitions are chosen by their key. */
  public static boolean hasRange(PhysicalPlan node) {
    return switch (node) {
      case PhysicalPlan.TableScan scan ->
          !scan.indexes().asked().oneOf().isEmpty()
              || scan.bounds().stream()
                  .anyMatch(each -> FewRows.isIndexed(scan.table(), each.column()));
      case PhysicalPlan.Append union ->
          union.choice() != null && !union.choice().wanted().isEmpty();
      default -> false;
    };
  }

  /** The rows in the ranges of a scan or a union of scans; any larger number once they are many. */
  private long rowsInRanges(PhysicalPlan plan, long most) {
    return switch (plan) {
      case PhysicalPlan.Filter _, PhysicalPlan.Project _, PhysicalPlan.ProjectSet _ ->
          rowsInRanges(Plans.inputs(plan).getFirst(), most);
      case PhysicalPlan.TableScan scan when hasRange(scan) -> count(scan, most);
      case PhysicalPlan.Append union when Plans.has(union, ShortRanges::hasRange) -> {
        List<Integer> chosen = factory.chosen(union);
        long rows = chosen.size() > COUNTED_PARTS_MAX ? MANY : 0;
        for (int i = 0; i < chosen.size() && rows <= most; i++) {
          PhysicalPlan part = union.inputs().get(chosen.get(i));
          PhysicalPlan.TableScan scan = Pipelines.scan(part);
          rows += scan == null ? rowsInRanges(part, most - rows) : count(scan, most - rows);
        }
        yield rows;
      }
      default -> MANY;
    };
  }

  private long count(PhysicalPlan.TableScan scan, long most) {
    ScanSplits splits = TableScanOperator.splitsToCount(scan, factory, List.of());
    return splits.all().size() <= COUNTED_CHUNKS_MAX
        ? new FewRows(factory.context()).count(splits, most)
        : MANY;
  }
}
