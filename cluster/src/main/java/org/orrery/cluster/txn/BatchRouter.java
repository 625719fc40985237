package org.orrery.cluster.txn;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.cluster.log.Durability;
import org.orrery.cluster.meta.MetaEntry;
import org.orrery.cluster.placement.ChunkIndex;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.cluster.placement.SpacePoint;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.lock.SessionLocks;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.Slice;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.kernel.PartitionHash;

/**
 * Cuts batches by chunk, making chunks that are missing. Most batches of a time series fall into
 * one range of time, which two comparisons a row find out; with further dimensions each row is
 * looked at in those too. One thread.
 *
 * <p>Loops over rows are methods of their own here and among the owners: the JVM compiles them at
 * once, and not whatever is done with a batch with them, which takes it half a second.
 */
final class BatchRouter {
  /**
   * With space partitions, neighbouring rows go to different chunks. So many chunks of a batch are
   * tried before a row's chunk is looked up and locked.
   */
  private static final int RECENT_SHARES = 16;

  private static final Comparator<Share> BY_TIME =
      Comparator.<Share>comparingLong(share -> share.place.info().rangeStart())
          .thenComparingLong(share -> share.place.info().chunkId());

  /** Takes the rows of one chunk. */
  interface Target {
    void accept(ChunkPlace place, Batch rows);
  }

  /** Positions of the rows of one chunk. */
  private static final class Share {
    private final ChunkPlace place;
    private final int[] positions;
    private int count;

    Share(ChunkPlace place, int capacity) {
      this.place = place;
      this.positions = new int[capacity];
    }
  }

  /** Where the rows of a batch are in a table's dimensions, by position. */
  private static final class Coordinates {
    private final TableSchema schema;
    private final TableSchema.Partitioning partitioning;
    private final long[] times;
    private final Vector[] columns;
    private final SpacePoint point;

    /**
     * Coordinates of rows.
     *
     * @param columnOf the rows' column of a number
     */
    Coordinates(
        TableSchema schema, TableSchema.Partitioning partitioning, IntFunction<Vector> columnOf) {
      this.schema = schema;
      this.partitioning = partitioning;
      this.times = ((LongVector) columnOf.apply(partitioning.timeColumnId())).values();
      int count = partitioning.further().size();
      this.columns = new Vector[count];
      this.point = new SpacePoint(new long[count], new long[count]);
      for (int i = 0; i < count; i++) {
        point.dimensionIds()[i] = partitioning.further().get(i).id();
        columns[i] = columnOf.apply(partitioning.further().get(i).columnId());
      }
    }

    /** Coordinates of keys, behind whose columns come the partitioning columns that they lack. */
    static Coordinates of(
        TableSchema schema, TableSchema.Partitioning partitioning, UniqueKey key, Batch keys) {
      var ids = new ArrayList<>(key.columnIds());
      ids.add(partitioning.timeColumnId());
      partitioning.further().forEach(each -> ids.add(each.columnId()));
      ids.subList(key.columnIds().size(), ids.size()).removeAll(key.columnIds());
      return new Coordinates(schema, partitioning, id -> keys.column(ids.indexOf(id)));
    }

    /** Where a row is beside time; the next call changes it. */
    SpacePoint point(int position) {
      for (int i = 0; i < columns.length; i++) {
        PartitionHash hash = partitioning.further().get(i).hash();
        point.coordinates()[i] =
            hash == null
                ? ((LongVector) columns[i]).getLong(position)
                : hash.of(columns[i], position);
      }
      return point;
    }

    boolean areIn(ChunkPlace place, int position) {
      return place.contains(times[position])
          && (columns.length == 0 || place.contains(point(position)));
    }

    /** The share whose chunk holds a row: the likely one, or one of the first others; else null. */
    @Nullable Share shareOf(int position, Share likely, Share[] others, int count) {
      long time = times[position];
      SpacePoint at = point(position);
      Share share = likely;
      for (int next = 0;
          !share.place.contains(time) || (columns.length > 0 && !share.place.contains(at));
          next++) {
        if (next == count) {
          return null;
        }
        share = others[next];
      }
      return share;
    }

    /** What makes the chunk of a row. */
    MetaEntry.EnsureChunk entry(int position, long wallMicros) {
      long[] coordinates = point(position).coordinates();
      List<MetaEntry.EnsureChunk.Cell> cells = new ArrayList<>();
      for (int i = 0; i < coordinates.length; i++) {
        cells.add(
            new MetaEntry.EnsureChunk.Cell(
                coordinates[i], partitioning.further().get(i).slice(coordinates[i])));
      }
      return new MetaEntry.EnsureChunk(
          schema.storageId(),
          times[position],
          partitioning.chunkInterval(),
          wallMicros,
          cells,
          partitioning.numbers());
    }
  }

  private final ClusterContext context;
  private final SessionLocks locks;
  private final OwnChunks ownChunks;
  private final List<Long> made = new ArrayList<>();

  BatchRouter(ClusterContext context, SessionLocks locks, OwnChunks ownChunks) {
    this.context = context;
    this.locks = locks;
    this.ownChunks = ownChunks;
  }

  /** Passes the selected rows on, in order within a chunk. */
  void route(TableSchema schema, Batch rows, Target target) {
    route(schema, rows, false, target);
  }

  /**
   * The same with the chunks in the order of time. Writers that lock rows then do not deadlock if
   * they all sort their rows alike, as by device.
   */
  void routeByTime(TableSchema schema, Batch rows, Target target) {
    route(schema, rows, true, target);
  }

  private void route(TableSchema schema, Batch rows, boolean isByTime, Target target) {
    TableSchema.Partitioning partitioning = schema.partitioning();
    if (partitioning == null) {
      target.accept(onlyPlace(schema), rows);
      return;
    }
    var coordinates =
        new Coordinates(schema, partitioning, id -> rows.column(position(schema.indexOf(id))));
    ChunkPlace first = locate(coordinates, rows, 0);
    if (areAllIn(first, coordinates, rows)) {
      target.accept(first, rows);
      return;
    }
    List<Share> shares = new ArrayList<>(shares(coordinates, rows, first));
    if (isByTime) {
      shares.sort(BY_TIME);
    }
    for (Share each : shares) {
      target.accept(each.place, rows.at(each.positions, each.count));
    }
  }

  private static boolean areAllIn(ChunkPlace place, Coordinates coordinates, Batch rows) {
    for (int i = 0; i < rows.size(); i++) {
      if (!coordinates.areIn(place, rows.position(i))) {
        return false;
      }
    }
    return true;
  }

  private Collection<Share> shares(Coordinates coordinates, Batch rows, ChunkPlace first) {
    Map<Long, Share> shares = new LinkedHashMap<>();
    var recent = new Share[RECENT_SHARES];
    var share = new Share(first, rows.size());
    shares.put(first.info().chunkId(), share);
    recent[0] = share;
    int located = 1;
    for (int i = 0; i < rows.size(); i++) {
      int position = rows.position(i);
      Share known = coordinates.shareOf(position, share, recent, Math.min(located, RECENT_SHARES));
      if (known != null) {
        share = known;
      } else {
        ChunkPlace place = locate(coordinates, rows, i);
        share = shares.computeIfAbsent(place.info().chunkId(), _ -> new Share(place, rows.size()));
        recent[located++ % RECENT_SHARES] = share;
      }
      share.positions[share.count++] = position;
    }
    return shares.values();
  }

  /** The chunk of each selected row. */
  long[] chunkIds(TableSchema schema, Batch rows) {
    long[] byPosition = new long[rows.rowCount()];
    route(
        schema,
        rows,
        (place, part) -> {
          for (int i = 0; i < part.size(); i++) {
            byPosition[part.position(i)] = place.info().chunkId();
          }
        });
    long[] ids = new long[rows.size()];
    Arrays.setAll(ids, i -> byPosition[rows.position(i)]);
    return ids;
  }

  private static int position(int index) {
    Invariant.check(index >= 0, "a partitioning column is missing");
    return index;
  }

  /**
   * The chunks that keys may be in, with the positions of those keys; nobody drops them before the
   * transaction ends.
   *
   * @param keys the key's columns, in its order, then the partitioning columns that it lacks
   */
  Map<ChunkPlace, List<Integer>> placesOf(TableSchema schema, UniqueKey key, Batch keys) {
    ChunkIndex index = context.meta().index(schema.storageId());
    TableSchema.Partitioning partitioning = schema.partitioning();
    Map<ChunkPlace, List<Integer>> places = new LinkedHashMap<>();
    var coordinates = partitioning == null ? null : Coordinates.of(schema, partitioning, key, keys);
    for (int i = 0; i < keys.size(); i++) {
      int at = keys.position(i);
      ChunkPlace place =
          coordinates != null ? find(coordinates, at) : index == null ? null : index.find(0);
      if (place != null && ownChunks.view().dropped().contains(place.info().chunkId())) {
        continue;
      }
      boolean isKnown = place != null && places.containsKey(place);
      if (place != null && (isKnown || coordinates == null || lock(place.info().chunkId()))) {
        places.computeIfAbsent(place, _ -> new ArrayList<>()).add(i);
      }
    }
    return places;
  }

  /** The place of a row, which nobody drops before the transaction ends. */
  private ChunkPlace locate(Coordinates coordinates, Batch rows, int row) {
    while (true) {
      ChunkPlace place = find(coordinates, rows.position(row));
      if (place == null) {
        makeMissing(coordinates, rows, row);
      } else if (ownChunks.view().dropped().contains(place.info().chunkId())) {
        ownChunks.succeed(place, coordinates.partitioning.numbers());
      } else if (lock(place.info().chunkId())) {
        return place;
      }
    }
  }

  /** Locks a hypertable's chunk for writing; false when it was dropped meanwhile. */
  boolean lock(long chunkId) {
    locks.acquire(
        new LockTag.Chunk(chunkId), LockMode.ROW_EXCLUSIVE, SessionLocks.Scope.TRANSACTION, true);
    return context.meta().place(chunkId) != null;
  }

  /** The chunk that holds a row; one that the transaction has dropped when no other does yet. */
  private @Nullable ChunkPlace find(Coordinates coordinates, int position) {
    long storageId = coordinates.schema.storageId();
    long time = coordinates.times[position];
    SpacePoint point = coordinates.point(position);
    ChunkPlace own = ownChunks.view().find(storageId, time, point);
    ChunkIndex index = context.meta().index(storageId);
    return own != null || index == null ? own : index.find(time, point);
  }

  /** Makes the chunks that a row and those behind it lack: a batch may be for a thousand. */
  private void makeMissing(Coordinates coordinates, Batch rows, int first) {
    long wallMicros = context.clock().wallMicros();
    Map<List<Slice>, MetaEntry.EnsureChunk> missing = new LinkedHashMap<>();
    for (int row = first; row < rows.size(); row++) {
      int position = rows.position(row);
      if (find(coordinates, position) == null) {
        MetaEntry.EnsureChunk entry = coordinates.entry(position, wallMicros);
        List<Slice> wanted = wanted(entry);
        if (!missing.containsKey(wanted)
            && !ownChunks.fitsIn(entry, coordinates.point(position), wanted)) {
          missing.put(wanted, entry);
        }
      }
    }
    Map<Integer, List<ChunkPlace>> byShard = new LinkedHashMap<>();
    for (ChunkPlace place : context.meta().ensureChunks(missing.values())) {
      byShard.computeIfAbsent(place.shard(), _ -> new ArrayList<>()).add(place);
      made.add(place.info().chunkId());
    }
    // Nobody waits: an owner that has not heard of a chunk makes it for its first rows.
    byShard.forEach(
        (shard, places) -> {
          var _ = context.shard(shard).prepare(coordinates.schema, places);
        });
  }

  /** The chunks of hypertables that were missing when rows came for them. */
  List<Long> made() {
    return made;
  }

  /** The slices that the chunk of a row has when no other one is in the way. */
  private static List<Slice> wanted(MetaEntry.EnsureChunk entry) {
    var slices = new ArrayList<Slice>();
    slices.add(Slice.around(0, entry.time(), entry.interval()));
    entry.cells().forEach(cell -> slices.add(cell.slice()));
    return slices;
  }

  /** The chunk of a plain table. */
  private ChunkPlace onlyPlace(TableSchema schema) {
    long storageId = schema.storageId();
    ChunkIndex index = context.meta().index(storageId);
    ChunkPlace known = index == null ? null : index.find(0);
    return known == null
        ? context
            .meta()
            .ensureChunk(
                new MetaEntry.EnsureChunk(storageId, context.clock().wallMicros()),
                schema.isTemporary() ? Durability.ASYNC : Durability.SYNC)
        : known;
  }

  /** Throws {@code 23502} when a selected row has NULL where none may be. */
  static void requireNotNull(TableSchema schema, Batch rows) {
    TableSchema.Partitioning partitioning = schema.partitioning();
    for (int i = 0; i < schema.columns().size(); i++) {
      ColumnSchema column = schema.columns().get(i);
      boolean isRange = partitioning != null && partitioning.isByRange(column.columnId());
      Vector vector = rows.column(i);
      if ((column.isNotNull() || isRange) && vector.mayHaveNulls()) {
        for (int row = 0; row < rows.size(); row++) {
          if (vector.isNull(rows.position(row))) {
            throw OrreryException.of(
                    SqlState.NOT_NULL_VIOLATION,
                    "null value in column \"%s\" of relation \"%s\" violates not-null constraint",
                    column.name(),
                    schema.name())
                .about(ErrorSubject.column(schema.schemaName(), schema.name(), column.name()));
          }
        }
      }
    }
  }
}
