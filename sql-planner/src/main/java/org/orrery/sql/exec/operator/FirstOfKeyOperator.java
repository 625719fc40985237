package org.orrery.sql.exec.operator;

import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.fragment.PortableReader;
import org.orrery.sql.exec.fragment.PortableWriter;
import org.orrery.sql.exec.group.DistinctOnOperator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.portion.GroupTrial;
import org.orrery.sql.exec.rows.BatchBytes;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.SpillFile;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeyFilterOperator;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.sql.exec.sort.SortedRows;
import org.orrery.sql.exec.spool.SpillScanOperator;
import org.orrery.sql.exec.spool.StoredRowsOperator;
import org.orrery.sql.exec.spread.PartReader;
import org.orrery.sql.exec.spread.Sample;
import org.orrery.sql.exec.top.FirstRowByKey;

/**
 * DISTINCT ON over a sort: the first row of each key, in order. Keeps one row a key instead of
 * sorting all rows; large table scans are read in parts, also those of a union. When the heap is
 * short of room for the keys, the rows found so far go to a file, which is sorted at the end.
 */
final class FirstOfKeyOperator implements Operator, PartReader<FirstRowByKey> {

  private final PhysicalPlan.DistinctOn distinct;
  private final PhysicalPlan.Sort sort;
  private final OperatorFactory factory;
  private final @Nullable GroupTrial trial;

  /** Filters on the keys, which the input gets. A key that fails one may get a wrong row. */
  private List<KeyFilter> filters = List.of();

  private final Queue<QueryMemory.Share> memories = new ConcurrentLinkedQueue<>();
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable SortedRows sorted;

  /** False where the rows are for another node, which takes them all at once. */
  private boolean maySpill;

  /** Rows that were the first of their keys when memory ran short. Written under {@link #lock}. */
  private @Nullable SpillFile file;

  private @Nullable Operator ofFile;

  /** The first rows of a union's earlier parts, until the next part's first reader takes them. */
  private final AtomicReference<@Nullable FirstRowByKey> begun = new AtomicReference<>();

  /** Whether threads would only add the work of merging. These count while there is one reader. */
  private boolean hasManyKeys;

  private long rowsRead;

  /** The keys that all readers have found. */
  private final AtomicLong addedKeys = new AtomicLong();

  FirstOfKeyOperator(
      PhysicalPlan.DistinctOn distinct, PhysicalPlan.Sort sort, OperatorFactory factory) {
    this.distinct = distinct;
    this.sort = sort;
    this.factory = factory;
    this.trial = factory.portioning.trialOf(distinct);
  }

  /** The first rows of the keys that pass some filters. */
  static Operator ofKeys(
      PhysicalPlan.DistinctOn distinct,
      PhysicalPlan.Sort sort,
      List<KeyFilter> filters,
      OperatorFactory factory) {
    var first = new FirstOfKeyOperator(distinct, sort, factory);
    first.filters = filters;
    return new KeyFilterOperator(first, filters);
  }

  @Override
  public @Nullable Batch next() {
    if (sorted == null && ofFile == null) {
      maySpill = true;
      Operator few =
          !filters.isEmpty()
              ? null
              : WideRows.candidates(
                  sort,
                  distinct.keys(),
                  1,
                  factory,
                  narrow ->
                      new FirstOfKeyOperator(
                          new PhysicalPlan.DistinctOn(narrow, distinct.keys()), narrow, factory));
      FirstRowByKey first = few == null ? readAll() : read(few);
      if (isGivenUp()) {
        return null;
      }
      if (file == null) {
        sorted = first.sorted(sort.keys(), factory.context());
      } else {
        ofFile = firstRowsOf(spill(first));
        memories.forEach(QueryMemory.Share::close);
      }
    }
    return sorted == null ? Objects.requireNonNull(ofFile).next() : sorted.next();
  }

  private boolean isGivenUp() {
    return trial != null && trial.isGivenUp();
  }

  private SpillFile spill(FirstRowByKey first) {
    RowStore.Reader rows = first.rows().reader();
    lock.lock();
    try {
      if (file == null) {
        file = factory.context().memory().files().create(sort.types());
      }
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        file.append(batch);
      }
      return file;
    } finally {
      lock.unlock();
    }
  }

  /** Sorts twice, since rows of many keys lose their order while the first ones are picked. */
  private Operator firstRowsOf(SpillFile rows) {
    rows.finish();
    ExecutionContext context = factory.context();
    var all = new SortOperator(new SpillScanOperator(rows), sort, context);
    return new SortOperator(new DistinctOnOperator(all, distinct, context), sort, context);
  }

  @Override
  public FirstRowByKey readAll() {
    return readAll(sort.input(), false);
  }

  private FirstRowByKey readAll(PhysicalPlan rows, boolean isPart) {
    UnionParts parts = UnionParts.of(rows, factory);
    if (parts == null) {
      try (var input = new SharedInput(rows, factory, filters, null)) {
        if (trial != null) {
          trial.reads(input);
        }
        ScanSplits splits = input.splits();
        if (splits == null) {
          // A window's order decides among rows that the sort leaves equal.
          return read(input.start());
        }
        if (isPart) {
          splits.shareOnce(() -> !hasManyKeys);
        }
        return ParallelParts.read(input, this);
      }
    }
    for (PhysicalPlan part = parts.next(); part != null; part = parts.next()) {
      // The next reader counts what is left of the earlier ones' rows.
      memories.forEach(QueryMemory.Share::close);
      memories.clear();
      begun.set(readAll(part, true));
    }
    return Objects.requireNonNull(begun.getAndSet(null));
  }

  @Override
  public PhysicalPlan over(PhysicalPlan input) {
    return new PhysicalPlan.DistinctOn(new PhysicalPlan.Sort(input, sort.keys()), distinct.keys());
  }

  @Override
  public boolean isWorthSharing(Sample sample) {
    long keys = addedKeys.get();
    return (trial == null || !trial.mayEnd(keys, rowsRead))
        && sample.paysForGroups(keys * sort.types().size());
  }

  @Override
  public FirstRowByKey merge(List<FirstRowByKey> parts) {
    FirstRowByKey all = parts.getFirst();
    if (!isGivenUp()) {
      List<FirstRowByKey> fewer =
          PairMerges.of(parts, factory.context(), FirstRowByKey::keyCount, FirstRowByKey::merge);
      fewer.subList(1, fewer.size()).forEach(all::merge);
    }
    return all;
  }

  @Override
  public void write(FirstRowByKey result, PortableWriter target) {
    BatchBytes.writeAll(result.rows(), target.sink());
  }

  @Override
  public FirstRowByKey decode(PortableReader source) {
    return read(new StoredRowsOperator(BatchBytes.readAll(sort.types(), source.source())));
  }

  @Override
  public FirstRowByKey read(Operator input) {
    QueryMemory.Share memory = factory.context().memory().heapShare("A sort");
    memories.add(memory);
    FirstRowByKey first = begun.getAndSet(null);
    long ownRows = 0;
    try (input) {
      if (first == null) {
        first = new FirstRowByKey(distinct.keys(), sort.keys(), sort.types());
      } else {
        memory.set(first.retainedBytes());
      }
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        factory.context().checkCancelled();
        long keysBefore = first.keyCount();
        first.addForSort(batch);
        addedKeys.addAndGet(first.keyCount() - keysBefore);
        memory.set(first.retainedBytes());
        rowsRead += batch.size();
        ownRows += batch.size();
        if (trial != null && trial.endsAt(first.keyCount(), ownRows, memory)) {
          break;
        }
        hasManyKeys = file != null || ParallelParts.areMany(first.keyCount(), rowsRead);
        if (maySpill && memory.isTight()) {
          var _ = spill(first);
          first = new FirstRowByKey(distinct.keys(), sort.keys(), sort.types());
          memory.set(0);
        }
      }
    }
    return first;
  }

  @Override
  public void close() {
    sorted = null;
    if (ofFile != null) {
      ofFile.close();
    }
    if (file != null) {
      file.close();
    }
    memories.forEach(QueryMemory.Share::close);
  }
}
