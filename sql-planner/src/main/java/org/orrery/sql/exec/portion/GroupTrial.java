package org.orrery.sql.exec.portion;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.HelpingThreads;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.scan.ScanSplits;

/**
 * Runs a plan over a grouping as a whole, which is best for few groups. If they soon prove many,
 * the grouping gives up before its first row, and {@link SharedPortions} run the plan again.
 */
public final class GroupTrial implements Operator {
  /** A grouping that has read one of so many parts of its table goes on. */
  private static final int READ_DIVISOR = 3;

  /** With more rows for each group, the table of groups costs less than portions do. */
  private static final int ROWS_A_GROUP_MAX = 16;

  /** As many groups as so many portions have rows are too many in any case. */
  private static final int PORTIONS_OF_GROUPS = 3;

  /** Few groups are large too if their states keep all values, as those of counters do. */
  private static final int BYTES_A_PORTION_ROW = 384;

  private final SeparablePlan plan;
  private final long portionRows;
  private final Portioning.Factory factory;
  private @Nullable Operator rows;
  private @Nullable ScanSplits splits;
  private long scannedBefore;

  /** What the query held at the first rows, such as the tables of joins. */
  private long bytesBefore = Long.MAX_VALUE;

  private volatile boolean isDecided;
  private volatile @Nullable CutScan cut;

  GroupTrial(SeparablePlan plan, long portionRows, Portioning.Factory factory) {
    this.plan = plan;
    this.portionRows = portionRows;
    this.factory = factory;
  }

  SeparablePlan plan() {
    return plan;
  }

  /**
   * Whether a reader is to stop. The session's thread decides for all.
   *
   * @param rowCount the rows that it has added to its groups
   */
  public boolean endsAt(long groupCount, long rowCount, QueryMemory.Share memory) {
    if (!isDecided
        && !HelpingThreads.isHelping()
        && (isLarge(memory) || areMany(groupCount, rowCount))) {
      isDecided = true;
      ExecutionContext context = factory.context();
      CutScan found =
          splits == null || splits.hasPieces()
              ? null
              : CutScan.of(plan, splits, portionRows, context);
      if (found != null
          && found.portions().size() >= CutScan.PORTIONS_MIN
          && (context.scannedRows() - scannedBefore) * READ_DIVISOR < found.rows()) {
        cut = found;
      }
    }
    return isGivenUp();
  }

  /** Whether the states of the session's thread are large, or those of many threads together. */
  private boolean isLarge(QueryMemory.Share memory) {
    long allBytes = factory.context().memory().bytes();
    bytesBefore = Math.min(bytesBefore, allBytes);
    long bytes = Math.max(memory.bytes(), (allBytes - bytesBefore) / 2);
    return plan.scan().indexes().firstOf() == null
        && (bytes >= portionRows * BYTES_A_PORTION_ROW || !memory.mayDouble());
  }

  /** Notes the grouping's input, before it is read. */
  public void reads(PortionSource source) {
    splits = source.plannedSplits();
  }

  private boolean areMany(long groupCount, long rowCount) {
    return groupCount >= PORTIONS_OF_GROUPS * portionRows
        || (2 * groupCount >= portionRows && haveFewRows(groupCount, rowCount));
  }

  /** Storage may give only the first rows of keys, which are few for each group. */
  private boolean haveFewRows(long groupCount, long rowCount) {
    return rowCount <= ROWS_A_GROUP_MAX * groupCount && plan.scan().indexes().firstOf() == null;
  }

  /** Whether groups that go on like these will end the trial, so that no node should begin. */
  public boolean mayEnd(long groupCount, long rowCount) {
    return isGivenUp() || (!isDecided && haveFewRows(groupCount, rowCount));
  }

  /** The portions, if the grouping has given up. */
  @Nullable CutScan cut() {
    return cut;
  }

  /** Whether the grouping must give no rows. */
  public boolean isGivenUp() {
    return cut != null;
  }

  @Override
  public @Nullable Batch next() {
    if (rows != null) {
      return rows.next();
    }
    ExecutionContext context = factory.context();
    scannedBefore = context.scannedRows();
    rows = factory.with(context, Portioning.of(this)).create(plan.plan());
    Batch first = rows.next();
    if (!isGivenUp()) {
      return first;
    }
    Invariant.check(first == null, "a separable plan makes rows of no groups");
    PlanMeasures measures = context.measures();
    if (measures != null) {
      measures.forget(plan.plan());
    }
    return null;
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
  }
}
