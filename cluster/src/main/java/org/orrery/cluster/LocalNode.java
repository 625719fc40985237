package org.orrery.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.log.GroupId;
import org.orrery.cluster.log.LocalLog;
import org.orrery.cluster.log.LogNeed;
import org.orrery.cluster.log.Proposals;
import org.orrery.cluster.log.ReplicatedLog;
import org.orrery.cluster.meta.MetaShard;
import org.orrery.cluster.meta.ReservedNumbers;
import org.orrery.cluster.owner.ShardOwners;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.cluster.serial.SerialConflicts;
import org.orrery.cluster.shard.BulkSealer;
import org.orrery.cluster.shard.DataShard;
import org.orrery.cluster.shard.HotMemory;
import org.orrery.cluster.shard.ShardCheckpoint;
import org.orrery.cluster.shard.ShardCompactor;
import org.orrery.cluster.shard.ShardManifest;
import org.orrery.cluster.shard.ShardSealer;
import org.orrery.cluster.tso.TimestampOracle;
import org.orrery.cluster.tso.TransactionNumbers;
import org.orrery.cluster.txn.BulkContext;
import org.orrery.cluster.txn.ChunkViews;
import org.orrery.cluster.txn.ClusterContext;
import org.orrery.cluster.txn.LockTable;
import org.orrery.cluster.txn.PreparedRests;
import org.orrery.cluster.txn.TransactionRecovery;
import org.orrery.cluster.txn.WriteMemory;
import org.orrery.cluster.txn.WriterPool;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.cluster.Workshops;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.check.OrphanSweeper;
import org.orrery.storage.chunk.container.OpenSegments;
import org.orrery.storage.chunk.container.Quarantine;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.manifest.AtomicFiles;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.manifest.Manifest;
import org.orrery.storage.resource.DiskWatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node on its own: the meta group and four data shards over one {@link LocalLog}.
 *
 * <pre>
 * log/                       the log
 * manifest/meta.snapshot     the catalog and the places of chunks
 * manifest/shard-N.manifest  what segments the chunks of a shard have
 * manifest/shard-N.checkpoint  from where its log is replayed
 * manifest/watermarks        how far all these and the log were durable
 * segments/shard-N/          the segments
 * </pre>
 *
 * <p>After an I/O error of the log or a manifest everything fails with {@code 58030}; only a new
 * node over the same files, which recovers, may go on.
 */
public final class LocalNode implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(LocalNode.class);

  static final Path LOG_DIRECTORY = Path.of("log");
  static final Path MANIFESTS = Path.of("manifest");
  private static final Path SEGMENTS = Path.of("segments");

  private final ReplicatedLog log;
  private final TimestampOracle oracle;
  private final List<ShardOwners> owners;
  private final List<ShardManifest> manifests;
  private final Maintenance maintenance;
  private final Compaction compaction;
  private final Scrubbing scrubbing;
  private final LocalTables tables;
  private final AtomicBoolean hasFailed;
  private final AtomicBoolean isClosed = new AtomicBoolean();

  private LocalNode(
      ReplicatedLog log,
      TimestampOracle oracle,
      List<ShardOwners> owners,
      List<ShardManifest> manifests,
      Maintenance maintenance,
      Compaction compaction,
      Scrubbing scrubbing,
      LocalTables tables,
      AtomicBoolean hasFailed) {
    this.log = log;
    this.oracle = oracle;
    this.owners = owners;
    this.manifests = manifests;
    this.maintenance = maintenance;
    this.compaction = compaction;
    this.scrubbing = scrubbing;
    this.tables = tables;
    this.hasFailed = hasFailed;
  }

  /**
   * Recovers what is in the store and starts.
   *
   * @param workshops other nodes that may seal and merge
   * @param fatal told once, on a thread of its own, when the node has failed and must be opened
   *     anew
   * @throws OrreryException {@code XX001} when files are damaged; {@code 53100}, {@code 58030}
   */
  public static LocalNode open(
      FileStore files,
      Scheduler scheduler,
      Clock clock,
      NodeOptions options,
      Workshops workshops,
      Consumer<OrreryException> fatal) {
    return new Opening(files, scheduler, clock, options, workshops, fatal).run();
  }

  /** The steps of {@link #open}. */
  private static final class Opening {
    private final FileStore files;
    private final Scheduler scheduler;
    private final Clock clock;
    private final NodeOptions options;
    private final Workshops workshops;
    private final TimestampOracle oracle;
    private final HotMemory memory;
    private final OpenSegments openSegments;
    private final Quarantine quarantine;
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    private final Consumer<OrreryException> failed;

    /** What there is of each shard so far, by its number: they are opened side by side. */
    private final Map<Integer, DataShard> shards = new ConcurrentSkipListMap<>();

    private final Map<Integer, ShardManifest> manifests = new ConcurrentSkipListMap<>();
    private final Map<Integer, ShardSealer> sealers = new ConcurrentSkipListMap<>();
    private final Map<Integer, ShardCompactor> compactors = new ConcurrentSkipListMap<>();

    Opening(
        FileStore files,
        Scheduler scheduler,
        Clock clock,
        NodeOptions options,
        Workshops workshops,
        Consumer<OrreryException> fatal) {
      this.workshops = workshops;
      this.files = files;
      this.scheduler = scheduler;
      this.clock = clock;
      this.options = options;
      this.oracle = new TimestampOracle(clock, files::requireOwned);
      this.memory = new HotMemory(options.hotBytesMax(), clock);
      this.openSegments =
          new OpenSegments(options.openSegmentsMax(), options.openSegmentBytesMax());
      this.quarantine = new Quarantine(clock::wallMicros);
      this.failed =
          error -> {
            oracle.fail(error);
            if (hasFailed.compareAndSet(false, true)) {
              LOG.error("node.failed state={}", error.state(), error);
              scheduler.spawn("node-failure", () -> fatal.accept(error));
            }
          };
    }

    LocalNode run() {
      createDirectories();
      DiskWatch disk = diskWatch();
      if (disk != null) {
        // After a crash the log begins a new file.
        disk.spendReserveIfNeeded();
      }
      var meta = new MetaShard(files, MANIFESTS, NodeOptions.SHARDS);
      Watermarks marks = Watermarks.read(files);
      List<LogNeed> needs = new ArrayList<>();
      needs.add(marks.need(MetaShard.GROUP, MetaShard.SNAPSHOT, meta.snapshotIndex()));
      for (int shard = 1; shard <= NodeOptions.SHARDS; shard++) {
        needs.add(needOf(files, shard, marks));
      }
      LocalLog log =
          LocalLog.open(files, LOG_DIRECTORY, needs, options.log(), clock, scheduler, failed);
      try {
        return recover(log, meta, marks, disk);
      } catch (RuntimeException e) {
        manifests.values().forEach(ShardManifest::close);
        shards.values().forEach(DataShard::close);
        log.close();
        throw e;
      }
    }

    private void createDirectories() {
      try {
        files.createDirectories(MANIFESTS);
        // What a node that failed has renamed may be seen and not be durable.
        files.syncDirectory(MANIFESTS);
        for (int shard = 1; shard <= NodeOptions.SHARDS; shard++) {
          files.createDirectories(segmentsOf(shard));
          files.syncDirectory(segmentsOf(shard));
        }
      } catch (IOException e) {
        throw AtomicFiles.error("create", e);
      }
    }

    private LocalNode recover(
        LocalLog log, MetaShard meta, Watermarks marks, @Nullable DiskWatch disk) {
      long start = clock.nanos();
      meta.open(log);
      oracle.raise(meta.timestamp());
      openShards(log, meta, marks);
      List<ShardOwners> owners = owners(log, meta);
      var maintenance =
          new Maintenance(
              files,
              log,
              meta,
              List.copyOf(sealers.values()),
              oracle,
              disk,
              memory,
              clock,
              scheduler,
              options.maintenanceNanos(),
              failed);
      var context =
          new ClusterContext(
              log,
              meta,
              owners,
              oracle,
              new TransactionNumbers(oracle, new ReservedNumbers(meta, workshops::areUpgraded)),
              clock,
              new WriterPool(),
              new LockTable(clock, scheduler),
              new SerialConflicts(oracle),
              new PreparedRests(),
              new ChunkViews(),
              memory,
              new WriteMemory(options.writeBytesMax()),
              bulk(maintenance),
              disk);
      try {
        new TransactionRecovery(context).run();
      } catch (RuntimeException e) {
        owners.forEach(ShardOwners::close);
        throw e;
      }
      maintenance.start(options.restNanos());
      var compaction =
          new Compaction(
              List.copyOf(compactors.values()),
              maintenance,
              disk,
              clock,
              scheduler,
              options.maintenanceNanos(),
              failed);
      compaction.start(options.restNanos());
      Scrubbing scrubbing = scrubbing(log, meta, maintenance);
      scrubbing.start();
      LOG.info("node.recovered micros={}", (clock.nanos() - start) / 1000);
      return new LocalNode(
          log,
          oracle,
          owners,
          List.copyOf(manifests.values()),
          maintenance,
          compaction,
          scrubbing,
          new LocalTables(context, maintenance, compaction, quarantine, files, scheduler),
          hasFailed);
    }

    private Scrubbing scrubbing(LocalLog log, MetaShard meta, Maintenance maintenance) {
      return new Scrubbing(log, meta, sealers.values(), openSegments, maintenance, scheduler);
    }

    private BulkContext bulk(Maintenance maintenance) {
      List<BulkSealer> all = new ArrayList<>();
      shards.forEach(
          (number, shard) ->
              all.add(
                  new BulkSealer(
                      shard,
                      Objects.requireNonNull(manifests.get(number)),
                      oracle.horizon(),
                      memory,
                      workshops,
                      scheduler,
                      maintenance::betweenRounds)));
      return new BulkContext(
          all, workshops, options.limits(), new WriteMemory(options.writeBytesMax()));
    }

    private @Nullable DiskWatch diskWatch() {
      return options.volumeBytes() == 0 ? null : new DiskWatch(files, clock, options.volumeBytes());
    }

    private List<ShardOwners> owners(LocalLog log, MetaShard meta) {
      List<ShardOwners> owners = new ArrayList<>();
      for (DataShard shard : shards.values()) {
        owners.add(
            new ShardOwners(
                shard,
                log,
                oracle,
                clock,
                scheduler,
                options.keyFormatter(),
                chunkId -> meta.place(chunkId) != null));
      }
      return owners;
    }

    /** Opens all shards, each on a thread, and waits for all of them even when one fails. */
    private void openShards(LocalLog log, MetaShard meta, Watermarks marks) {
      List<CompletableFuture<Void>> opened = new ArrayList<>();
      for (int shard = 1; shard <= NodeOptions.SHARDS; shard++) {
        int number = shard;
        opened.add(
            CompletableFuture.runAsync(
                () -> openShard(number, log, meta, marks.editCount(number)),
                body -> scheduler.spawn("open-" + number, body)));
      }
      opened.forEach(each -> each.exceptionally(_ -> null).join());
      opened.forEach(Proposals::await);
      shards.values().forEach(shard -> oracle.raise(shard.timestamp()));
      if (meta.isNew() && shards.values().stream().anyMatch(shard -> !shard.isEmpty())) {
        // Chunks follow their entry in the catalog; without it they would be removed.
        throw OrreryException.of(SqlState.DATA_CORRUPTED, "the snapshot of the catalog is missing");
      }
      // Last of all: a start that finds damage removes nothing.
      manifests.forEach(
          (number, manifest) -> OrphanSweeper.sweep(files, segmentsOf(number), manifest.chunks()));
    }

    private void openShard(int number, LocalLog log, MetaShard meta, long editCountMin) {
      ShardCheckpoint checkpoint = checkpointOf(files, number);
      var manifest =
          new ShardManifest(
              Manifest.open(files, manifestOf(number), editCountMin),
              new SegmentFiles(
                  files, segmentsOf(number), openSegments, quarantine, workshops::areUpgraded),
              log);
      manifests.put(number, manifest);
      boolean isNew = meta.isNew();
      var shard =
          new DataShard(
              new GroupId(number),
              oracle,
              clock,
              memory,
              checkpoint.index(),
              checkpoint.timestamp(),
              isNew ? _ -> true : chunkId -> meta.place(chunkId) != null);
      shards.put(number, shard);
      sealers.put(
          number,
          new ShardSealer(
              shard,
              manifest,
              files,
              MANIFESTS,
              oracle,
              clock,
              memory,
              scheduler,
              options.limits(),
              workshops));
      compactors.put(
          number,
          new ShardCompactor(shard, manifest, oracle, clock, options.compaction(), workshops));
      for (ChunkState state : manifest.chunks()) {
        ChunkPlace place = meta.place(state.info().chunkId());
        if (place != null && place.shard() != number) {
          throw AtomicFiles.corrupted(manifestOf(number))
              .withDetail("It has a chunk of shard " + place.shard() + ".");
        }
        shard.addRecovered(Chunk.recover(state, oracle.horizon(), manifest.segments()), state);
      }
      log.open(shard.group(), checkpoint.index(), shard);
      shard.finishReplay(meta.heldRows());
    }
  }

  /**
   * The checkpoint of a shard, whose manifest must be there if there is one: without it all
   * segments would pass for what a crash has left.
   *
   * @throws OrreryException {@code XX001} when a file is damaged or missing
   */
  private static ShardCheckpoint checkpointOf(FileStore files, int shard) {
    ShardCheckpoint checkpoint =
        ShardCheckpoint.read(files, MANIFESTS, ShardSealer.checkpointName(shard));
    try {
      if (checkpoint.index() > 0
          && !files.list(MANIFESTS).contains(manifestOf(shard).getFileName())) {
        throw OrreryException.of(
            SqlState.DATA_CORRUPTED, "the manifest of shard %d is missing", shard);
      }
    } catch (IOException e) {
      throw AtomicFiles.error("list", e);
    }
    return checkpoint;
  }

  /** What a shard needs of the log; errors as of {@link #checkpointOf}. */
  static LogNeed needOf(FileStore files, int shard, Watermarks marks) {
    return marks.need(
        new GroupId(shard), ShardSealer.checkpointName(shard), checkpointOf(files, shard).index());
  }

  static Path segmentsOf(int shard) {
    return SEGMENTS.resolve("shard-" + shard);
  }

  /** The directories that a node's files are in. */
  public static List<Path> directories() {
    List<Path> all = new ArrayList<>(List.of(MANIFESTS, LOG_DIRECTORY));
    for (int shard = 1; shard <= NodeOptions.SHARDS; shard++) {
      all.add(segmentsOf(shard));
    }
    return List.copyOf(all);
  }

  static Path manifestOf(int shard) {
    return MANIFESTS.resolve("shard-" + shard + ".manifest");
  }

  /** The tables; usable until {@link #close}. */
  public TableAccess tables() {
    return tables;
  }

  /** What the node holds now. Costs time by the number of chunks and segments. */
  public StorageUsage usage() {
    return StorageUsage.of(log, tables.context());
  }

  /** Seals all hot rows; for tests, measurements and backups. */
  public void sealAll() {
    maintenance.sealAll();
  }

  /** Checks the files that only a start reads, and mends them, in the background. */
  public void scrubSoon() {
    scrubbing.mendStartFilesSoon();
  }

  /** The transactions that have staged something in a shard and have not ended there. */
  List<Long> openTransactions() {
    return owners.stream().flatMap(each -> each.shard().openTransactions().stream()).toList();
  }

  /** Has {@link #close} seal nothing, and no later failure told. */
  public void giveUp() {
    hasFailed.set(true);
  }

  /** Stops as a crash would: the next start replays the log. Idempotent. */
  void abandon() {
    giveUp();
    close();
  }

  /** Seals what is hot, so that the next start has nothing to replay, and stops. Idempotent. */
  @Override
  public void close() {
    if (!isClosed.compareAndSet(false, true)) {
      return;
    }
    scrubbing.close();
    compaction.close();
    maintenance.close();
    owners.forEach(ShardOwners::close);
    if (!hasFailed.get()) {
      try {
        maintenance.giveBackSequences();
        maintenance.sealAll();
      } catch (OrreryException e) {
        // All that was acknowledged is in the log.
        LOG.warn("node.close.unsealed state={}", e.state(), e);
      }
    }
    log.close();
    oracle.fail(OrreryException.of(SqlState.ADMIN_SHUTDOWN, "the node is closed"));
    manifests.forEach(ShardManifest::close);
    owners.forEach(each -> each.shard().close());
  }
}
