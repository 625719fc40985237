package org.orrery.storage.chunk.container;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.row.RowIdMap;
import org.orrery.storage.chunk.row.Translation;
import org.orrery.storage.manifest.AtomicFiles;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.segment.DecoderPool;
import org.orrery.storage.segment.SegmentColumn;
import org.orrery.storage.segment.SegmentMeta;
import org.orrery.storage.segment.SegmentSummary;
import org.orrery.storage.segment.SegmentWriter;
import org.orrery.storage.segment.SortColumn;

/**
 * A shard's segment files in one directory: {@code <chunk>-<container>.oseg}, and beside a young
 * one {@code .map}, its old row ids ({@link RowIdMap}) when they are many.
 */
public final class SegmentFiles implements SegmentOpener {

  private final FileStore files;
  private final Path directory;
  private final OpenSegments openSegments;
  private final Quarantine quarantine;
  private final SharedSync sync;
  private final BooleanSupplier isDense;
  private final DecoderPool decoders;

  /** Held while a file is repaired: the readers of one query meet its damage side by side. */
  private final ReentrantLock repairing = new ReentrantLock();

  /** The bytes of index files that were asked for, by segment and columns; 0 for no file. */
  private final Map<String, Map<List<Integer>, Long>> indexSizes = new ConcurrentHashMap<>();

  /** The names of all files while many are removed. */
  private volatile @Nullable NavigableSet<String> listed;

  /**
   * The files of a shard.
   *
   * @param openSegments the open segments of all shards
   * @param quarantine the damaged segments of all shards
   */
  public SegmentFiles(
      FileStore files, Path directory, OpenSegments openSegments, Quarantine quarantine) {
    this(files, directory, openSegments, quarantine, () -> true);
  }

  /**
   * The files of a shard that other nodes may read.
   *
   * @param isDense whether all of them can read dense blocks
   */
  public SegmentFiles(
      FileStore files,
      Path directory,
      OpenSegments openSegments,
      Quarantine quarantine,
      BooleanSupplier isDense) {
    this.isDense = isDense;
    this.files = files;
    this.directory = directory;
    this.openSegments = openSegments;
    this.quarantine = quarantine;
    this.decoders = new DecoderPool(openSegments.decoded());
    this.sync = new SharedSync(files, directory);
  }

  /** The name of a segment's file. */
  public static String nameOf(long chunkId, int container) {
    return chunkId + "-" + container + ".oseg";
  }

  /** The chunk of a segment or of an index of one, by the file's name; -1 for any other name. */
  public static long chunkOf(String name) {
    int end = name.indexOf('-');
    if (end <= 0 || end > 18 || !(name.endsWith(".oseg") || name.endsWith(SegmentIndexes.SUFFIX))) {
      return -1;
    }
    for (int at = 0; at < end; at++) {
      if (name.charAt(at) < '0' || name.charAt(at) > '9') {
        return -1;
      }
    }
    return Long.parseLong(name, 0, end, 10);
  }

  /** The name of the file with the old ids of a segment's rows. */
  public static String mapNameOf(String segmentName) {
    return segmentName.replace(".oseg", ".map");
  }

  public Path path(String name) {
    return directory.resolve(name);
  }

  public FileStore files() {
    return files;
  }

  /** Whether a segment that is written now may have dense blocks. */
  public boolean isDense() {
    return isDense.getAsBoolean();
  }

  /** Makes the names of files durable. */
  void syncNames() {
    sync.run();
  }

  /** The files of a shard on its own, one open at a time. */
  public static SegmentFiles alone(FileStore files, Path directory) {
    return new SegmentFiles(
        files, directory, new OpenSegments(1, Long.MAX_VALUE), new Quarantine(() -> 0));
  }

  /** What reads the files' blocks. */
  DecoderPool decoders() {
    return decoders;
  }

  OpenSegments openSegments() {
    return openSegments;
  }

  /** The damaged segments. */
  public Quarantine quarantine() {
    return quarantine;
  }

  @Override
  public SealedRows reopen(long chunkId, SegmentFile file) {
    return new OnDemandRows(this, chunkId, file, null);
  }

  @Override
  public SealedRows open(long chunkId, SegmentFile file) {
    return new OnDemandRows(this, chunkId, file, null).opened();
  }

  /** Opens a segment. Reading a missing or damaged segment fails. */
  SealedRows openOrDamaged(long chunkId, SegmentFile file) {
    try {
      return openRepaired(chunkId, file);
    } catch (OrreryException e) {
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      quarantine.add(chunkId, file.fileName(), e);
      return new DamagedRows(file, this, e);
    }
  }

  private SegmentRows openRepaired(long chunkId, SegmentFile file) {
    try {
      return openFile(chunkId, file);
    } catch (OrreryException e) {
      if (e.state() != SqlState.DATA_CORRUPTED || !repair(file)) {
        throw e;
      }
      return openFile(chunkId, file);
    }
  }

  /** Repairs a damaged segment from another replica; false when none has a sound copy. */
  public boolean repair(SegmentFile file) {
    repairing.lock();
    try {
      return quarantine.of(file.fileName()) == null
          && files.restore(path(file.fileName()), file.bytes(), file.crc());
    } finally {
      repairing.unlock();
    }
  }

  /** Whether a file is on other nodes only. */
  public boolean isAway(String name) {
    return files.isAway(path(name));
  }

  /** Removes a segment's files. */
  public void remove(SegmentFile file) {
    quarantine.remove(file.fileName());
    AtomicFiles.delete(files, path(file.fileName()));
    AtomicFiles.delete(files, path(mapNameOf(file.fileName())));
    removeIndexes(file.fileName());
  }

  /** Removes the indexes of a segment. */
  void removeIndexes(String segmentName) {
    for (String name : indexesOf(segmentName)) {
      AtomicFiles.delete(files, path(name));
    }
    forgetIndexSizes(segmentName);
  }

  /** The known sizes of a segment's indexes. Take the map before a size is read for it. */
  Map<List<Integer>, Long> indexSizes(String segmentName) {
    return indexSizes.computeIfAbsent(segmentName, _ -> new ConcurrentHashMap<>(2));
  }

  /** To be called after an index file of a segment has come or gone. */
  void forgetIndexSizes(String segmentName) {
    indexSizes.remove(segmentName);
  }

  /** The names of the indexes of a segment. */
  public List<String> indexesOf(String segmentName) {
    String start = segmentName.replace("oseg", "");
    NavigableSet<String> known = listed;
    Collection<String> names =
        known == null ? names() : known.subSet(start, true, start + Character.MAX_VALUE, true);
    return names.stream()
        .filter(name -> name.startsWith(start) && name.endsWith(SegmentIndexes.SUFFIX))
        .toList();
  }

  /** Does something that removes many segments; the directory is read once for all of them. */
  public void removingMany(Runnable removal) {
    listed = new TreeSet<>(names());
    try {
      removal.run();
    } finally {
      listed = null;
    }
  }

  /** The names of all files. */
  private List<String> names() {
    try {
      return files.list(directory).stream().map(Path::toString).toList();
    } catch (IOException e) {
      throw AtomicFiles.error("list", e);
    }
  }

  /** Whether there is a file. */
  public boolean exists(Path path) {
    try (StoredFile _ = files.open(path, FileStore.Mode.READ)) {
      return true;
    } catch (NoSuchFileException e) {
      return false;
    } catch (IOException e) {
      throw AtomicFiles.error("open", e);
    }
  }

  /** Opens a segment; errors as of {@link #open}. */
  SegmentRows openFile(long chunkId, SegmentFile file) {
    try {
      try (StoredFile stored = files.open(path(file.fileName()), FileStore.Mode.READ)) {
        if (stored.length() != file.bytes()) {
          throw OrreryException.of(SqlState.DATA_CORRUPTED, "length of the file");
        }
      } catch (NoSuchFileException e) {
        throw OrreryException.of(SqlState.DATA_CORRUPTED, "it is missing").causedBy(e);
      } catch (IOException e) {
        throw OrreryException.of(SqlState.IO_ERROR, "could not read it").causedBy(e);
      }
      var rows = new SegmentRows(this, file);
      if (!rows.meta().segmentId().equals(new UUID(chunkId, file.container()))) {
        rows.release();
        throw OrreryException.of(SqlState.DATA_CORRUPTED, "its file holds another segment");
      }
      return rows;
    } catch (OrreryException e) {
      throw OrreryException.of(
              e.state(),
              "segment %d of chunk %d cannot be opened: %s",
              file.container(),
              chunkId,
              e.message())
          .causedBy(e);
    }
  }

  /** Makes the indexes of a new segment durable; the segment is opened at its first read. */
  public SealedRows indexed(SegmentMeta meta, SegmentFile file, TableSchema schema) {
    SealedRows rows = new OnDemandRows(this, meta.chunkId(), file, meta);
    boolean isIndexed = false;
    try {
      SegmentIndexes.build(rows, schema, IndexWork.PLAIN);
      isIndexed = true;
      return rows;
    } finally {
      if (!isIndexed) {
        rows.release();
      }
    }
  }

  /**
   * Where a segment's rows come from.
   *
   * @param indexFirst first and
   * @param indexLast last index of the log entries that brought them
   * @param csnMin least and
   * @param csnMax greatest csn of them
   */
  public record Origin(long indexFirst, long indexLast, long csnMin, long csnMax) {}

  /** What a new segment with the columns and the order of {@code schema} says of itself. */
  public static SegmentMeta metaOf(
      long chunkId, int container, TableSchema schema, int level, Origin origin) {
    return metaOf(chunkId, container, schema, sortColumns(schema), level, origin);
  }

  /** The description of a segment whose rows are in the order of {@code sorted}. */
  public static SegmentMeta metaOf(
      long chunkId,
      int container,
      TableSchema schema,
      List<SortColumn> sorted,
      int level,
      Origin origin) {
    TableSchema.Partitioning partitioning = schema.partitioning();
    return new SegmentMeta(
        new UUID(chunkId, container),
        schema.storageId(),
        chunkId,
        schema.version(),
        level,
        origin.indexFirst(),
        origin.indexLast(),
        origin.csnMin(),
        origin.csnMax(),
        sorted,
        partitioning == null ? SegmentMeta.NO_TIME_COLUMN : partitioning.timeColumnId());
  }

  /** The order of a table's sealed rows. */
  public static List<SortColumn> sortColumns(TableSchema schema) {
    return schema.sortColumnIds().stream().map(id -> new SortColumn(id, false, false)).toList();
  }

  /** As {@link #isInOrder}; of a segment that nobody has read since the start it is assumed. */
  public static boolean isKnownOutOfOrder(SegmentView segment, TableSchema schema) {
    SegmentMeta meta = segment.rows().knownMeta();
    return meta != null && !meta.sortColumns().equals(sortColumns(schema));
  }

  /** Whether a segment's rows are in the order that the table has now. */
  public static boolean isInOrder(SegmentView segment, TableSchema schema) {
    return segment.rows().meta().sortColumns().equals(sortColumns(schema));
  }

  /**
   * Whether readers fetch scattered rows: of a plain table, or by an index on neither series nor
   * time.
   */
  private static boolean isLookedUp(TableSchema schema) {
    return schema.partitioning() == null
        || Each.any(schema.indexes(), index -> !schema.sortColumnIds().contains(index.getFirst()));
  }

  /**
   * Makes a segment durable under its name, and its map if the map needs a file.
   *
   * @param names old ids of its rows, asked for once they are written; without any there is no map
   * @param rows appends at least one row
   */
  public SegmentFile create(
      SegmentMeta meta,
      TableSchema schema,
      Supplier<List<Translation>> names,
      Consumer<SegmentWriter> rows) {
    int container = (int) meta.segmentId().getLeastSignificantBits();
    String name = nameOf(meta.chunkId(), container);
    Path temporary = AtomicFiles.temporary(path(name));
    AtomicFiles.delete(files, temporary);
    var columns = new ArrayList<SegmentColumn>();
    for (ColumnSchema column : schema.columns()) {
      columns.add(new SegmentColumn(column.columnId(), column.kind()));
    }
    SegmentFile file;
    try (var writer = new SegmentWriter(files, temporary, meta, columns, isDense())) {
      if (isLookedUp(schema)) {
        writer.expectLookUps();
      }
      rows.accept(writer);
      SegmentSummary summary = writer.finish();
      // Not of the file as it is read: what a disk once read wrongly would be damaged for good.
      file =
          new SegmentFile(
              container,
              name,
              Math.toIntExact(summary.rows()),
              summary.bytes(),
              writer.checksum(),
              meta.level(),
              meta.csnMax());
    }
    AtomicFiles.rename(files, temporary, path(name));
    complete(file, names.get());
    return file;
  }

  /** Writes the map of a new segment if the map needs a file, and makes the names durable. */
  public void complete(SegmentFile file, List<Translation> former) {
    if (!former.isEmpty() && !RowIdMap.isInline(file.level(), former)) {
      AtomicFiles.replace(files, path(mapNameOf(file.fileName())), RowIdMap.encode(former, file));
    }
    syncNames();
  }

  /**
   * Reads a whole file that the manifest names.
   *
   * @throws OrreryException {@code XX001} when it is not what was written
   */
  public void verify(SegmentFile file) {
    Checksum checksum = checksum(file.fileName());
    if (checksum.bytes() != file.bytes() || checksum.crc() != file.crc()) {
      throw OrreryException.of(SqlState.DATA_CORRUPTED, "checksum of the file");
    }
  }

  /** A file's length and its CRC-32C. */
  public record Checksum(long bytes, int crc) {}

  /** Reads a whole file. */
  public Checksum checksum(String name) {
    var crc = new CRC32C();
    long bytes = 0;
    try (StoredFile file = files.open(path(name), FileStore.Mode.READ)) {
      ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
      while (file.read(bytes, buffer) > 0) {
        bytes += buffer.flip().remaining();
        crc.update(buffer);
        buffer.clear();
      }
    } catch (NoSuchFileException e) {
      throw OrreryException.of(SqlState.DATA_CORRUPTED, "it is missing").causedBy(e);
    } catch (IOException e) {
      throw AtomicFiles.error("read", e);
    }
    return new Checksum(bytes, (int) crc.getValue());
  }

  /** Removes the maps that a chunk's state, durable now, has no more. */
  public void removeMaps(ChunkState before, ChunkState now) {
    Set<String> kept = maps(now);
    for (String name : maps(before)) {
      if (!kept.contains(name)) {
        AtomicFiles.delete(files, path(name));
      }
    }
  }

  private static Set<String> maps(ChunkState state) {
    return state.segments().stream()
        .filter(ChunkState.Segment::hasMap)
        .map(each -> mapNameOf(each.file().fileName()))
        .collect(Collectors.toSet());
  }

  @Override
  public List<Translation> formerIds(ChunkState.Segment segment) {
    SegmentFile file = segment.file();
    if (!segment.hasMap() && segment.names().length == 0) {
      return List.of();
    }
    Path map = path(mapNameOf(file.fileName()));
    byte[] bytes = segment.hasMap() ? AtomicFiles.read(files, map) : segment.names();
    List<Translation> names = RowIdMap.decode(bytes, file);
    if (names == null) {
      throw AtomicFiles.corrupted(map);
    }
    return names;
  }
}
