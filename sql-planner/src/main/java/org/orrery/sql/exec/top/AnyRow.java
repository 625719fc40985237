package org.orrery.sql.exec.top;

import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.term.TermKind;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.scan.LookupBudget;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.api.OrderedScan;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.schema.TableSchema;

/**
 * One batch of a scan by a key, for a reader that needs any one row. A plain scan finds all rows of
 * the key before it gives the first; here the index is read only up to that row.
 */
public final class AnyRow implements Operator {

  /** When a filter rejects so many rows of the key, a plain scan takes over. */
  private static final int LOOKUPS_MAX = 256;

  private final PhysicalPlan plan;
  private final Operators factory;
  private final ScanSplits splits;
  private final IndexOrder order;
  private final LookupBudget budget =
      new LookupBudget(1, Long.MAX_VALUE, Long.MAX_VALUE, LOOKUPS_MAX);
  private @Nullable OrderedScan opened;
  private @Nullable Operator rows;
  private boolean hasBegun;

  private AnyRow(PhysicalPlan plan, Operators factory, ScanSplits splits, List<Integer> index) {
    this.plan = plan;
    this.factory = factory;
    this.splits = splits;
    this.order = new IndexOrder(index, 0, false, List.of(), false, 1);
  }

  /** Some rows of a plan, if it has any; null when no index has just the rows of its bounds. */
  public static @Nullable Operator of(PhysicalPlan plan, Operators factory) {
    PhysicalPlan.TableScan scan = Pipelines.scan(plan);
    List<Integer> index = scan == null ? null : index(scan);
    return scan == null || index == null || !Pipelines.mayReadAgain(plan)
        ? null
        : new AnyRow(plan, factory, TableScanOperator.splits(scan, factory), index);
  }

  private static @Nullable List<Integer> index(PhysicalPlan.TableScan scan) {
    ScanIndexes.Asked asked = scan.indexes().asked();
    TableSchema table = scan.table();
    if (scan.bounds().isEmpty()
        || !asked.terms().isEmpty()
        || !asked.nullColumns().isEmpty()
        || !asked.oneOf().isEmpty()
        || asked.tids() != null
        || scan.isByKey()) {
      return null;
    }
    // Statistics rule most chunks out for a rare value, where each index file would be searched.
    List<List<Integer>> indexes =
        table.partitioning() == null ? table.indexes() : List.of(table.sortColumnIds());
    for (List<Integer> index : indexes) {
      if (!index.isEmpty() && TermKind.of(index) == null && hasAllBounds(scan, index)) {
        return index;
      }
    }
    return null;
  }

  /** Whether the bounds are single values of an index's first columns, and a range of the next. */
  private static boolean hasAllBounds(PhysicalPlan.TableScan scan, List<Integer> index) {
    int fixed = fixedCount(scan, index);
    for (Bound bound : scan.bounds()) {
      int place = index.indexOf(columnId(scan, bound));
      if (place < 0 || place > fixed) {
        return false;
      }
    }
    return fixed > 0;
  }

  private static int fixedCount(PhysicalPlan.TableScan scan, List<Integer> index) {
    int count = 0;
    while (count < index.size() && scan.isFixed(scan.table().indexOf(index.get(count)))) {
      count++;
    }
    return count;
  }

  private static int columnId(PhysicalPlan.TableScan scan, Bound bound) {
    return scan.table().columns().get(bound.column()).columnId();
  }

  @Override
  public @Nullable Batch next() {
    ScanRequest request = splits.request();
    if (hasBegun || request == null) {
      return null;
    }
    hasBegun = true;
    // Chunks ascend, and the newest is the likeliest to have a row.
    Iterator<Split> chunks = splits.all().reversed().iterator();
    Batch batch = null;
    while (batch == null && chunks.hasNext()) {
      List<Split> chunk = List.of(chunks.next());
      batch = budget.isSpent() ? null : inOrder(request, chunk);
      if (batch == null && (opened == null || budget.isSpent())) {
        batch = first(new ScanSplits(request, chunk, null, splits.reads()));
      }
      if (batch == null) {
        close();
      }
    }
    return batch;
  }

  /** Leaves {@link #opened} null when a chunk has not the order at hand. */
  private @Nullable Batch inOrder(ScanRequest request, List<Split> chunk) {
    try {
      opened = factory.context().access().openInOrder(request, chunk, order);
      if (opened == null) {
        return null;
      }
      var one = new ScanSplits(request, chunk, budget, splits.reads());
      one.begin(opened);
      budget.watch(one);
      return first(one);
    } catch (OrreryException e) {
      // An index is not needed: damage in a table's own rows is met again.
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      close();
      return null;
    }
  }

  private @Nullable Batch first(ScanSplits chunk) {
    if (rows != null) {
      rows.close();
    }
    rows = Pipelines.create(plan, factory, chunk);
    return rows.next();
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
      rows = null;
    }
    if (opened != null) {
      opened.close();
      opened = null;
    }
  }
}
