package org.orrery.storage.chunk.scan;

import static org.orrery.storage.segment.SegmentFormat.PAGE_BLOCKS_MAX;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.hot.VersionRuns;
import org.orrery.storage.segment.BlockPruner;
import org.orrery.storage.segment.SortColumn;
import org.orrery.storage.segment.SortedBlocks;

/** The blocks of a segment whose statistics allow a row in a scan's ranges. One thread. */
final class UnprunedBlocks {

  /** Testing a block's statistics for more combinations of values costs as much as reading it. */
  private static final int PRUNING_BRANCHES_MAX = 256;

  private final SealedRows rows;
  private final TableSchema schema;
  private final int blockCount;
  private final List<Wanted> wanted;

  /** For each branch of an OR, what it wants. */
  private final List<List<Wanted>> oneOf = new ArrayList<>(0);

  private final long[] candidates = new long[PAGE_BLOCKS_MAX / Long.SIZE];
  private int prunedPage = -1;

  /** What the scan wants of a column that the file has. */
  private record Wanted(int columnId, BlockPruner pruner) {}

  /**
   * No statistics are read yet.
   *
   * @param branches a wanted row is in one of these; none when that is not known
   */
  UnprunedBlocks(
      SealedRows rows,
      TableSchema schema,
      List<ColumnRange> ranges,
      List<ScanRequest.Branch> branches) {
    this.rows = rows;
    this.schema = schema;
    this.blockCount = Math.ceilDiv(rows.rowCount(), Batch.ROWS_MAX);
    this.wanted = wanted(rows, schema, ranges, List.of());
    if (branches.size() <= PRUNING_BRANCHES_MAX || hasSpan(branches.getFirst())) {
      for (ScanRequest.Branch branch : branches) {
        oneOf.add(wanted(rows, schema, branch.ranges(), branch.nullColumns()));
      }
    }
  }

  /** The scan tests such branches one by one, while it finds single values by their hashes. */
  private static boolean hasSpan(ScanRequest.Branch branch) {
    return branch.ranges().stream().anyMatch(each -> !Objects.deepEquals(each.low(), each.high()));
  }

  private static List<Wanted> wanted(
      SealedRows rows, TableSchema schema, List<ColumnRange> ranges, List<Integer> nullColumns) {
    var wanted = new ArrayList<Wanted>();
    for (ColumnRange range : ranges) {
      ColumnSchema column = schema.columns().get(range.column());
      if (rows.hasColumn(column.columnId())) {
        // A search among the blocks of the first sort column leaves few for the others to test.
        int at = isSortedBy(rows, column) ? 0 : wanted.size();
        wanted.add(at, new Wanted(column.columnId(), BlockPruner.of(range, column.kind())));
      }
    }
    for (int position : nullColumns) {
      ColumnSchema column = schema.columns().get(position);
      if (rows.hasColumn(column.columnId())) {
        wanted.add(new Wanted(column.columnId(), BlockPruner.ofNull(column.kind())));
      }
    }
    return wanted;
  }

  private static boolean isSortedBy(SealedRows rows, ColumnSchema column) {
    List<SortColumn> order = rows.meta().sortColumns();
    return !order.isEmpty() && order.getFirst().columnId() == column.columnId();
  }

  /** The first block from one on that is left; the number of blocks if there is none. */
  int next(int block) {
    if (wanted.isEmpty() && oneOf.isEmpty()) {
      return block;
    }
    for (int from = block; from < blockCount; ) {
      int page = from / PAGE_BLOCKS_MAX;
      if (page != prunedPage) {
        prune(page);
      }
      int found = candidate(from % PAGE_BLOCKS_MAX);
      if (found >= 0) {
        return page * PAGE_BLOCKS_MAX + found;
      }
      from = (page + 1) * PAGE_BLOCKS_MAX;
    }
    return blockCount;
  }

  /** False if the rows are sorted by time, or by a column of which fewer values are wanted. */
  boolean mayReadSeries(int count) {
    List<SortColumn> order = rows.meta().sortColumns();
    if (order.isEmpty()
        || wanted.isEmpty()
        || wanted.getFirst().columnId() != order.getFirst().columnId()) {
      return true;
    }
    return order.getFirst().columnId() != rows.meta().timeColumnId()
        && !wanted.getFirst().pruner().wantsFewerThan(count);
  }

  /** How many blocks the statistics leave. */
  int count() {
    int count = 0;
    for (int block = next(0); block < blockCount; block = next(block + 1)) {
      count++;
    }
    return count;
  }

  /** Whether the statistics leave a block. Quick while the blocks ascend. */
  boolean has(int block) {
    if (block / PAGE_BLOCKS_MAX != prunedPage) {
      prune(block / PAGE_BLOCKS_MAX);
    }
    return (candidates[block % PAGE_BLOCKS_MAX / Long.SIZE] & (1L << block)) != 0;
  }

  private void prune(int page) {
    Arrays.fill(candidates, 0);
    VersionRuns.setRange(
        candidates, 0, Math.min(PAGE_BLOCKS_MAX, blockCount - page * PAGE_BLOCKS_MAX));
    for (Wanted each : wanted) {
      if (candidate(0) >= 0) {
        rows.prune(each.columnId(), page, each.pruner(), candidates);
      }
    }
    pruneInOrder(page, wanted, candidates);
    if (!oneOf.isEmpty() && candidate(0) >= 0) {
      keepOfBranches(page);
    }
    prunedPage = page;
  }

  /** Takes out the blocks that only seem to have wanted rows, where a series ends in them. */
  private void pruneInOrder(int page, List<Wanted> conditions, long[] blocks) {
    List<Integer> order = rows.meta().ascendingIds();
    var pruners = new ArrayList<BlockPruner>(order.size());
    int count = 0;
    for (int columnId : order) {
      int position = schema.indexOf(columnId);
      if (position < 0 || !rows.hasColumn(columnId)) {
        break;
      }
      List<Wanted> known = Each.kept(conditions, each -> each.columnId() == columnId);
      if (known.isEmpty()) {
        PhysicalKind kind = schema.columns().get(position).kind();
        pruners.add(BlockPruner.of(new ColumnRange(position, null, null), kind));
      } else {
        pruners.add(known.getFirst().pruner());
        count = pruners.size();
      }
    }
    new SortedBlocks(rows, order).prune(page, pruners.subList(0, count), blocks);
  }

  /** Leaves the candidates that some branch may have rows in. */
  private void keepOfBranches(int page) {
    long[] before = candidates.clone();
    Arrays.fill(candidates, 0);
    for (List<Wanted> branch : oneOf) {
      long[] ofBranch = before.clone();
      for (Wanted each : branch) {
        rows.prune(each.columnId(), page, each.pruner(), ofBranch);
      }
      pruneInOrder(page, branch, ofBranch);
      for (int word = 0; word < candidates.length; word++) {
        candidates[word] |= ofBranch[word];
      }
    }
  }

  /** The first candidate of the page from an entry on, or -1. */
  private int candidate(int from) {
    long bits = candidates[from >> 6] & (-1L << from);
    for (int word = from >> 6; ; bits = candidates[word]) {
      if (bits != 0) {
        return (word << 6) + Long.numberOfTrailingZeros(bits);
      }
      word++;
      if (word == candidates.length) {
        return -1;
      }
    }
  }

  /** Some rows without those of the other blocks. */
  WantedRows among(WantedRows found) {
    return found.where(row -> has(row / Batch.ROWS_MAX));
  }
}
