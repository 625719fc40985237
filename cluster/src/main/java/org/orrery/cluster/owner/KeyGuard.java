package org.orrery.cluster.owner;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.storage.api.DuplicateKey;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.chunk.BatchEntryCodec;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.key.KeyEncoder;
import org.orrery.storage.chunk.key.KeyMatches;
import org.orrery.storage.chunk.key.KeyProbe;

/**
 * Enforces the unique keys of one chunk, for its owner alone. Keys of proposals that are not
 * applied yet are known by their hashes. When a hash is met again, the guard waits for those
 * proposals and looks the key up among applied rows. Rows that are later than all rows so far, as
 * in a time series, need no look-up.
 */
final class KeyGuard implements AutoCloseable {

  /** Instead of a row id. */
  static final long NO_CONFLICT = -1;

  /**
   * A proposal that may not be applied yet.
   *
   * @param hashes of its keys, one set per key; null when it may have any
   */
  private record InFlight(CompletableFuture<?> applied, @Nullable List<LongSet> hashes) {}

  private final Chunk chunk;
  private final TableSchema schema;
  private final KeyFormatter formatter;
  private final List<KeyProbe> probes = new ArrayList<>();
  private final List<KeyEncoder> encoders = new ArrayList<>();
  private final boolean[] hasTime;
  private final int timeColumn;

  /** The columns up to the last one of a key, or the time. */
  private final int neededColumns;

  private final BatchEntryCodec.Reader reader;

  /** The thread that applies a proposal removes it: the chunk may never be written again. */
  private final Queue<InFlight> inFlight = new ConcurrentLinkedQueue<>();

  /** No row proposed so far is later than this. */
  private long highWater;

  /** The key hashes of the write that is checked and not yet proposed; see {@link InFlight}. */
  private @Nullable List<LongSet> hashes;

  /**
   * A guard of the keys of {@code schema}.
   *
   * @param reader reads the rows of writes; no other code uses it meanwhile
   */
  KeyGuard(Chunk chunk, TableSchema schema, KeyFormatter formatter, BatchEntryCodec.Reader reader) {
    this.chunk = chunk;
    this.reader = reader;
    this.schema = schema;
    this.formatter = formatter;
    TableSchema.Partitioning partitioning = schema.partitioning();
    int timeId = partitioning == null ? -1 : partitioning.timeColumnId();
    this.timeColumn = partitioning == null ? -1 : schema.indexOf(timeId);
    this.hasTime = new boolean[schema.uniqueKeys().size()];
    for (UniqueKey key : schema.uniqueKeys()) {
      hasTime[probes.size()] = key.columnIds().contains(timeId);
      probes.add(new KeyProbe(chunk, key, schema.isTentative()));
      encoders.add(new KeyEncoder(schema, key));
    }
    this.neededColumns =
        1
            + schema.uniqueKeys().stream()
                .flatMap(key -> key.columnIds().stream())
                .mapToInt(schema::indexOf)
                .reduce(timeColumn, Math::max);
    this.highWater = timeColumn < 0 ? Long.MAX_VALUE : latest();
  }

  /** The table it was made for. */
  TableSchema schema() {
    return schema;
  }

  /** The latest committed row; {@code Long.MAX_VALUE} while there may be others. */
  private long latest() {
    if (chunk.hasAnyIntents()) {
      return Long.MAX_VALUE;
    }
    var request =
        new ScanRequest(
            schema, new int[] {timeColumn}, new Snapshot(Long.MAX_VALUE, 0), List.of(), null);
    long latest = Long.MIN_VALUE;
    try (ScanCursor cursor = chunk.cursor(request)) {
      while (cursor.next()) {
        ScanCursor.BlockStatistics known = cursor.statistics(0);
        if (known != null && known.max() instanceof Long max) {
          latest = Math.max(latest, max);
          continue;
        }
        long[] times = ((LongVector) cursor.column(0)).values();
        for (int row = 0; row < cursor.rowCount(); row++) {
          latest = Math.max(latest, times[row]);
        }
      }
    }
    return latest;
  }

  /**
   * Checks the rows of a write; {@link #proposed} must follow when it is proposed.
   *
   * @param transactionId the writer's transaction, 0 for a commit of its own
   * @throws OrreryException {@code 23505}, {@code 40001}
   */
  void check(OwnerWrite write, long transactionId) {
    // No other transaction can hold the keys of rows that the writer has deleted.
    if (write.areSuccessors()) {
      hashes = null;
    } else {
      long[] _ = check(write, transactionId, Set.of());
    }
  }

  /**
   * Checks the rows of a write. Only rows without a conflict will be proposed. Their keys must
   * differ in each arbiter.
   *
   * @param arbiters indexes of the keys for which a row may have a conflict
   * @return for each row the id of a row that has one of these keys, {@link #NO_CONFLICT} for none;
   *     empty without arbiters
   * @throws OrreryException {@code 23505} for the other keys, {@code 40001}
   */
  long[] check(OwnerWrite write, long transactionId, Set<Integer> arbiters) {
    byte[] rows = write.rows();
    List<LongSet> own = new ArrayList<>(probes.size());
    for (int i = 0; i < probes.size(); i++) {
      own.add(new LongSet());
    }
    hashes = own;
    long latest = highWater;
    boolean hasTwins = false;
    long[] conflicts = {};
    reader.open(rows, 0, rows.length, schema);
    int left = write.rowCount();
    for (Batch batch = reader.next(left, neededColumns);
        batch != null;
        batch = reader.next(left, neededColumns)) {
      left -= batch.rowCount();
      long[] found = new long[arbiters.isEmpty() ? 0 : batch.rowCount()];
      Arrays.fill(found, NO_CONFLICT);
      for (int key : arbiters) {
        hasTwins |= check(batch, key, own.get(key), transactionId, found);
        selectFree(batch, found);
      }
      for (int key = 0; key < probes.size(); key++) {
        hasTwins |= !arbiters.contains(key) && check(batch, key, own.get(key), transactionId, null);
      }
      conflicts = concat(conflicts, found);
      if (timeColumn >= 0) {
        latest = latest(batch, latest);
      }
    }
    if (hasTwins) {
      checkTwins(rows, conflicts);
    }
    highWater = latest;
    return conflicts;
  }

  /**
   * The rows that have the keys of new rows, as {@link #check} would find them. Nothing is noted,
   * so nothing need be proposed.
   *
   * @param written the schema of {@code rows}, of which only the arbiters' columns are read
   * @return for each selected row an id or {@link #NO_CONFLICT}
   */
  long[] conflicts(TableSchema written, Batch rows, long transactionId, Set<Integer> arbiters) {
    var columns = new Vector[schema.columns().size()];
    for (int key : arbiters) {
      for (int columnId : schema.uniqueKeys().get(key).columnIds()) {
        columns[schema.indexOf(columnId)] = rows.column(written.indexOf(columnId));
      }
    }
    var keys = new Batch(columns, rows.rowCount());
    keys.select(rows.selection(), rows.size());
    long[] found = new long[rows.rowCount()];
    Arrays.fill(found, NO_CONFLICT);
    for (int key : arbiters) {
      boolean _ = check(keys, key, new LongSet(), transactionId, found);
      selectFree(keys, found);
    }
    long[] conflicts = new long[rows.size()];
    Arrays.setAll(conflicts, i -> found[rows.position(i)]);
    return conflicts;
  }

  private long latest(Batch rows, long before) {
    long[] times = ((LongVector) rows.column(timeColumn)).values();
    long latest = before;
    for (int row = 0; row < rows.rowCount(); row++) {
      latest = Math.max(latest, times[row]);
    }
    return latest;
  }

  /**
   * The rows that have keys, for a reader of the newest rows; see {@link KeyProbe#find}.
   *
   * @param indexOid the key's index
   * @param keys the key's columns, in its order
   * @return for each selected row an id or {@link #NO_CONFLICT}
   */
  long[] find(int indexOid, Batch keys, long transactionId) {
    int number = number(indexOid);
    KeyMatches matches = probes.get(number).find(placed(number, keys), transactionId);
    long[] rowIds = new long[keys.size()];
    Arrays.setAll(
        rowIds, i -> matches.kind(i) == KeyMatches.Kind.NONE ? NO_CONFLICT : matches.value(i));
    return rowIds;
  }

  /** The hash of the {@code index}th selected key, as of {@link KeyEncoder#hash64}. */
  long hash(int indexOid, Batch keys, int index) {
    int number = number(indexOid);
    KeyEncoder encoder = encoders.get(number);
    return encoder.encode(placed(number, keys), keys.position(index)) ? encoder.hash64() : 0;
  }

  private int number(int indexOid) {
    for (int i = 0; i < probes.size(); i++) {
      if (schema.uniqueKeys().get(i).indexOid() == indexOid) {
        return i;
      }
    }
    throw OwnerErrors.concurrentUpdate();
  }

  /** The columns of a key, each at its place among the table's columns. */
  private Batch placed(int number, Batch keys) {
    UniqueKey key = schema.uniqueKeys().get(number);
    var columns = new Vector[schema.columns().size()];
    for (int column = 0; column < key.columnIds().size(); column++) {
      columns[schema.indexOf(key.columnIds().get(column))] = keys.column(column);
    }
    var rows = new Batch(columns, keys.rowCount());
    rows.select(keys.selection(), keys.size());
    return rows;
  }

  private static void selectFree(Batch batch, long[] conflicts) {
    int[] free = new int[batch.size()];
    int count = 0;
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.position(i);
      if (conflicts[row] == NO_CONFLICT) {
        free[count++] = row;
      }
    }
    batch.select(free, count);
  }

  private static long[] concat(long[] first, long[] second) {
    long[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }

  /** Whether all that was proposed is applied, so that another guard would know as much. */
  boolean isIdle() {
    return inFlight.stream().allMatch(each -> each.applied.isDone());
  }

  /** The write that was checked last is on its way. */
  void proposed(CompletableFuture<?> applied) {
    if (!applied.isDone()) {
      var proposal = new InFlight(applied, hashes);
      inFlight.add(proposal);
      var _ = applied.whenComplete((_, _) -> inFlight.remove(proposal));
    }
    hashes = null;
  }

  /** Waits until the guard {@linkplain #isIdle is idle}. */
  void awaitProposed() {
    inFlight.forEach(each -> each.applied.exceptionally(_ -> null).join());
    inFlight.clear();
  }

  /**
   * Whether two rows of the write may have the same key.
   *
   * @param own takes the hashes of the keys
   * @param conflicts takes the ids of rows that have a row's key; null to refuse such rows
   */
  private boolean check(
      Batch batch, int key, LongSet own, long transactionId, long @Nullable [] conflicts) {
    Suspects suspects = suspects(batch, key, own);
    if (suspects.areInFlight) {
      awaitProposed();
    }
    if (suspects.count > 0) {
      Batch suspected = batch.at(suspects.rows, suspects.count);
      judgeTaken(suspected, key, transactionId, conflicts);
    }
    return suspects.hasTwins;
  }

  /** Rows of a batch whose keys others may have. */
  private static final class Suspects {
    private final int[] rows;
    private int count;

    /** Whether one has a key of a write on its way. */
    private boolean areInFlight;

    /** Whether two rows of the write may have the same key. */
    private boolean hasTwins;

    Suspects(int rowCount) {
      rows = new int[rowCount];
    }
  }

  private Suspects suspects(Batch batch, int key, LongSet own) {
    KeyEncoder encoder = encoders.get(key);

    long[] times = hasTime[key] ? ((LongVector) batch.column(timeColumn)).values() : null;
    var suspects = new Suspects(batch.rowCount());
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.position(i);
      if (encoder.encode(batch, row)) {
        long hash = encoder.hash64();
        suspects.hasTwins |= !own.add(hash);
        if (times == null || times[row] <= highWater) {
          suspects.rows[suspects.count++] = row;
          suspects.areInFlight = suspects.areInFlight || isInFlight(key, hash);
        }
      }
    }
    return suspects;
  }

  private boolean isInFlight(int key, long hash) {
    for (InFlight each : inFlight) {
      if (each.hashes == null || each.hashes.get(key).contains(hash)) {
        return true;
      }
    }
    return false;
  }

  private void judgeTaken(Batch batch, int key, long transactionId, long @Nullable [] conflicts) {
    KeyMatches matches = probes.get(key).probe(batch, transactionId);
    if (matches.isEmpty()) {
      return;
    }
    for (int i = 0; i < batch.size(); i++) {
      switch (matches.kind(i)) {
        case NONE -> {}
        case COMMITTED, OWN -> {
          if (conflicts == null) {
            throw duplicate(reader.completed(batch), batch.position(i), key);
          }
          conflicts[batch.position(i)] = matches.value(i);
        }
        case INTENT ->
            // Of plain INSERTs that wait for one key only one succeeds, but all upserts do.
            throw OwnerErrors.held(
                matches.value(i), conflicts == null ? null : queue(batch, batch.position(i), key));
      }
    }
  }

  private LockTag.@Nullable Row queue(Batch batch, int row, int key) {
    KeyEncoder encoder = encoders.get(key);
    return encoder.encode(batch, row)
        ? new LockTag.Row(chunk.info().chunkId(), encoder.hash64())
        : null;
  }

  /** Looks for equal keys among the rows of the write that have no conflict. */
  private void checkTwins(byte[] rows, long[] conflicts) {
    List<Set<Key>> seen = new ArrayList<>();
    probes.forEach(_ -> seen.add(new HashSet<>()));
    reader.open(rows, 0, rows.length, schema);
    int first = 0;
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      for (int row = 0; row < batch.rowCount(); row++) {
        boolean isWritten = conflicts.length == 0 || conflicts[first + row] == NO_CONFLICT;
        for (int key = 0; isWritten && key < probes.size(); key++) {
          KeyEncoder encoder = encoders.get(key);
          if (encoder.encode(batch, row) && !seen.get(key).add(new Key(encoder.toByteArray()))) {
            throw duplicate(batch, row, key);
          }
        }
      }
      first += batch.rowCount();
    }
  }

  /** A key's bytes, by value. */
  private record Key(byte[] bytes) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Key(byte[] others) && Arrays.equals(bytes, others);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(bytes);
    }
  }

  private OrreryException duplicate(Batch batch, int row, int keyNumber) {
    UniqueKey key = schema.uniqueKeys().get(keyNumber);
    ErrorSubject subject = formatter.subject(schema, key, chunk.info().chunkId());
    return OrreryException.of(
            SqlState.UNIQUE_VIOLATION,
            "duplicate key value violates unique constraint \"%s\"",
            String.valueOf(subject.constraint()))
        .about(subject)
        .causedBy(new DuplicateKey(key.indexOid(), formatter.format(schema, key, batch, row)));
  }

  @Override
  public void close() {
    probes.forEach(KeyProbe::close);
  }
}
