package org.orrery.storage.chunk.remote;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.data.Batch;
import org.orrery.data.Wire;
import org.orrery.storage.api.cluster.Workshops;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.BulkRows;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.chunk.container.SegmentIndexes;
import org.orrery.storage.chunk.row.RowIdMap;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.RowVersions;
import org.orrery.storage.chunk.row.Translation;
import org.orrery.storage.chunk.seal.FrozenHot;
import org.orrery.storage.chunk.seal.FrozenStaged;
import org.orrery.storage.chunk.seal.MergeInput;
import org.orrery.storage.chunk.seal.MergedSegments;
import org.orrery.storage.chunk.seal.SealedHot;
import org.orrery.storage.chunk.seal.SealedStaged;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.manifest.AtomicFiles;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.mvcc.StagedRows;

/**
 * A segment that another node writes. Until it is {@link #take taken}, nothing of it is in this
 * node's files. Taking it copies and checks the files, and makes them durable in the order that
 * {@link SegmentFiles#create} has. One thread at a time.
 *
 * @param <T> what {@code Sealer} or {@code Compactor} would have returned
 */
public final class OrderedSegment<T> {
  /** Rows that are longer on average would make pieces too large. */
  private static final long ROW_BYTES_MAX = 16 << 10;

  private final Workshops.Job job;
  private final SegmentFiles files;
  private final Wanted<T> wanted;

  /**
   * What was ordered.
   *
   * @param sourceRows how many ordinals the node's map must have of each source
   * @param names makes the segment's former names of each source's ordinals
   */
  private record Wanted<T>(
      long chunkId,
      int container,
      TableSchema schema,
      List<Integer> sourceRows,
      Function<List<int[]>, List<Translation>> names,
      Result<T> result) {}

  private interface Result<T> {
    T of(SegmentFile file, SealedRows rows, List<int[]> ordinals);
  }

  private OrderedSegment(Workshops.Job job, SegmentFiles files, Wanted<T> wanted) {
    this.job = job;
    this.files = files;
    this.wanted = wanted;
  }

  /** Orders what {@code Sealer.seal} does; null when this node has to do it. */
  public static @Nullable OrderedSegment<SealedHot> of(
      FrozenHot frozen, long horizon, SegmentFiles files, Workshops workshops) {
    HotView table = frozen.table();
    long first = RowIds.hot(table.firstArrival());
    var wanted =
        new Wanted<SealedHot>(
            frozen.chunkId(),
            frozen.container(),
            frozen.schema(),
            List.of(table.rowCount()),
            all -> List.of(new Translation(first, all.getFirst(), frozen.container(), 0)),
            (file, rows, all) -> {
              RowVersions versions = file.maxCsn() > horizon ? rows.storedVersions() : null;
              return new SealedHot(frozen, file, rows, all.getFirst(), versions);
            });
    long bytes = table.rows().bytes();
    return isWorthIt(bytes, table.rowCount(), workshops)
        ? start(wanted, false, bytes, SegmentOrder.of(frozen, horizon), files, workshops)
        : null;
  }

  /** Orders what {@code Sealer.sealStaged} does; null when this node has to do it. */
  public static @Nullable OrderedSegment<SealedStaged> of(
      FrozenStaged frozen, SegmentFiles files, Workshops workshops) {
    return of(frozen, frozen.part().rows().bytes(), files, workshops);
  }

  /** Orders a segment for rows that this node has not decoded. */
  public static @Nullable OrderedSegment<SealedStaged> of(
      BulkRows rows, SegmentFiles files, Workshops workshops) {
    var slabs = new HotRows(rows.schema());
    rows.bodies().forEach(slabs::keep);
    return of(rows.frozenIn(slabs), rows.decodedBytes(), files, workshops);
  }

  private static @Nullable OrderedSegment<SealedStaged> of(
      FrozenStaged frozen, long bytes, SegmentFiles files, Workshops workshops) {
    StagedRows.Part part = frozen.part();
    var wanted =
        new Wanted<SealedStaged>(
            frozen.chunkId(),
            frozen.container(),
            part.schema(),
            List.of(frozen.numbers() == null ? 0 : Math.min(Batch.ROWS_MAX, part.count())),
            _ -> List.of(),
            (file, rows, all) -> new SealedStaged(frozen, file, rows, all.getFirst()));
    return isWorthIt(bytes, part.count(), workshops)
        ? start(wanted, false, bytes, SegmentOrder.of(frozen), files, workshops)
        : null;
  }

  private static boolean isWorthIt(long bytes, int rowCount, Workshops workshops) {
    return bytes >= workshops.bytesMin() && bytes / ROW_BYTES_MAX <= rowCount;
  }

  /** Orders what {@code Compactor.merge} does; null when this node has to do it. */
  public static @Nullable OrderedSegment<MergedSegments> of(
      MergeInput input, SegmentFiles files, Workshops workshops) {
    var wanted =
        new Wanted<MergedSegments>(
            input.chunkId(),
            input.container(),
            input.schema(),
            input.sources().stream().map(each -> each.file().rowCount()).toList(),
            all -> MergedSegments.allTranslations(input, all),
            (file, rows, all) -> new MergedSegments(input, file, rows, all));
    // A merge decodes all values, however little room they take in their files.
    long rowBytes = (long) Long.BYTES * input.schema().columns().size();
    long bytes =
        input.sources().stream()
            .mapToLong(each -> Math.max(each.file().bytes(), rowBytes * each.file().rowCount()))
            .sum();
    return bytes >= workshops.bytesMin()
        ? start(wanted, true, bytes, SegmentOrder.of(input, files), files, workshops)
        : null;
  }

  private static <T> @Nullable OrderedSegment<T> start(
      Wanted<T> wanted,
      boolean readsSegments,
      long bytes,
      SegmentOrder order,
      SegmentFiles files,
      Workshops workshops) {
    if (!files.isDense()) {
      return null;
    }
    Workshops.Job job =
        workshops.start(new Workshops.Order(wanted.chunkId(), readsSegments, bytes, order));
    return job == null ? null : new OrderedSegment<>(job, files, wanted);
  }

  /** Whether {@link #take} would not wait for the node's work. */
  public boolean isDone() {
    return job.isDone();
  }

  /** Tells the node that nobody wants the segment any more. */
  public void cancel() {
    job.close(null);
  }

  /**
   * Waits for the segment and makes it durable here. Once.
   *
   * @param isStopped asked now and then whether to give up
   * @return null when stopped, and when this node has to do the work after all
   * @throws OrreryException {@code 53100} or {@code 58030} when this node cannot write a file
   */
  public @Nullable T take(BooleanSupplier isStopped) {
    IOException failure = null;
    try {
      byte[] receipt = job.await(isStopped);
      return receipt.length == 0 ? null : new Taking(receipt, isStopped).run();
    } catch (IOException e) {
      failure = isStopped.getAsBoolean() ? null : e;
      return null;
    } finally {
      job.close(failure);
    }
  }

  /**
   * The steps of {@link #take}. An {@code IOException} comes from the other node, and leaves no
   * file.
   */
  private final class Taking {
    private final BooleanSupplier isStopped;
    private final SegmentFile file;
    private final Map<String, SegmentFiles.Checksum> checksums = new HashMap<>();

    Taking(byte[] receipt, BooleanSupplier isStopped) throws IOException {
      this.isStopped = isStopped;
      ByteBuffer source = ByteBuffer.wrap(receipt);
      try {
        this.file = SegmentFile.read(source);
        for (int left = Wire.readLength(source); left > 0; left--) {
          checksums.put(
              Wire.readText(source), new SegmentFiles.Checksum(source.getLong(), source.getInt()));
        }
      } catch (BufferUnderflowException e) {
        throw new IOException("the receipt is cut short", e);
      }
      if (file.container() != wanted.container()
          || !file.fileName().equals(SegmentFiles.nameOf(wanted.chunkId(), wanted.container()))) {
        throw new IOException("the receipt names another segment");
      }
      checksums.put(file.fileName(), new SegmentFiles.Checksum(file.bytes(), file.crc()));
    }

    T run() throws IOException {
      List<int[]> ordinals = ordinals();
      SealedRows rows = segment();
      boolean isTaken = false;
      try {
        for (List<Integer> columns : SegmentIndexes.wanted(rows, wanted.schema())) {
          copy(SegmentIndexes.nameOf(file.fileName(), columns));
        }
        files.complete(file, wanted.names().apply(ordinals));
        T result = wanted.result().of(file, rows, ordinals);
        isTaken = true;
        return result;
      } catch (IOException e) {
        rows.discard();
        throw e;
      } finally {
        if (!isTaken) {
          rows.release();
        }
      }
    }

    /** Where the rows of each source have gone. */
    private List<int[]> ordinals() throws IOException {
      var map = new ByteArrayOutputStream();
      fetch(SegmentFiles.mapNameOf(file.fileName()), (piece, _) -> map.writeBytes(piece));
      List<Translation> names = RowIdMap.decode(map.toByteArray(), file);
      List<int[]> all =
          names == null ? List.of() : names.stream().map(Translation::ordinals).toList();
      if (!all.stream().map(each -> each.length).toList().equals(wanted.sourceRows())) {
        throw new IOException("the map is not of the rows that were ordered");
      }
      return all;
    }

    private SealedRows segment() throws IOException {
      copy(file.fileName());
      try {
        return files.open(wanted.chunkId(), file);
      } catch (OrreryException e) {
        if (e.state() != SqlState.DATA_CORRUPTED) {
          throw e;
        }
        files.remove(file);
        throw new IOException(e.message(), e);
      }
    }

    /** Gives this node a file of the other one, durable but for its name. */
    private void copy(String name) throws IOException {
      FileStore store = files.files();
      Path temporary = AtomicFiles.temporary(files.path(name));
      AtomicFiles.delete(store, temporary);
      IOException failure;
      try (StoredFile target = store.open(temporary, FileStore.Mode.CREATE)) {
        failure = fetchTo(name, target);
        target.sync();
      } catch (IOException e) {
        throw AtomicFiles.error("write", e);
      }
      if (failure != null) {
        AtomicFiles.delete(store, temporary);
        throw failure;
      }
      AtomicFiles.rename(store, temporary, files.path(name));
    }

    /** Returns the other node's failure, and throws this node's. */
    private @Nullable IOException fetchTo(String name, StoredFile target) throws IOException {
      try {
        fetch(name, (piece, offset) -> write(target, offset, piece));
        return null;
      } catch (IOException e) {
        return e;
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }

    private static void write(StoredFile target, long offset, byte[] piece) {
      try {
        target.write(offset, ByteBuffer.wrap(piece));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** Passes a file's pieces on with their offsets, and checks them against the receipt. */
    private void fetch(String name, ObjLongConsumer<byte[]> target) throws IOException {
      SegmentFiles.Checksum promised = checksums.get(name);
      var crc = new CRC32C();
      long offset = 0;
      while (promised != null && offset < promised.bytes() && !isStopped.getAsBoolean()) {
        byte[] piece = job.read(name, offset, isStopped);
        if (piece.length == 0) {
          break;
        }
        crc.update(piece);
        target.accept(piece, offset);
        offset += piece.length;
      }
      if (!new SegmentFiles.Checksum(offset, (int) crc.getValue()).equals(promised)) {
        throw new IOException(name + " is not what the receipt says");
      }
    }
  }
}
