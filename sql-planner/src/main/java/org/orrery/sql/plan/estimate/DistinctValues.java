package org.orrery.sql.plan.estimate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.ReadWaits;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.PlainOrder;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.schema.TableSchema;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Estimates how many different values a column has, and how long they are, from a sample of its
 * blocks. A count is kept until the table has doubled or halved, so no ANALYZE is needed.
 * Thread-safe.
 *
 * <p>Rows in one block resemble each other, so a value counts once for each block that it is in
 * (Chaudhuri, Das and Srivastava, 2004). The estimator is the first-order jackknife of Haas and
 * Stokes (1998): many values in one block only mean many more outside the sample. The times of a
 * hypertable are counted for the sampled chunks' ranges, since other ranges have other times.
 */
public final class DistinctValues {

  private static final Logger LOG = LoggerFactory.getLogger(DistinctValues.class);

  /** Plans over smaller tables are fast in any order. */
  private static final double ROWS_MIN = 2_000;

  private static final int BLOCKS_MAX = 32;
  private static final int CHUNKS_MAX = 8;

  /** So many series are looked up, if a hypertable has so many ranges of time. */
  private static final int PROBES = 16;

  private static final int RANGES_MIN = 4;
  private static final int PROBED_BLOCKS_MAX = 16 * PROBES;

  /** A sample of long values ends early. */
  private static final long SAMPLE_BYTES_MAX = 4L << 20;

  /** With more counts than this, as after many dropped tables, all are forgotten. */
  private static final int KEPT_MAX = 10_000;

  /** Steps by the golden ratio keep the samples of chunks from meeting the same series. */
  private static final double PHASE_STEP = 0.618_033_988_75;

  /**
   * A sample that has failed for want of another node or of rows is tried again after this time.
   */
  private static final long RETRY_NANOS = 60_000_000_000L;

  private final TableAccess tables;
  private final Clock clock;
  private final Map<Column, Count> counts;
  private final Map<Column, Count> widths;

  /** The open transaction whose rows count too; 0 for none. */
  private final long transactionId;

  /**
   * What a sample is of.
   *
   * @param writer the open transaction that has added most of the table's rows; 0 for none
   */
  private record Column(long storageId, int columnId, long writer) {}

  private record Count(double values, double nullShare, double rows, OptionalLong retryNanos) {
    Count(double values, double nullShare, double rows) {
      this(values, nullShare, rows, OptionalLong.empty());
    }

    boolean isOutdated(double rowsNow, Clock clock) {
      return rowsNow > 2 * rows
          || 2 * rowsNow < rows
          || (retryNanos.isPresent() && clock.nanos() - retryNanos.getAsLong() > 0);
    }
  }

  /** Counts in the committed rows of these tables. */
  public DistinctValues(TableAccess tables, Clock clock) {
    this.tables = tables;
    this.clock = clock;
    this.counts = new ConcurrentHashMap<>();
    this.widths = new ConcurrentHashMap<>();
    this.transactionId = 0;
  }

  private DistinctValues(DistinctValues committed, long transactionId) {
    this.tables = committed.tables;
    this.clock = committed.clock;
    this.counts = committed.counts;
    this.widths = committed.widths;
    this.transactionId = transactionId;
  }

  /** The same with the rows of an open transaction. Only its own statements may ask. */
  public DistinctValues seenBy(long writer) {
    return new DistinctValues(this, writer);
  }

  private double rowsOf(TableSchema table) {
    return tables.rowsEstimate(table.storageId(), transactionId);
  }

  /** The values of a column, given by its position in the schema; 0 when they are not known. */
  public double of(TableSchema table, int column, SqlType type) {
    return count(table, column, type).values;
  }

  /** The share of a column's rows that are NULL; 0 when it is not known. */
  public double nullShare(TableSchema table, int column, SqlType type) {
    return count(table, column, type).nullShare;
  }

  /**
   * The bytes that a row has in the strings of some columns, on average; 0 when that is not known.
   */
  public double width(TableSchema table, List<Integer> columns) {
    double rows = -1;
    double bytes = 0;
    for (int column : columns) {
      if (table.columns().get(column).kind() == PhysicalKind.BYTES) {
        rows = rows < 0 ? rowsOf(table) : rows;
        bytes += rows < ROWS_MIN ? 0 : length(table, column, rows);
      }
    }
    return bytes;
  }

  /** The average length of a column's strings, also in a small table; 0 when it is not known. */
  public double length(TableSchema table, int column) {
    double rows = rowsOf(table);
    return rows == 0 ? 0 : length(table, column, rows);
  }

  private double length(TableSchema table, int column, double rows) {
    return measured(table, column, rows, widths, Lengths::new).values;
  }

  private Count count(TableSchema table, int column, SqlType type) {
    double rows = rowsOf(table);
    return rows < ROWS_MIN
        ? new Count(0, 0, rows)
        : measured(table, column, rows, counts, () -> new Values(type));
  }

  private Count measured(
      TableSchema table,
      int column,
      double rows,
      Map<Column, Count> kept,
      Supplier<Sample> sample) {
    boolean isOwn = transactionId != 0 && rows > 2 * tables.rowsEstimate(table.storageId());
    long writer = isOwn ? transactionId : 0;
    var key = new Column(table.storageId(), table.columns().get(column).columnId(), writer);
    Count known = kept.get(key);
    if (known == null || known.isOutdated(rows, clock)) {
      known = sampled(table, column, sample.get(), rows, writer);
      if (kept.size() >= KEPT_MAX) {
        kept.clear();
      }
      kept.put(key, known);
    }
    return known;
  }

  private Count sampled(TableSchema table, int column, Sample sample, double rows, long writer) {
    try (Transaction transaction = tables.begin(Transaction.Isolation.READ_COMMITTED)) {
      var snapshot = new Snapshot(transaction.snapshot().readTimestamp(), writer);
      var request = new ScanRequest(table, new int[] {column}, snapshot, List.of(), null);
      List<Split> splits = tables.splits(request);
      int blocksMax = sample.blocksMax();
      int chunkCount = Math.min(Math.min(CHUNKS_MAX, blocksMax), splits.size());
      var starts = new HashSet<Long>();
      for (int i = 0; i < chunkCount; i++) {
        Split split = splits.get((int) ((i + 0.5) * splits.size() / chunkCount));
        starts.add(split.chunk().rangeStart());
        double stride =
            Math.max(1, (double) split.rowsEstimate() / Batch.ROWS_MAX * chunkCount / blocksMax);
        try (ScanCursor cursor = tables.open(request, split)) {
          double next = (i * PHASE_STEP % 1) * (stride - 1);
          for (long block = 0; !sample.isFull() && cursor.next(); block++) {
            if (block >= next) {
              next += stride;
              sample.add(cursor);
            }
          }
        }
      }
      Count count = sample.count(rows, isTime(table, column) ? share(splits, starts) : 1);
      return sample instanceof Values values
              && ScanOrder.isKept(values.type)
              && isSeries(table, column)
          ? ofSeries(count, values, request, splits)
          : count;
    } catch (OrreryException e) {
      // A damaged block must not fail a query that does not read it. A query that reads it reports
      // the damage.
      LOG.debug("sample.failed table={} sqlstate={}", table.tableOid(), e.code(), e);
      if (DiskErrors.isUnreachable(e)) {
        ReadWaits.checkCancelled();
        return unknownForNow(rows);
      }
      return new Count(0, 0, rows);
    }
  }

  private static boolean isTime(TableSchema table, int column) {
    TableSchema.Partitioning partitioning = table.partitioning();
    return partitioning != null && table.indexOf(partitioning.timeColumnId()) == column;
  }

  private static boolean isSeries(TableSchema table, int column) {
    return table.partitioning() != null
        && !table.sortColumnIds().isEmpty()
        && table.indexOf(table.sortColumnIds().getFirst()) == column
        && !isTime(table, column);
  }

  /**
   * A count of the column that a hypertable's segments are sorted by. The sample meets other series
   * in each chunk, so it takes each for one that is only there. This looks some of them up in two
   * far ranges of time: series that last are no more than one range has.
   */
  private Count ofSeries(Count count, Values sample, ScanRequest request, List<Split> splits) {
    var byStart = new TreeMap<Long, List<Split>>();
    splits.forEach(
        each ->
            byStart.computeIfAbsent(each.chunk().rangeStart(), _ -> new ArrayList<>()).add(each));
    List<List<Split>> ranges = List.copyOf(byStart.values());
    double rowsMax =
        ranges.stream()
            .mapToDouble(each -> each.stream().mapToLong(Split::rowsEstimate).sum())
            .max()
            .orElse(0);
    double ofRange = sample.atMostIn(rowsMax);
    NavigableSet<Object> probes = sample.some(PROBES);
    if (ranges.size() < RANGES_MIN || 2 * ofRange > count.values || probes.isEmpty()) {
      return count;
    }
    Set<Object> found = among(probes, request, ranges.get(ranges.size() / 4));
    found.retainAll(among(probes, request, ranges.get(ranges.size() * 3 / 4 - 1)));
    double lasting = (double) found.size() / probes.size();
    return new Count(lasting * ofRange + (1 - lasting) * count.values, count.nullShare, count.rows);
  }

  /** Those of some values that the chunks of some splits have. */
  private Set<Object> among(NavigableSet<Object> wanted, ScanRequest all, List<Split> splits) {
    var listed =
        new ColumnRange(all.columns()[0], wanted.first(), wanted.last(), List.copyOf(wanted));
    List<Long> chunks = splits.stream().map(each -> each.chunk().chunkId()).distinct().toList();
    var request =
        new ScanRequest(all.schema(), all.columns(), all.snapshot(), List.of(listed), chunks);
    var found = new TreeSet<Object>(PlainOrder::compare);
    for (Split split : tables.splits(request)) {
      try (ScanCursor cursor = tables.open(request, split)) {
        for (int block = 0; block < PROBED_BLOCKS_MAX && cursor.next(); block++) {
          Vector values = cursor.column(0);
          int[] visible = cursor.visible();
          for (int i = 0; i < cursor.visibleCount(); i++) {
            Object value = values.get(visible == null ? i : visible[i]);
            if (value != null && wanted.contains(value)) {
              found.add(value);
            }
          }
        }
      }
    }
    return found;
  }

  /** The share of all rows that is in chunks which begin at some times. */
  private static double share(List<Split> splits, Set<Long> starts) {
    double all = 0;
    double part = 0;
    for (Split split : splits) {
      all += split.rowsEstimate();
      part += starts.contains(split.chunk().rangeStart()) ? split.rowsEstimate() : 0;
    }
    return part == 0 ? 1 : part / all;
  }

  private Count unknownForNow(double rows) {
    return new Count(0, 0, rows, OptionalLong.of(clock.nanos() + RETRY_NANOS));
  }

  /** What is learnt from some blocks of a column. */
  private interface Sample {
    /** About how many blocks it wants. */
    int blocksMax();

    boolean isFull();

    void add(ScanCursor block);

    /**
     * What it says of a table with so many rows.
     *
     * @param share of the rows that the sample stands for; the others have other values
     */
    Count count(double rows, double share);
  }

  /** The average length of strings. Only a few neighbours of each block are unpacked. */
  private final class Lengths implements Sample {
    private static final int BLOCKS = 4;
    private static final int ROWS_A_BLOCK = 16;

    private int blockCount;
    private int rowCount;
    private double bytes;

    @Override
    public int blocksMax() {
      return BLOCKS;
    }

    @Override
    public boolean isFull() {
      return blockCount >= BLOCKS;
    }

    @Override
    public void add(ScanCursor block) {
      int count = Math.min(ROWS_A_BLOCK, block.visibleCount());
      int[] visible = block.visible();
      int[] rows = visible == null ? IntStream.range(0, count).toArray() : visible;
      var values = (BytesVector) block.column(0, new RowSelection(rows, count));
      for (int i = 0; i < count; i++) {
        bytes += values.isNull(rows[i]) ? 0 : values.lengths()[rows[i]];
      }
      blockCount++;
      rowCount += count;
    }

    @Override
    public Count count(double rows, double share) {
      // The rows may have been deleted since they were counted.
      return rowCount == 0 ? unknownForNow(rows) : new Count(bytes / rowCount, 0, rows);
    }
  }

  private static final class Values implements Sample {
    private final SqlType type;
    private final KeyTable values;
    private final int[] numbers = new int[Batch.ROWS_MAX];

    /** For each value, the last block that it was in, counted from 1, and in how many it was. */
    private int[] lastBlock = new int[0];

    private int[] blockCounts = new int[0];
    private int blockCount;
    private long rowCount;
    private long nullCount;

    Values(SqlType type) {
      this.type = type;
      values = new KeyTable(List.of(type));
    }

    @Override
    public int blocksMax() {
      return BLOCKS_MAX;
    }

    @Override
    public boolean isFull() {
      return values.retainedBytes() >= SAMPLE_BYTES_MAX;
    }

    @Override
    public void add(ScanCursor block) {
      Vector column = block.column(0);
      int[] visible = block.visible();
      values.assign(new Vector[] {column}, visible, block.visibleCount(), numbers);
      if (lastBlock.length < values.count()) {
        lastBlock = Arrays.copyOf(lastBlock, 2 * values.count());
        blockCounts = Arrays.copyOf(blockCounts, 2 * values.count());
      }
      blockCount++;
      rowCount += block.visibleCount();
      for (int i = 0; i < block.visibleCount(); i++) {
        blockCounts[numbers[i]] += lastBlock[numbers[i]] == blockCount ? 0 : 1;
        lastBlock[numbers[i]] = blockCount;
        nullCount += column.isNull(visible == null ? i : visible[i]) ? 1 : 0;
      }
    }

    @Override
    public Count count(double rows, double share) {
      return new Count(
          estimate(rows * share) / share, (double) nullCount / Math.max(1, rowCount), rows);
    }

    /** The values that so many rows have if none is in two blocks. */
    double atMostIn(double rows) {
      return Arrays.stream(blockCounts).sum() * rows / Math.max(1, rowCount);
    }

    /** Up to so many values from all over the sample. */
    NavigableSet<Object> some(int count) {
      var some = new TreeSet<Object>(PlainOrder::compare);
      for (int at = 0; at < values.count(); at += Math.ceilDiv(values.count(), count)) {
        Object value = values.keys().columnOf(at, 0).get(RowStore.positionOf(at));
        if (value != null) {
          some.add(value);
        }
      }
      return some;
    }

    private double estimate(double rows) {
      double sightings = Arrays.stream(blockCounts).sum();
      double seenOnce = Arrays.stream(blockCounts).filter(count -> count == 1).count();
      double unread = Math.max(0, 1 - rowCount / rows);
      return sightings == 0
          ? 0
          : Math.min(rows, values.count() / (1 - unread * seenOnce / sightings));
    }
  }
}
