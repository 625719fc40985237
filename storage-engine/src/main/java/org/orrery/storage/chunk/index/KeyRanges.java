package org.orrery.storage.chunk.index;

import static org.orrery.storage.segment.SegmentFormat.PAGE_BLOCKS_MAX;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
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
 * What a scan wants of an index: ranges of its first columns, all but the last of them single
 * values. Immutable.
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

  private static final int LIST_WEIGHT = 4;
  private static final ScanRequest.Branch NO_BRANCH = new ScanRequest.Branch(List.of(), List.of());

  /**
   * The ranges that a scan asks of each index, the longest usable prefixes first. Behind the best
   * come only indexes that are asked for values or lists of other columns.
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
    var useful = new ArrayList<>(all.subList(0, 1));
    for (KeyRanges each : all) {
      if (each.weight() >= LIST_WEIGHT && !each.isCoveredBy(useful)) {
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

  /** The same with fewer values, at least one, in the list of the last column. */
  public KeyRanges withLast(List<Object> values) {
    var last =
        new ColumnRange(ranges.getLast().column(), values.getFirst(), values.getLast(), values);
    var newRanges = new ArrayList<>(ranges);
    var newPruners = new ArrayList<>(pruners);
    newRanges.set(ranges.size() - 1, last);
    newPruners.set(ranges.size() - 1, pruner(last, columns.getLast()));
    return new KeyRanges(index, columns, newRanges, newPruners);
  }

  private static BlockPruner pruner(ColumnRange range, ColumnSchema column) {
    return isNull(range) ? BlockPruner.ofNull(column.kind()) : BlockPruner.of(range, column.kind());
  }

  /** Whether one of the other indexes is asked for all columns that this one is asked for. */
  private boolean isCoveredBy(List<KeyRanges> others) {
    for (KeyRanges other : others) {
      if (other.askedIds().containsAll(askedIds())) {
        return true;
      }
    }
    return false;
  }

  private List<Integer> askedIds() {
    return index.subList(0, columns.size());
  }

  /**
   * What a scan asks of an index for each value of a list, where it asks for the columns behind the
   * list too. None when no index has such columns, or when that takes more searches.
   */
  public static List<KeyRanges> ofCombinations(ScanRequest request, int searchesMax) {
    List<KeyRanges> best = List.of();
    for (List<Integer> index : request.schema().indexes()) {
      KeyRanges first = index.size() > 1 && TermKind.of(index) == null ? of(request, index) : null;
      List<KeyRanges> each = first == null ? List.of() : first.byValues(request, searchesMax);
      if (!each.isEmpty()
          && (best.isEmpty() || each.getFirst().weight() > best.getFirst().weight())) {
        best = each;
      }
    }
    return best;
  }

  private List<KeyRanges> byValues(ScanRequest request, int searchesMax) {
    ColumnRange last = ranges.getLast();
    List<Object> listed = last.anyOf();
    if (listed == null || columns.size() == index.size() || listed.size() > searchesMax) {
      return List.of();
    }
    var all = new ArrayList<KeyRanges>();
    for (Object value : listed) {
      var values = new ArrayList<>(ranges);
      values.set(values.size() - 1, new ColumnRange(last.column(), value, value));
      KeyRanges longer = of(request, index, new ScanRequest.Branch(values, List.of()));
      if (longer == null
          || longer.columns.size() == columns.size()
          || (long) longer.searches() * listed.size() > searchesMax) {
        return List.of();
      }
      List<KeyRanges> further = longer.byValues(request, searchesMax / listed.size());
      all.addAll(further.isEmpty() ? List.of(longer) : further);
    }
    return all;
  }

  private int searches() {
    List<Object> listed = ranges.getLast().anyOf();
    return listed == null ? 1 : listed.size();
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
      if (!isOne(range)) {
        break;
      }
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

  /** How much the ranges leave out, roughly: single values, then lists, then ranges and NULL. */
  private int weight() {
    int weight = 0;
    for (ColumnRange range : ranges) {
      if (isOne(range) && !isNull(range)) {
        weight += 8;
      } else if (range.anyOf() != null) {
        weight += LIST_WEIGHT;
      } else {
        weight += range.low() != null && range.high() != null ? 2 : 1;
      }
    }
    return weight;
  }

  /** Whether all ranges are single values. */
  public boolean isOneKey() {
    return isOne(ranges.getLast());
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
    return isOneKey() || ranges.getLast().anyOf() != null;
  }

  /**
   * The blocks of a page that may have wanted rows, as bits.
   *
   * @param blockCount of the whole file
   * @param sortedCount by so many of the index's columns each block ascends
   */
  public long[] candidates(BlockPages pages, int page, int blockCount, int sortedCount) {
    var candidates = new long[PAGE_BLOCKS_MAX / Long.SIZE];
    VersionRuns.setRange(
        candidates, 0, Math.min(PAGE_BLOCKS_MAX, blockCount - page * PAGE_BLOCKS_MAX));
    for (int i = 0; i < columns.size(); i++) {
      pages.prune(columns.get(i).columnId(), page, pruners.get(i), candidates);
    }
    if (sortedCount > 1) {
      new SortedBlocks(pages, index.subList(0, sortedCount)).prune(page, pruners, candidates);
    }
    return candidates;
  }

  /**
   * The rows of a block among which the wanted ones are.
   *
   * @param sorted the last of the columns in whose order these rows are
   */
  public record Stretch(int from, int to, int sorted) {}

  /**
   * Searches a block, one column after the other: rows that have one value of a column are in the
   * order of the next.
   *
   * @param sortedCount by so many columns the block ascends, NULLs last; at least one
   */
  public Stretch search(Vector[] keys, int rowCount, int sortedCount) {
    int from = 0;
    int to = rowCount;
    for (int i = 0; ; i++) {
      BlockPruner pruner = pruners.get(i);
      to = pruner.end(keys[i], from, to);
      from = pruner.first(keys[i], from, to);
      while (pruner.wantsNull() && from < to && !keys[i].isNull(from)) {
        from++;
      }
      if (i + 1 == sortedCount || !SortedBlocks.ordersNext(keys[i])) {
        return new Stretch(from, to, i);
      }
    }
  }

  /** The next row of a stretch that may be wanted, after one that is not. */
  public int after(Vector[] keys, Stretch stretch, int row) {
    return stretch.sorted + 1 == keys.length
        ? pruners.getLast().after(keys[stretch.sorted], row, stretch.to)
        : row + 1;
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
