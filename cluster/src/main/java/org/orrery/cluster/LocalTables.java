package org.orrery.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.log.Proposals;
import org.orrery.cluster.owner.OwnerErrors;
import org.orrery.cluster.placement.ChunkIndex;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.cluster.placement.ListedChunks;
import org.orrery.cluster.placement.WantedChunks;
import org.orrery.cluster.txn.ClusterContext;
import org.orrery.cluster.txn.ClusterTransaction;
import org.orrery.cluster.txn.PreparedEnds;
import org.orrery.storage.api.CatalogStore;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.DamagedSegment;
import org.orrery.storage.api.HeldScan;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.api.MergeScope;
import org.orrery.storage.api.OrderedScan;
import org.orrery.storage.api.PreparedTransactions;
import org.orrery.storage.api.ReadWatch;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.SequenceStore;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.TimeSpan;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.lock.LockSpace;
import org.orrery.storage.api.lock.SessionLocks;
import org.orrery.storage.api.schema.Slice;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.FirstRowsScan;
import org.orrery.storage.chunk.LastingIds;
import org.orrery.storage.chunk.container.Quarantine;
import org.orrery.storage.chunk.scan.ChunkScan;
import org.orrery.storage.chunk.scan.HeldSegments;
import org.orrery.storage.chunk.scan.KeyCuts;
import org.orrery.storage.resource.DiskWatch;

/** All tables, when every chunk is on this node. */
final class LocalTables implements TableAccess {

  /** Beyond this many chunks the rest is taken to be alike: planning must not grow with them. */
  private static final int CHUNKS_COUNTED_MAX = 32;

  /** Fewer chunks are looked up for each scan. */
  private static final int LISTED_CHUNKS_MIN = 16;

  /** A scan of a smaller part of a table's chunks does not pay for listing all. */
  private static final int LISTED_SHARE = 8;

  private static final Slice ALL_TIMES = Slice.ofTime(Long.MIN_VALUE, Long.MAX_VALUE);

  private final ClusterContext context;
  private final Maintenance maintenance;
  private final Compaction compaction;
  private final Quarantine quarantine;
  private final Scheduler scheduler;
  private final FileStore files;
  private final Scouts scouts;

  LocalTables(
      ClusterContext context,
      Maintenance maintenance,
      Compaction compaction,
      Quarantine quarantine,
      FileStore files,
      Scheduler scheduler) {
    this.files = files;
    this.scouts = new Scouts(scheduler);
    this.context = context;
    this.maintenance = maintenance;
    this.compaction = compaction;
    this.quarantine = quarantine;
    this.scheduler = scheduler;
  }

  @Override
  public Collection<DamagedSegment> damagedSegments() {
    return quarantine.segments();
  }

  @Override
  public boolean compact(
      TableSchema schema, long chunkId, MergeScope scope, Runnable checkCancelled) {
    ChunkPlace place = context.meta().place(chunkId);
    if (place == null) {
      return false;
    }
    // Nobody may have written to it since the order of its rows was changed.
    var _ = Proposals.await(context.shard(place.shard()).prepare(schema, List.of(place)));
    return compaction.compactNow(place.shard() - 1, chunkId, scope, checkCancelled);
  }

  @Override
  public boolean hasOpenChanges(long chunkId, Snapshot snapshot) {
    ChunkPlace place = snapshot.transactionId() == 0 ? null : context.meta().place(chunkId);
    Chunk chunk = place == null ? null : chunk(place);
    return chunk != null && chunk.hasIntents(snapshot.transactionId());
  }

  @Override
  public long durableLsn() {
    return maintenance.durableLsn();
  }

  @Override
  public void checkpoint(Runnable checkCancelled) {
    maintenance.sealAll(checkCancelled);
  }

  @Override
  public CatalogStore catalog() {
    return context.meta();
  }

  @Override
  public SequenceStore sequences() {
    return context.meta().sequences();
  }

  @Override
  public LockSpace locks() {
    return context.locks();
  }

  @Override
  public PreparedTransactions prepared() {
    return new PreparedEnds(context);
  }

  @Override
  public Transaction begin(Transaction.Isolation isolation, SessionLocks locks) {
    return new ClusterTransaction(context, isolation, locks);
  }

  @Override
  public List<ChunkInfo> chunks(long storageId, Snapshot snapshot) {
    // The catalog that a reader has is the newest, so a rewritten table has its present chunks.
    boolean isRewritten = context.meta().dropped().isHeirSince(storageId, snapshot.readTimestamp());
    List<ChunkInfo> visible = new ArrayList<>();
    for (ChunkPlace place : places(storageId, Long.MIN_VALUE, Long.MAX_VALUE, snapshot)) {
      if (visibleChunk(place, snapshot) != null
          || (isRewritten && hasRows(place, Long.MAX_VALUE - 1))) {
        visible.add(place.info());
      }
    }
    return visible;
  }

  /** The chunks of a storage that may hold times of {@code [low, high]}, by range. */
  private List<ChunkPlace> places(long storageId, long low, long high, Snapshot snapshot) {
    ChunkIndex index = context.meta().index(storageId);
    var range = Slice.ofTime(low, high == Long.MAX_VALUE ? high : high + 1);
    List<ChunkPlace> present = index == null ? new ArrayList<>() : index.overlapping(low, high);
    List<ChunkPlace> seen =
        context.meta().dropped().seen(storageId, range, snapshot.readTimestamp(), present);
    return context.chunkViews().of(snapshot.transactionId()).seen(storageId, range, seen);
  }

  @Override
  public @Nullable ChunkInfo chunk(long chunkId) {
    ChunkPlace place = context.chunkViews().named(context.meta().place(chunkId));
    return place == null ? null : place.info();
  }

  @Override
  public @Nullable ChunkInfo numbered(long storageId, long number) {
    ChunkPlace committed = context.meta().place(storageId, number);
    ChunkPlace place =
        committed == null ? context.chunkViews().numbered(storageId, number) : committed;
    return place == null ? null : place.info();
  }

  @Override
  public long lastChunkId() {
    return context.meta().lastChunkId();
  }

  @Override
  public List<Slice> slices(long chunkId) {
    ChunkPlace place = context.chunkViews().named(context.meta().place(chunkId));
    return place == null ? List.of() : place.slices();
  }

  private boolean hasRows(ChunkPlace place, long readTimestamp) {
    Chunk chunk = chunk(place);
    return chunk != null && chunk.hasCommittedRows(readTimestamp);
  }

  private @Nullable Chunk visibleChunk(ChunkPlace place, Snapshot snapshot) {
    Chunk chunk = chunk(place);
    boolean isVisible =
        chunk != null
            && (chunk.hasCommittedRows(snapshot.readTimestamp())
                || (snapshot.transactionId() != 0 && chunk.hasIntents(snapshot.transactionId())));
    return isVisible ? chunk : null;
  }

  @Override
  public List<Split> splits(ScanRequest request) {
    List<Long> chunkIds = request.chunkIds();
    List<ChunkPlace> named = chunkIds == null ? null : places(chunkIds, request.snapshot());
    ReadWatch watch = request.snapshot().watch();
    if (watch != null) {
      // Every reader asks here first. Missing chunks count as read too.
      watch.reads(request, named == null ? ALL_TIMES : times(named));
    }
    if (named != null) {
      return splitsOf(named, request);
    }
    WantedChunks wanted = WantedChunks.of(request);
    List<Split> listed = listedSplits(request, wanted);
    return listed == null ? splitsOf(candidates(request, wanted), request) : listed;
  }

  private List<Split> splitsOf(List<ChunkPlace> present, ScanRequest request) {
    List<ChunkPlace> former =
        context
            .meta()
            .dropped()
            .former(request.schema().storageId(), request.snapshot().readTimestamp());
    List<ChunkPlace> places = former.isEmpty() ? present : withFormer(request, present, former);
    List<Split> splits = new ArrayList<>(places.size());
    for (ChunkPlace place : places) {
      Chunk chunk = visibleChunk(place, request.snapshot());
      if (chunk != null) {
        long rows = chunk.rowCount(request.snapshot().transactionId());
        splits.add(new Split(place.info(), Math.max(0, rows)));
      }
    }
    return splits;
  }

  /**
   * The chunks of a table that was rewritten after the request's snapshot.
   *
   * @throws OrreryException {@code 40001} when the former chunks cannot answer the request
   */
  private List<ChunkPlace> withFormer(
      ScanRequest request, List<ChunkPlace> present, List<ChunkPlace> former) {
    // Present chunks hold only the reader's own rows, whose times may overlap the former chunks'.
    boolean isMixed =
        request.schema().partitioning() != null
            && present.stream().anyMatch(place -> visibleChunk(place, request.snapshot()) != null);
    if (isMixed
        || request.chunkIds() != null
        || former.stream().anyMatch(place -> lacksKeys(place, request))) {
      throw OwnerErrors.concurrentUpdate();
    }
    List<ChunkPlace> all = new ArrayList<>(former);
    all.addAll(present);
    all.sort(Comparator.comparingLong(place -> place.info().rangeStart()));
    return all;
  }

  /** Whether a request names computed keys of an index that is younger than a chunk. */
  private boolean lacksKeys(ChunkPlace place, ScanRequest request) {
    Chunk chunk = chunk(place);
    return chunk != null
        && request
            .namedColumns()
            .map(column -> request.schema().columns().get(column).columnId())
            .anyMatch(id -> id >= TableSchema.KEPT_ID_MIN && chunk.schema().indexOf(id) < 0);
  }

  /** The range of time from the first of some chunks to the last. */
  private static Slice times(List<ChunkPlace> places) {
    long start = Long.MAX_VALUE;
    long end = Long.MIN_VALUE;
    for (ChunkPlace place : places) {
      start = Math.min(start, place.info().rangeStart());
      end = Math.max(end, place.info().rangeEnd());
    }
    return Slice.ofTime(start, end);
  }

  /**
   * The chunks that a reader has named.
   *
   * @throws OrreryException {@code 40001} for one whose rows the snapshot sees elsewhere
   */
  private List<ChunkPlace> places(List<Long> chunkIds, Snapshot snapshot) {
    long time = snapshot.readTimestamp();
    List<ChunkPlace> places = new ArrayList<>();
    for (long chunkId : chunkIds) {
      ChunkPlace place = context.meta().place(chunkId);
      if (place != null) {
        if (context.meta().dropped().isPlacedSince(chunkId, time)
            && !hasRows(place, time)
            && hasRows(place, Long.MAX_VALUE - 1)) {
          throw OwnerErrors.concurrentUpdate();
        }
        places.add(place);
      }
    }
    return places;
  }

  private List<ChunkPlace> candidates(ScanRequest request, WantedChunks wanted) {
    List<ChunkPlace> inTime =
        places(request.schema().storageId(), wanted.low(), wanted.high(), request.snapshot());
    if (inTime.size() >= LISTED_CHUNKS_MIN) {
      listIfDue(request.schema().storageId(), inTime.size());
    }
    if (wanted.isExcluded() != null) {
      inTime.removeIf(wanted.isExcluded());
    }
    return inTime;
  }

  /** Lists a storage's chunks for later scans, after one that has gone through a good part. */
  private void listIfDue(long storageId, int visitedCount) {
    ChunkIndex index = context.meta().index(storageId);
    if (index == null || visitedCount < index.count() / LISTED_SHARE) {
      return;
    }
    Predicate<ChunkPlace> isCommitted = place -> hasRows(place, Long.MAX_VALUE - 1);
    ListedChunks listed = index.listed();
    if (listed == null || listed.lacks(Long.MIN_VALUE, Long.MAX_VALUE, isCommitted)) {
      index.list(place -> isCommitted.test(place) ? chunk(place) : null);
    }
  }

  /** The splits out of the storage's list; null unless it has just what the snapshot sees. */
  private @Nullable List<Split> listedSplits(ScanRequest request, WantedChunks wanted) {
    long storageId = request.schema().storageId();
    ChunkIndex index =
        request.schema().partitioning() == null ? null : context.meta().index(storageId);
    ListedChunks listed = index == null ? null : index.listed();
    Snapshot snapshot = request.snapshot();
    // A drop is noted before its chunks leave the index, so it is asked about after the list.
    return listed == null
            || !listed.areSeenAt(snapshot.readTimestamp())
            || listed.lacks(
                wanted.low(), wanted.high(), place -> visibleChunk(place, snapshot) != null)
            || context.meta().dropped().hasLostRowsSince(storageId, snapshot.readTimestamp())
            || !context.chunkViews().of(snapshot.transactionId()).isNone()
        ? null
        : listed.splits(wanted.low(), wanted.high(), wanted.isExcluded());
  }

  @Override
  public void buildIndexes(TableSchema schema, Runnable checkCancelled, LongConsumer rowsDone) {
    Runnable check = withRoom(checkCancelled);
    var sealing = new ArrayList<Chunk>();
    IndexBuilding.run(
        chunksOf(schema.storageId()),
        scheduler,
        check,
        rowsDone,
        (chunk, work) -> {
          boolean wasSealing = maintenance.isDue(chunk);
          List<Runnable> jobs = chunk.indexBuilds(schema, work);
          if (wasSealing || maintenance.isDue(chunk)) {
            sealing.add(chunk);
          }
          return jobs;
        });
    if (!sealing.isEmpty()) {
      // A segment that is being written, as after a load, was begun without the index.
      finishSealing(sealing, checkCancelled);
      IndexBuilding.run(
          sealing, scheduler, check, _ -> {}, (chunk, work) -> chunk.indexBuilds(schema, work));
    }
  }

  @Override
  public void renewIndexes(TableSchema schema, Runnable checkCancelled, LongConsumer rowsDone) {
    Runnable check = withRoom(checkCancelled);
    IndexBuilding.run(
        chunksOf(schema.storageId()),
        scheduler,
        check,
        rowsDone,
        (chunk, work) -> chunk.indexRenewals(schema, work));
  }

  /** A check that also refuses to go on while the disk is nearly full. */
  private Runnable withRoom(Runnable check) {
    DiskWatch disk = context.disk();
    return () -> {
      check.run();
      if (disk != null) {
        long _ = disk.requireRoom(0);
      }
    };
  }

  @Override
  public void awaitSealing(long storageId, Runnable checkCancelled) {
    List<Chunk> due = Each.kept(chunksOf(storageId), maintenance::isDue);
    if (!due.isEmpty()) {
      finishSealing(due, checkCancelled);
    }
  }

  private void finishSealing(List<Chunk> chunks, Runnable checkCancelled) {
    maintenance.sealDue(checkCancelled);
    // A segment that another node writes outlasts a round of housekeeping.
    for (Chunk chunk : chunks) {
      ChunkPlace place = context.meta().place(chunk.info().chunkId());
      if (place != null && chunk.version().isSealing()) {
        boolean _ = maintenance.seal(place.shard() - 1, chunk.info().chunkId(), checkCancelled);
      }
    }
  }

  @Override
  public @Nullable OrderedScan openInOrder(
      ScanRequest request, List<Split> splits, IndexOrder order) {
    var chunks = new ArrayList<Chunk>(splits.size());
    for (Split split : splits) {
      ChunkPlace place = context.meta().place(split.chunk().chunkId());
      Chunk chunk = place == null ? null : chunk(place);
      if (chunk == null) {
        return null;
      }
      chunks.add(chunk);
    }
    return Chunk.inOrder(chunks, request, order);
  }

  @Override
  public List<Object> cuts(ScanRequest request, List<Split> splits, int column, long portionRows) {
    var cuts = new KeyCuts(request, column, portionRows);
    splits.forEach(split -> cuts.add(chunk(split).version()));
    return cuts.cuts();
  }

  @Override
  public @Nullable TimeSpan timeSpan(Split split) {
    ChunkPlace place = context.meta().place(split.chunk().chunkId());
    Chunk chunk = place == null ? null : chunk(place);
    return chunk == null ? null : chunk.timeSpan();
  }

  @Override
  public void dropIndex(long storageId, List<Integer> columnIds) {
    chunksOf(storageId).forEach(chunk -> chunk.dropIndex(columnIds));
  }

  private List<Chunk> chunksOf(long storageId) {
    ChunkIndex index = context.meta().index(storageId);
    List<Chunk> chunks = new ArrayList<>();
    if (index != null) {
      for (ChunkPlace place : index.all()) {
        Chunk chunk = chunk(place);
        if (chunk != null) {
          chunks.add(chunk);
        }
      }
    }
    return chunks;
  }

  @Override
  public ScanCursor open(ScanRequest request, Split split) {
    return chunk(split).cursor(request.in(split.chunk()));
  }

  @Override
  public long awayReads() {
    return files.awayReads();
  }

  @Override
  public boolean takeDiskWait() {
    return files.takeDiskWait();
  }

  @Override
  public void prepare(
      ScanRequest request, Split split, Outlook outlook, BooleanSupplier isStillWanted) {
    Chunk chunk = written(split.chunk().chunkId());
    if (chunk != null && ChunkScan.hasSlowSegment(chunk.version(), outlook)) {
      scouts.send(
          () -> {
            ChunkScan.prepare(chunk.version(), request.in(split.chunk()), outlook);
            if (files.takeDiskWait()) {
              outlook.onDiskWait().run();
            }
          },
          isStillWanted);
    }
  }

  @Override
  public Function<Split, ScanCursor> firstRows(ScanRequest request) {
    var scan = new FirstRowsScan(request);
    return split -> scan.open(chunk(split));
  }

  @Override
  public LongUnaryOperator lastingIds(long chunkId, long timestamp) {
    Chunk chunk = written(chunkId);
    return chunk == null ? LongUnaryOperator.identity() : new LastingIds(chunk, timestamp);
  }

  @Override
  public @Nullable HeldScan hold(ScanRequest request, Split split) {
    return HeldSegments.of(chunk(split).version(), request);
  }

  private Chunk chunk(Split split) {
    Chunk chunk = written(split.chunk().chunkId());
    if (chunk == null) {
      // Dropped since the scan was planned.
      throw OwnerErrors.concurrentUpdate();
    }
    return chunk;
  }

  private @Nullable Chunk chunk(ChunkPlace place) {
    return context.shard(place.shard()).shard().chunkOrRetired(place.info().chunkId());
  }

  private @Nullable Chunk retired(long chunkId) {
    for (var owners : context.shards()) {
      Chunk chunk = owners.shard().chunkOrRetired(chunkId);
      if (chunk != null) {
        return chunk;
      }
    }
    return null;
  }

  @Override
  public ChunkSize size(long chunkId) {
    Chunk chunk = written(chunkId);
    return chunk == null ? new ChunkSize(0, 0, 0, 0) : chunk.size();
  }

  @Override
  public long indexBytes(long chunkId, List<Integer> columnIds) {
    Chunk chunk = written(chunkId);
    return chunk == null ? 0 : chunk.version().indexBytes(columnIds);
  }

  ClusterContext context() {
    return context;
  }

  /** A chunk by its id, also a dropped one that is still kept; null when it has no rows here. */
  private @Nullable Chunk written(long chunkId) {
    ChunkPlace place = context.meta().place(chunkId);
    return place == null ? retired(chunkId) : chunk(place);
  }

  @Override
  public boolean takesTentativeSchemas() {
    return context.bulk().workshops().areUpgraded();
  }

  @Override
  public int lastProvisionalId(long storageId) {
    List<ChunkPlace> shared =
        context.meta().dropped().withAllFormer(storageId, context.meta()::index);
    return Stream.concat(shared.stream(), context.chunkViews().placedIn(storageId))
        .map(this::chunk)
        .mapToInt(chunk -> chunk == null ? 0 : chunk.schema().lastProvisionalId())
        .max()
        .orElse(0);
  }

  @Override
  public double rowsEstimate(long storageId) {
    return rowsEstimate(storageId, 0);
  }

  @Override
  public double rowsEstimate(long storageId, long transactionId) {
    ChunkIndex index = context.meta().index(storageId);
    if (index == null) {
      return 0;
    }
    double rows = 0;
    int counted = 0;
    for (ChunkPlace place : index.all()) {
      if (counted == CHUNKS_COUNTED_MAX) {
        break;
      }
      Chunk chunk = context.shard(place.shard()).shard().chunk(place.info().chunkId());
      if (chunk != null) {
        rows += chunk.rowCount(transactionId);
        counted++;
      }
    }
    return counted == 0 ? 0 : rows / counted * index.count();
  }
}
