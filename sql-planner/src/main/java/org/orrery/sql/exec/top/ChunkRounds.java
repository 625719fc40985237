package org.orrery.sql.exec.top;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.fragment.ScanSpread;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.Plans.TableSizes;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.exec.sort.SortOperator;

/**
 * All rows of a sort that begins with a large hypertable's time, sorted for a few chunks at a time.
 * So the first rows come soon, and none goes to a file. It serves where portions cannot: where an
 * index may leave few rows or many, and where only the session's thread may compute. Rounds take
 * more chunks while they give few rows.
 */
public final class ChunkRounds implements Operator {
  /**
   * A round should give the rows of so many portions. A scan of fewer than two rounds is sorted at
   * once.
   */
  private static final int PORTIONS_A_ROUND = 4;

  private static final int GROWTH = 8;

  private final PhysicalPlan.Sort sort;
  private final RisingKey key;
  private final Operators factory;
  private final long roundRows;

  /** Times at which chunks begin, in the sort's order. */
  private final List<Long> cuts;

  /** How many stretches between cuts the rounds so far have had, and how many the last one has. */
  private int doneCount;

  private int stretchCount = 1;
  private long rowsOfRound;
  private @Nullable Operator round;

  private ChunkRounds(
      PhysicalPlan.Sort sort, RisingKey key, List<Long> cuts, long roundRows, Operators factory) {
    this.sort = sort;
    this.key = key;
    this.cuts = cuts;
    this.roundRows = roundRows;
    this.factory = factory;
  }

  /** The rows of any sort, in rounds if it suits them. */
  public static Operator orAtOnce(PhysicalPlan.Sort sort, Operators factory) {
    ExecutionContext context = factory.context();
    RisingKey key =
        sort.keys().isEmpty()
                || !context.isParallelSafe()
                || !context.hasTables()
                || Pipelines.joinedScan(sort.input()) == null
            ? null
            : RisingKey.of(sort.input(), sort.keys().getFirst().column(), factory);
    if (key == null || !key.isTime()) {
      return atOnce(sort, factory);
    }
    long roundRows = PORTIONS_A_ROUND * context.session(ScanSpread.class).portionRows();
    List<Long> cuts = roundRows == 0 ? List.of() : cuts(sort, key.scan(), roundRows, factory);
    return cuts.isEmpty()
        ? atOnce(sort, factory)
        : new ChunkRounds(
            sort,
            key,
            sort.keys().getFirst().isDescending() ? cuts.reversed() : cuts,
            roundRows,
            factory);
  }

  private static List<Long> cuts(
      PhysicalPlan.Sort sort, PhysicalPlan.TableScan scan, long roundRows, Operators factory) {
    TableSizes sizes = factory.context();
    double rows = sizes.rowsOf(scan);
    if (rows < 2 * roundRows || scan.indexes().firstOf() != null || !Plans.isRepeatable(sort)) {
      return List.of();
    }
    ScanSplits splits = TableScanOperator.splits(scan, factory);
    // Each round reads the other tables anew.
    return splits.roughRows() < 2 * roundRows || Plans.tableRows(sort, sizes) - rows > roundRows
        ? List.of()
        : splits.betweenChunks(roundRows);
  }

  private static Operator atOnce(PhysicalPlan.Sort sort, Operators factory) {
    return new SortOperator(factory.create(sort.input()), sort, factory.context());
  }

  @Override
  public @Nullable Batch next() {
    Batch batch = round == null ? null : round.next();
    while (batch == null && doneCount <= cuts.size()) {
      if (round != null) {
        round.close();
        stretchCount =
            Math.clamp(
                stretchCount * roundRows / Math.max(1, rowsOfRound), 1, GROWTH * stretchCount);
      }
      round = begin();
      batch = round.next();
    }
    rowsOfRound += batch == null ? 0 : batch.size();
    return batch;
  }

  private Operator begin() {
    boolean isDescending = sort.keys().getFirst().isDescending();
    PhysicalPlan.TableScan scan = key.scan();
    if (doneCount > 0) {
      scan = beside(scan, cuts.get(doneCount - 1), !isDescending);
    }
    doneCount += stretchCount;
    if (doneCount <= cuts.size()) {
      scan = beside(scan, cuts.get(doneCount - 1), isDescending);
    }
    rowsOfRound = 0;
    return atOnce(new PhysicalPlan.Sort(key.with(sort.input(), scan, null), sort.keys()), factory);
  }

  /** A scan's rows from a cut on, or those before it. */
  private PhysicalPlan.TableScan beside(PhysicalPlan.TableScan scan, long cut, boolean areLater) {
    return key.before(scan, areLater ? cut - 1 : cut, areLater);
  }

  @Override
  public void close() {
    doneCount = cuts.size() + 1;
    if (round != null) {
      round.close();
    }
  }
}
