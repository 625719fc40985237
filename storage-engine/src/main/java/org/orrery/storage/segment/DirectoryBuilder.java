package org.orrery.storage.segment;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.Invariant;
import org.orrery.data.LongVector;
import org.orrery.storage.codec.ColumnEncoder;
import org.orrery.storage.codec.EncodeBuffer;

/** Collects the block directory while a segment is written. */
final class DirectoryBuilder {

  /** One page: the statistics of each column and the rows of each block. */
  private record Page(ColumnStatistics[] columns, LongVector blockRows) {}

  /** Blocks that a page has room for at first: most segments are small. */
  private static final int PAGE_BLOCKS_FIRST = 8;

  private final List<SegmentColumn> columns;
  private final List<Page> pages = new ArrayList<>();
  private Page page;
  private int capacity;
  private int entry;
  private int blockCount;

  DirectoryBuilder(List<SegmentColumn> columns) {
    this.columns = columns;
    page = newPage();
  }

  private Page newPage() {
    var statistics = new ColumnStatistics[columns.size()];
    for (int c = 0; c < statistics.length; c++) {
      statistics[c] = new ColumnStatistics(columns.get(c), PAGE_BLOCKS_FIRST);
    }
    capacity = PAGE_BLOCKS_FIRST;
    return new Page(statistics, new LongVector(SegmentFormat.PAGE_BLOCKS_MAX));
  }

  private void grow() {
    capacity = SegmentFormat.PAGE_BLOCKS_MAX;
    for (int c = 0; c < page.columns.length; c++) {
      page.columns[c] = page.columns[c].grown(entry, capacity);
    }
  }

  int blockCount() {
    return blockCount;
  }

  /** How many blocks the next row group may have; row groups never straddle pages. */
  int groupBlocksMax() {
    return SegmentFormat.ROW_GROUP_BLOCKS_MAX - entry % SegmentFormat.ROW_GROUP_BLOCKS_MAX;
  }

  /** Adds a row group, whose columns lie one behind the other from an offset of the file on. */
  void add(RowGroup group, long fileOffset) {
    int count = group.blockCount();
    Invariant.check(count <= groupBlocksMax(), "too many blocks in a row group");
    if (entry + count > capacity) {
      grow();
    }
    long offset = fileOffset;
    for (int c = 0; c < page.columns.length; c++) {
      ColumnStatistics statistics = page.columns[c];
      statistics.copy(group.statistics(c), count, entry);
      for (int i = entry; i < entry + count; i++) {
        statistics.setLocation(
            i, offset + statistics.offset(i), statistics.length(i), statistics.crc(i));
      }
      offset += group.buffer(c).size();
    }
    for (int block = 0; block < count; block++) {
      page.blockRows.setLong(entry++, group.rowsOf(block));
    }
    blockCount += count;
    if (entry == SegmentFormat.PAGE_BLOCKS_MAX) {
      pages.add(page);
      page = newPage();
      entry = 0;
    }
  }

  private void endPages() {
    if (entry > 0) {
      pages.add(page);
      entry = 0;
    }
  }

  private int entriesOf(int pageIndex) {
    return Math.min(
        SegmentFormat.PAGE_BLOCKS_MAX, blockCount - pageIndex * SegmentFormat.PAGE_BLOCKS_MAX);
  }

  /** Appends the DIRECTORY section; no blocks may follow. */
  void encode(ColumnEncoder encoder, EncodeBuffer target) {
    endPages();
    target.putInt(pages.size());
    target.putInt(columns.size());
    int lengthsAt = target.size();
    int lengths = pages.size() * (1 + columns.size());
    for (int i = 0; i < lengths; i++) {
      target.putInt(0);
    }
    int at = lengthsAt;
    for (int p = 0; p < pages.size(); p++) {
      int start = target.size();
      encoder.encode(pages.get(p).blockRows, 0, entriesOf(p), target);
      target.setInt(at, target.size() - start);
      at += Integer.BYTES;
      for (ColumnStatistics statistics : pages.get(p).columns) {
        start = target.size();
        statistics.encode(entriesOf(p), encoder, target);
        target.setInt(at, target.size() - start);
        at += Integer.BYTES;
      }
    }
  }

  private ColumnStatistics total(int column) {
    var total = new ColumnStatistics(columns.get(column), 1);
    boolean isFirst = true;
    for (int p = 0; p < pages.size(); p++) {
      for (int i = 0; i < entriesOf(p); i++) {
        StatisticsCollector.merge(pages.get(p).columns[column], i, isFirst, total);
        isFirst = false;
      }
    }
    return total;
  }

  /** Appends the SUMMARY section, after {@link #encode}. */
  void encodeSummary(ColumnEncoder encoder, EncodeBuffer target) {
    for (int c = 0; c < columns.size(); c++) {
      int lengthAt = target.size();
      target.putInt(0);
      total(c).encode(1, encoder, target);
      target.setInt(lengthAt, target.size() - lengthAt - Integer.BYTES);
    }
  }

  /** Statistics of whole columns, after {@link #encode}. */
  List<BlockStats> summaries(long rows) {
    var summaries = new ArrayList<BlockStats>(columns.size());
    for (int c = 0; c < columns.size(); c++) {
      summaries.add(total(c).toBlockStats(0, rows));
    }
    return summaries;
  }
}
