package org.orrery.storage.chunk.index;

import static org.orrery.storage.segment.SegmentFormat.PAGE_BLOCKS_MAX;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.PhysicalKind;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.data.term.TermKind;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.hot.VersionRuns;
import org.orrery.storage.segment.BlockPages;
import org.orrery.storage.segment.BlockPruner;
import org.orrery.storage.segment.SortedBlocks;

/**
 * What a scan wants of an index: a value, a list or a range for each of its first columns.
 * Immutable.
 *
 * @param index the index's columns
 * @param columns the columns with a range; a prefix of {@code index}, not empty
 * @param ranges the range of each; one without ends stands for NULL
 * @param pruners the same, for blocks
 */
public record KeyRanges(
    List<Integer> index,
    List<ColumnSchema> columns,
    List<ColumnRange> ranges,
    List<BlockPruner> pruners) {

  /** A longer list takes more searches than the rows of a range are likely to cost. */
  private static final int SHORT_LIST_MAX = 64;

  private static final ScanRequest.Branch NO_BRANCH = new ScanRequest.Branch(List.of(), List.of());

  /**
   * The ranges that a scan asks of each index, the most promising first. An index is left out if an
   * earlier one finds the rows of all its ranges as quickly.
   */
  public static List<KeyRanges> of(ScanRequest request) {
    var all = new ArrayList<KeyRanges>(1);
    List<List<Integer>> indexes = request.schema().indexes();
    boolean isAsked = !request.ranges().isEmpty() || !request.lookups().nullColumns().isEmpty();
    for (int i = 0; i < indexes.size() && isAsked; i++) {
      List<Integer> index = indexes.get(i);
      KeyRanges ranges = TermKind.of(index) == null ? of(request, index) : null;
      if (ranges != null) {
        all.add(ranges);
      }
    }
    if (all.size() < 2) {
      return all;
    }
    all.sort(Comparator.comparingInt(KeyRanges::weight).reversed());
    var useful = new ArrayList<KeyRanges>(all.size());
    for (KeyRanges each : all) {
      if (!each.isCoveredBy(useful)) {
        useful.add(each);
      }
    }
    return useful;
  }

  /** The value of a unique key that a scan asks for, if the schema has no index by that key. */
  public static @Nullable KeyRanges ofUnindexedKey(ScanRequest request) {
    List<UniqueKey> keys = request.schema().uniqueKeys();
    for (int i = 0; i < keys.size(); i++) {
      List<Integer> key = keys.get(i).columnIds();
      KeyRanges ranges = request.schema().indexes().contains(key) ? null : of(request, key);
      if (ranges != null && ranges.columns().size() == key.size() && ranges.isOneKey()) {
        return ranges;
      }
    }
    return null;
  }

  /** What each branch of a scan's OR asks of its best index; none unless each branch has one. */
  public static List<KeyRanges> ofBranches(ScanRequest request) {
    if (request.lookups().oneOf().isEmpty()) {
      return List.of();
    }
    var all = new ArrayList<KeyRanges>();
    for (ScanRequest.Branch branch : request.lookups().oneOf()) {
      KeyRanges best = null;
      for (List<Integer> index : request.schema().indexes()) {
        KeyRanges ranges = TermKind.of(index) == null ? of(request, index, branch) : null;
        ranges = ranges == null ? null : ranges.leading();
        if (ranges != null
            && ranges.asksOneOf(branch)
            && (best == null || ranges.weight() > best.weight())) {
          best = ranges;
        }
      }
      if (best == null) {
        return List.of();
      }
      all.add(best);
    }
    return all;
  }

  private boolean asksOneOf(ScanRequest.Branch branch) {
    return ranges.stream()
        .anyMatch(
            range ->
                branch.ranges().contains(range) || branch.nullColumns().contains(range.column()));
  }

  /** What a row of vectors asks of the index by their columns; NULL asks for NULL. */
  public static KeyRanges ofKey(
      List<Integer> index, List<ColumnSchema> columns, Vector[] keys, int row) {
    var ranges = new ArrayList<ColumnRange>(keys.length);
    var pruners = new ArrayList<BlockPruner>(keys.length);
    for (int i = 0; i < keys.length; i++) {
      Object value = keys[i].get(row);
      ranges.add(new ColumnRange(i, value, value));
      pruners.add(pruner(ranges.getLast(), columns.get(i)));
    }
    return new KeyRanges(index, columns, ranges, pruners);
  }

  /** The same with fewer values, at least one, in the list of a column. */
  public KeyRanges withList(int column, List<Object> values) {
    var list =
        new ColumnRange(ranges.get(column).column(), values.getFirst(), values.getLast(), values);
    var newRanges = new ArrayList<>(ranges);
    var newPruners = new ArrayList<>(pruners);
    newRanges.set(column, list);
    newPruners.set(column, pruner(list, columns.get(column)));
    return new KeyRanges(index, columns, newRanges, newPruners);
  }

  /** The same up to the first list or range. */
  public KeyRanges leading() {
    int count = 1;
    while (count < ranges.size() && isOne(count - 1)) {
      count++;
    }
    return count == ranges.size()
        ? this
        : new KeyRanges(
            index, columns.subList(0, count), ranges.subList(0, count), pruners.subList(0, count));
  }

  private static BlockPruner pruner(ColumnRange range, ColumnSchema column) {
    return isNull(range) ? BlockPruner.ofNull(column.kind()) : BlockPruner.of(range, column.kind());
  }

  private boolean isCoveredBy(List<KeyRanges> others) {
    List<Integer> askedIds = index.subList(0, columns.size());
    return Each.any(
        others,
        other ->
            other.index.subList(0, other.boundingCount()).containsAll(askedIds)
                && other.searchCount() <= Math.max(SHORT_LIST_MAX, searchCount()));
  }

  /** The columns up to the first range. Further ones leave out entries only between its ends. */
  private int boundingCount() {
    int count = 1;
    while (count < ranges.size() && isOfValues(count - 1)) {
      count++;
    }
    return count;
  }

  /** How many combinations the values of the lists have. */
  public int searchCount() {
    long count = 1;
    for (int i = 0; i < ranges.size(); i++) {
      List<Object> listed = ranges.get(i).anyOf();
      count = Math.min(Integer.MAX_VALUE, count * (listed == null ? 1 : listed.size()));
    }
    return (int) count;
  }

  private static @Nullable KeyRanges of(ScanRequest request, List<Integer> index) {
    return of(request, index, NO_BRANCH);
  }

  /** What a scan asks of an index for the rows of one branch. */
  private static @Nullable KeyRanges of(
      ScanRequest request, List<Integer> index, ScanRequest.Branch branch) {
    var columns = new ArrayList<ColumnSchema>(index.size());
    var ranges = new ArrayList<ColumnRange>(index.size());
    var pruners = new ArrayList<BlockPruner>(index.size());
    for (int i = 0; i < index.size(); i++) {
      int position = request.schema().indexOf(index.get(i));
      ColumnRange range = rangeOf(branch.ranges(), branch.nullColumns(), position);
      if (range == null) {
        range = rangeOf(request.ranges(), request.lookups().nullColumns(), position);
      }
      if (range == null) {
        break;
      }
      ColumnSchema column = request.schema().columns().get(position);
      columns.add(column);
      ranges.add(range);
      pruners.add(pruner(range, column));
    }
    return columns.isEmpty() ? null : new KeyRanges(index, columns, ranges, pruners);
  }

  private static @Nullable ColumnRange rangeOf(
      List<ColumnRange> ranges, List<Integer> nullColumns, int position) {
    for (int i = 0; i < ranges.size(); i++) {
      ColumnRange range = ranges.get(i);
      if (range.column() == position && (range.low() != null || range.high() != null)) {
        return range;
      }
    }
    return nullColumns.contains(position) ? new ColumnRange(position, null, null) : null;
  }

  private static boolean isNull(ColumnRange range) {
    return range.low() == null && range.high() == null;
  }

  private static boolean isOne(ColumnRange range) {
    Object low = range.low();
    Object high = range.high();
    return isNull(range) || (low != null && high != null && PlainOrder.compare(low, high) == 0);
  }

  /** Whether one value is wanted of a column, which may be NULL. */
  public boolean isOne(int column) {
    return isOne(ranges.get(column));
  }

  /** How much the ranges leave out, roughly: single values, then lists, then ranges and NULL. */
  private int weight() {
    int weight = 0;
    for (ColumnRange range : ranges.subList(0, boundingCount())) {
      if (isOne(range) && !isNull(range)) {
        weight += 8;
      } else if (range.anyOf() != null) {
        weight += 4;
      } else {
        weight += range.low() != null && range.high() != null ? 2 : 1;
      }
    }
    return weight;
  }

  /** Whether all ranges are single values. */
  public boolean isOneKey() {
    return Each.all(ranges, KeyRanges::isOne);
  }

  /** The value that each wanted row has in a column, bit for bit; null when that is not known. */
  public @Nullable Object valueOf(int columnId) {
    for (int i = 0; i < columns.size(); i++) {
      ColumnSchema column = columns.get(i);
      if (column.columnId() == columnId) {
        boolean areAlike =
            column.kind() == PhysicalKind.LONG || column.kind() == PhysicalKind.BYTES;
        return areAlike && isOne(ranges.get(i)) ? ranges.get(i).low() : null;
      }
    }
    return null;
  }

  /** Whether all ranges are single values or lists of them. */
  public boolean isOfValues() {
    return boundingCount() == ranges.size() && isOfValues(ranges.size() - 1);
  }

  /** Whether a column's range is a single value or a list. */
  public boolean isOfValues(int column) {
    return ranges.get(column).anyOf() != null || isOne(column);
  }

  /**
   * The blocks of a file that may have wanted rows, ascending.
   *
   * @param sortedCount by so many of the index's columns each block ascends
   */
  public int[] candidates(BlockPages pages, int blockCount, int sortedCount) {
    var blocks = new int[0];
    var bits = new long[PAGE_BLOCKS_MAX / Long.SIZE];
    for (int first = 0; first < blockCount; first += PAGE_BLOCKS_MAX) {
      int page = first / PAGE_BLOCKS_MAX;
      VersionRuns.setRange(bits, 0, Math.min(PAGE_BLOCKS_MAX, blockCount - first));
      for (int i = 0; i < columns.size(); i++) {
        pages.prune(columns.get(i).columnId(), page, pruners.get(i), bits);
      }
      if (sortedCount > 1) {
        new SortedBlocks(pages, index.subList(0, sortedCount)).prune(page, pruners, bits);
      }
      blocks = moved(bits, first, blocks);
    }
    return blocks;
  }

  /** Some blocks followed by those whose bits are set, which it clears. */
  private static int[] moved(long[] bits, int firstBlock, int[] before) {
    int count = before.length;
    for (long word : bits) {
      count += Long.bitCount(word);
    }
    int[] all = count == before.length ? before : Arrays.copyOf(before, count);
    for (int word = 0, place = before.length; place < count; word++) {
      for (; bits[word] != 0; bits[word] &= bits[word] - 1) {
        all[place++] = firstBlock + word * Long.SIZE + Long.numberOfTrailingZeros(bits[word]);
      }
    }
    return all;
  }

  /**
   * Finds the wanted rows of a block.
   *
   * @param sortedCount by so many columns the block ascends, NULLs last; at least one
   * @param found loses what it had
   */
  public void search(Vector[] keys, int rowCount, int sortedCount, RowStretches found) {
    found.clear();
    search(keys, 0, 0, rowCount, sortedCount, found);
  }

  /** Searches rows that are equal in the columns before one, and so in the order of that one. */
  private void search(
      Vector[] keys, int column, int from, int to, int sortedCount, RowStretches found) {
    BlockPruner pruner = pruners.get(column);
    Vector key = keys[column];
    boolean ordersNext = column + 1 < sortedCount && SortedBlocks.ordersNext(key);
    boolean isByValue = ranges.get(column).anyOf() != null || (ordersNext && !isOne(column));
    int end = pruner.end(key, from, to);
    int row = pruner.next(key, pruner.first(key, from, end), end);
    while (row < end) {
      int behind = isByValue ? behindEqual(key, row, end) : end;
      if (column + 1 == keys.length) {
        found.add(row, behind);
      } else if (ordersNext) {
        search(keys, column + 1, row, behind, sortedCount, found);
      } else {
        test(keys, row, behind, found);
      }
      row = pruner.next(key, behind, end);
    }
  }

  /** The row behind those that equal a row, among ascending values without NULLs. */
  private static int behindEqual(Vector sorted, int row, int to) {
    int low = row + 1;
    int high = to;
    // Equal values are mostly few, so the steps begin small.
    for (int step = 0; low < high; step = Math.min(to, 2 * step + 1)) {
      int middle = low + Math.min(step, (high - low) / 2);
      if (PlainOrder.compare(sorted, middle, sorted, row) == 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private void test(Vector[] keys, int from, int to, RowStretches found) {
    for (int row = from; row < to; row++) {
      if (wants(keys, row)) {
        found.add(row, row + 1);
      }
    }
  }

  /** Whether a row of an index's columns is wanted. */
  public boolean wants(Vector[] keys, int row) {
    for (int i = 0; i < keys.length; i++) {
      if (!pruners.get(i).wants(keys[i], row)) {
        return false;
      }
    }
    return true;
  }
}
