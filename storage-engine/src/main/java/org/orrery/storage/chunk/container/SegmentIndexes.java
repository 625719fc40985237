package org.orrery.storage.chunk.container;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.data.PhysicalKind;
import org.orrery.data.term.TermKind;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.index.DeletedStretches;
import org.orrery.storage.chunk.index.SegmentIndex;
import org.orrery.storage.manifest.AtomicFiles;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.segment.SegmentColumn;
import org.orrery.storage.segment.SegmentHandle;
import org.orrery.storage.segment.SegmentMeta;
import org.orrery.storage.segment.SegmentReader;
import org.orrery.storage.segment.SegmentWriter;
import org.orrery.storage.segment.SortColumn;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The indexes of one segment: files beside its own, {@code <chunk>-<container>.<columns>.oidx},
 * which no manifest names, since what is in them follows from the segment. A missing one makes
 * reads slower and nothing else. A damaged one is replaced with another node's copy; if there is
 * none it is removed, as an outdated one is. Files are opened when they are first asked for. Any
 * thread.
 */
public final class SegmentIndexes {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentIndexes.class);

  public static final String SUFFIX = ".oidx";

  private static final Pattern TERM_KIND =
      Pattern.compile("_(-\\d{1,9})" + Pattern.quote(SUFFIX) + "$");

  /** The heap may be short for a moment, or too small for good. */
  private static final int ATTEMPTS = 3;

  private final SegmentFiles files;
  private final SegmentFile segment;
  private final Map<List<Integer>, Optional<SegmentIndex>> known = new ConcurrentHashMap<>();
  private final Map<ScanRequest.FirstOf, FirstRows> firstRows = new ConcurrentHashMap<>();
  private final Map<ScanRequest.FirstOf, AtomicLong> blocksBeforeSearch = new ConcurrentHashMap<>();
  private final FirstRowsWithin.Kept firstRowsWithin = new FirstRowsWithin.Kept();
  private final DeletedStretches stretches = new DeletedStretches();
  private final Map<List<Integer>, KeySieve> sieves = new ConcurrentHashMap<>();

  /** How often the heap had no room to build an index, by its columns. */
  private final Map<List<Integer>, Integer> refusals = new ConcurrentHashMap<>();

  /** Held while damage is looked after: the readers of one query meet it side by side. */
  private final ReentrantLock mending = new ReentrantLock();

  /** Held while files are written, by one thread at a time. */
  private final ReentrantLock building = new ReentrantLock();

  /** Held while {@link #known} changes. */
  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private boolean isClosed;

  SegmentIndexes(SegmentFiles files, SegmentFile segment) {
    this.files = files;
    this.segment = segment;
  }

  /** The name of the file with a segment's rows by some columns. */
  public static String nameOf(String segmentName, List<Integer> columnIds) {
    String columns = String.join("_", columnIds.stream().map(String::valueOf).toList());
    return segmentName.replace(".oseg", "." + columns + SUFFIX);
  }

  /** What the index of a file is by. */
  public static List<Integer> columnsOf(String indexName) {
    String columns =
        indexName.substring(indexName.indexOf('.') + 1, indexName.length() - SUFFIX.length());
    return Arrays.stream(columns.split("_")).map(Integer::valueOf).toList();
  }

  /** Whether a file is of an index by terms that only other versions have. */
  public static boolean isRetired(String indexName) {
    Matcher kind = TERM_KIND.matcher(indexName);
    return kind.find() && TermKind.of(List.of(Integer.valueOf(kind.group(1)))) == null;
  }

  /** The name of the segment that an index's file is about. */
  public static String segmentOf(String indexName) {
    return indexName.substring(0, indexName.indexOf('.')) + ".oseg";
  }

  /**
   * The column lists of the indexes that a segment should have: it is not sorted by them, and has
   * the columns.
   */
  public static List<List<Integer>> wanted(SealedRows rows, TableSchema schema) {
    List<Integer> order = rows.meta().sortColumns().stream().map(SortColumn::columnId).toList();
    var wanted = new ArrayList<List<Integer>>();
    for (List<Integer> columns : schema.indexes()) {
      boolean isSorted =
          columns.size() <= order.size() && order.subList(0, columns.size()).equals(columns);
      if (!isSorted && isOf(rows, columns)) {
        wanted.add(columns);
      }
    }
    return wanted;
  }

  /**
   * Whether a segment is sorted first by a column that a key lacks. Then each value of that column
   * has blocks that may hold the key.
   */
  public static boolean isScattered(SealedRows rows, List<Integer> key) {
    List<SortColumn> order = rows.meta().sortColumns();
    return !order.isEmpty() && !key.contains(order.getFirst().columnId()) && isOf(rows, key);
  }

  /** Whether a segment has what an index is by. */
  public static boolean isOf(SealedRows rows, List<Integer> index) {
    return TermKind.of(index) == null
        ? index.stream().allMatch(rows::hasColumn)
        : rows.hasColumn(index.getFirst());
  }

  /** The first rows of keys that scans have looked for, by request. */
  public Map<ScanRequest.FirstOf, FirstRows> firstRows() {
    return firstRows;
  }

  /** How many more blocks scans may read in the place of a search for first rows, by request. */
  public Map<ScanRequest.FirstOf, AtomicLong> blocksBeforeSearch() {
    return blocksBeforeSearch;
  }

  /** Bytes of heap that the first rows of keys hold, roughly. */
  long retainedBytes() {
    return firstRows.values().stream().mapToLong(FirstRows::retainedBytes).sum()
        + firstRowsWithin.retainedBytes();
  }

  /** The files that are open. */
  Stream<SegmentHandle> handles() {
    return known.values().stream().flatMap(Optional::stream).map(SegmentIndex::handle);
  }

  /** See {@link KeySieve#of}. */
  KeySieve sieve(List<Integer> columnIds, List<ColumnSchema> key) {
    KeySieve sieve = sieves.get(columnIds);
    return sieve != null
        ? sieve
        : sieves.computeIfAbsent(
            columnIds, _ -> new KeySieve(key, segment.rowCount(), files.openSegments().sieves()));
  }

  /** The deleted stretches of the segment's own order. */
  public DeletedStretches stretches() {
    return stretches;
  }

  /** The first rows of keys up to an edge. */
  public FirstRowsWithin.Kept firstRowsWithin() {
    return firstRowsWithin;
  }

  /** The index by some columns; null when there is none. */
  public @Nullable SegmentIndex by(List<Integer> columnIds) {
    Optional<SegmentIndex> index = known.get(columnIds);
    if (index == null) {
      index = installed(columnIds, open(columnIds));
    }
    return index.orElse(null);
  }

  /** Keeps what was opened, unless another thread was first or the segment is let go. */
  private Optional<SegmentIndex> installed(List<Integer> columnIds, @Nullable SegmentIndex opened) {
    lock.lock();
    try {
      Optional<SegmentIndex> first = known.get(columnIds);
      boolean isKept = !isClosed && (first == null || first.isEmpty());
      if (opened != null && !isKept) {
        opened.release();
      }
      Optional<SegmentIndex> index =
          isKept ? Optional.ofNullable(opened) : Optional.ofNullable(first).flatMap(each -> each);
      known.put(columnIds, index);
      return index;
    } finally {
      lock.unlock();
    }
  }

  private @Nullable SegmentIndex open(List<Integer> columnIds) {
    mending.lock();
    try {
      return open(columnIds, true);
    } finally {
      mending.unlock();
    }
  }

  private @Nullable SegmentIndex open(List<Integer> columnIds, boolean mayReplace) {
    Path path = path(columnIds);
    if (!files.exists(path)) {
      return null;
    }
    try {
      SegmentIndex index = opened(columnIds, path);
      if (!index.isOutdated()) {
        return index;
      }
      index.release();
      LOG.info("index.outdated file={}", path.getFileName());
    } catch (OrreryException e) {
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      LOG.error("index.damaged file={}", path.getFileName(), e);
      if (mayReplace && files.files().replaceDamaged(path)) {
        return open(columnIds, false);
      }
    }
    delete(columnIds);
    return null;
  }

  private SegmentIndex opened(List<Integer> columnIds, Path path) {
    SegmentHandle handle = SegmentHandle.open(files.files(), path, files.decoders());
    handle.reader().watchStatistics(files.openSegments()::decodedStatistics);
    return SegmentIndex.of(handle, segment, columnIds, files.decoders());
  }

  private Path path(List<Integer> columnIds) {
    return files.path(nameOf(segment.fileName(), columnIds));
  }

  /** Replaces or removes an index that was found to be damaged, unless it has a successor. */
  public void damaged(List<Integer> columnIds, SegmentIndex index, OrreryException error) {
    mending.lock();
    try {
      if (!Optional.of(index).equals(known.get(columnIds))) {
        return;
      }
      LOG.error("index.damaged file={}", path(columnIds).getFileName(), error);
      if (files.files().replaceDamaged(path(columnIds))) {
        index.repaired();
        replace(columnIds, open(columnIds, false));
      } else {
        drop(columnIds);
      }
    } finally {
      mending.unlock();
    }
  }

  private void drop(List<Integer> columnIds) {
    forget(columnIds);
    delete(columnIds);
  }

  private void forget(List<Integer> columnIds) {
    lock.lock();
    try {
      Optional<SegmentIndex> index = known.put(columnIds, Optional.empty());
      if (index != null) {
        index.ifPresent(SegmentIndex::release);
      }
    } finally {
      lock.unlock();
    }
  }

  private void delete(List<Integer> columnIds) {
    delete(files, segment, columnIds);
  }

  private static void delete(SegmentFiles files, SegmentFile segment, List<Integer> columnIds) {
    AtomicFiles.delete(files.files(), files.path(nameOf(segment.fileName(), columnIds)));
    files.forgetIndexSizes(segment.fileName());
  }

  /**
   * For each segment the work that builds its missing indexes, durably. It fails as {@link #build}
   * does.
   */
  static Stream<Runnable> builds(Stream<SealedRows> segments, TableSchema schema, IndexWork work) {
    return jobs(segments, work, rows -> build(rows, schema, work));
  }

  /**
   * As {@link #builds}, but the files that there are get written anew. Each serves until its
   * successor is whole.
   */
  public static Stream<Runnable> renewals(
      Stream<SealedRows> segments, TableSchema schema, IndexWork work) {
    return jobs(
        segments,
        work,
        rows -> whileOpen(rows, () -> rows.indexes().renewPresent(rows, schema, work)));
  }

  private static Stream<Runnable> jobs(
      Stream<SealedRows> segments, IndexWork work, Consumer<SealedRows> job) {
    return segments.map(
        rows ->
            () -> {
              work.check().run();
              if (!rows.isDamaged()) {
                job.accept(rows);
                work.rowsDone().accept(rows.rowCount());
              }
            });
  }

  /** Removes an index of segments, where it is. Reads nothing: a rollback must not fail. */
  public static void drop(Stream<SealedRows> segments, List<Integer> columnIds) {
    // The size is known without opening the segment; a cancelled CREATE INDEX has reached few.
    segments
        .filter(rows -> !rows.isDamaged() && rows.indexBytes(columnIds) > 0)
        .forEach(rows -> drop(rows, columnIds));
  }

  /**
   * Builds the missing indexes of a segment, durably.
   *
   * @throws OrreryException {@code 53100} or {@code 58030} when a file cannot be written, {@code
   *     XX001} when the segment is damaged
   */
  public static void build(SealedRows rows, TableSchema schema, IndexWork work) {
    if (!schema.indexes().isEmpty()) {
      whileOpen(rows, () -> rows.indexes().buildMissing(rows, schema, work));
    }
  }

  /** Nothing may be asked of a segment that was let go. */
  private static void whileOpen(SealedRows rows, Runnable job) {
    SealedRows.Reader reader = rows.open();
    if (reader != null) {
      try (reader) {
        job.run();
      }
    }
  }

  private static void drop(SealedRows rows, List<Integer> columnIds) {
    SealedRows.Reader reader =
        rows instanceof OnDemandRows lazy
            ? lazy.openOrElse((files, segment) -> delete(files, segment, columnIds))
            : rows.open();
    if (reader != null) {
      try (reader) {
        rows.indexes().drop(columnIds);
      }
    }
  }

  /** Bytes of the file of a segment's index; 0 when there is none. */
  static long bytes(SegmentFiles files, SegmentFile segment, List<Integer> columnIds) {
    Map<List<Integer>, Long> sizes = files.indexSizes(segment.fileName());
    Long bytes = sizes.get(columnIds);
    if (bytes == null) {
      bytes = length(files, files.path(nameOf(segment.fileName(), columnIds)));
      sizes.put(columnIds, bytes);
    }
    return bytes;
  }

  private static long length(SegmentFiles files, Path path) {
    try (StoredFile file = files.files().open(path, FileStore.Mode.READ)) {
      return file.length();
    } catch (NoSuchFileException e) {
      return 0;
    } catch (IOException e) {
      throw OrreryException.of(
              SqlState.IO_ERROR, "could not ask for the size of \"%s\"", path.getFileName())
          .causedBy(e);
    }
  }

  private void buildMissing(SealedRows rows, TableSchema schema, IndexWork work) {
    building.lock();
    try {
      for (List<Integer> columns : wanted(rows, schema)) {
        if (by(columns) == null) {
          build(rows, schema, columns, work);
        }
      }
    } finally {
      building.unlock();
    }
  }

  /** One huge value must not keep its rows from being sealed, or others from being merged. */
  private void build(SealedRows rows, TableSchema schema, List<Integer> columns, IndexWork work) {
    if (work.isOptional() && refusals.getOrDefault(columns, 0) >= ATTEMPTS) {
      return;
    }
    try {
      installed(columns, write(rows, schema, columns, work));
    } catch (OrreryException e) {
      if (!work.isOptional() || e.state() != SqlState.OUT_OF_MEMORY) {
        throw e;
      }
      refusals.merge(columns, 1, Integer::sum);
      LOG.warn("index.left_out file={} reason=\"{}\"", path(columns), e.message());
    }
  }

  private void renewPresent(SealedRows rows, TableSchema schema, IndexWork work) {
    building.lock();
    try {
      for (List<Integer> columns : schema.indexes()) {
        // A file that was removed may still be open, and then does not count as missing.
        if (isOf(rows, columns) && (files.exists(path(columns)) || by(columns) != null)) {
          replace(columns, write(rows, schema, columns, work));
        }
      }
    } finally {
      building.unlock();
    }
  }

  /** Scans that have the former file open read it to their end. */
  private void replace(List<Integer> columnIds, @Nullable SegmentIndex written) {
    lock.lock();
    try {
      forget(columnIds);
      installed(columnIds, written);
    } finally {
      lock.unlock();
    }
  }

  /** Null when the segment was let go. */
  private @Nullable SegmentIndex write(
      SealedRows rows, TableSchema schema, List<Integer> columnIds, IndexWork work) {
    SealedRows.Reader reader = rows.open();
    if (reader == null) {
      return null;
    }
    try (reader) {
      TermKind terms = TermKind.of(columnIds);
      List<PhysicalKind> kinds = terms == null ? kinds(schema, columnIds) : List.of();
      List<SegmentColumn> columns =
          terms == null ? columns(columnIds, kinds) : TermIndexWriter.columns(terms);
      Path path = path(columnIds);
      Path temporary = AtomicFiles.temporary(path);
      SegmentMeta meta = metaOf(rows);
      if (terms == null) {
        var entries = new SegmentIndexWriter(reader, rows.rowCount(), columnIds, kinds, work);
        create(temporary, meta, columns, work, entries::write);
        temporary = merged(temporary, entries.runsToMerge(), work);
      } else {
        var entries = new TermIndexWriter(reader, rows.rowCount(), columnIds.getFirst(), terms);
        create(temporary, meta, columns, work, entries::write);
      }
      SegmentIndex index = place(temporary, path, columnIds);
      files.syncNames();
      return index;
    }
  }

  private void create(
      Path path,
      SegmentMeta meta,
      List<SegmentColumn> columns,
      IndexWork work,
      Consumer<SegmentWriter> entries) {
    AtomicFiles.delete(files.files(), path);
    try (var writer = new SegmentWriter(files.files(), path, meta, columns, /* isDense= */ false)) {
      writer.checkBy(work.check());
      entries.accept(writer);
      writer.finish();
    }
  }

  /** Replaces a temporary file with one in which the runs that begin at some blocks are merged. */
  private Path merged(Path runs, List<Integer> starts, IndexWork work) {
    if (starts.isEmpty()) {
      return runs;
    }
    Path merged = AtomicFiles.temporary(runs);
    try (SegmentReader source = SegmentReader.open(files.files(), runs)) {
      create(
          merged,
          source.meta(),
          source.columns(),
          work,
          writer -> IndexRunMerge.merge(source, starts, writer));
    } finally {
      AtomicFiles.delete(files.files(), runs);
    }
    return merged;
  }

  private static List<PhysicalKind> kinds(TableSchema schema, List<Integer> columnIds) {
    return columnIds.stream().map(id -> schema.columns().get(schema.indexOf(id)).kind()).toList();
  }

  private static List<SegmentColumn> columns(List<Integer> columnIds, List<PhysicalKind> kinds) {
    var columns = new ArrayList<SegmentColumn>();
    for (int i = 0; i < kinds.size(); i++) {
      columns.add(new SegmentColumn(columnIds.get(i), kinds.get(i)));
    }
    columns.add(new SegmentColumn(SegmentIndex.ORDINAL, PhysicalKind.LONG));
    return columns;
  }

  /**
   * Gives a written file its name and opens it; null when the segment was let go meanwhile, whose
   * indexes are removed by name.
   */
  private @Nullable SegmentIndex place(Path temporary, Path path, List<Integer> columnIds) {
    lock.lock();
    try {
      if (isClosed) {
        AtomicFiles.delete(files.files(), temporary);
        return null;
      }
      AtomicFiles.rename(files.files(), temporary, path);
      files.forgetIndexSizes(segment.fileName());
      return opened(columnIds, path);
    } finally {
      lock.unlock();
    }
  }

  private SegmentMeta metaOf(SealedRows rows) {
    SegmentMeta meta = rows.meta();
    return new SegmentMeta(
        SegmentIndex.idOf(segment),
        meta.tableId(),
        meta.chunkId(),
        meta.schemaVersion(),
        meta.level(),
        meta.logIndexFirst(),
        meta.logIndexLast(),
        0,
        0,
        List.of(),
        SegmentMeta.NO_TIME_COLUMN);
  }

  /** Lets the files go. Idempotent. */
  void release() {
    sieves.values().forEach(KeySieve::forget);
    lock.lock();
    try {
      isClosed = true;
      known.replaceAll(
          (_, index) -> {
            index.ifPresent(SegmentIndex::release);
            return Optional.empty();
          });
    } finally {
      lock.unlock();
    }
  }

  /** Lets the files go and removes them. */
  void discard() {
    release();
    files.removeIndexes(segment.fileName());
  }
}
