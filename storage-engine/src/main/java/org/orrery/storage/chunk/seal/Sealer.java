package org.orrery.storage.chunk.seal;

import java.util.Arrays;
import java.util.List;
import org.orrery.base.actor.Crew;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.chunk.index.ColumnOrder;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.Translation;
import org.orrery.storage.hot.HotColumn;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.mvcc.DeletedRows;
import org.orrery.storage.mvcc.GcHorizon;
import org.orrery.storage.mvcc.StagedRows;
import org.orrery.storage.segment.SegmentMeta;
import org.orrery.storage.segment.SegmentWriter;

/**
 * Turns frozen hot tables into durable segment files: sort, encode, write under a temporary name,
 * sync, rename, sync the directory. Rows that no snapshot can see any more are left out. Holds no
 * state: any thread, several at a time.
 */
public final class Sealer {

  private final SegmentFiles files;
  private final GcHorizon horizon;
  private final Crew crew;

  /** A sealer that works on its caller's thread alone. */
  public Sealer(SegmentFiles files, GcHorizon horizon) {
    this(files, horizon, Crew.NONE);
  }

  /** A sealer whose crew shares the encoding of large segments. */
  public Sealer(SegmentFiles files, GcHorizon horizon, Crew crew) {
    this.crew = crew;
    this.files = files;
    this.horizon = horizon;
  }

  /**
   * Seals a frozen hot table. After an error its file is removed or an orphan; the table may be
   * sealed again.
   *
   * @throws org.orrery.base.error.OrreryException {@code 53100} or {@code 58030} when the file
   *     cannot be written
   */
  public SealedHot seal(FrozenHot frozen) {
    HotView table = frozen.table();
    long oldest = horizon.timestamp();
    int[] kept = kept(table, oldest);
    long[] range = csnRange(table, kept);
    long csnMin = range[0];
    long csnMax = range[1];
    int[] order = ColumnOrder.of(table.rows(), table.rowCount(), kept, frozen.schema());
    int[] ordinals = new int[table.rowCount()];
    Arrays.fill(ordinals, -1);
    for (int i = 0; i < order.length; i++) {
      ordinals[order[i]] = i;
    }
    if (order.length == 0) {
      return new SealedHot(frozen, null, null, ordinals, null);
    }
    long[] csns = csnMax > oldest ? csns(table, order) : null;
    SegmentMeta meta =
        SegmentFiles.metaOf(
            frozen.chunkId(),
            frozen.container(),
            frozen.schema(),
            0,
            new SegmentFiles.Origin(frozen.replayFrom(), frozen.index(), csnMin, csnMax));
    var names =
        new Translation(
            RowIds.hot(table.firstArrival()), ordinals, frozen.container(), Long.MAX_VALUE);
    SegmentFile file =
        files.create(
            meta,
            frozen.schema(),
            () -> List.of(names),
            writer ->
                writer.appendBlocks(
                    order.length,
                    blocksOf(table.rows(), frozen.schema(), order),
                    csnMax,
                    csns,
                    crew));
    SealedRows rows = files.indexed(meta, file, frozen.schema());
    return new SealedHot(frozen, file, rows, ordinals, csns == null ? null : rows.storedVersions());
  }

  /**
   * Seals rows of an open transaction, all of them: sorted if they may be, else in the order in
   * which they came.
   *
   * @throws org.orrery.base.error.OrreryException as {@link #seal}
   */
  public SealedStaged sealStaged(FrozenStaged frozen) {
    StagedRows.Part part = frozen.part();
    long id = frozen.transactionId();
    boolean isSorted = frozen.numbers() != null;
    SegmentMeta meta =
        SegmentFiles.metaOf(
            frozen.chunkId(),
            frozen.container(),
            part.schema(),
            isSorted ? SegmentFiles.sortColumns(part.schema()) : List.of(),
            0,
            new SegmentFiles.Origin(part.firstIndex(), part.frozenIndex(), id, id));
    int[] all = new int[part.count()];
    Arrays.setAll(all, i -> i);
    int[] order = isSorted ? ColumnOrder.of(part.rows(), all.length, all, part.schema()) : all;
    SegmentFile file =
        files.create(
            meta,
            part.schema(),
            List::of,
            writer ->
                writer.appendBlocks(
                    order.length, blocksOf(part.rows(), part.schema(), order), id, null, crew));
    return new SealedStaged(
        frozen,
        file,
        files.indexed(meta, file, part.schema()),
        isSorted ? lastOrdinals(order) : new int[0]);
  }

  private static int[] lastOrdinals(int[] order) {
    int[] ordinals = new int[Math.min(Batch.ROWS_MAX, order.length)];
    int first = order.length - ordinals.length;
    for (int i = 0; i < order.length; i++) {
      if (order[i] >= first) {
        ordinals[order[i] - first] = i;
      }
    }
    return ordinals;
  }

  private static int[] kept(HotView table, long oldest) {
    int[] rows = new int[table.rowCount()];
    DeletedRows gone = table.deletes().visible(oldest);
    int count = 0;
    for (int row = 0; row < rows.length; row++) {
      if (gone == null || !gone.rows().contains(row)) {
        rows[count++] = row;
      }
    }
    return Arrays.copyOf(rows, count);
  }

  /**
   * The first and the last commit of rows, which ascend. Rows that are not kept do not count: a
   * file whose rows are all of one commit has no others to tell them apart from.
   */
  private static long[] csnRange(HotView table, int[] kept) {
    long[] range = {Long.MAX_VALUE, Long.MIN_VALUE};
    int at = 0;
    for (int run = 0; run < table.runs().count() && at < kept.length; run++) {
      if (kept[at] < table.runs().end(run)) {
        range[0] = Math.min(range[0], table.runs().csn(run));
        range[1] = Math.max(range[1], table.runs().csn(run));
      }
      while (at < kept.length && kept[at] < table.runs().end(run)) {
        at++;
      }
    }
    return range;
  }

  private static long[] csns(HotView table, int[] order) {
    var ofRow = new long[table.rowCount()];
    int from = 0;
    for (int run = 0; run < table.runs().count(); run++) {
      int end = Math.min(ofRow.length, table.runs().end(run));
      Arrays.fill(ofRow, from, end, table.runs().csn(run));
      from = end;
    }
    var csns = new long[order.length];
    for (int i = 0; i < order.length; i++) {
      csns[i] = ofRow[order[i]];
    }
    return csns;
  }

  /** Rows in an order. */
  static SegmentWriter.Blocks blocksOf(HotRows rows, TableSchema schema, int[] order) {
    List<ColumnSchema> columns = schema.columns();
    return (first, count, target) -> {
      for (int i = 0; i < target.length; i++) {
        HotColumn column = rows.column(columns.get(i).columnId());
        if (column == null) {
          throw Invariant.broken("column of a frozen hot table is gone");
        }
        column.gather(order, first, count, target[i]);
      }
    };
  }
}
